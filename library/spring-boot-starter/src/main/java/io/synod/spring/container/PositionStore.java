package io.synod.spring.container;

import io.synod.ConsumerClaim;
import io.synod.Position;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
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

    /** Work that is repeated beside the listener, also while it stands by. */
    record Chore(String name, Duration period, Runnable work) {}

    Projection projection();

    /** @param decoder throws for a value that this release cannot read */
    Cursor cursor(ConsumerClaim<byte[]> claim, Function<byte[], ?> decoder);

    Progress progress();

    /** Returns the position in the database, whichever revision has stored it; null if there is none. */
    default @Nullable Position inDatabase() {
        return null;
    }

    /** Deletes what a database has of a stopped listener's position, in one transaction with the work. */
    default void forget(Runnable work) {
        work.run();
    }

    /** Is told that the listener starts, and returns its chores until the next stop. */
    default List<Chore> onStart(BooleanSupplier isOwner) {
        return List.of();
    }

    /** Returns whether a higher revision of the listener runs, so that this process must not own the consumer. */
    default boolean isOutranked() {
        return false;
    }

    /** Returns why the tables of a standby stand still; null if they do not. */
    default @Nullable String standbyProblem() {
        return null;
    }

    /** Is told, during the handler's call, of an event whose type this release does not know. */
    default void onUnknownEvent(Position event) {
        projection().warnings().set("unknown", "has passed an event of an unknown type at " + event);
    }

    /** The consumer in the log, which is moved after the handler has returned. */
    record InLog(Projection projection) implements PositionStore {

        @Override
        public Cursor cursor(ConsumerClaim<byte[]> claim, Function<byte[], ?> decoder) {
            return BookmarkCursor.inLog(claim, projection.hook());
        }

        @Override
        public Progress progress() {
            return new Progress(projection.unclaimed().position(), 0);
        }
    }
}
