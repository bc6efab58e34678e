package io.synod.embedded.internal;

import io.synod.internal.Failure;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.LearnerException;
import io.synod.node.learner.LearnerPart;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.subscription.Frames;
import io.synod.node.reading.subscription.Subscriber;
import io.synod.node.reading.subscription.SubscriberSocket;
import io.synod.node.reading.subscription.SubscriptionEnd;
import io.synod.read.ReadRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Hands the frames of a {@link Subscriber} to a reader in the same process. The subscriber waits while a few are not
 * taken.
 */
final class InProcessSubscription implements LearnerCalls.Subscription, SubscriberSocket {

    private static final int FRAMES_AHEAD = 8;
    private static final AtomicLong NUMBERS = new AtomicLong();
    /** Follows the last frame. No other frame is empty. */
    private static final ByteBuffer END = ByteBuffer.allocate(0);

    private final String id = "in-process-" + NUMBERS.incrementAndGet();
    private final LearnerPart learner;
    private final BooleanSupplier isReached;
    private final BlockingQueue<ByteBuffer> frames = new LinkedBlockingQueue<>();
    private final Semaphore room = new Semaphore(FRAMES_AHEAD);
    private volatile @Nullable Subscriber subscriber;
    private volatile boolean open = true;
    private volatile LearnerException end = LearnerException.broken("closed");

    private InProcessSubscription(LearnerPart learner, BooleanSupplier isReached) {
        this.learner = learner;
        this.isReached = isReached;
    }

    /**
     * Subscribes at a replica.
     *
     * @param isReached whether the reader still reaches that replica
     * @throws ProblemException if the replica refuses
     */
    static InProcessSubscription open(EmbeddedReplica replica, ReadRequest request, BooleanSupplier isReached)
            throws IOException {
        InProcessSubscription made = new InProcessSubscription(replica.node().learner(), isReached);
        replica.subscribers().subscribe(replica.subscribers().admit(request, true), made,
                new Frames.Binary(made, made.learner.log(), Frames.TIMED_PROTOCOL), Long.MAX_VALUE,
                started -> made.subscriber = started);
        return made;
    }

    @Override
    public @Nullable ByteBuffer take(long nanos) throws LearnerException, InterruptedException {
        ByteBuffer next = frames.poll(nanos, TimeUnit.NANOSECONDS);
        if (!isReached.getAsBoolean()) {
            throw LearnerException.broken("the learner cannot be reached any more");
        }
        if (next != null && next.hasRemaining()) {
            room.release();
        } else if (next != null) {
            // What is gone here may be about to come as a snapshot, so the reader must not give up yet.
            throw learner.isCatchingUp() ? LearnerException.broken("the learner is catching up from another learner")
                    : end;
        }
        return next;
    }

    @Override
    public void close() {
        open = false;
        room.release();
        frames.add(END);
        Subscriber sending = subscriber;
        if (sending != null) {
            sending.stop(SubscriptionEnd.Kind.DISCONNECTED);
        }
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isRemote() {
        return false;
    }

    @Override
    public Thread.Builder sendingThread() {
        return Thread.ofPlatform().daemon();
    }

    @Override
    public Object application() {
        return InProcessSubscription.class;
    }

    @Override
    public boolean awaitRoom(long nanos) throws InterruptedException {
        if (room.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
            room.release();
            return true;
        }
        // A reader that has stopped reading must not keep this thread after the replica is closed.
        if (!isReached()) {
            open = false;
        }
        return !open;
    }

    @Override
    public void sendBinary(ByteBuffer frame) throws IOException {
        if (!open) {
            throw new IOException("the reader is gone");
        }
        // Only this thread takes room, and it has waited for some.
        room.acquireUninterruptibly();
        frames.add(frame);
    }

    private boolean isReached() {
        try {
            return isReached.getAsBoolean();
        } catch (Failure e) {
            return false;
        }
    }

    @Override
    public void close(int code, String reason) {
        end = new LearnerException(code, reason);
        frames.add(END);
    }
}
