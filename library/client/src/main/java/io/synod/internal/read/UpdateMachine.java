package io.synod.internal.read;

import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides the steps of one update: what is read, when the application's function runs, and when the update ends (rules
 * T16 and T17). Only a conflict or a position that is gone leads from a decision to a further step.
 *
 * @param <E> the type of a history's entries
 */
@Deterministic
public final class UpdateMachine<E> {

    private static final long RETRY_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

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

    /** The caller runs the function on {@link #known}, and appends the result on the condition of that history. */
    public record Decide() implements Step {}

    /** The caller reports the last result or failure. */
    public record End() implements Step {}

    private final long calledNanos;
    private final long begunNanos;
    private @Nullable Known<E> known;
    private Read reading = new Read(null, true, 0);
    private long pauseNanos;

    /**
     * @param inherited what an earlier update has read of the same streams; null for nothing
     * @param calledNanos when the application called the update, which may since have waited for its turn
     */
    public UpdateMachine(@Nullable Known<E> inherited, long calledNanos, long nowNanos) {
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

    private Step read(boolean isLinearizable, long pauseNanosMax) {
        if (known != null && known.end.mayPassErasure()) {
            known = null;
        }
        reading = known == null ? new Read(null, true, pauseNanosMax)
                : new Read(known.end, isLinearizable || predatesCall(known), pauseNanosMax);
        return reading;
    }

    /** The append's condition would notice a value that such a history lacks, but no erasure. */
    private boolean predatesCall(Known<E> history) {
        return history.confirmedNanos - calledNanos <= 0;
    }

    private Step readAnew() {
        known = null;
        return read(true, 0);
    }

    /** Takes what the last {@link Read} has found. */
    public Step onRead(List<E> entries, ReadResult end) {
        Known<E> before = known;
        if (before != null && (end.mayPassErasure() || !end.log().equals(before.end.log()))) {
            return readAnew();
        }
        known = before == null ? new Known<>(entries, end, begunNanos) : joined(before, entries, end);
        return new Decide();
    }

    private Known<E> joined(Known<E> before, List<E> entries, ReadResult end) {
        List<E> all = new ArrayList<>(before.entries);
        all.addAll(entries);
        return new Known<>(all, new ReadResult(end.log(), end.next(), end.served(), before.end.isComplete(),
                before.end.hasOmittedErased() || end.hasOmittedErased(), false),
                reading.isLinearizable ? begunNanos : before.confirmedNanos);
    }

    /** Says that no learner has what the last {@link Read} asked for. */
    public Step onReadGone() {
        return reading.after == null ? new End() : readAnew();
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
