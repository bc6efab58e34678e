package io.synod.simulation.call;

import io.synod.Entry;
import io.synod.client.output.RefusalReason;
import io.synod.internal.Failure;
import io.synod.internal.read.ConsumerMachine;
import io.synod.internal.read.ConsumerMachine.Step;
import io.synod.internal.read.ReaderHealth;
import io.synod.internal.read.learner.LearnerException;
import io.synod.model.Selection;
import io.synod.model.Write;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.simulation.learner.Answer;
import io.synod.simulation.random.SeededRandom;
import io.synod.submission.ConsumerPace;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.LearnerAnswer;
import io.synod.submission.outcome.ValueOutcome;
import java.net.HttpURLConnection;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A consumer that writes one result for each value of its streams, together with its move. It takes the steps of a
 * {@link ConsumerMachine}, as the library's {@code LogConsumer} does on a thread, and begins a new run whenever a run
 * has failed. Other hosts may run a consumer of the same name.
 */
public final class StreamConsumer implements Application {

    /** The consumers that a run may have. */
    public static final List<Write.Consumer> ALL = List.of(new Write.Consumer("first", Selection.of("s1*")),
            new Write.Consumer("second", Selection.of("s2", "s3")));

    private static final double CONDITION_SHARE = 0.2;
    private static final long RESTART_NANOS_MEAN = 1_000_000_000L;

    /** The close code with which a learner says that retention has dropped a position. */
    private static final int CLOSED_AS_GONE = 4_410;

    private final ClientHost host;
    private final Write.Consumer consumer;
    private final CallMachines machines;
    private final Reads reads;
    private final Writes writes;
    private final SeededRandom random;
    private boolean isRunning;
    private boolean closed;
    private double conditionShare = CONDITION_SHARE;
    private int resultsOfOneRun;
    private String lastEnd = "no run has ended";

    public StreamConsumer(ClientHost host, Write.Consumer consumer, CallMachines machines, Reads reads, Writes writes,
            SeededRandom random) {
        this.host = host;
        this.consumer = consumer;
        this.machines = machines;
        this.reads = reads;
        this.writes = writes;
        this.random = random;
    }

    @Override
    public void started() {
        runLater();
    }

    @Override
    public void down() {
        isRunning = false;
    }

    @Override
    public void rest() {
        closed = true;
    }

    /** Only a learner knows the outcome of a move. Without one, the outcome comes at the client's deadline. */
    @Override
    public @Nullable String openCalls() {
        return isRunning && reads.isAnyLearnerDelivering() ? this + " has not ended" : null;
    }

    /** Starts a consumer whose results have no conditions, so that a healed cluster must take each of them. */
    void startWithoutConditions() {
        conditionShare = 0;
        host.after(0, this::run);
    }

    /** Returns the highest number of results that the log has acknowledged to one run. */
    int resultsOfOneRun() {
        return resultsOfOneRun;
    }

    /** Says why the last run has ended. */
    String lastEnd() {
        return lastEnd;
    }

    private void runAgainAfter(Object cause) {
        lastEnd = "the last run has ended after " + cause;
        runLater();
    }

    private void runLater() {
        isRunning = false;
        host.after(1 + random.exponential(RESTART_NANOS_MEAN), this::run);
    }

    private void run() {
        if (!closed) {
            isRunning = true;
            host.calls().requireStreams(this::askPosition, this::runAgainAfter);
        }
    }

    private void askPosition() {
        AtomicAppend question = AtomicAppend.of(false, List.of(),
                List.of(new AtomicAppend.Move(consumer.name(), LogPosition.NOWHERE, LogPosition.NOWHERE)), List.of());
        host.calls().check(LogId.UNKNOWN, question, answer -> {
            if (answer instanceof LearnerAnswer.Found found) {
                new Run(positionOf(found.findings().log(), found.findings().consumers().getFirst())).start();
            } else {
                runAgainAfter(answer);
            }
        });
    }

    private static @Nullable Position positionOf(LogId log, LogPosition position) {
        return position.isNowhere() ? null : new Position(log, position);
    }

    @Override
    public String toString() {
        return "the consumer '" + consumer.name() + "' at " + host.host();
    }

    /** What the application has made of a value. */
    private record Result(String id, String input, List<AtomicAppend.Condition> conditions) {}

    /** One run, from the stored position until it is closed or fails. */
    private final class Run {

        private final ConsumerMachine<Position> machine;
        private final ReaderHealth<Integer> failover = new ReaderHealth<>(random.between(0, 100));
        /** The values that were read and not polled yet, and the position after all that was read. */
        private final ArrayDeque<Reads.Entry> unpolled = new ArrayDeque<>();
        private @Nullable Position read;
        private Reads.@Nullable Entry polled;
        private @Nullable Result result;
        private @Nullable AppendOutcome lastOutcome;
        private int results;

        Run(@Nullable Position stored) {
            this.read = stored;
            this.machine = machines.consumer(stored, new ConsumerPace(host.nowNanos()), host.nowNanos());
        }

        void start() {
            take(machine.start());
        }

