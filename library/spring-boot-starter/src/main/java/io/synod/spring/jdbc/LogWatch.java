package io.synod.spring.jdbc;

import io.synod.Position;
import io.synod.spring.container.Positions;
import io.synod.spring.container.Projection;
import io.synod.spring.jdbc.ConsumerRow.State;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares a listener's database with the log from one start to the next stop, also in a standby. One thread runs it,
 * and any thread may ask for the problem.
 */
final class LogWatch implements Runnable {

    private static final Duration GRACE = Duration.ofSeconds(2);

    private final Projection projection;
    private final ConsumerRow row;
    private final BooleanSupplier isOwner;
    private @Nullable State last;
    private long soundNanos = System.nanoTime();
    private volatile @Nullable String problem;

    LogWatch(Projection projection, ConsumerRow row, BooleanSupplier isOwner) {
        this.projection = projection;
        this.row = row;
        this.isOwner = isOwner;
    }

    @Nullable
    String problem() {
        return problem;
    }

    @Override
    public void run() {
        // The consumer follows its owner's row, so the row must be read last.
        Position consumer = isOwner.getAsBoolean() ? null : projection.unclaimed().position();
        State state = row.find();
        Position next = state == null ? null : state.next();
        if (!Positions.isBefore(next, consumer) || !Objects.equals(state, last)) {
            soundNanos = System.nanoTime();
        }
        last = state;
        boolean standsStill = System.nanoTime() - soundNanos > projection.lease().multipliedBy(2).plus(GRACE).toNanos();
        problem = !standsStill ? null : "the listener '" + projection.consumer() + "' stands by, and its consumer is"
                + " at " + consumer + ", but its database stays at " + Objects.toString(next, "no position")
                + ". Unless 'synod consumers' shows that the owner is stuck, the owner writes to another database;"
                + " give each database a consumer of its own";
    }
}
