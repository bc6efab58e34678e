package io.synod.cli.log;

import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import io.synod.consumer.PacedCursor;
import io.synod.internal.Failure;
import io.synod.internal.append.Appender;
import io.synod.internal.append.Callbacks;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.submission.StreamCalls;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Submits appends and moves consumers for a command. A call that waits throws any outcome other than success as a
 * {@link CommandFailure}. Only one thread may use it.
 */
public final class StreamClient implements AutoCloseable {

    private final Callbacks callbacks = new Callbacks();
    private final Appender appender;

    public StreamClient(ClusterAccess access) {
        try {
            appender = new Appender(access.submitter(), access.knownLearners()::streamCalls, callbacks, true);
        } catch (Failure e) {
            callbacks.close();
            throw new CommandFailure(ExitStatus.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns where the append stands in the log. */
    ValueOutcome.Decided append(AtomicAppend append) throws InterruptedException {
        AppendOutcome outcome = submit(append).join();
        if (outcome instanceof AppendOutcome.Submitted(ValueOutcome.Decided decided)) {
            return decided;
        }
        throw failureOf(outcome);
    }

    /** Submits an append without waiting for its outcome, which comes by the deadline. The future never fails. */
    public CompletableFuture<AppendOutcome> submit(AtomicAppend append) throws InterruptedException {
        CompletableFuture<AppendOutcome> outcome = new CompletableFuture<>();
        appender.append(append, null, LogId.UNKNOWN, outcome::complete);
        return outcome;
    }

    /** Returns the failure that stands for any outcome but success. */
    public static CommandFailure failureOf(AppendOutcome outcome) {
        return switch (outcome) {
            case AppendOutcome.Submitted(ValueOutcome other) -> new CommandFailure(
                    other instanceof ValueOutcome.Refused ? ExitStatus.REFUSED : ExitStatus.UNKNOWN,
                    String.valueOf(Objects.requireNonNull(Failure.of(other)).getMessage()));
            case AppendOutcome.Impossible impossible -> failure(impossible);
            case AppendOutcome.Conflicting conflicting -> new CommandFailure(ExitStatus.REFUSED,
                    "nothing was written: " + conflicting.conflicts().stream().map(StreamClient::describe)
                            .collect(Collectors.joining("; ")));
        };
    }

    static String describe(AppendOutcome.Conflict conflict) {
        if (!conflict.isOfConsumer()) {
            return "the stream '" + conflict.name() + "' has a value at " + conflict.actual();
        }
        if (conflict.isFenced()) {
            return "the consumer '" + conflict.name() + "' has an owner, and only that owner can move it";
        }
        return "another has " + (conflict.actual().isNowhere() ? "deleted the consumer '" + conflict.name() + "'"
                : "moved the consumer '" + conflict.name() + "' to " + conflict.actual());
    }

    static CommandFailure failure(AppendOutcome.Impossible impossible) {
        return new CommandFailure(switch (impossible.obstacle()) {
            case GONE -> ExitStatus.GONE;
            case UNAVAILABLE -> ExitStatus.UNREACHABLE;
            case OTHER_LOG, BEYOND_THE_END, TOO_MANY_CONSUMERS, DENIED -> ExitStatus.REFUSED;
        }, impossible.message());
    }

    /** Returns where a consumer is; {@link LogPosition#NOWHERE} if there is none of that name. */
    LogPosition positionOf(String consumer) throws InterruptedException {
        return positionsOf(List.of(consumer)).getFirst();
    }

    /** Returns where some consumers are, all at the same moment. */
    public List<LogPosition> positionsOf(List<String> consumers) throws InterruptedException {
        List<AtomicAppend.Move> moves = consumers.stream()
                .map(one -> new AtomicAppend.Move(one, LogPosition.NOWHERE, LogPosition.NOWHERE)).toList();
        try {
            return appender.check(LogId.UNKNOWN, moving(moves)).consumers();
        } catch (StreamCalls.ImpossibleException e) {
            throw failure(e.outcome());
        }
    }

    void move(String consumer, LogPosition from, LogPosition to) throws InterruptedException {
        var _ = append(moving(List.of(new AtomicAppend.Move(consumer, from, to))));
    }

    /**
     * Moves a consumer that this process runs.
     *
     * @param epoch 0 if the consumer runs without an owner
     * @throws Failure.Fenced if the consumer is no longer this process's to move
     */
    private void move(String consumer, LogPosition from, LogPosition to, long epoch) throws InterruptedException {
        AppendOutcome outcome = submit(moving(List.of(new AtomicAppend.Move(consumer, from, to, epoch)))).join();
        if (outcome instanceof AppendOutcome.Conflicting(var _, var conflicts) && conflicts.getFirst().isFenced()) {
            throw new Failure.Fenced(describe(conflicts.getFirst()));
        }
        if (!(outcome instanceof AppendOutcome.Submitted(ValueOutcome.Decided _))) {
            throw failureOf(outcome);
        }
    }

    /** Returns the cursor of a consumer that this process runs. It moves only forwards, and repeats no move. */
    PacedCursor<LogPosition> cursor(String consumer, LogPosition start, long epoch) {
        return new PacedCursor<LogPosition>(start.isNowhere() ? null : start, at -> at,
                PacedCursor.Timing.A_SECOND_APART, System::nanoTime) {
            @Override
            protected void store(LogPosition to) {
                LogPosition from = Objects.requireNonNullElse(stored(), start);
                try {
                    if (from.isBefore(to)) {
                        move(consumer, from, to, epoch);
                        onStored(to);
                    }
                } catch (InterruptedException _) {
                    throw Pause.interrupted();
                }
            }
        };
    }

    private static AtomicAppend moving(List<AtomicAppend.Move> moves) {
        return withinLimits(() -> AtomicAppend.of(false, List.of(), moves, List.of()));
    }

    /** Builds an object from the user's input, and reports a name or a count beyond its limit as a usage error. */
    public static <T> T withinLimits(Supplier<T> making) {
        try {
            return making.get();
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitStatus.USAGE,
                    ControlCharacters.escape(String.valueOf(e.getMessage())), e);
        }
    }

    /** Reads an instance, or an instance and an index. */
    public static LogPosition place(String what, String text) {
        if (!text.matches("[1-9]\\d{0,14}(:\\d{1,9})?")) {
            throw new CommandFailure(ExitStatus.USAGE, what + " is '"
                    + ControlCharacters.escape(text) + "'; must be a position, such as 42:7");
        }
        String[] parts = text.split(":", -1);
        return new LogPosition(Long.parseLong(parts[0]), parts.length == 1 ? 0 : Integer.parseInt(parts[1]));
    }

    @Override
    public void close() {
        appender.close();
        callbacks.close();
    }
}
