package io.synod.node.policy.repair;

import io.synod.role.Deterministic;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a learner reads which part of its store to find damage (rule K10). A <i>pass</i> reads the instances
 * that were stored when it began, and then everything else. A pass begins after each start, after damage was found,
 * at an operator's request, and after a rest that grows with the store. Not thread-safe.
 */
@Deterministic
public final class Scrub {

    /**
     * How hard a scrub works.
     *
     * @param bytesPerSecond how fast a pass reads that no operator waits for
     * @param restNanosMin the shortest time between two passes. A sixth of it passes between a start and the first step
     */
    public record Pace(long bytesPerSecond, long restNanosMin) {

        public static final Pace USUAL = new Pace(8 << 20, TimeUnit.SECONDS.toNanos(30));
    }

    /**
     * How far the scrub is. A learner stores this, and goes on from it after a restart.
     *
     * @param next the instance that the pass reads next; beyond {@code through} while it reads the other files, and 0
     *     between two passes
     * @param through the last instance of the pass
     * @param passes how many passes have ended
     * @param endedMillis when the last one ended, in milliseconds since 1970; 0 if none has
     */
    public record Progress(long next, long through, long passes, long endedMillis) {

        public static final Progress NONE = new Progress(0, 0, 0, 0);

        public boolean isRunning() {
            return next > 0;
        }
    }

    private static final int REQUESTED_FACTOR = 16;
    /** The rest is so many times as long as a pass, so that the scrub reads for a twentieth of the time. */
    private static final int REST_FACTOR = 19;
    private static final int START_DIVISOR = 6;
    private static final long REST_NANOS_MAX = TimeUnit.DAYS.toNanos(1);

    private final Pace pace;
    private Progress progress;
    private long dueNanos;
    private long passBytes;
    private boolean isRequested;
    private boolean beginsAnew;

    /** @param stored the progress of the learner's last run */
    public Scrub(Pace pace, Progress stored, long nowNanos) {
        this.pace = pace;
        this.progress = stored;
        this.dueNanos = nowNanos + pace.restNanosMin / START_DIVISOR;
    }

    public Progress progress() {
        return progress;
    }

    /**
     * Begins a quicker pass for an operator, in place of any other.
     *
     * @return the number of {@linkplain Progress#passes passes} at which all that is stored now has been read
     */
    public long request(long nowNanos) {
        isRequested = true;
        beginsAnew = true;
        dueNanos = nowNanos;
        return progress.passes + 1;
    }

    /** Ends a rest, since damage seldom comes alone. */
    public void onDamage(long nowNanos) {
        if (!progress.isRunning()) {
            dueNanos = nowNanos;
        }
    }

    public boolean isDue(long nowNanos) {
        return nowNanos - dueNanos >= 0;
    }

    /** Begins a step for a store with these instances. Returns the instance to read from; 0 for the other files. */
    public long step(long first, long last) {
        if (beginsAnew || !progress.isRunning()) {
            beginsAnew = false;
            passBytes = 0;
            move(first, last);
        }
        move(Math.max(first, progress.next), Math.min(last, progress.through));
        return progress.next <= progress.through ? progress.next : 0;
    }

    private void move(long next, long through) {
        progress = new Progress(next, through, progress.passes, progress.endedMillis);
    }

    /** Records that a step has read some bytes, and with them the instances through one; 0 for other files. */
    public void onRead(long through, long bytes, long nowNanos) {
        move(Math.max(progress.next, through + 1), progress.through);
        passBytes += bytes;
        // A step that comes late may be followed sooner, but time that is long over gives no credit.
        long lateNanos = Math.min(nowNanos - dueNanos, TimeUnit.SECONDS.toNanos(1));
        dueNanos = nowNanos - lateNanos + nanosFor(bytes) / (isRequested ? REQUESTED_FACTOR : 1);
    }

    /** Records that the other files have been read, which ends the pass. */
    public void onEnded(long nowNanos, long nowMillis) {
        if (!beginsAnew) {
            isRequested = false;
            progress = new Progress(0, 0, progress.passes + 1, nowMillis);
            dueNanos = nowNanos + Math.clamp(nanosFor(REST_FACTOR * passBytes), pace.restNanosMin, REST_NANOS_MAX);
        }
    }

    private long nanosFor(long bytes) {
        return (long) ((double) bytes / pace.bytesPerSecond * TimeUnit.SECONDS.toNanos(1));
    }
}
