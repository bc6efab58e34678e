package io.synod.consumer;

import io.synod.protocol.LogPosition;
import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Gives values to a handler during one claim, and decides what follows a failure: a smaller batch, a longer wait, or
 * parking. A subclass does all reading and waiting, so the simulation runs the same loop in virtual time.
 *
 * @param <P> the type of positions
 * @param <V> the type of values
 */
@Deterministic
public abstract class ConsumerLoop<P, V> {

    private static final long WAIT_MILLIS_MIN = 100;
    private static final long WAIT_MILLIS_MAX = 10_000;

    private final ConsumerCursor<P> cursor;
    private final Function<V, P> after;
    private final Function<P, LogPosition> placeOf;
    private final int batchSizeMax;
    private final int parkAfter;
    private int batchSize;
    /** Follows the last value of the batch that has failed. Batches stay small until it is reached. */
    private @Nullable P suspect;
    private int failuresOfSuspect;
    private int failures;

    /**
     * @param after gives the position that follows a value
     * @param parkAfter after how many failed attempts a value is parked; 0 for never
     */
    protected ConsumerLoop(ConsumerCursor<P> cursor, Function<V, P> after, Function<P, LogPosition> placeOf,
            int batchSize, int parkAfter) {
        this.cursor = cursor;
        this.after = after;
        this.placeOf = placeOf;
        this.batchSizeMax = batchSize;
        this.batchSize = batchSize;
        this.parkAfter = parkAfter;
    }

    /**
     * Handles values until a step says no or throws. The caller then flushes the cursor, or it tells
     * {@link #onFailed} and follows again with a new reader.
     *
     * @param from where the cursor is and the reader begins; null for the earliest value
     */
    protected final void follow(@Nullable P from) throws InterruptedException {
        P next = from;
        while (goesOn() && retryDue(next)) {
            List<V> batch = poll(batchSize);
            if (!batch.isEmpty()) {
                next = after.apply(batch.getLast());
                if (!deliver(batch, next)) {
                    return;
                }
                onReached(next);
            }
            P reached = position();
            if (!keepUp(reached, batch.isEmpty())) {
                return;
            }
            if (reached != null && batch.isEmpty()) {
                onReached(reached);
            }
        }
    }

    private boolean retryDue(@Nullable P next) throws InterruptedException {
        for (P parked : due()) {
            // A value that the cursor has not passed would come a second time, once it is unparked.
            if (next != null && isBefore(parked, next) && !retry(parked)) {
                return false;
            }
        }
        return true;
    }

    private boolean deliver(List<V> batch, P next) throws InterruptedException {
        while (awaitHeld()) {
            // A value is parked only when it has come again, which proves that its last attempt was not committed.
            if (parkAfter > 0 && failuresOfSuspect >= parkAfter && next.equals(suspect) && !isPassed(batch.getLast())) {
                park(batch.getLast(), failures);
                // The lease may have ended during an attempt that has failed.
                if (!isPassed(batch.getLast()) && !awaitHeld()) {
                    return false;
                }
            }
            List<V> values = new ArrayList<>(batch);
            values.removeIf(this::isPassed);
            if (advance(batch, next, values.isEmpty() ? () -> {} : () -> handle(values))) {
                return true;
            }
        }
        return false;
    }

    private void onReached(P next) {
        if (suspect != null && !isBefore(next, suspect)) {
            suspect = null;
            failuresOfSuspect = 0;
            batchSize = batchSizeMax;
        }
        if (failuresOfSuspect == 0) {
            failures = 0;
            progressed();
        }
    }

    private boolean isBefore(P one, P other) {
        return placeOf.apply(one).isBefore(placeOf.apply(other));
    }

    /**
     * Returns how many attempts have failed since the last progress; 0 if a batch is halved, which is no attempt.
     *
     * @param values those that may have caused the failure; none after an outage
     */
    protected final int onFailed(List<V> values) {
        if (!values.isEmpty()) {
            P end = after.apply(values.getLast());
            failuresOfSuspect = values.size() > 1 ? 0 : end.equals(suspect) ? failuresOfSuspect + 1 : 1;
            suspect = end;
            batchSize = Math.max(1, values.size() / 2);
        }
        return values.size() > 1 ? 0 : ++failures;
    }

    public static long waitMillisAfter(int failures) {
        return failures == 0 ? 0 : Math.min(WAIT_MILLIS_MAX, WAIT_MILLIS_MIN << Math.min(failures - 1, 10));
    }

    protected abstract boolean goesOn() throws InterruptedException;

    /** Waits a short time for values. */
    protected abstract List<V> poll(int countMax) throws InterruptedException;

    /** Returns where the reader continues; null if that is not known. All values that were polled are dealt with. */
    protected abstract @Nullable P position();

    /** Waits while the lease has lapsed (rule W3). Returns false if no handler may be called any more. */
    protected abstract boolean awaitHeld() throws InterruptedException;

    protected abstract void handle(List<V> values);

    /** Returns whether the handler does not get a value in its turn (rule W6). */
    protected boolean isPassed(V value) {
        return false;
    }

    protected boolean advance(List<V> batch, P next, Runnable handler) {
        return cursor.advance(next, handler);
    }

    /** Returns false to end the loop. */
    protected boolean keepUp(@Nullable P reached, boolean isAtEnd) throws InterruptedException {
        cursor.keepUp(reached, isAtEnd);
        return true;
    }

    /** Is told that no failure holds the consumer up. */
    protected void progressed() {}

    /** Tries to park a value. Unless the value {@linkplain #isPassed is passed} then, the handler gets it again. */
    protected void park(V value, int attempts) {}

    /** Returns the parked values that an operator wants tried again. */
    protected List<P> due() {
        return List.of();
    }

    /** Handles and unparks a value that is due. Returns false to end the loop. */
    protected boolean retry(P parked) throws InterruptedException {
        return true;
    }
}
