package io.synod.spring.jdbc;

import io.synod.LogGoneException;
import io.synod.Position;
import io.synod.spring.container.ErasureFeed;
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

    /** Searches of the listener's streams take at most a hundredth of the time. */
    private static final int REST_PER_SEARCH = 99;

    private final Projection projection;
    private final ConsumerRow row;
    private final Notes notes;
    private final BooleanSupplier isOwner;
    private @Nullable State last;
    private long soundNanos = System.nanoTime();
    private @Nullable ErasureFeed erasures;
    private @Nullable Position erasuresFrom;
    /** Whether another stream was erased since the last search. It may have shared values with the listener's. */
    private boolean isSearchDue;
    private long nextSearchNanos = System.nanoTime();
    private @Nullable String missed;
    private volatile @Nullable String problem;

    LogWatch(Projection projection, ConsumerRow row, Notes notes, BooleanSupplier isOwner) {
        this.projection = projection;
        this.row = row;
        this.notes = notes;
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
        if (next != null && projection.erasure() == null) {
            findMissedErasure();
            projection.warnings().set("erasure", missed == null ? null : "has no @SynodErasure method, so its tables"
                    + " may still have what was erased " + missed + ". Add that method, or rebuild");
        }
    }

    private void findMissedErasure() {
        Position from = notes.position(Notes.ERASURES);
        if (erasures == null || !Objects.equals(from, erasuresFrom)) {
            erasures = new ErasureFeed(projection, from);
            erasuresFrom = from;
            isSearchDue = false;
            missed = null;
        }
        for (var next = erasures.peek(Long.MAX_VALUE); !next.isEmpty(); next = erasures.peek(Long.MAX_VALUE)) {
            for (ErasureFeed.Erased one : next) {
                if (reads(one.stream())) {
                    missed = "from '" + one.stream() + "' at instance " + one.instance();
                    return;
                }
            }
            isSearchDue = missed == null;
            var unused = erasures.pass(next);
        }
        long begun = System.nanoTime();
        if (isSearchDue && begun - nextSearchNanos >= 0) {
            missed = hasLostValueSince(from) ? "from its streams through another stream" : null;
            isSearchDue = false;
            nextSearchNanos = System.nanoTime() + (System.nanoTime() - begun) * REST_PER_SEARCH;
        }
    }

    /** An erased value does not name its erasure, so it counts only if no earlier erasure can have taken it. */
    private boolean hasLostValueSince(@Nullable Position clean) {
        ErasureFeed all = new ErasureFeed(projection, null);
        try {
            return all.hasHitOwnStreams(clean == null || all.peek(clean.instance() - 1).isEmpty() ? null : clean);
        } catch (LogGoneException e) {
            return all.hasHitOwnStreams(null);
        }
    }

    private boolean reads(String stream) {
        return projection.streams().isEmpty() || projection.streams().stream().anyMatch(
                read -> read.endsWith("*") ? stream.regionMatches(0, read, 0, read.length() - 1) : stream.equals(read));
    }
}
