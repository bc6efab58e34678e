package io.synod.internal.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.output.RefusalReason;
import io.synod.internal.aggregate.AggregateMachine.Decide;
import io.synod.internal.aggregate.AggregateMachine.End;
import io.synod.internal.aggregate.AggregateMachine.Read;
import io.synod.internal.aggregate.AggregateMachine.Send;
import io.synod.internal.aggregate.AggregateMachine.Step;
import io.synod.internal.aggregate.AggregateMachine.Wait;
import io.synod.internal.read.ReadResult;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.AppendOutcome.Obstacle;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A state is the text of all events. Each test begins with the kept state "a", read up to instance 5 at mark 3. */
class AggregateMachineTests {

    private static final LogId LOG = new LogId(1);
    private static final Step<String> WAIT = new Wait<>();
    private static final Step<String> DECLINED = new End<>(null);
    private static final AppendOutcome CONFLICT = new AppendOutcome.Conflicting(LOG,
            List.of(new AppendOutcome.Conflict(false, "s", LogPosition.atStartOf(5), LogPosition.atStartOf(6))));

    private final AggregateMachine<String, Caller> machine = new AggregateMachine<>("s", false);
    private long nanos;
    private long mark = 3;

    private final class Caller {

        final AggregateMachine<String, Caller>.Command command = machine.call(this, null, false, ++nanos);

        Step<String> next() {
            return machine.next(command, mark, ++nanos);
        }

        /** Reads, and returns whether a quorum was asked. */
        boolean read(String state) {
            Read<String> read = (Read<String>) next();
            machine.onRead(read, state, new WrittenKeys(),
                    new ReadResult(LOG, LogPosition.atStartOf(5), 5, true, false, false, mark), nanos);
            return read.isLinearizable();
        }

        Caller decide(@Nullable AtomicAppend append) {
            Decide<String> on = (Decide<String>) next();
            machine.onDecided(command, on, append, append == null ? on.state() : on.state() + "x", nanos);
            return this;
        }

        AtomicAppend send() {
            return ((Send<String>) next()).append();
        }

        void hear(AppendOutcome outcome) {
            machine.onOutcome(command, outcome, nanos);
        }
    }

    private static AtomicAppend event(AtomicAppend.Move... moves) {
        return AtomicAppend.of(false,
                List.of(new AtomicAppend.Value(new Labels(List.of("s"), Map.of()), Bytes.ofUtf8("x"))), List.of(moves),
                List.of());
    }

    private static AppendOutcome at(long instance, int index) {
        return new AppendOutcome.Submitted(new ValueOutcome.Decided(LOG, instance, index));
    }

    private Caller writer() {
        return new Caller().decide(event());
    }

    private List<Caller> woken() {
        List<Caller> all = new ArrayList<>();
        for (Caller one = machine.nextWoken(); one != null; one = machine.nextWoken()) {
            all.add(one);
        }
        return all;
    }

    @BeforeEach
    void load() {
        new Caller().read("a");
    }

