package io.synod.internal.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.internal.read.UpdateMachine.Decide;
import io.synod.internal.read.UpdateMachine.End;
import io.synod.internal.read.UpdateMachine.Read;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UpdateMachineTests {

    private static final Read ANEW = new Read(null, true, 0);

    private final UpdateMachine<String> machine = new UpdateMachine<>(null, 0);

    private static ReadResult at(long log, long instance, boolean mayPassErasure) {
        return new ReadResult(new LogId(log), LogPosition.atStartOf(instance), instance, true, false, mayPassErasure);
    }

    private static ReadResult at(long instance) {
        return at(1, instance, false);
    }

    private List<String> history() {
        return Objects.requireNonNull(machine.known()).entries();
    }

    @BeforeEach
    void readWithoutAQuorum() {
        assertThat(machine.begin()).isEqualTo(new Read(null, false, 0));
        assertThat(machine.onRead(List.of("a"), at(5))).isEqualTo(new Decide());
    }

    @Test
    void t16ADecisionWithoutAnAppendStandsOnceAQuorumHasNothingNew() {
        assertThat(machine.onUnwritten()).isEqualTo(new Read(at(5), true, 0));
        assertThat(machine.onRead(List.of(), at(9))).isEqualTo(new End());
    }

    @Test
    void t16AStaleDecisionIsMadeAgainAndThenNeedsNoQuorum() {
        var _ = machine.onUnwritten();
        assertThat(machine.onRead(List.of("b"), at(9))).isEqualTo(new Decide());
        assertThat(history()).containsExactly("a", "b");
        assertThat(machine.onUnwritten()).isEqualTo(new End());
    }

    @Test
    void t17OnlyWhatIsNewIsReadAfterAConflictAndByTheNextUpdate() {
        assertThat(machine.onConflict(0)).isEqualTo(new Read(at(5), false, 0));
        var _ = machine.onRead(List.of("b"), at(9));
        assertThat(new UpdateMachine<>(machine.known(), 0).begin()).isEqualTo(new Read(at(9), false, 0));
        assertThat(machine.onConflict(0)).isEqualTo(new Read(at(9), true, 2_000_000));
        assertThat(machine.onConflict(TimeUnit.SECONDS.toNanos(31))).isEqualTo(new End());
    }

    @Test
    void t17AnErasureOrAnotherLogEndsAHistory() {
        for (ReadResult end : List.of(at(1, 9, true), at(2, 9, false))) {
            var _ = machine.onConflict(0);
            assertThat(machine.onRead(List.of("b"), end)).isEqualTo(ANEW);
            assertThat(machine.onRead(List.of("c"), at(9))).isEqualTo(new Decide());
            assertThat(history()).containsExactly("c");
        }
    }

    @Test
    void onlyALinearizableReadFromTheBeginningFindsTheLogGone() {
        var _ = machine.onUnwritten();
        assertThat(machine.onReadGone()).isEqualTo(ANEW);
        assertThat(machine.onReadGone()).isEqualTo(new End());
    }
}
