package io.synod.simulation.call;

import io.synod.internal.read.ReadResult;
import io.synod.internal.read.UpdateMachine;
import io.synod.model.History;
import io.synod.model.Read;
import io.synod.model.Selection;
import io.synod.model.Write;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.simulation.learner.Answer;
import io.synod.simulation.learner.Refusal;
import io.synod.simulation.random.SeededRandom;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Updates one stream again and again by the steps of an {@link UpdateMachine}, at any learner, and passes each history
 * on to the next update. The history on which an update ends is recorded as a linearizable read. If the update has
 * written, that read reaches up to the written value. Some updates are called in pairs and wait for their turns, so
 * that the second needs no quorum.
 */
public final class StreamUpdater implements Application {

    /** Only updates write to this stream, so a history of it often stays the newest. */
    public static final String QUIET_STREAM = "updated";

    private static final long INTERVAL_NANOS_MIN = 50_000_000L;
    private static final long INTERVAL_NANOS_MAX = 1_000_000_000L;

    private record Call(Read claim, long nanos) {}

    private final ClientHost host;
    private final History history;
    private final Reads reads;
    private final Writes writes;
    private final SeededRandom random;
    private final String stream;
    private final long intervalNanosMean;
    private final Queue<Call> waiting = new ArrayDeque<>();
    /** Where the history begins. */
    private LogPosition first = LogPosition.NOWHERE;
    private long mark = AtomicAppend.NO_MARK;

    public StreamUpdater(ClientHost host, History history, Reads reads, Writes writes, SeededRandom random) {
        this.host = host;
        this.history = history;
        this.reads = reads;
        this.writes = writes;
        this.random = random;
        this.stream = random.nextBoolean() ? "s1" : QUIET_STREAM;
        this.intervalNanosMean = random.logBetween(INTERVAL_NANOS_MIN, INTERVAL_NANOS_MAX);
    }

    @Override
    public void started() {
        waiting.clear();
        updateLater(null);
    }

    private void updateLater(UpdateMachine.@Nullable Known<Reads.Entry> left) {
        host.after(1 + random.exponential(intervalNanosMean), () -> {
            if (!host.isResting()) {
                Update update = new Update(waiting.isEmpty() ? call() : waiting.remove(), left);
                update.take(update.machine.begin());
            }
        });
        if (waiting.isEmpty() && random.between(0, 3) == 0) {
            waiting.addAll(List.of(call(), call()));
        }
    }

    private Call call() {
        return new Call(history.read(toString(), Selection.of(stream)), host.nowNanos());
    }

    /** Returns null, because each step ends at its timeout, and none follows once the users rest. */
    @Override
    public @Nullable String openCalls() {
        return null;
    }

    @Override
    public String toString() {
        return "an update at " + host.host();
    }

    private final class Update {

        private final UpdateMachine<Reads.Entry> machine;
        private final Read claim;

        Update(Call call, UpdateMachine.@Nullable Known<Reads.Entry> heritage) {
            machine = new UpdateMachine<>(heritage, mark, call.nanos, host.nowNanos());
            claim = call.claim;
        }

        void take(UpdateMachine.Step step) {
            switch (step) {
                case UpdateMachine.Read read -> host.after(random.between(0, read.pauseNanosMax()), () -> read(read));
                case UpdateMachine.Decide on -> decide(Objects.requireNonNull(machine.known()), on.isConfirmation());
                case UpdateMachine.End _ -> updateLater(machine.known());
            }
        }

        private void read(UpdateMachine.Read read) {
            ReadResult after = read.after();
            reads.read(host, random.oneOf(host.learners()), Selection.of(stream),
                    after == null ? null : new Position(after.log(), after.next()), read.isLinearizable(), answer -> {
                        if (answer instanceof Answer.Ok<Reads.Page>(Reads.Page page) && page.log().isKnown()) {
                            first = after == null ? page.from() : first;
                            host.calls().onRead(page.log(), page.delivered() + 1);
                            mark = page.mark();
                            take(machine.onRead(page.entries(), page.end()));
                        } else if (answer instanceof Answer.Failed<Reads.Page>(Refusal.Reason reason, _)
                                && (reason == Refusal.Reason.GONE || reason == Refusal.Reason.OTHER_LOG)) {
                            take(machine.onReadGone());
                        } else {
                            updateLater(null);
                        }
                    });
        }

        private void decide(UpdateMachine.Known<Reads.Entry> known, boolean isConfirmation) {
            if (host.isResting() || isConfirmation || random.nextBoolean()) {
                UpdateMachine.Step step = machine.onUnwritten();
                if (step instanceof UpdateMachine.End) {
                    end(known, known.end().next());
                } else {
                    take(step);
                }
                return;
            }
            String id = writes.newId();
            AtomicAppend.Value value = new AtomicAppend.Value(new Labels(List.of(stream), Map.of()), Payload.of(id, 0));
            List<AtomicAppend.Condition> conditions = List.of(new AtomicAppend.Condition(stream, known.end().next()));
            Write write = new Write(List.of(Write.Value.of(id, stream)), AppendMaker.recordOf(conditions), null, null);
            AtomicAppend append = AtomicAppend.of(false, List.of(value), List.of(), conditions);
            writes.append(host.calls(), StreamUpdater.this.toString(),
                    new Writes.Append(append.withMark(machine.mark()), null, known.end().log(), write),
                    outcome -> onOutcome(known, outcome));
        }

        private void onOutcome(UpdateMachine.Known<Reads.Entry> known, AppendOutcome outcome) {
            switch (outcome) {
                case AppendOutcome.Conflicting _ -> take(machine.onConflict(host.nowNanos()));
                case AppendOutcome.Impossible why when why.obstacle() == AppendOutcome.Obstacle.GONE
                        || why.obstacle() == AppendOutcome.Obstacle.OTHER_LOG ->
                        take(machine.onPositionGone(host.nowNanos()));
                case AppendOutcome.Submitted(ValueOutcome.Decided at) when at.log().equals(known.end().log()) ->
                        end(known, new LogPosition(at.instance(), Math.max(0, at.index())));
                default -> updateLater(known);
            }
        }

        private void end(UpdateMachine.Known<Reads.Entry> known, LogPosition reached) {
            Read given = history.read(StreamUpdater.this.toString(), Selection.of(stream));
            record(given, known, known.end().next());
            given.decidedOnIn(claim);
            record(claim, known, reached);
            claim.endedLinearizable();
            updateLater(known);
        }

        private void record(Read read, UpdateMachine.Known<Reads.Entry> known, LogPosition reached) {
            read.from(known.end().log().toString(), Position.inHistory(first));
            if (!known.end().mayPassErasure()) {
                read.servedAfter(known.end().served() - 1);
            }
            known.entries().forEach(entry -> read.returned(Position.inHistory(entry.position()), entry.id()));
            read.reached(Position.inHistory(reached));
        }
    }
}
