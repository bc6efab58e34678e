package io.synod.internal.replicate.copy;

import static io.synod.internal.replicate.OneThreadCopies.LOG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Command;
import io.synod.CommandContext;
import io.synod.MachineRig;
import io.synod.Migration;
import io.synod.Version;
import io.synod.internal.Failure;
import io.synod.internal.replicate.OneThreadCopies;
import io.synod.internal.replicate.notice.Notice;
import io.synod.internal.replicate.object.CallResult;
import io.synod.internal.replicate.snapshot.SnapshotStore;
import io.synod.submission.outcome.ValueOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Whole copies, without a thread or a clock. */
class CopyMachineTests {

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    interface Counter {
        @Command
        int add();

        @Command
        void addLater();
    }

    static class First implements Counter {
        transient boolean isBroken;
        int count;

        @Override
        public int add() {
            if (isBroken) {
                isBroken = false;
                throw new IllegalStateException("broken");
            }
            CommandContext.emit(count + 1);
            return ++count;
        }

        @Override
        public void addLater() {
            CommandContext.setTimer("later", Duration.ofSeconds(3), Counter.class, Counter::add);
        }
    }

    @Version(2)
    static final class Second extends First implements Migration {
        @Override
        public void migrate(int from, int to) {
            count += 100;
        }
    }

    private final OneThreadCopies copies = new OneThreadCopies();
    private final First state = new First();
    private final OneThreadCopies.Copy<Counter> one = copies.start(Counter.class, state);

    private static CopyEffect.Answer answer(long number, int count) {
        return new CopyEffect.Answer(number, new CallResult(count, null));
    }

    private static List<Object> events(OneThreadCopies.Copy<Counter> copy) {
        return copy.effects(CopyEffect.Event.class).stream().map(CopyEffect.Event::event).toList();
    }

    /** Starts a second copy, of which the first has heard. */
    private OneThreadCopies.Copy<Counter> startOther(First object) {
        OneThreadCopies.Copy<Counter> other = copies.start(Counter.class, object);
        other.command(Counter::add);
        copies.passSeconds(1);
        return other;
    }

    /** Runs so many commands every three seconds, and returns how many digests the first copy reports meanwhile. */
    private long reportsDuring(int seconds, int commands) {
        one.effects.clear();
        for (int passed = 0; passed < seconds; passed += 3) {
            for (int i = 0; i < commands; i++) {
                one.command(Counter::add);
            }
            copies.passSeconds(3);
        }
        return one.effects(CopyEffect.Submit.class).stream().filter(it -> it.notice() instanceof Notice.Report).count();
    }

    @Test
    void aTrickleOfCommandsIsComparedOnlyEveryFewMinutes() {
        var _ = startOther(new First());

        assertThat(reportsDuring(45, 1)).as("at first").isGreaterThanOrEqualTo(4);
        assertThat(reportsDuring(900, 1)).as("later").isBetween(2L, 6L);
        assertThat(reportsDuring(30, 100)).as("under load").isGreaterThanOrEqualTo(3);
    }

    @Test
    void aTrickleDelaysNoCheckOfANewCopyOrAnExceptionOrASilentCopy() {
        var _ = reportsDuring(60, 1);
        OneThreadCopies.Copy<Counter> standby = copies.start(Counter.class, new First());
        assertThat(reportsDuring(45, 1)).as("with a new copy").isGreaterThanOrEqualTo(4);
        assertThat(reportsDuring(30, 1)).isLessThanOrEqualTo(1);

        state.isBroken = true;
        assertThat(reportsDuring(3, 1)).as("after an exception").isPositive();
        assertThat(one.effects).contains(new CopyEffect.SkipEvents("it differed from the other copies"));
        assertThat(reportsDuring(45, 1)).as("after loading another state").isGreaterThanOrEqualTo(4);

        standby.stop();
        assertThat(reportsDuring(3, 100) + reportsDuring(45, 1)).as("with a silent copy").isGreaterThanOrEqualTo(4);
    }

    @Test
    void aTimerFiresInAQuietLog() {
        assertThat(one.machine.isReady()).isTrue();
        one.command(Counter::addLater);

        copies.passSeconds(2);
        assertThat(events(one)).isEmpty();
        copies.passSeconds(2);

        assertThat(events(one)).containsExactly(1);
    }

    @Test
    void aLaterCopyBeginsAfterTheSnapshotThatAnotherLeft() {
        one.command(Counter::add);
        copies.passSeconds(1);
        one.machine.prepareToClose();
        copies.passSeconds(1);
        SnapshotStore.Snapshot left = Objects.requireNonNull(copies.snapshot);
        First later = new First();
        CopyMachine machine = copies.add(Counter.class, later).machine;

        assertThat(machine.start()).isEqualTo(new LoadStep.Fetch(0, true));
        assertThat(machine.onNotFound("no learner answers")).isEqualTo(new LoadStep.Fetch(RETRY_NANOS, true));
        assertThat(machine.onFound(new SnapshotStore.Found(left, Set.of(), false, null)))
                .isEqualTo(new LoadStep.Open(LOG, left.instance() + 1, TimeUnit.SECONDS.toNanos(1)));

        assertThat(machine.takeEffects()).endsWith(new CopyEffect.Applied(LOG, left.instance()));
        assertThat(machine.onCommandDecided(new ValueOutcome.Decided(LOG, left.instance(), 0)))
                .isInstanceOf(Failure.OutcomeUnknown.class);
        assertThat(later.count).isOne();
    }

