package io.synod.simulation.owner;

import io.synod.internal.read.ClaimMachine;
import io.synod.model.ClaimCall;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.simulation.call.Position;
import io.synod.simulation.call.SimulatedCursor;
import io.synod.simulation.call.Writes;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Appends the moves of one claim, with the timing of the library, the command line or a listener. */
final class OwnerMoves extends SimulatedCursor {

    boolean hasResult;
    boolean hasPolled;
    private final OwnerRun run;
    private final ClaimCall history;

    OwnerMoves(OwnerRun run, ClaimCall history, @Nullable Position stored) {
        super(stored, run.random.pick(Timing.values()), run.host::nowNanos, run::after);
        this.run = run;
        this.history = history;
    }

    @Override
    protected boolean hasResult() {
        return hasResult;
    }

    @Override
    protected boolean isStopping() {
        return run.isStopping() || run.machine.phase() == ClaimMachine.Phase.LOST;
    }

    @Override
    protected AppendOutcome submit(LogPosition from, Position to, boolean withResult) {
        long epoch = run.machine.epoch();
        List<AtomicAppend.Move> moves =
                List.of(new AtomicAppend.Move(OwnedConsumer.CONSUMER.name(), from, to.position(), epoch));
        Writes.Append append = withResult ? run.consumer.writes.withValue("result-owned", moves, to.log())
                : new Writes.Append(AtomicAppend.of(false, List.of(), moves, List.of()), null, to.log(), null);
        Runnable succeeded = history.move();
        AppendOutcome outcome =
                task.await(then -> run.consumer.writes.append(run.host.calls(), run.toString(), append, then));
        if (outcome instanceof AppendOutcome.Submitted(ValueOutcome.Decided _)) {
            succeeded.run();
            run.count(epoch == 0 ? "moved without an epoch" : "moved");
            run.moves += hasPolled ? 1 : 0;
        }
        sleep(0);
        if (outcome instanceof AppendOutcome.Conflicting conflicting && conflicting.conflicts().getFirst().isFenced()) {
            run.count(epoch == 0 ? "fenced without an epoch" : "fenced move");
            run.machine.onFenced();
            throw new MoveFailed(outcome);
        }
        return outcome;
    }
}
