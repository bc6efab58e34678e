package io.synod.benchmarks;

import io.synod.cli.load.ReaderThread;
import io.synod.cli.shared.CommandFailure;
import io.synod.cluster.ServiceCalls;
import io.synod.protocol.SessionId;
import io.synod.udp.PeerAddress;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Follows a learner's WebSocket from the present on, counts the values, and sums up what came in which order. Binary
 * frames are read by the library's reader. The library reads no JSON, so those frames, one for each value, are counted
 * as they are.
 */
final class CountingReader implements AutoCloseable {

    /** The frames that a learner sends. */
    enum Frames {
        BINARY,
        JSON
    }

    private final CRC32C checksum = new CRC32C();
    /** Has no permit while the subscriber is halted. */
    private final Semaphore reading = new Semaphore(1);
    private final Runnable disconnect;
    private long counted;
    private volatile long values;
    private volatile long sum;
    private volatile @Nullable String ended;

    /** Subscribes to the binary frames of a learner at host:port. */
    private CountingReader(ServiceCalls calls, String learner) {
        disconnect = new ReaderThread(PeerAddress.parse(learner), calls, "latest", null, new BinarySink())::close;
    }

    /** Subscribes to JSON frames. */
    private CountingReader(ServiceCalls calls, URI uri) {
        disconnect = calls.client().newWebSocketBuilder().buildAsync(uri, new JsonListener()).join()::abort;
    }

    /** Subscribes to all values of a learner at host:port. */
    static CountingReader toAll(ServiceCalls calls, String learner, Frames frames) {
        return frames == Frames.BINARY
                ? new CountingReader(calls, learner)
                : new CountingReader(calls, URI.create("ws://" + learner + "/ws/values?from=latest"));
    }

    /** Subscribes to the values of a session that never submits. */
    static CountingReader idle(ServiceCalls calls, String learner) {
        return new CountingReader(calls,
                URI.create("ws://" + learner + "/ws/values?from=latest&client=999999999999/0"));
    }

    long values() {
        return values;
    }

    /** Returns whether both have received the same values in the same order. */
    boolean hasTheSameAs(CountingReader other) {
        return values == other.values && sum == other.sum;
    }

    /** Returns why the subscription has ended; null while it goes on. */
    @Nullable
    String ended() {
        return ended;
    }

    /** Reads nothing after the next frame, until {@link #resume}. */
    void halt() {
        reading.acquireUninterruptibly();
    }

    void resume() {
        reading.release();
    }

    @Override
    public void close() {
        disconnect.run();
    }

    /** Publishes the counts after a frame, and holds the reader's thread while the subscriber is halted. */
    private void frameEnded() {
        sum = checksum.getValue();
        values = counted;
        if (reading.availablePermits() == 0) {
            reading.acquireUninterruptibly();
            reading.release();
        }
    }

    private final class BinarySink implements ReaderThread.Sink {

        @Override
        public void onValue(SessionId session, long instance, ByteBuffer value) {
            checksum.update(value);
            // The values of a load are all alike, so only their instances show the order.
            checksum.update((int) instance);
            counted++;
        }

        @Override
        public void onBatch() {
            frameEnded();
        }

        @Override
        public void onEnd(CommandFailure why) {
            ended = why.getMessage();
        }
    }

    private final class JsonListener implements WebSocket.Listener {

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            checksum.update(data.toString().getBytes(StandardCharsets.UTF_8));
            if (last) {
                counted++;
                frameEnded();
            }
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            ended = code + " " + reason;
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            ended = error.toString();
        }
    }
}