    @Test
    void aSecondVersionIsActivatedOnceNoCopyObjects() {
        one.command(Counter::add);
        OneThreadCopies.Copy<Counter> second = copies.start(Counter.class, new Second());
        copies.passSeconds(4);
        assertThat(second.machine.object().activeNumber()).isOne();

        one.stop();
        copies.passSeconds(10);
        second.command(Counter::add);
        copies.passSeconds(1);

        assertThat(second.effects(CopyEffect.Answer.class)).containsExactly(answer(0, 102));
    }

    @Test
    void theProposalOfAnAttemptThatTimedOutDoesNotHideAnObjection() {
        copies.delaysNotices = true;
        OneThreadCopies.Copy<Counter> second = copies.start(Counter.class, new Second());
        copies.passSeconds(32);
        assertThat(second.effects(CopyEffect.Submit.class)).extracting(CopyEffect.Submit::notice)
                .filteredOn(Notice.Proposal.class::isInstance).hasSize(2);

        // The objection to the first proposal stands behind the second proposal.
        copies.decideThrough(Notice.Proposal.class);
        copies.passSeconds(3);
        copies.decideThrough(Notice.Proposal.class);
        copies.passSeconds(1);
        copies.decideThrough(Notice.Activation.class);
        copies.delaysNotices = false;
        copies.passSeconds(5);

        assertThat(one.machine.status().whyStopped()).isNull();
        assertThat(second.machine.object().activeNumber()).isOne();
    }

    @Test
    void aCopyThatThrowsAloneGivesNoAnswerAndLoadsTheStateOfTheOthers() {
        var _ = startOther(new First());
        state.isBroken = true;

        one.command(Counter::add);
        copies.passSeconds(2);
        one.command(Counter::add);
        copies.passSeconds(1);

        assertThat(one.effects(CopyEffect.Fail.class)).singleElement().extracting(CopyEffect.Fail::why).asString()
                .contains("OutcomeUnknown", "differs from the other copies");
        assertThat(one.effects(CopyEffect.Answer.class)).containsExactly(answer(1, 3));
        assertThat(one.effects).contains(new CopyEffect.SkipEvents("it differed from the other copies"));
    }

    @Test
    void answersAndEventsWaitForTheCheckOfAnExceptionAndAnswersNotBeyondTheDeadline() {
        First otherState = new First();
        var _ = startOther(otherState);
        state.isBroken = true;
        otherState.isBroken = true;
        copies.losesNotices = true;

        one.command(Counter::add);
        one.command(Counter::add);
        copies.passSeconds(6);
        assertThat(one.effects(CopyEffect.Fail.class)).extracting(CopyEffect.Fail::number).containsExactly(0L, 1L);

        copies.losesNotices = false;
        copies.passSeconds(7);
        one.machine.onQuery(9, new CallResult(2, null));
        copies.passSeconds(1);
        assertThat(one.effects(CopyEffect.Answer.class)).isEmpty();
        assertThat(events(one)).containsExactly(1);

        copies.passSeconds(3);
        assertThat(one.effects(CopyEffect.Answer.class)).containsExactly(answer(9, 2));
        assertThat(events(one)).containsExactly(1, 2);
    }

    @Test
    void aCopyGetsPastALogThatIsGoneOnlyByANewerSnapshot() {
        Failure gone = new Failure.LogGone("the log is gone");
        LoadStep look = new LoadStep.Look(0, true);

        assertThat(one.machine.onRead(true)).isEqualTo(look);
        assertThat(one.machine.onLooked(new SnapshotStore.Newest(1, Duration.ZERO))).isEqualTo(new LoadStep.Read());
        assertThat(one.machine.onFailed(gone)).isEqualTo(look);
        assertThat(one.machine.onLooked(new SnapshotStore.Newest(99, Duration.ZERO)))
                .isEqualTo(new LoadStep.Fetch(0, true));

        assertThat(one.machine.onFailed(gone)).isEqualTo(look);
        assertThatThrownBy(() -> one.machine.onLooked(null)).isSameAs(gone);
        assertThat(one.machine.onFailed(gone)).isEqualTo(new LoadStep.End());
        assertThat(one.machine.status().whyStopped()).endsWith("the log is gone");
    }

    @Test
    void aCopyRestsOnlyWhileNothingIsAboutToBeDue() {
        copies.passSeconds(10);
        assertThat(one.machine.nanosUntilTick()).isGreaterThan(CopyMachine.TICK_NANOS);
        one.effects.clear();

        one.command(Counter::addLater);
        copies.passSeconds(2);

        assertThat(one.effects).contains(new CopyEffect.Wake());
        assertThat(one.machine.nanosUntilTick()).as("a second before the timer").isEqualTo(CopyMachine.TICK_NANOS);
    }

    @Test
    void aCopyThatCannotLoadStopsNeedingItsHistoryAndDoesNotBlameAQuorumThatHasAnswered() {
        AtomicLong nanos = new AtomicLong();
        CopyMachine machine = new CopyMachine("counter", 9, "the test",
                new MachineRig<>(Counter.class, new First()).machine().copy(), TimeUnit.SECONDS.toNanos(5),
                nanos::get, new SplittableRandom(1), (_, code) -> code.run());
        assertThat(machine.start()).isEqualTo(new LoadStep.Fetch(0, true));
        machine.tick();
        machine.onPresent(LOG, 900);
        nanos.set(TimeUnit.SECONDS.toNanos(6));
        assertThat(machine.onNotFound("no history")).isEqualTo(new LoadStep.Fetch(RETRY_NANOS, false));
        machine.tick();
        assertThat(machine.takeEffects()).last().asString().contains("no learner has given").doesNotContain("quorum");
    }
}
