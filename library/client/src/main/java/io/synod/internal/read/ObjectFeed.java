package io.synod.internal.read;

import io.synod.internal.read.learner.Learners;
import io.synod.protocol.LogId;
import java.util.function.BooleanSupplier;

/**
 * Reads the log for the copy of an object. A feed first catches up at a learner, where a read waits. Once the object's
 * values come into this process by themselves, they are <i>local</i>, and no read waits. One thread at a time reads.
 */
public abstract sealed class ObjectFeed implements AutoCloseable permits LocalObjectFeed, PushedObjectFeed {

    /** Takes what is read, on the reading thread or on the client's loop. */
    public interface Consumer extends LogFeed.Consumer {

        /** Says that the log has grown by so many bytes that the consumer is not given. */
        void passedOver(long bytes);
    }

    static final int PARTS_A_READ = 256;

    final LogFeed feed;

    /** Makes a feed that begins at an instance of a log. It connects at the first read. */
    ObjectFeed(Learners learners, String object, LogId log, long instance) {
        this.feed = LogFeed.ofObject(learners, object, log, instance);
    }

    /** See {@link LogFeed#prefer}. */
    public void prefer(LogId clientLog) {
        feed.prefer(clientLog);
    }

    /** Returns the log that is read; unknown until a learner has named it. */
    public LogId log() {
        return feed.log();
    }

    /** See {@link LogFeed#isLacking}. */
    public boolean isLacking() {
        return feed.isLacking();
    }

    /** Returns whether the feed has a subscription at a learner. */
    public boolean isConnected() {
        return feed.isConnected();
    }

    /** Ends the subscription. The next read opens another. */
    public void disconnect() {
        feed.disconnect();
    }

    /**
     * Reads at a learner, as {@link LogFeed#read} and {@link LogFeed#leaveIfStalled} do.
     *
     * @param nanos how long to wait at most
     */
    public void readAtLearner(long nanos, Consumer consumer, BooleanSupplier isBehind) throws InterruptedException {
        feed.read(nanos, consumer);
        feed.leaveIfStalled(isBehind);
    }

    /** Returns whether the following values are local. */
    public abstract boolean isLocal();

    /** Gives the consumer some of the local values. {@link #isLocal} must have returned true just before. */
    public abstract void readLocal(Consumer consumer) throws InterruptedException;

    /**
     * Lets the feed rest until {@link #reclaim}, if it has read all local values. Meanwhile the client's loop may give
     * the consumer what comes next.
     *
     * @param wake runs when the reader must go on. It may run several times, and must not wait
     * @return whether the feed rests
     */
    public abstract boolean rest(Consumer consumer, Runnable wake);

    /** Ends a rest, if there is one, and throws what the consumer has thrown meanwhile. */
    public void reclaim() {}

    /** Makes a waiting read return soon. Any thread may call it. */
    @Override
    public void close() {
        feed.close();
    }
}
