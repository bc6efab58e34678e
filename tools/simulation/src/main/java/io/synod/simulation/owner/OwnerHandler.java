package io.synod.simulation.owner;

import io.synod.consumer.ConsumerLoop;
import io.synod.internal.read.ClaimMachine;
import io.synod.internal.read.ConsumerReply;
import io.synod.internal.read.learner.ConsumerAction;
import io.synod.internal.read.learner.ConsumerView;
import io.synod.model.ClaimCall;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.simulation.call.Position;
import io.synod.simulation.call.Reads;
import io.synod.simulation.call.SimulatedCursor;
import io.synod.simulation.learner.Answer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the product's {@link ConsumerLoop} during one claim. With faults, the handler sometimes hangs or fails. The run
 * then ends as the library's does, or reads again as a listener's does. A batch is a transaction.
 */
final class OwnerHandler extends ConsumerLoop<Position, Position> {

    private static final double FAILURE_SHARE = 0.04;
    private static final double FAILS_AGAIN_SHARE = 0.8;
    private static final double HANG_SHARE = 0.01;
    private static final double RESULT_SHARE = 0.2;
    private static final double GIVE_UP_SHARE = 0.1;

    private static final class HandlerFailed extends RuntimeException {}

    private final OwnerRun run;
    private final OwnedConsumer consumer;
    private final ClaimMachine claim;
    private final ClaimCall history;
    private final OwnerMoves moves;
    private final ArrayDeque<Position> unpolled = new ArrayDeque<>();
    private LogId log;
    private @Nullable Position read;
    private List<Position> inHandler = List.of();
    private @Nullable Position bad;

    private OwnerHandler(OwnerRun run, ClaimCall history, LogId log, OwnerMoves moves) {
        super(moves, Position::next, Position::position, run.random.pick(1, 8),
                run.machine.epoch() == 0 ? 0 : run.random.between(0, 3));
        this.run = run;
        this.consumer = run.consumer;
        this.claim = run.machine;
        this.history = history;
        this.log = log;
        this.moves = moves;
        this.read = moves.stored();
    }

    static void start(OwnerRun run, ClaimCall history, LogId log, LogPosition stored) {
        OwnerMoves moves = new OwnerMoves(run, history, stored.isNowhere() ? null : new Position(log, stored));
        moves.task.start(new OwnerHandler(run, history, log, moves)::toTheEnd);
    }

    private void toTheEnd() throws InterruptedException {
        try {
            while (goesOn()) {
                try {
                    follow(read);
                } catch (HandlerFailed _) {
                    readAgain();
                }
            }
            moves.flush();
        } catch (SimulatedCursor.MoveFailed _) {
            run.count("ended by a move");
        }
        run.release();
    }

    private void readAgain() {
        int attempts = onFailed(inHandler);
        if (attempts == 0) {
            run.count("halved");
            claim.onReturned();
        } else {
            claim.onFailed(faultOf(inHandler.getFirst(), attempts), "");
        }
        if (claim.epoch() == 0 || run.random.chance(GIVE_UP_SHARE)) {
            run.stop();
        }
        long leftNanos = TimeUnit.MILLISECONDS.toNanos(waitMillisAfter(attempts));
        for (; leftNanos > 0 && goesOn(); leftNanos -= OwnerRun.TICK_NANOS) {
            moves.sleep(OwnerRun.TICK_NANOS);
        }
        moves.flush();
        unpolled.clear();
        // The earliest value differs among learners, so a consumer without a position keeps the one that it has found.
        read = Objects.requireNonNullElse(moves.stored(), inHandler.getFirst());
    }

    private static ConsumerFault faultOf(Position value, int attempts) {
        return new ConsumerFault(value.position(), "s1", "Bad", false, attempts);
    }

    @Override
    protected boolean goesOn() {
        return !moves.isStopping();
    }

