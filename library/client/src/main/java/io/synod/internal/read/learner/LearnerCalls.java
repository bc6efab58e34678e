package io.synod.internal.read.learner;

import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.stream.StreamListing;
import io.synod.read.ListRequest;
import io.synod.read.LogEnd;
import io.synod.read.LogPage;
import io.synod.read.PageRequest;
import io.synod.read.ReadRequest;
import io.synod.read.ReadStart;
import io.synod.response.ErasureList;
import io.synod.submission.StreamCalls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the library asks one learner, in another process or in this one. Its {@code toString} names the learner for
 * people. An {@link IOException} says that this learner does not serve now, so that another may. It is a
 * {@link LearnerException} if the learner refuses. Thread-safe.
 */
public interface LearnerCalls extends SnapshotCalls {

    /** Stands for the log's last erasure in place of an instance. */
    long LATEST_ERASURE = -1;

    /** The frames of a binary subprotocol that a learner sends. One thread takes them, and any may close them. */
    interface Subscription extends AutoCloseable {

        /**
         * Waits for the next frame, which the caller may use until the next call; returns null if none comes in time.
         *
         * @throws LearnerException once the subscription has ended
         */
        @Nullable
        ByteBuffer take(long nanos) throws LearnerException, InterruptedException;

        /** Returns whether a part of an unfinished frame has arrived since the last call of this method. */
        default boolean pollPartReceived() {
            return false;
        }

        @Override
        void close();
    }

    /** A subscription whose frames come into this process while no thread waits for them. */
    interface Pushed extends Subscription {

        /** Has code run, on any thread, whenever there is more to take. Returns false if there is something now. */
        boolean rest(Runnable wake);

        /** Asks the learner to tell its progress at once. Any thread may call it. */
        void prompt();
    }

    /**
     * Subscribes to the log, with reports of progress.
     *
     * @throws LearnerException if there is no subscription
     * @throws IOException if the token cannot be read
     */
    Subscription subscribe(ReadRequest request) throws IOException, InterruptedException;

    /**
     * Returns the log's id and the last delivered instance, 64 bits each, and then the log's state at that instance.
     */
    byte[] state() throws IOException, InterruptedException;

    LogPage page(PageRequest request) throws IOException, InterruptedException;

    /** Returns a page that covers all that was delivered anywhere before the call. */
    StreamListing listStreams(ListRequest request) throws IOException, InterruptedException;

    /**
     * Erases a stream up to and including a position, and returns once this learner has delivered the erasure.
     */
    ErasureState erase(String stream, LogId log, LogPosition upTo) throws IOException, InterruptedException;

    /**
     * Returns how far the erasures up to an instance are.
     *
     * @param instance may be {@link #LATEST_ERASURE}
     */
    ErasureState erasure(long instance) throws IOException, InterruptedException;

    /** Returns a page of the erasures that this learner has delivered after an instance. */
    ErasureList erasuresAfter(long instance) throws IOException, InterruptedException;

    /**
     * Makes one attempt at a call about a consumer.
     *
     * @param wait how long a learner in another process may take
     */
    ConsumerView consumer(String name, ConsumerAction action, Duration wait) throws IOException, InterruptedException;

    /** Returns where the learner's own log ends. The learner asks nobody for that. */
    LogEnd end() throws IOException;

    /** Returns the end of all that was delivered anywhere before the call. */
    default LogEnd presentEnd() throws IOException, InterruptedException {
        LogPage page =
                page(new PageRequest(ReadRequest.of(ReadStart.Edge.LATEST, LogId.UNKNOWN, List.of()), false, 1, null));
        return new LogEnd(page.log(), page.last());
    }

    /** Returns the size of the largest value that the learner passes on; the usual limit if it cannot tell. */
    default int valueBytesMax() throws IOException {
        return ProtocolLimits.VALUE_BYTES_USUAL;
    }

    /** Returns what asks the learner about appends. */
    StreamCalls streams() throws IOException;
}
