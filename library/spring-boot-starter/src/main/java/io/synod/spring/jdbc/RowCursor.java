package io.synod.spring.jdbc;

import io.synod.ConsumerClaim;
import io.synod.LogGoneException;
import io.synod.Position;
import io.synod.SynodException;
import io.synod.consumer.ConsumerPace;
import io.synod.spring.container.Cursor;
import io.synod.spring.container.Positions;
import io.synod.spring.container.ResetHook;
import io.synod.spring.jdbc.ConsumerRow.State;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.log.LogAccessor;

/** A position that is committed with the handler's writes. The consumer in the log only follows it. */
final class RowCursor implements Cursor {

    private static final LogAccessor logger = new LogAccessor(RowCursor.class);
    private static final long FOLLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** An idle listener reads its row this often, to notice a database that is down or was restored. */
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ConsumerRow row;
    private final ConsumerClaim<byte[]> claim;
    private final ResetHook hook;
    private final Supplier<String> logId;
    private final ConsumerPace pace = new ConsumerPace(System.nanoTime());
    private State state = new State(null, 0, 0, null);
    private long followedNanos = System.nanoTime();
    private long checkedNanos = System.nanoTime();

    RowCursor(ConsumerRow row, ConsumerClaim<byte[]> claim, ResetHook hook, Supplier<String> logId) {
        this.row = row;
        this.claim = claim;
        this.hook = hook;
        this.logId = logId;
    }

    @Override
    public @Nullable Position load() throws InterruptedException {
        Position committed = state.generation() == claim.generation() ? state.next() : null;
        state = row.fence(claim.epoch());
        if (state.epoch() != claim.epoch()) {
            throw new UselessClaimException("the row in synod_consumers has the epoch " + state.epoch() + ", and this"
                    + " claim only " + claim.epoch() + "; another owner or another cluster uses the row");
        }
        if (Positions.isBefore(state.next(), committed)) {
            row.hasLostCommit = true;
            // This claim would pass the values that it has parked, even those that are no longer parked.
            throw new UselessClaimException("the database has lost commits, and is no longer at " + committed);
        }
        if (state.generation() != claim.generation()) {
            Position retried = Positions.isBefore(state.retried(), claim.origin()) ? state.retried() : null;
            change(new State(claim.origin(), claim.epoch(), claim.generation(), retried), reset(), true);
        }
        try {
            flush();
        } catch (LogGoneException e) {
            throw new LogGoneException("the database is at " + state.next() + ", which the log does not have ("
                    + e.getMessage() + "). " + howToRebuild());
        }
        Position retried = state.retried();
        if (retried != null && claim.isPassed(retried)) {
            claim.unpark(retried);
        }
        return state.next();
    }

    /** Returns the work that brings the application's tables to the origin of the claim's generation. */
    private Runnable reset() throws InterruptedException {
        Position reached = state.next();
        Position origin = claim.origin();
        boolean hasLeftOrigin = Positions.isBefore(origin, claim.position());
        if (reached == null) {
            if (origin != null || hasLeftOrigin) {
                logger.warn("the database has no position of the consumer '" + hook.consumer()
                        + "', so its listener begins at " + Objects.toString(origin, "the earliest value"));
            }
            return origin != null || hasLeftOrigin ? hook.ifPossible(claim) : () -> {};
        }
        // A wrong address of the cluster must not clear the tables.
        boolean isFreshReset = origin != null && !hasLeftOrigin && claim.generation() > state.generation();
        if (!isFreshReset && !reached.log().equals(logId.get())) {
            throw new SynodException("the database is at " + reached + ", which is a position of another log. Check"
                    + " the address of the cluster. " + howToRebuild());
        }
        if (Positions.isBefore(origin, reached)) {
            return hook.required(claim, reached);
        }
        if (hasLeftOrigin && Positions.isBefore(reached, origin)) {
            throw new SynodException("the database is older than the consumer's last reset, and lacks the values from "
                    + reached + " to " + origin + ". Choose one of these positions with 'synod consumers set'");
        }
        return () -> {};
    }

    private String howToRebuild() {
        return "To rebuild from this log, run 'synod consumers set " + hook.consumer() + " earliest'";
    }

    @Override
    public boolean advance(Position next, Runnable handler) {
        moveTo(next, handler);
        pace.moved(false, System.nanoTime());
        return true;
    }

    private void moveTo(Position next, Runnable work) {
        change(new State(next, state.epoch(), state.generation(), state.retried()), work, row.hasLostCommit);
    }

    @Override
    public void retry(Position parked, Runnable handler) {
        if (!parked.equals(state.retried())) {
            change(new State(state.next(), state.epoch(), state.generation(), parked), handler, true);
        }
    }

    /**
     * If a handler swallows the failure of a statement, PostgreSQL turns the commit into a rollback and reports
     * success. The next update notices that. With {@code isChecked}, a further statement makes the culprit itself fail.
     */
    private void change(State to, Runnable work, boolean isChecked) {
        expect(row.change(state, to, () -> {
            work.run();
            if (isChecked) {
                var unused = row.read();
            }
        }));
        state = to;
    }

    private void expect(boolean isRowAsLeft) {
        checkedNanos = System.nanoTime();
        if (!isRowAsLeft) {
            throw new SynodException("the row in synod_consumers is not as this owner has left it: there is a new"
                    + " owner, the database was restored, or a commit was rolled back");
        }
    }

    @Override
    public void keepUp(@Nullable Position searched, boolean isAtEnd) {
        long now = System.nanoTime();
        Position next = state.next();
        if (isAtEnd && searched != null && (next == null || !next.log().equals(searched.log())
                || pace.isIdleMoveDue(searched.instance() - next.instance(), now))) {
            moveTo(searched, () -> {});
            pace.moved(true, now);
        } else if (now - checkedNanos > CHECK_NANOS) {
            expect(state.equals(row.read()));
        }
        if (now - followedNanos > FOLLOW_NANOS) {
            flush();
        }
    }

    @Override
    public void flush() {
        if (state.generation() == claim.generation() && !Objects.equals(state.next(), claim.position())) {
            claim.move(state.next());
            followedNanos = System.nanoTime();
        }
    }
}
