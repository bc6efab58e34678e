package io.synod.internal.read.learner;

import io.synod.cluster.http.ServiceCalls;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One WebSocket to a learner. One thread takes the frames.
 *
 * <p>A host that vanishes closes no connection, and a learner's own pings are too rare to show that soon. So a reader
 * that waits for a frame pings a quiet learner, and gives the learner up after about eight seconds without any sign of
 * life. Every WebSocket server answers pings (RFC 6455, 5.5.2), so this works with learners of all versions. While
 * other connections hear the same learner, a connection pings less often, so that thousands of readers stay cheap.
 */
final class LearnerConnection implements LearnerCalls.Subscription {

    private static final List<String> PROTOCOLS = List.of("synod.binary.v2");
    /** The learner is pinged when this time has passed since both its last sign of life and the last ping. */
    private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** A ping is left out if another connection has heard the learner within this time. */
    private static final long VOUCHED_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** After this silence a connection pings in any case, because it may be the only one that is broken. */
    private static final long OWN_SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    /**
     * Silence is counted in pings and not in time. Nothing is heard while the application is slow to take frames or
     * this process is paused, and that time must not count against the learner.
     */
    private static final int UNANSWERED_PINGS_MAX = 3;

    private final FrameSource socket;
    private final LongSupplier nanoClock;
    private final AtomicLong learnerHeardNanos;
    private long heardNanos;
    private long pingedNanos;
    private int unansweredPings;

    /** @param learnerHeardNanos when the learner was heard last; all connections to the learner share it */
    LearnerConnection(FrameSource socket, LongSupplier nanoClock, AtomicLong learnerHeardNanos) {
        this.socket = socket;
        this.nanoClock = nanoClock;
        this.learnerHeardNanos = learnerHeardNanos;
        this.pingedNanos = nanoClock.getAsLong();
        this.heardNanos = pingedNanos;
    }

    /**
     * Connects to a learner.
     *
     * @param query what to read, as {@code docs/build/applications.md} has it
     * @throws LearnerException if there is no connection
     */
    static LearnerConnection open(ServiceCalls calls, PeerAddress learner, String query, AtomicLong learnerHeardNanos)
            throws IOException, InterruptedException {
        return new LearnerConnection(WebSocketHandshake.open(calls, learner, "/ws/values?" + query, PROTOCOLS),
                System::nanoTime, learnerHeardNanos);
    }

    @Override
    public @Nullable ByteBuffer take(long nanos) throws LearnerException, InterruptedException {
        long begun = nanoClock.getAsLong();
        long left = nanos;
        do {
            ByteBuffer next = socket.receive(Math.min(left, nanosUntilPing()));
            if (socket.pollBytesReceived()) {
                heard();
            }
            if (next != null) {
                return next;
            }
            if (nanosUntilPing() <= 0) {
                pingedNanos = nanoClock.getAsLong();
                if (!isVouchedFor(pingedNanos)) {
                    if (unansweredPings >= UNANSWERED_PINGS_MAX) {
                        throw LearnerException.broken("the learner has fallen silent");
                    }
                    unansweredPings++;
                    socket.ping();
                }
            }
            left = Math.max(0, nanos) - (nanoClock.getAsLong() - begun);
        } while (left > 0);
        return null;
    }

    private long nanosUntilPing() {
        long now = nanoClock.getAsLong();
        return PING_NANOS - Math.min(now - heardNanos, now - pingedNanos);
    }

    private boolean isVouchedFor(long nowNanos) {
        return unansweredPings == 0 && nowNanos - heardNanos < OWN_SILENCE_NANOS_MAX
                && nowNanos - learnerHeardNanos.get() < VOUCHED_NANOS;
    }

    private void heard() {
        heardNanos = nanoClock.getAsLong();
        learnerHeardNanos.set(heardNanos);
        unansweredPings = 0;
    }

    @Override
    public boolean pollPartReceived() {
        return socket.pollPartReceived();
    }

    @Override
    public void close() {
        socket.close();
    }
}
