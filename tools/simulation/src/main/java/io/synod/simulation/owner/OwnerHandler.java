package io.synod.simulation.owner;

import io.synod.internal.read.ClaimMachine;
import io.synod.internal.read.ConsumerMachine;
import io.synod.internal.read.ConsumerMachine.Step;
import io.synod.internal.read.ConsumerReply;
import io.synod.internal.read.learner.ConsumerAction;
import io.synod.internal.read.learner.ConsumerView;
import io.synod.model.ClaimCall;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.simulation.call.Position;
import io.synod.simulation.call.Reads;
import io.synod.simulation.call.Writes;
import io.synod.simulation.learner.Answer;
import io.synod.submission.ConsumerPace;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Takes the steps of the library's {@link ConsumerMachine} during one claim. With faults, the handler sometimes hangs
 * or fails. It then tries the value again, parks it, or ends the run.
 */
final class OwnerHandler {

    private static final double FAILURE_SHARE = 0.04;
    private static final double FAILS_AGAIN_SHARE = 0.8;
    private static final double HANG_SHARE = 0.01;
    private static final double RESULT_SHARE = 0.2;

    private final OwnerRun run;
    private final OwnedConsumer consumer;
    private final ClaimMachine claim;
    private final ClaimCall history;
    private final ConsumerMachine<LogPosition> machine;
    private final ArrayDeque<LogPosition> unpolled = new ArrayDeque<>();
    private LogId log;
    private @Nullable LogPosition read;
    private LogPosition value = LogPosition.NOWHERE;

    OwnerHandler(OwnerRun run, ClaimCall history, LogId log, LogPosition stored) {
        this.run = run;
        this.consumer = run.consumer;
        this.claim = run.machine;
        this.history = history;
        this.log = log;
        this.read = stored.isNowhere() ? null : stored;
        long nowNanos = run.host.nowNanos();
        this.machine = new ConsumerMachine<>(read, place -> place, new ConsumerPace(nowNanos), nowNanos);
    }

    void start() {
        take(machine.start());
    }

    private long now() {
        return run.host.nowNanos();
    }

    private void take(Step<LogPosition> step) {
        switch (step) {
            case Step.Poll<LogPosition> poll -> poll(poll.waitNanos());
            case Step.Handle<LogPosition> handle -> run.after(handle.pauseNanos(), () -> handle(1));
            case Step.AskReached<LogPosition> _ ->
                    take(machine.onReached(unpolled.isEmpty() ? read : unpolled.getFirst(), now()));
            case Step.Move<LogPosition> move -> run.after(move.pauseNanos(), () -> move(move));
            case Step.Fail<LogPosition> _, Step.End<LogPosition> _ -> run.release();
        }
    }

    private boolean mustEnd() {
        return run.isStopping() || claim.phase() == ClaimMachine.Phase.LOST;
    }

    private void poll(long waitNanos) {
        if (mustEnd()) {
            take(machine.finish(now()));
        } else if (!claim.due().isEmpty() && claim.isHeld(now())) {
            LogPosition due = claim.due().getFirst();
            changeParking(due, new ConsumerAction.Unpark(claim.epoch(), due), "unparked", () -> poll(waitNanos));
        } else if (!unpolled.isEmpty()) {
            value = unpolled.remove();
            take(machine.onPolled(new LogPosition(value.instance(), value.index() + 1), now()));
        } else {
            consumer.reads.readAsOwner(run.host, OwnedConsumer.anyLearner(run.host, run.random), OwnedConsumer.CONSUMER,
                    claim.epoch(), read == null ? null : new Position(log, read),
                    answer -> run.after(0, () -> onRead(answer, waitNanos)));
        }
    }

    private void onRead(Answer<Reads.Page> answer, long waitNanos) {
        switch (answer) {
            case Answer.Ok<Reads.Page>(Reads.Page page) -> {
                consumer.check.read(claim.epoch(), page);
                log = page.log();
                read = page.next();
                page.entries().forEach(entry -> unpolled.add(entry.position()));
            }
            case Answer.Failed<Reads.Page> failed -> {
                switch (failed.reason()) {
                    case FENCED -> fenced("fenced read");
                    case GONE -> {
                        consumer.reset(run.host, run.random, 0);
                        run.stop();
                    }
                    case OTHER_LOG -> run.stop();
                    default -> {}
                }
            }
        }
        run.after(unpolled.isEmpty() ? waitNanos : 0, () -> take(machine.onPolled(null, now())));
    }

