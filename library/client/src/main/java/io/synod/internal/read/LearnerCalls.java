package io.synod.internal.read;

import io.synod.protocol.LogId;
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
public interface LearnerCalls {

    /** The frames of a binary subprotocol that a learner sends. One thread takes them, and any may close them. */
    interface Subscription extends AutoCloseable {

        /**
         * Waits for the next frame, a {@link ByteBuffer}, or for the {@link Disconnection}; returns null if neither
         * comes in time. The caller may use a frame until the next call.
         */
        @Nullable
        Object take(long nanos) throws InterruptedException;

        @Override
        void close();
    }

    /** The learner refuses a subscription or a page, or is not there. */
    final class NotOpenedException extends IOException {

        private static final long serialVersionUID = 1L;

        private final int code;

        public NotOpenedException(Disconnection end) {
            super(end.reason());
            this.code = end.code();
        }

        Disconnection end() {
            return new Disconnection(code, String.valueOf(getMessage()));
        }
    }

    /** A learner's answer to the question for the newest snapshot of an object. */
    sealed interface Newest {

        /** @param age how long the learner has had it */
        record Has(long instance, Duration age) implements Newest {}

        record None() implements Newest {}

        /** The learner has no disk. */
        record KeepsNothing() implements Newest {}
    }

    /** The bytes of a snapshot, and the log that it belongs to. */
    record Loaded(LogId log, byte[] state) {}

    /**
     * Subscribes to the log.
     *
     * @param query what to read, by the parameters of {@code /ws/values}
     * @throws NotOpenedException if there is no subscription
     * @throws IOException if the token cannot be read
     */
    Subscription subscribe(Map<String, String> query) throws IOException, InterruptedException;

    /**
     * Returns the log's id and the last delivered instance, 64 bits each, and then the log's state at that instance.
     */
    byte[] state() throws IOException, InterruptedException;

    /**
     * Returns a page of the log, in the layout of {@code /peer/values}.
     *
     * @throws NotOpenedException if the learner refuses, with the status of HTTP
     */
    byte[] page(Map<String, String> query) throws IOException, InterruptedException;

    /** Returns what asks the learner about appends. */
    StreamCalls streams() throws IOException;

    /** Returns the first instance that the learner retains. */
    long firstInstance() throws IOException, InterruptedException;

    Newest newestSnapshot(String name) throws IOException, InterruptedException;

    Loaded loadSnapshot(String name, long instance) throws IOException, InterruptedException;

    /** Stores the state after an instance of a log. A learner of another log refuses it. */
    void storeSnapshot(String name, LogId log, long instance, byte[] state) throws IOException, InterruptedException;

    /** Returns what a person does to store a short text as a snapshot at the present end of the log. */
    String howToStore(String name, String text) throws IOException, InterruptedException;
}