    @Override
    protected List<Position> poll(int countMax) {
        if (unpolled.isEmpty()) {
            Answer<Reads.Page> answer = moves.task.await(then -> consumer.reads.readAsOwner(run.host,
                    run.random.oneOf(run.host.learners()), OwnedConsumer.CONSUMER, claim.epoch(), read, then));
            moves.sleep(0);
            onRead(answer);
            moves.sleep(unpolled.isEmpty() ? 2 * OwnerRun.TICK_NANOS : 0);
        }
        List<Position> batch = new ArrayList<>();
        while (batch.size() < countMax && !unpolled.isEmpty()) {
            batch.add(unpolled.remove());
            moves.hasPolled = true;
        }
        moves.hasResult = false;
        return batch;
    }

    private void onRead(Answer<Reads.Page> answer) {
        switch (answer) {
            case Answer.Ok<Reads.Page>(Reads.Page page) -> {
                consumer.check.read(claim.epoch(), page);
                log = page.log();
                read = new Position(log, page.next());
                page.entries().forEach(entry -> unpolled.add(new Position(log, entry.position())));
            }
            case Answer.Failed<Reads.Page> failed -> {
                switch (failed.reason()) {
                    case FENCED -> {
                        run.count("fenced read");
                        claim.onFenced();
                    }
                    case GONE -> {
                        consumer.reset(run.host, run.random, 0);
                        run.stop();
                    }
                    case OTHER_LOG -> run.stop();
                    default -> {}
                }
            }
        }
    }

    @Override
    protected @Nullable Position position() {
        return unpolled.isEmpty() ? read : unpolled.getFirst();
    }

    @Override
    protected boolean awaitHeld() {
        moves.sleep(0);
        while (goesOn() && !claim.isHeld(run.host.nowNanos())) {
            moves.sleep(OwnerRun.TICK_NANOS);
        }
        return goesOn();
    }

    @Override
    protected boolean isPassed(Position value) {
        return claim.isPassed(value.position());
    }

    @Override
    protected void handle(List<Position> values) {
        inHandler = values;
        history.handling(log.toString(), Position.inHistory(values.getFirst().position()));
        claim.onHandling(values.size() == 1 ? values.getFirst().position() : LogPosition.NOWHERE,
                values.size() == 1 ? "s1" : "", run.host.nowNanos());
        moves.sleep(run.suffers(HANG_SHARE) ? 2 * OwnedConsumer.SECOND : 0);
        for (Position value : values) {
            if (run.suffers(value.equals(bad) ? FAILS_AGAIN_SHARE : FAILURE_SHARE)) {
                bad = value;
                throw new HandlerFailed();
            }
        }
        for (Position value : values) {
            history.handling(log.toString(), Position.inHistory(value.position()));
            history.passed(Position.inHistory(value.position()));
        }
        claim.onReturned();
        moves.hasResult = run.random.chance(RESULT_SHARE);
    }

    @Override
    protected void progressed() {
        claim.onHandled();
    }

    @Override
    protected void park(Position value, int attempts) {
        history.passed(Position.inHistory(value.position()));
        changeParking(value, new ConsumerAction.Park(claim.epoch(), faultOf(value, attempts), ""), "parked");
    }

    @Override
    protected List<Position> due() {
        return claim.due().stream().map(place -> new Position(log, place)).toList();
    }

    @Override
    protected boolean retry(Position parked) {
        if (awaitHeld()) {
            changeParking(parked, new ConsumerAction.Unpark(claim.epoch(), parked.position()), "unparked");
        }
        return goesOn();
    }

    private void changeParking(Position parked, ConsumerAction action, String what) {
        ConsumerReply reply = moves.task.await(then -> run.call(action, then));
        if (reply instanceof ConsumerReply.Done(ConsumerView view)) {
            run.count(what);
            claim.onParkingChanged(parked.position(), action instanceof ConsumerAction.Park, view);
        } else if (reply instanceof ConsumerReply.Fenced) {
            claim.onFenced();
        }
        moves.sleep(OwnerRun.TICK_NANOS);
    }
}
