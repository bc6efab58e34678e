package io.synod.internal.replicate;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tries, after this process's own commands, whether the state can still be stored and restored. It spends a hundredth of the time at
 * most, and leaves large states to their snapshots. So it follows each command of a test or of a developer's run. One thread uses it.
 */
final class StateAudit {

    private static final int BYTES_MAX = 256 << 10;
    private static final long CREDIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int SHARE = 100;

    private final ObjectMachine<?> machine;
    private final CopyStatus status;
    private long creditNanos = CREDIT_NANOS_MAX;
    private long creditedNanos = System.nanoTime();

    StateAudit(ObjectMachine<?> machine, CopyStatus status) {
        this.machine = machine;
        this.status = status;
    }

    /** Returns why the state cannot be stored, if that is news; otherwise null. */
    @Nullable
    String afterCommand() {
        if (machine.bytes() > BYTES_MAX || !machine.copy().storesFields() || !machine.isWhole()) {
            return null;
        }
        long now = System.nanoTime();
        creditNanos = Math.min(CREDIT_NANOS_MAX, creditNanos + (now - creditedNanos) / SHARE);
        creditedNanos = now;
        if (creditNanos <= 0) {
            return null;
        }
        try {
            machine.save().check().run();
            status.clear(CopyStatus.Concern.STATE);
            return null;
        } catch (RuntimeException e) {
            return status.warnOfState(e) ? String.valueOf(e.getMessage()) : null;
        } finally {
            creditNanos -= System.nanoTime() - now;
        }
    }
}
