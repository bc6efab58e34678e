package io.synod.internal.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Command;
import io.synod.CommandContext;
import io.synod.MachineRig;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.LogEntry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a running copy does with entries that have no timestamp, after entries that had one. */
@Timeout(30)
class UntimedEntryTests {

    private static final long THEN = 1_800_000_000_000L;
    private static final long UNTIMED = 0;
    private static final long OTHER_COPY = 77;

    interface Bell {
        @Command
        void ring();

        @Command
        void ringLater();
    }

    static final class InMemory implements Bell {
        @Override
        public void ring() {
            CommandContext.emit("rung");
        }

        @Override
        public void ringLater() {
            CommandContext.setTimer("later", Duration.ofMinutes(1), Bell.class, Bell::ring);
        }
    }

    private final CopyParts parts = CopyParts.of("bell");
    private final MachineEntry layout = new MachineEntry("bell");
    private final ObjectCopy<Bell> copy = new MachineRig<>(Bell.class, new InMemory()).machine().copy();

    @SuppressWarnings("NullAway") // these entries make the copy neither store a snapshot nor send a notice
    private final CopyEntries entries = new CopyEntries(parts, copy,
            new SnapshotSchedule("bell", null, parts.status(), System::nanoTime), null, Long.MAX_VALUE);

    private long instance;

    @BeforeEach
    void define() {
        entries.beginAfter(0);
        apply(THEN, layout.write(OTHER_COPY, new Notice.Define(copy.schema())));
    }

    @AfterEach
    void close() {
        parts.listeners().close();
    }

    private void apply(long stamp, byte[] entry) {
        entries.apply(new LogId(7), ++instance, 0, stamp, ByteBuffer.wrap(entry));
    }

    private void command(long stamp, Consumer<Bell> call) {
        apply(stamp, layout.write(OTHER_COPY, instance + 1, entries.machine().encode(copy.record(call).getFirst())));
    }

    @Test
    void anEventDoesNotGetTheTimeOfAnEarlierEntry() throws InterruptedException {
        BlockingQueue<Listeners.Emitted> events = new LinkedBlockingQueue<>();
        var _ = parts.listeners().add(events::add);

        command(THEN, Bell::ring);
        command(UNTIMED, Bell::ring);
        command(LogEntry.Timestamp.UNKNOWN, Bell::ring);

        assertThat(events.take().millis()).isEqualTo(THEN);
        assertThat(events.take().millis()).isEqualTo(UNTIMED);
        assertThat(events.take().millis()).isEqualTo(UNTIMED);
    }

    @Test
    void theCopyWarnsFromACommandThatUsesAnOldTimeUntilTheNextTimestamp() {
        command(THEN, Bell::ringLater);
        command(UNTIMED, Bell::ring);
        assertThat(parts.status().warnings()).isEmpty();

        command(UNTIMED, Bell::ringLater);
        assertThat(parts.status().warnings()).singleElement().asString().contains("2027-01-15T08:00:00Z");

        command(THEN + 1, Bell::ring);
        assertThat(parts.status().warnings()).isEmpty();
    }

    @Test
    void theCopyStillKnowsWhenATimerIsDue() {
        command(THEN, Bell::ringLater);
        command(UNTIMED, Bell::ring);

        assertThat(entries.estimateMillis(System.nanoTime() + Duration.ofMinutes(1).toNanos()))
                .isGreaterThanOrEqualTo(entries.machine().time().timers().nextMillis());
        assertThat(entries.hasTime()).isFalse();
    }

    @Test
    void anActivationWithAMigrationWaitsForATime() {
        command(THEN, Bell::ring);
        byte[] activation = layout.write(parts.caller(), new Notice.Activation(0, copy.schema(), true));

        apply(LogEntry.Timestamp.UNKNOWN, activation);
        assertThat(entries.machine().generation()).isZero();
        assertThat(parts.status().warnings()).singleElement().asString().contains("records no time");

        apply(THEN + 1, activation);
        assertThat(entries.machine().generation()).isOne();
    }

    /** The report of a check follows each snapshot, so a lock's holder does not seem newer than that report. */
    @Test
    void aNoticeTellsByWhenTheEntriesOfASnapshotWereDecided() {
        command(THEN, Bell::ring);
        entries.machine().restore(entries.machine().save().bytes(), null);

        apply(THEN + 5, layout.write(OTHER_COPY, new Notice.Farewell()));
        command(THEN + 60_000, Bell::ring);

        assertThat(entries.machine().time().untimedUntilMillis()).isEqualTo(THEN + 5);
    }
}