    @Test
    void t18AKeptStateIsSentWithItsGuardAndReadOnlyOnceTheMarkHasMoved() {
        Caller first = writer();
        assertThat(first.send().mark()).isEqualTo(3);
        first.hear(at(6, 0));
        mark = 8;
        Caller second = new Caller();

        assertThat(second.read("ax")).isFalse();
        AtomicAppend sent = second.decide(event()).send();
        assertThat(sent.mark()).isEqualTo(8);
        assertThat(sent.conditions()).as("the learner lags")
                .containsExactly(new AtomicAppend.Condition("s", new LogPosition(6, 1)));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, AtomicAppend.NO_MARK})
    void t18WithoutAMarkEachCommandAsksAQuorum(long offered) {
        mark = offered;
        for (int instance = 6; instance < 8; instance++) {
            Caller caller = new Caller();
            assertThat(caller.read("a")).isTrue();
            assertThat(caller.decide(event()).send().mark()).isEqualTo(offered);
            caller.hear(at(instance, 0));
        }
    }

    @Test
    void t18ARefusalCountsOnlyOnAConfirmedState() {
        AppendOutcome taken = new AppendOutcome.Submitted(new ValueOutcome.Refused(RefusalReason.DENIED));
        Caller caller = writer();
        caller.send();
        caller.hear(taken);

        assertThat(caller.read("a")).isTrue();
        assertThat(caller.decide(event()).send().mark()).isEqualTo(AtomicAppend.NO_MARK);
        caller.hear(taken);
        assertThat(caller.next()).isEqualTo(new End<String>(taken));
    }

    @Test
    void t18OnlyAnAppendAfterTheCallConfirmsADecisionToWriteNothing() {
        Caller sender = writer();
        Caller early = new Caller().decide(null);
        sender.send();
        Caller late = new Caller().decide(null);
        sender.hear(at(6, 0));

        assertThat(early.next()).isEqualTo(DECLINED);
        assertThat(late.next()).isInstanceOf(Read.class);
    }

    @Test
    void t18AnAppendWithoutAGuardConfirmsNoLaterCall() {
        AtomicAppend moving = event(new AtomicAppend.Move("c", LogPosition.NOWHERE, LogPosition.atStartOf(2)));
        Caller sender = new Caller().decide(moving);
        sender.read("a");
        sender.decide(moving);
        Caller later = new Caller().decide(null);
        sender.send();
        sender.hear(at(6, 0));

        assertThat(later.next()).isInstanceOf(Read.class);
    }

    @Test
    void t19WaitingCommandsFollowInOneAppend() {
        Caller first = writer();
        first.send();
        Caller second = writer();
        Caller third = writer();
        assertThat(second.next()).isEqualTo(WAIT);
        first.hear(at(6, 2));

        assertThat(woken()).containsExactlyInAnyOrder(first, second);
        assertThat(second.send().conditions()).containsExactly(new AtomicAppend.Condition("s", new LogPosition(6, 3)));
        second.hear(at(7, 4));
        assertThat(third.next()).isEqualTo(new End<String>(at(7, 5)));
    }

    @Test
    void t19AnUnknownOutcomeEndsItsCommandsAndLaterOnesDecideAgain() {
        AppendOutcome unknown = new AppendOutcome.Submitted(new ValueOutcome.NodeFailed("stopped"));
        Caller first = writer();
        Caller second = writer();
        first.send();
        Caller later = writer();
        first.hear(unknown);

        assertThat(woken()).containsExactlyInAnyOrder(first, second, later);
        assertThat(second.next()).isEqualTo(new End<String>(unknown));
        assertThat(later.next()).isInstanceOf(Read.class);
    }

    @Test
    void t19AfterARefusalEachCommandTriesAlone() {
        AppendOutcome denied = new AppendOutcome.Impossible(Obstacle.DENIED, "no");
        Caller first = writer();
        Caller second = writer();
        assertThat(first.send().values()).hasSize(2);
        first.hear(denied);
        first.read("a");
        first.decide(event());
        second.decide(event());

        assertThat(first.send().values()).hasSize(1);
        first.hear(denied);
        assertThat(first.next()).isEqualTo(new End<String>(denied));
    }

    @Test
    void aSenderThatLeavesReleasesThoseWhoRestOnIt() {
        Caller first = writer();
        Caller second = writer();

        assertThat(machine.abandon(first.command, nanos)).isFalse();
        assertThat(woken()).contains(second);
        second.read("a");
        assertThat(second.decide(event()).send().values()).hasSize(1);
        assertThat(machine.abandon(second.command, nanos)).isTrue();
    }

    @Test
    void conflictsEndACommandAfterThirtySeconds() {
        Caller caller = writer();
        caller.send();
        nanos += TimeUnit.SECONDS.toNanos(30);
        caller.hear(CONFLICT);

        assertThat(caller.next()).isEqualTo(new End<String>(CONFLICT));
    }

    @Test
    void aReadThatFindsNothingNewOvertakesNoDecision() {
        Caller slow = new Caller();
        Decide<String> on = (Decide<String>) slow.next();
        new Caller().decide(null).read(on.state());
        machine.onDecided(slow.command, on, event(), "ax", nanos);

        assertThat(slow.next()).isInstanceOf(Send.class);
    }

    @Test
    void aCommandWithAMoveReadsOnceIfAPositionIsGone() {
        AppendOutcome gone = new AppendOutcome.Impossible(Obstacle.GONE, "dropped");
        AtomicAppend moving = event(new AtomicAppend.Move("c", LogPosition.NOWHERE, LogPosition.atStartOf(2)));
        Caller caller = new Caller().decide(moving);
        assertThat(caller.read("a")).as("a move leaves no room for a guard").isTrue();
        caller.decide(moving).send();
        caller.hear(gone);

        assertThat(caller.next()).as("the kept position may be the one").isInstanceOf(Read.class);
        caller.read("a");
        caller.decide(moving).send();
        caller.hear(gone);
        assertThat(caller.next()).isEqualTo(new End<String>(gone));
    }
}
