package io.synod.spring.container;

import io.synod.ConsumerClaim;
import io.synod.LogConsumer;
import io.synod.Position;
import org.jspecify.annotations.Nullable;

/** The place that has a listener's true position. Thread-safe. */
public interface PositionStore {

    /**
     * What any process can read of a listener's progress.
     *
     * @param next all values before this position are handled; null if none is
     * @param generation the generation that the position belongs to; 0 if the store does not keep that
     */
    record Progress(@Nullable Position next, long generation) {}

    Cursor cursor(ConsumerClaim<byte[]> claim, ResetHook hook);

    Progress progress();

    /** Deletes what a database has of a stopped listener's position, in one transaction with the work. */
    default void forget(Runnable work) {
        work.run();
    }

    /** The consumer in the log, which is moved after the handler has returned. */
    record InLog(LogConsumer<byte[]> consumer) implements PositionStore {

        @Override
        public Cursor cursor(ConsumerClaim<byte[]> claim, ResetHook hook) {
            return BookmarkCursor.inLog(claim, hook);
        }

        @Override
        public Progress progress() {
            return new Progress(consumer.position(), 0);
        }
    }
}
