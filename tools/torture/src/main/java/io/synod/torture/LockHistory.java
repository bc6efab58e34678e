package io.synod.torture;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Checks the holders of one lock: one at a time, each with a higher fencing number than all before. Thread-safe. */
final class LockHistory {

    private final Findings findings;
    private final Set<Long> given = new HashSet<>();
    private long highest;
    private BooleanSupplier isHighestHeld = () -> false;

    LockHistory(Findings findings) {
        this.findings = findings;
    }

    /** Returns the highest fencing number so far; 0 for none. */
    synchronized long highest() {
        return highest;
    }

    /** Returns how often the lock was acquired. */
    synchronized int holders() {
        return given.size();
    }

    /**
     * A contender has got the lock. It may hear of that late, when another has taken over; then it must not think that
     * it holds it.
     *
     * @param highestBefore {@link #highest} before it asked
     * @param isHeld whether it thinks that it holds the lock, now and later
     */
    synchronized void acquired(long number, long highestBefore, BooleanSupplier isHeld) {
        if (!given.add(number)) {
            report("fencing number " + number + " is given twice");
        } else if (number < highestBefore) {
            report("fencing number " + number + " is given after " + highestBefore);
        } else if ((number > highest ? isHighestHeld : isHeld).getAsBoolean()) {
            report("the lock is still held under fencing number " + Math.min(number, highest) + " after "
                    + Math.max(number, highest) + " was given");
        }
        if (number > highest) {
            highest = number;
            isHighestHeld = isHeld;
        }
    }

    private void report(String what) {
        findings.safety(List.of(what));
    }
}
