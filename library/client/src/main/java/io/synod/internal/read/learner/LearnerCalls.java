package io.synod.internal.read.learner;

import io.synod.answer.ProblemType;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamListing;
import io.synod.submission.StreamCalls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the library asks one learner, in another process or in this one. Its {@code toString} names the learner for
 * people. An {@link IOException} says that this learner does not serve now, so that another may. Thread-safe.
 */
public interface LearnerCalls extends SnapshotCalls {

    /** Stands for the log's last erasure in place of an instance. */
    long LATEST_ERASURE = -1;
    /** With these parameters, a page needs to have only that log up to that instance (rule T16). */
    String SEEN = "seen";
    String SEEN_IN = "seenIn";

    /** The frames of a binary subprotocol that a learner sends. One thread takes them, and any may close them. */
    interface Subscription extends AutoCloseable {

        /**
         * Waits for the next frame, a {@link ByteBuffer}, or for the {@link Disconnection}; returns null if neither
         * comes in time. The caller may use a frame until the next call.
         */
        @Nullable
        Object take(long nanos) throws InterruptedException;

        /** Returns whether a part of an unfinished frame has arrived since the last call of this method. */
        default boolean takeNewsOfPart() {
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

    /** The learner refuses a subscription or a page, or is not there. */
    final class NotOpenedException extends IOException {

        private static final long serialVersionUID = 1L;

        private final int code;
        private final @Nullable String problemType;

        public NotOpenedException(Disconnection end) {
            this(end, null);
        }

        public NotOpenedException(Disconnection end, @Nullable String problemType) {
            super(end.reason());
            this.code = end.code();
            this.problemType = problemType;
        }

        /** The URI of the problem with which the learner has refused a call; null if the answer names none. */
        public @Nullable String problemType() {
            return problemType;
        }

        public boolean is(ProblemType type) {
            return type.uri().toString().equals(problemType);
        }

        public Disconnection end() {
            return new Disconnection(code, String.valueOf(getMessage()));
        }
    }

    /**
     * Subscribes to the log.
     *
     * @param query what to read, by the parameters of {@code /ws/values}
     * @throws NotOpenedException if there is no subscription
     * @throws IOException if the token cannot be read
     */
    Subscription subscribe(Map<String, String> query) throws IOException, InterruptedException;

    /** Subscribes for a reader that wants only the values of one object, and passes over any others. */
    default Subscription subscribeTo(String object, Map<String, String> query)
            throws IOException, InterruptedException {
        return subscribe(query);
    }

    /**
     * Returns the log's id and the last delivered instance, 64 bits each, and then the log's state at that instance.
     */
    byte[] state() throws IOException, InterruptedException;

    /**
     * Returns a page of the log, in the layout of {@code /peer/values}. It is linearizable without {@link #SEEN}.
     *
     * @throws NotOpenedException if the learner refuses, with the status of HTTP
     */
    byte[] page(Map<String, String> query) throws IOException, InterruptedException;

    /**
     * Returns a page of the list of streams.
     *
     * @throws NotOpenedException if the learner refuses, with the status of HTTP
     */
    StreamListing listStreams(Map<String, String> query) throws IOException, InterruptedException;

    /**
     * Erases a stream up to and including a position, and returns once this learner has delivered the erasure.
     *
     * @throws NotOpenedException if the learner refuses, with the status of HTTP
     */
    ErasureState erase(String stream, LogId log, LogPosition upTo) throws IOException, InterruptedException;

    /**
     * Returns how far the erasures up to an instance are.
     *
     * @param instance may be {@link #LATEST_ERASURE}
     * @throws NotOpenedException if the learner refuses, with the status of HTTP
     */
    ErasureState erasure(long instance) throws IOException, InterruptedException;

    /**
     * Makes one attempt at a call about a consumer.
     *
     * @param wait how long a learner in another process may take
     * @throws NotOpenedException if the learner refuses, with the status of HTTP
     */
    ConsumerView consumer(String name, ConsumerAction action, Duration wait) throws IOException, InterruptedException;

    /** Returns where the learner's own log ends. The learner asks nobody for that. */
    LogEnd end() throws IOException;

    /** Returns the end of all that was delivered anywhere before the call; null if only a page of the log tells it. */
    default @Nullable LogEnd presentEnd() throws IOException {
        return null;
    }

    /** Returns what asks the learner about appends. */
    StreamCalls streams() throws IOException;
}
