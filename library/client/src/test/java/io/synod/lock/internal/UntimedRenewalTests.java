package io.synod.lock.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.MachineRig;
import io.synod.protocol.entry.LogEntry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A process that replays a grant or a renewal without a timestamp never takes it for older than it may be. */
class UntimedRenewalTests {

    private static final long THEN = 1_800_000_000_000L;
    private static final long NOW = THEN + 3_600_000;
    private static final long UNTIMED = 0;
    private static final long FENCE = 1;

    private MachineRig<LockTable> copy = newCopy();

    private static MachineRig<LockTable> newCopy() {
        return new MachineRig<>(LockTable.class, new LocksInMemory(_ -> {}, new LocksInMemory.Clocks() {}));
    }

    /** Applies an entry that only moves the object's time. */
    private void tick(long stamp) {
        copy.machine().tick(stamp);
    }

    private void grant(long stamp) {
        copy.command(stamp, table -> table.acquire("orders", 1, 1, 30_000, false));
    }

    /** Lets another process ask for the lock, and returns for how long it finds the holder silent. */
    private @Nullable Object silenceAt(long stamp, long renewals) {
        copy.command(stamp, table -> table.acquire("orders", 2, 1, 30_000, false));
        return copy.query(table -> table.silentMillis("orders", FENCE, renewals));
    }

    private void restartFromASnapshot() {
        byte[] snapshot = copy.machine().save().bytes();
        copy = newCopy();
        copy.machine().restore(snapshot, null);
    }

    @Test
    void aGrantWithoutATimestampCountsFromTheNextTimestamp() {
        tick(THEN);
        grant(UNTIMED);

        assertThat(silenceAt(UNTIMED, 0)).isEqualTo(0L);
        assertThat(silenceAt(NOW, 0)).isEqualTo(0L);
        assertThat(silenceAt(NOW + 31_000, 0)).isEqualTo(30_000L);
    }

    @Test
    void aGrantThatIsMarkedAsHavingNoTimeCountsTheSame() {
        tick(THEN);
        grant(LogEntry.Timestamp.UNKNOWN);

        assertThat(silenceAt(LogEntry.Timestamp.UNKNOWN, 0)).isEqualTo(0L);
        assertThat(silenceAt(NOW, 0)).isEqualTo(0L);
        assertThat(silenceAt(NOW + 31_000, 0)).isEqualTo(30_000L);
    }

    @Test
    void aRenewalWithoutATimestampCountsFromTheNextTimestamp() {
        grant(THEN);
        copy.command(UNTIMED, table -> table.renew("orders", FENCE, 30_000));

        assertThat(silenceAt(NOW, 1)).isEqualTo(0L);
    }

    @Test
    void aSnapshotDoesNotMakeSuchAGrantOlder() {
        tick(THEN);
        grant(UNTIMED);
        tick(NOW);
        restartFromASnapshot();

        assertThat(silenceAt(NOW + 10, 0)).isEqualTo(0L);
        assertThat(silenceAt(NOW + 31_010, 0)).isEqualTo(30_000L);
    }

    @Test
    void aGrantWithATimestampCountsFromThatTimestamp() {
        tick(UNTIMED);
        grant(THEN);

        assertThat(silenceAt(NOW, 0)).isEqualTo(3_599_000L);
    }

    /** A copy of version 0.3.0 records the object's last time for such a grant, and all copies must agree. */
    @Test
    void theReplicatedStateIsThatOfAGrantAtTheLastTimestamp() {
        tick(THEN);
        grant(UNTIMED);
        byte[] untimed = copy.machine().save().bytes();

        copy = newCopy();
        grant(THEN);

        assertThat(copy.machine().save().bytes()).isEqualTo(untimed);
    }
}
