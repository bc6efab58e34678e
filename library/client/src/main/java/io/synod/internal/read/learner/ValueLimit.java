package io.synod.internal.read.learner;

import io.synod.internal.Failure;
import io.synod.protocol.ProtocolLimits;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** The size of the largest value that the cluster is known to take, up to the usual limit. Thread-safe. */
public final class ValueLimit {

    private static final System.Logger LOGGER = System.getLogger(ValueLimit.class.getName());
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Learners learners;
    private final ReentrantLock asking = new ReentrantLock();
    private volatile int bytes;
    private volatile boolean isCurrent;
    private volatile long nextQuestionNanos = System.nanoTime();

    ValueLimit(Learners learners) {
        this.learners = learners;
    }

    /** Asks a learner at the first call. Returns 0 until one has answered. */
    public int bytes(Runnable beforeWaiting) throws InterruptedException {
        if (isQuestionDue()) {
            beforeWaiting.run();
            asking.lockInterruptibly();
            try {
                if (isQuestionDue()) {
                    ask();
                }
            } finally {
                asking.unlock();
            }
        }
        return bytes;
    }

    private boolean isQuestionDue() {
        return !isCurrent && System.nanoTime() - nextQuestionNanos >= 0;
    }

    private void ask() throws InterruptedException {
        try {
            int told = learners.ask(learners.beginningWith(null), LearnerCalls::valueBytesMax,
                    (learner, why) -> new Failure(why.reason(), why)).answer();
            // A client node has a limit of its own, which may be the usual one.
            bytes = Math.min(told, ProtocolLimits.VALUE_BYTES_USUAL);
            isCurrent = true;
        } catch (Failure e) {
            nextQuestionNanos = System.nanoTime() + PAUSE_NANOS;
            LOGGER.log(System.Logger.Level.WARNING,
                    "the cluster's limit on values is not known, so appends may lack their traces: " + e.getMessage());
        }
    }

    /** Has the next call ask again, because the cluster has refused a value. */
    public void doubt() {
        isCurrent = false;
    }
}