        private void take(Step<Position> step) {
            switch (step) {
                case Step.Poll<Position> _ when closed -> take(machine.finish(host.nowNanos()));
                case Step.Poll<Position> poll -> poll(poll.waitNanos());
                case Step.Handle<Position> handle -> host.after(handle.pauseNanos(), this::handle);
                case Step.AskReached<Position> _ -> take(machine.onReached(reached(), host.nowNanos()));
                case Step.Move<Position> move -> host.after(move.pauseNanos(), () -> move(move));
                case Step.Fail<Position> _, Step.End<Position> _ ->
                        runAgainAfter(Objects.requireNonNullElse(lastOutcome, "no move"));
            }
        }

        private @Nullable Position reached() {
            return read == null || unpolled.isEmpty() ? read : new Position(read.log(), unpolled.getFirst().position());
        }

        private void poll(long waitNanos) {
            Reads.Entry next = unpolled.poll();
            if (next != null) {
                polled = next;
                LogPosition after = new LogPosition(next.position().instance(), next.position().index() + 1);
                take(machine.onPolled(new Position(Objects.requireNonNull(read).log(), after), host.nowNanos()));
                return;
            }
            List<Integer> learners = host.learners();
            reads.read(host, failover.policy().choose(learners), consumer.inputs(), read, false, answer -> {
                switch (answer) {
                    case Answer.Ok<Reads.Page> ok -> onPage(ok.value(), waitNanos);
                    case Answer.Failed<Reads.Page> failed -> onFailed(failed, learners);
                }
            });
        }

        private void onPage(Reads.Page page, long waitNanos) {
            failover.policy().onServed();
            failover.onValues();
            read = new Position(page.log(), page.next());
            unpolled.addAll(page.entries());
            if (unpolled.isEmpty()) {
                pollNothingAfter(page.isAtEnd() ? waitNanos : 0);
            } else {
                poll(waitNanos);
            }
        }

        private void onFailed(Answer.Failed<Reads.Page> failed, List<Integer> learners) {
            int code = switch (failed.reason()) {
                case GONE -> CLOSED_AS_GONE;
                case OTHER_LOG -> HttpURLConnection.HTTP_CONFLICT;
                default -> LearnerException.BROKEN;
            };
            try {
                failover.onEnded(new LearnerException(code, failed.detail()), learners, String.valueOf(read),
                        host.nowNanos());
                pollNothingAfter(failover.policy().nextPauseNanos());
            } catch (Failure.LogGone gone) {
                runAgainAfter(gone);
            }
        }

        private void pollNothingAfter(long nanos) {
            host.after(nanos, () -> take(machine.onPolled(null, host.nowNanos())));
        }

        /** Some results demand that a stream has not changed since their value, which is often false. */
        private void handle() {
            Reads.Entry input = Objects.requireNonNull(polled);
            result = new Result(writes.newId(), input.id(),
                    random.chance(conditionShare) ? List.of(new AtomicAppend.Condition("s4", input.position()))
                            : List.of());
            take(machine.onHandled(true, host.nowNanos()));
        }

        private void move(Step.Move<Position> move) {
            List<AtomicAppend.Move> moves = List.of(new AtomicAppend.Move(consumer.name(),
                    move.from() == null ? LogPosition.NOWHERE : move.from().position(), move.to().position()));
            Writes.Append append = move.withResult()
                    ? withResult(Objects.requireNonNull(result), moves, move.to().log())
                    : new Writes.Append(AtomicAppend.of(false, List.of(), moves, List.of()), null, move.to().log(),
                            null);
            writes.append(host.calls(), StreamConsumer.this.toString(), append, outcome -> {
                lastOutcome = outcome;
                if (move.withResult() && outcome instanceof AppendOutcome.Submitted(ValueOutcome.Decided _)) {
                    resultsOfOneRun = Math.max(resultsOfOneRun, ++results);
                }
                take(after(outcome));
            });
        }

        private Writes.Append withResult(Result made, List<AtomicAppend.Move> moves, LogId log) {
            String stream = "result-" + consumer.name();
            AtomicAppend.Value value =
                    new AtomicAppend.Value(new Labels(List.of(stream), Map.of()), Payload.of(made.id, 0));
            return new Writes.Append(AtomicAppend.of(false, List.of(value), moves, made.conditions), null, log,
                    new Write(List.of(Write.Value.of(made.id, stream).resultOf(consumer, made.input)),
                            AppendMaker.recordOf(made.conditions), null, null));
        }

        private Step<Position> after(AppendOutcome outcome) {
            long nowNanos = host.nowNanos();
            return switch (outcome) {
                case AppendOutcome.Submitted(ValueOutcome.Decided _) -> machine.onMoved(nowNanos);
                case AppendOutcome.Submitted(ValueOutcome.Refused refused) ->
                        refused.reason() == RefusalReason.TOO_LARGE ? new Step.Fail<>()
                                : machine.onUnavailable(false, closed);
                case AppendOutcome.Submitted _ -> machine.onUnavailable(true, closed);
                case AppendOutcome.Conflicting conflicting -> conflicting.conflicts().stream()
                        .filter(AppendOutcome.Conflict::isOfConsumer).findAny()
                        .map(moved -> machine.onMovedElsewhere(positionOf(conflicting.log(), moved.actual()), nowNanos))
                        .orElseGet(() -> machine.onConditionFailed(closed, nowNanos));
                case AppendOutcome.Impossible impossible -> impossible.obstacle() == AppendOutcome.Obstacle.UNAVAILABLE
                        ? machine.onUnavailable(false, closed) : new Step.Fail<>();
            };
        }
    }
}
