package io.synod.simulation.call;

import io.synod.consumer.ConsumerLoop;
import io.synod.internal.Failure;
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
 * A consumer that writes one result for each value of its streams, together with its move. It runs the
 * {@link ConsumerLoop}, as the library's {@code LogConsumer} does on a thread, and begins a new run whenever a run
 * has failed. Other hosts may run a consumer of the same name.
 */
public final class StreamConsumer implements Application {

    /** The consumers that a run may have. */
    public static final List<Write.Consumer> ALL = List.of(new Write.Consumer("first", Selection.of("s1*")),
            new Write.Consumer("second", Selection.of("s2", "s3")));

    private static final double CONDITION_SHARE = 0.2;
    private static final long POLL_NANOS = 200_000_000L;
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
            askPosition();
        }
    }

    private void askPosition() {
        AtomicAppend question = AtomicAppend.of(false, List.of(),
                List.of(new AtomicAppend.Move(consumer.name(), LogPosition.NOWHERE, LogPosition.NOWHERE)), List.of());
        host.calls().check(LogId.UNKNOWN, question, answer -> {
            if (answer instanceof LearnerAnswer.Found found) {
                Moves moves = new Moves(positionOf(found.findings().log(), found.findings().consumers().getFirst()));
                moves.task.start(new Run(moves, moves.stored())::toTheEnd);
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

    private record Input(Position at, String id) {}

    /** One run, from the stored position until it is closed or fails. */
    private final class Run extends ConsumerLoop<Position, Input> {

        private final Moves moves;
        private final ReaderHealth<Integer> failover = new ReaderHealth<>(random.between(0, 100));
        /** The values that were read and not polled yet, and the position after all that was read. */
        private final ArrayDeque<Input> unpolled = new ArrayDeque<>();
        private @Nullable Position read;

        Run(Moves moves, @Nullable Position stored) {
            super(machines.cursor(moves), input -> input.at.next(), Position::position, 1, 0);
            this.moves = moves;
            this.read = stored;
        }

        void toTheEnd() throws InterruptedException {
            try {
                follow(read);
                moves.flush();
                runAgainAfter("it was closed");
            } catch (SimulatedCursor.MoveFailed | Failure.LogGone e) {
                runAgainAfter(e);
            }
        }

        @Override
        protected boolean goesOn() {
            return !closed;
        }

        @Override
        protected boolean awaitHeld() {
            return !closed;
        }

        @Override
        protected @Nullable Position position() {
            return unpolled.isEmpty() ? read : unpolled.getFirst().at;
        }

        @Override
        protected List<Input> poll(int countMax) {
            if (unpolled.isEmpty()) {
                List<Integer> learners = host.learners();
                Answer<Reads.Page> answer = moves.task.await(then -> reads.read(host,
                        failover.policy().choose(learners), consumer.inputs(), read, false, then));
                switch (answer) {
                    case Answer.Ok<Reads.Page> ok -> onPage(ok.value());
                    case Answer.Failed<Reads.Page> failed -> onNoPage(failed, learners);
                }
            }
            return unpolled.isEmpty() ? List.of() : List.of(unpolled.remove());
        }

        private void onPage(Reads.Page page) {
            failover.policy().onServed();
            failover.onValues();
            read = new Position(page.log(), page.next());
            page.entries().forEach(one -> unpolled.add(new Input(new Position(page.log(), one.position()), one.id())));
            if (unpolled.isEmpty()) {
                moves.sleep(page.isAtEnd() ? POLL_NANOS : 0);
            }
        }

        private void onNoPage(Answer.Failed<Reads.Page> failed, List<Integer> learners) {
            int code = switch (failed.reason()) {
                case GONE -> CLOSED_AS_GONE;
                case OTHER_LOG -> HttpURLConnection.HTTP_CONFLICT;
                default -> LearnerException.BROKEN;
            };
            failover.onEnded(new LearnerException(code, failed.detail()).fault(), learners, String.valueOf(read),
                    host.nowNanos());
            moves.sleep(failover.policy().nextPauseNanos());
        }

        /** Some results demand that a stream has not changed since their value, which is often false. */
        @Override
        protected void handle(List<Input> values) {
            moves.sleep(0);
            Input input = values.getFirst();
            moves.result = new Result(writes.newId(), input.id,
                    random.chance(conditionShare) ? List.of(new AtomicAppend.Condition("s4", input.at.position()))
                            : List.of());
        }
    }

    private final class Moves extends SimulatedCursor {

        private @Nullable Result result;
        private int results;

        Moves(@Nullable Position stored) {
            super(stored, Timing.EACH_SECOND, host::nowNanos, host::after);
        }

        @Override
        protected boolean hasResult() {
            return true;
        }

        @Override
        protected boolean isStopping() {
            return closed;
        }

        @Override
        protected AppendOutcome submit(LogPosition from, Position to, boolean withResult) {
            List<AtomicAppend.Move> moves = List.of(new AtomicAppend.Move(consumer.name(), from, to.position()));
            Writes.Append append = withResult ? withResult(Objects.requireNonNull(result), moves, to.log())
                    : new Writes.Append(AtomicAppend.of(false, List.of(), moves, List.of()), null, to.log(), null);
            AppendOutcome outcome =
                    task.await(then -> writes.append(host.calls(), StreamConsumer.this.toString(), append, then));
            if (withResult && outcome instanceof AppendOutcome.Submitted(ValueOutcome.Decided _)) {
                resultsOfOneRun = Math.max(resultsOfOneRun, ++results);
            }
            return outcome;
        }

        private Writes.Append withResult(Result made, List<AtomicAppend.Move> moves, LogId log) {
            String stream = "result-" + consumer.name();
            AtomicAppend.Value value =
                    new AtomicAppend.Value(new Labels(List.of(stream), Map.of()), Payload.of(made.id, 0));
            return new Writes.Append(AtomicAppend.of(false, List.of(value), moves, made.conditions), null, log,
                    new Write(List.of(Write.Value.of(made.id, stream).resultOf(consumer, made.input)),
                            AppendMaker.recordOf(made.conditions), null, null));
        }
    }
}
