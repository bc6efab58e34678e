package io.synod.node.reading.subscription;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.reading.BinaryBatch;
import io.synod.node.reading.ValueMaker;
import io.synod.node.schema.RecordJson;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.LabeledValue;
import io.synod.response.DeliveredValue;
import io.synod.response.OmitsNull;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Turns the values of one read into the frames of one WebSocket, and sends them after that read. A send waits while the
 * client does not read. Not for several threads.
 */
public sealed interface Frames extends DeliveredLog.ValueConsumer {

    /** The subprotocol of {@link Binary}. */
    String BINARY_PROTOCOL = "synod.binary.v1";

    /** The subprotocol of {@link Binary} frames that also have the log's time, and values with their labels. */
    String TIMED_PROTOCOL = "synod.binary.v2";

    /** The binary subprotocols. A client gets the first one of its own list that the service has. */
    List<String> PROTOCOLS = List.of(TIMED_PROTOCOL, BINARY_PROTOCOL);

    /**
     * Describes the frames that were not sent.
     *
     * @param from the position of their first value; null if they only told the progress
     */
    record Unsent(@Nullable LogPosition from, int values) {}

    /** Returns about how much memory the frames take that wait for {@link #send}. */
    long heldBytes();

    /** Sends the frames. If the client has no room for a while, the rest is dropped, and must be read again. */
    @Nullable
    Unsent send() throws IOException, InterruptedException;

    /** Adds the news that everything before an instance was sent. */
    void progress(long next);

    /** One JSON text frame a value. What is read together is written to the connection together. */
    final class Json extends ValueMaker implements Frames {

        @OmitsNull
        private record Progress(long next, String logId, @Nullable Boolean complete) {}

        private final SubscriberSocket remote;
        private final DeliveredLog log;
        private LogId logId = LogId.UNKNOWN;
        private String logText = LogId.UNKNOWN.toString();
        private boolean tellsOfDrop;
        private final Queue<String> frames = new ArrayDeque<>();
        private long heldBytes;

        public Json(SubscriberSocket remote, DeliveredLog log) {
            this.remote = remote;
            this.log = log;
        }

        /**
         * The news goes with the first frame, and gets no frame of its own. Readers take a frame without a value for
         * the end of their replay.
         */
        @Override
        public void dropped() {
            tellsOfDrop = true;
        }

        @Override
        protected void take(DeliveredValue value, boolean hasMore) {
            add(RecordJson.text(tellsOfDrop ? value.afterDrop() : value));
        }

        private void add(String frame) {
            frames.add(frame);
            heldBytes += (long) Character.BYTES * frame.length();
            tellsOfDrop = false;
        }

        @Override
        protected String logId() {
            LogId now = log.logId();
            if (!now.equals(logId)) {
                logId = now;
                logText = now.toString();
            }
            return logText;
        }

        @Override
        public long heldBytes() {
            return heldBytes;
        }

        @Override
        public @Nullable Unsent send() throws IOException {
            while (!frames.isEmpty()) {
                remote.sendText(frames.remove());
            }
            heldBytes = 0;
            remote.flush();
            return null;
        }

        @Override
        public void progress(long next) {
            add(RecordJson.text(new Progress(next, logId(), tellsOfDrop ? false : null)));
        }
    }

    /** Binary frames of many values each. */
    final class Binary implements Frames {

        /** A client that reads makes room sooner. For any other, a second read costs less than the memory. */
        private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

        /** @param first the position of the first value; null in a frame without values */
        private record Frame(ByteBuffer bytes, @Nullable LogPosition first, int values) {}

        private final SubscriberSocket remote;
        private final DeliveredLog log;
        private final BinaryBatch batch;
        private final Queue<Frame> frames = new ArrayDeque<>();

        /** These two fields describe the frame that is being filled. */
        private @Nullable LogPosition first;
        private int values;

        /** The session and the number of the append for whose end a full frame waits; null if none waits. */
        private @Nullable SessionId overdue;

        private long overdueNumber;
        private final boolean hasLabels;

        /** @param protocol one of {@link #PROTOCOLS} */
        public Binary(SubscriberSocket remote, DeliveredLog log, String protocol) {
            this.hasLabels = protocol.equals(TIMED_PROTOCOL);
            this.batch = new BinaryBatch(hasLabels);
            this.remote = remote;
            this.log = log;
        }

        @Override
        public void accept(long instance, int index, SessionId session, long number, Bytes value) {
            add(instance, index, session, number, value, false);
        }

        @Override
        public void acceptLabeled(long instance, int index, SessionId session, long number, LabeledValue value) {
            add(instance, index, session, number, hasLabels ? value.whole() : value.value(), value.hasMore());
        }

        /**
         * No frame ends within an append (rule T2). A filter may leave out an append's last value, and then the next
         * number tells that it is over.
         */
        private void add(long instance, int index, SessionId session, long number, Bytes value, boolean hasMore) {
            if (overdue != null && (overdueNumber != number || !session.equals(overdue))) {
                endFrame();
            }
            if (values++ == 0) {
                first = new LogPosition(instance, index);
            }
            if (batch.add(log.logId(), instance, index, session, number, value)) {
                overdue = session;
                overdueNumber = number;
                if (!hasMore) {
                    endFrame();
                }
            }
        }

        private void endFrame() {
            ByteBuffer frame = batch.take();
            if (frame != null) {
                frames.add(new Frame(frame, first, values));
            }
            overdue = null;
            first = null;
            values = 0;
        }

        @Override
        public long heldBytes() {
            long bytes = batch.heldBytes();
            for (Frame frame : frames) {
                bytes += frame.bytes.capacity();
            }
            return bytes;
        }

        @Override
        public @Nullable Unsent send() throws IOException, InterruptedException {
            endFrame();
            while (!frames.isEmpty()) {
                if (!remote.awaitRoom(PATIENCE_NANOS)) {
                    Unsent rest = new Unsent(frames.element().first, frames.stream().mapToInt(Frame::values).sum());
                    frames.clear();
                    return rest;
                }
                remote.sendBinary(frames.remove().bytes);
            }
            return null;
        }

        @Override
        public void dropped() {
            // This is the first frame of all, so it finds room. A repeated one might not, and tells nothing new.
            if (frames.isEmpty()) {
                frames.add(new Frame(BinaryBatch.dropped(log.logId()), null, 0));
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
