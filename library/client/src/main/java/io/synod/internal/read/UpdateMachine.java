package io.synod.internal.read;

import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides the steps of one update: what is read, when the application's function runs, and when the update ends (rules
 * T16 and T17).
 *
 * @param <E> the type of a history's entries
 */
@Deterministic
public final class UpdateMachine<E> {

    private static final long RETRY_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long LONG_AGO = 1L << 61;

    /**
     * All that has been read of the streams. Immutable.
     *
     * @param confirmedNanos the history reflects all values and erasures that were delivered anywhere before this time
     */
    public record Known<E>(List<E> entries, ReadResult end, long confirmedNanos) {}

    /** What the caller does next. */
    public sealed interface Step {}

    /**
     * The caller reads, and answers with {@link #onRead} or {@link #onReadGone}.
     *
     * @param after the read that is continued; null to read from the update's own beginning
     * @param pauseNanosMax the caller first waits for a random time below this one
     */
    public record Read(@Nullable ReadResult after, boolean isLinearizable, long pauseNanosMax) implements Step {}

    /**
     * The caller runs the function on {@link #known}, and appends the result on the condition of that history.
     *
     * @param isConfirmation whether the history is that of the last decision, so that the function need not run again
     */
    public record Decide(boolean isConfirmation) implements Step {}

    /** The caller reports the last result or failure. */
    public record End() implements Step {}

    private final long calledNanos;
    private final long begunNanos;
    private @Nullable Known<E> known;
    private Read reading = new Read(null, true, 0);
    private long pauseNanos;
    private boolean offersMarks;
    private boolean hasAskedQuorum;
    private boolean isConfirming;

    /**
     * @param inherited what an earlier update has read of the same streams; null for nothing
     * @param mark the erasure mark of the client's latest read
     * @param calledNanos when the application called the update, which may since have waited for its turn
     */
    public UpdateMachine(@Nullable Known<E> inherited, long mark, long calledNanos, long nowNanos) {
        this.offersMarks = mark > 0;
        this.known = inherited;
        this.calledNanos = calledNanos;
        this.begunNanos = nowNanos;
    }

    /** Returns the first step. */
    public Step begin() {
        return read(false, 0);
    }

    /** Returns the history; null unless the last read has succeeded. */
    public @Nullable Known<E> known() {
        return known;
    }

    /** Returns whether a linearizable read since the call has fetched or continued the history. */
    public boolean isConfirmed() {
        return known != null && (hasAskedQuorum || !predatesCall(known));
    }

    private boolean predatesCall(Known<E> history) {
        return history.confirmedNanos - calledNanos <= 0;
    }

    /** Returns the mark of the append. Its condition would notice a value that the history lacks, but no erasure. */
    public long mark() {
        long mark = Objects.requireNonNull(known).end.mark();
        return needsGuard() ? mark : Math.min(0, mark);
    }

    private boolean needsGuard() {
        return !isConfirmed();
    }

    private Step read(boolean isLinearizable, long pauseNanosMax) {
        if (known != null && known.end.mayPassErasure()) {
            known = null;
        }
        reading = new Read(known == null ? null : known.end, isLinearizable || !offersMarks && !isConfirmed(),
                pauseNanosMax);
        return reading;
    }

    /** Takes what the last {@link Read} has found. */
    public Step onRead(List<E> entries, ReadResult end) {
        Known<E> before = known;
        boolean isConfirmation = isConfirming && before != null && entries.isEmpty()
                && (before.end.hasOmittedErased() || !end.hasOmittedErased());
        isConfirming = false;
        offersMarks = end.mark() > 0;
        if (before != null && (end.mayPassErasure() || !end.log().equals(before.end.log()))) {
            known = null;
            return read(reading.isLinearizable, 0);
        }
        hasAskedQuorum = reading.isLinearizable || before != null && hasAskedQuorum;
        long confirmedNanos =
                reading.isLinearizable ? begunNanos : before == null ? calledNanos - LONG_AGO : before.confirmedNanos;
        known = before == null ? new Known<>(entries, end, confirmedNanos)
                : joined(before, entries, end, confirmedNanos);
        return offersMarks || isConfirmed() ? new Decide(isConfirmation) : read(true, 0);
    }

    private Known<E> joined(Known<E> before, List<E> entries, ReadResult end, long confirmedNanos) {
        List<E> all = new ArrayList<>(before.entries);
        all.addAll(entries);
        return new Known<>(all, new ReadResult(end.log(), end.next(), end.served(), before.end.isComplete(),
                before.end.hasOmittedErased() || end.hasOmittedErased(), false, end.mark()), confirmedNanos);
    }

    /** Says that no learner has what the last {@link Read} asked for. */
    public Step onReadGone() {
        known = null;
        return reading.after == null && reading.isLinearizable ? new End() : read(true, 0);
    }

    /** Says that no append will show whether the history of the last decision is current. */
    public Step onUnwritten() {
        isConfirming = true;
        return isConfirmed() ? new End() : read(true, 0);
    }

    /** Says that another writer has changed the streams. */
    public Step onConflict(long nowNanos) {
        // A learner that lags could otherwise give one stale history after the other.
        return retry(pauseNanos > 0, nowNanos);
    }

    /** Says that the history's position is gone, after a restore or because retention has passed it meanwhile. */
    public Step onPositionGone(long nowNanos) {
        known = null;
        return retry(true, nowNanos);
    }

    private Step retry(boolean isLinearizable, long nowNanos) {
        if (nowNanos - begunNanos > RETRY_NANOS_MAX) {
            return new End();
        }
        // The first conflict may come from a stale read. Writers that collide again must get out of step.
        Step step = read(isLinearizable, pauseNanos);
        pauseNanos = Math.clamp(2 * pauseNanos, PAUSE_NANOS_MIN, PAUSE_NANOS_MAX);
        return step;
    }
}
