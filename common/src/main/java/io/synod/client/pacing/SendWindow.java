package io.synod.client.pacing;

import java.util.random.RandomGenerator;

/**
 * Limits how many values of a producer may be in flight, by additive increase and multiplicative decrease (Chiu and
 * Jain, 1989). It also pauses sending after a refusal, for a time that grows while refusals continue.
 */
public final class SendWindow {

    private static final long WAIT_NANOS_MIN = 1_000_000L;
    private static final long WAIT_NANOS_MAX = 200_000_000L;

    private final int valuesMax;
    private final RandomGenerator random;
    private int values;
    private long waitNanos = WAIT_NANOS_MIN;
    private long closedUntilNanos = Long.MIN_VALUE;
    private long lastCutNanos = Long.MIN_VALUE;

    public SendWindow(int valuesMax, RandomGenerator random) {
        this.valuesMax = valuesMax;
        this.random = random;
        this.values = valuesMax;
    }

    /** How many values may be in flight at once. */
    public int values() {
        return values;
    }

    public boolean isOpen(long nowNanos) {
        return nowNanos >= closedUntilNanos;
    }

    /** Returns the time at which the pause after a refusal ends. */
    public long closedUntilNanos() {
        return closedUntilNanos;
    }

    public void onDelivered(int count) {
        values = Math.min(valuesMax, values + Math.max(1, count / 8));
        waitNanos = WAIT_NANOS_MIN;
    }

    /** Records a refusal. All refusals within one round trip count as a single refusal. */
    public void onRefused(long nowNanos, long roundTripNanos, boolean overloaded) {
        if (lastCutNanos != Long.MIN_VALUE && nowNanos - lastCutNanos < Math.max(roundTripNanos, waitNanos / 2)) {
            return;
        }
        lastCutNanos = nowNanos;
        if (overloaded) {
            values = Math.max(1, values / 2);
        }
        waitNanos = Math.min(WAIT_NANOS_MAX, waitNanos * 2);
        closedUntilNanos = nowNanos + waitNanos / 2 + random.nextLong(waitNanos / 2);
    }

    /** Ends the pause because another proposer was chosen, so that the refused blocks go to that proposer at once. */
    public void reopen() {
        closedUntilNanos = Long.MIN_VALUE;
    }
}