    private void fenced(String what) {
        run.count(what);
        claim.onFenced();
    }

    private void handle(int attempt) {
        if (mustEnd()) {
            take(machine.finish(now()));
        } else if (!claim.isHeld(now())) {
            run.after(OwnerRun.TICK_NANOS, () -> handle(attempt));
        } else if (claim.isPassed(value)) {
            take(machine.onHandled(false, now()));
        } else {
            history.handling(log.toString(), Position.inHistory(value));
            claim.onHandling(value, "s1", now());
            run.after(run.suffers(HANG_SHARE) ? 2 * OwnedConsumer.SECOND : 0, () -> returned(attempt));
        }
    }

    private void returned(int attempt) {
        if (!run.suffers(attempt == 1 ? FAILURE_SHARE : FAILS_AGAIN_SHARE)) {
            history.passed(Position.inHistory(value));
            claim.onHandled();
            take(machine.onHandled(run.random.chance(RESULT_SHARE), now()));
            return;
        }
        ConsumerFault fault = new ConsumerFault(value, "s1", "Bad", false, attempt);
        claim.onFailed(fault, "");
        if (claim.epoch() == 0 || run.random.chance(0.1)) {
            take(machine.finish(now()));
        } else if (run.random.chance(0.3)) {
            history.passed(Position.inHistory(value));
            changeParking(value, new ConsumerAction.Park(claim.epoch(), fault, ""), "parked",
                    () -> handle(attempt + 1));
        } else {
            run.after(3 * OwnerRun.TICK_NANOS, () -> handle(attempt + 1));
        }
    }

    private void changeParking(LogPosition parked, ConsumerAction action, String what, Runnable then) {
        run.call(action, reply -> {
            if (reply instanceof ConsumerReply.Done(ConsumerView view)) {
                run.count(what);
                claim.onParkingChanged(parked, action instanceof ConsumerAction.Park, view);
            } else if (reply instanceof ConsumerReply.Fenced) {
                claim.onFenced();
            }
            run.after(OwnerRun.TICK_NANOS, then);
        });
    }

    private void move(Step.Move<LogPosition> move) {
        List<AtomicAppend.Move> moves = List.of(new AtomicAppend.Move(OwnedConsumer.CONSUMER.name(),
                Objects.requireNonNullElse(move.from(), LogPosition.NOWHERE), move.to(), claim.epoch()));
        Writes.Append append = move.withResult() ? consumer.withValue("result-owned", moves, log)
                : new Writes.Append(AtomicAppend.of(false, List.of(), moves, List.of()), null, log, null);
        Runnable succeeded = history.move();
        consumer.writes.append(run.host.calls(), run.toString(), append, outcome -> {
            if (outcome instanceof AppendOutcome.Submitted(ValueOutcome.Decided _)) {
                succeeded.run();
                run.count(claim.epoch() == 0 ? "moved without an epoch" : "moved");
                run.moves += value.isNowhere() ? 0 : 1;
            }
            run.after(0, () -> take(after(outcome)));
        });
    }

    private Step<LogPosition> after(AppendOutcome outcome) {
        return switch (outcome) {
            case AppendOutcome.Submitted(ValueOutcome.Decided _) -> machine.onMoved(now());
            case AppendOutcome.Submitted(ValueOutcome ended) ->
                    machine.onUnavailable(!(ended instanceof ValueOutcome.Refused), mustEnd());
            case AppendOutcome.Conflicting conflicting when conflicting.conflicts().getFirst().isFenced() -> {
                fenced(claim.epoch() == 0 ? "fenced without an epoch" : "fenced move");
                yield new Step.Fail<>();
            }
            case AppendOutcome.Conflicting conflicting ->
                    machine.onMovedElsewhere(conflicting.conflicts().getFirst().actual(), now());
            case AppendOutcome.Impossible impossible -> impossible.obstacle() == AppendOutcome.Obstacle.UNAVAILABLE
                    ? machine.onUnavailable(false, mustEnd()) : new Step.Fail<>();
        };
    }
}
