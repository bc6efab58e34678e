package io.synod.node.reading;

import io.synod.learner.log.DeliveredLog;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Turns values into the frames of one WebSocket and sends them. A send waits while the client does not read, so nothing is
 * queued beyond one frame and what the system holds of the connection. Not for several threads.
 */
public sealed interface Frames extends DeliveredLog.ValueConsumer {

    /** The subprotocol of {@link Binary}. */
    String BINARY_PROTOCOL = "synod.binary.v1";

    /** The subprotocol of {@link Binary} frames that also have the log's time. */
    String TIMED_PROTOCOL = "synod.binary.v2";

    /** All subprotocols. A client gets the first one of its own list that is among them. */
    List<String> PROTOCOLS = List.of(TIMED_PROTOCOL, BINARY_PROTOCOL);

    /** Sends what is left. */
    void flush() throws IOException;

    /** Says that everything before an instance was sent; it is on its way after the next {@link #flush}. */
    void progress(long next) throws IOException;

    /** One JSON text frame a value. What is read together is written to the connection together. */
    final class Json implements Frames {

        private final SubscriberSocket remote;
        private final ValueJson json;
        private final DeliveredLog log;
        private LogId logId = LogId.UNKNOWN;
        private String logText = LogId.UNKNOWN.toString();

        public Json(SubscriberSocket remote, ValueJson json, DeliveredLog log) {
            this.remote = remote;
            this.json = json;
            this.log = log;
        }

        @Override
        public void accept(long instance, int index, SessionId session, long number, Bytes value) {
            try {
                remote.sendText(json.write(DeliveredValue.of(instance, index, session, number, value, logText())));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private String logText() {
            LogId now = log.logId();
            if (!now.equals(logId)) {
                logId = now;
                logText = now.toString();
            }
            return logText;
        }

        @Override
        public void flush() throws IOException {
            remote.flush();
        }

        @Override
        public void progress(long next) throws IOException {
            remote.sendText("{\"next\":" + next + ",\"logId\":\"" + logText() + "\"}");
        }
    }

    /** Binary frames of many values each. */
    final class Binary implements Frames {

        private final SubscriberSocket remote;
        private final DeliveredLog log;
        private final BinaryBatch batch;

        /** @param protocol one of {@link #PROTOCOLS} */
        public Binary(SubscriberSocket remote, DeliveredLog log, String protocol) {
            this.batch = new BinaryBatch(protocol.equals(TIMED_PROTOCOL));
            this.remote = remote;
            this.log = log;
        }

        @Override
        public void accept(long instance, int index, SessionId session, long number, Bytes value) {
            LogId logId = log.logId();
            if (batch.add(logId, instance, index, session, number, value)) {
                try {
                    flush();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }

        @Override
        public void flush() throws IOException {
            ByteBuffer frame = batch.take();
            if (frame != null) {
                remote.sendBinary(frame);
            }
        }

        @Override
        public void time(long millis) {
            batch.time(millis);
        }

        @Override
        public void progress(long next) {
            batch.progress(log.logId(), next);
        }
    }
}
