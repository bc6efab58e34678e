package io.synod.simulation.call;

import io.synod.model.History;
import io.synod.model.Place;
import io.synod.model.Write;
import io.synod.model.WriteCall;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.reference.LogMirror;
import io.synod.simulation.world.ClusterListener;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Submits what the applications of a run write, and records the calls and their outcomes in the history. */
public final class Writes implements ClusterListener {

    /** A value as it is submitted, and as the history knows it. */
    public record Value(Bytes bytes, Write write) {}

    /**
     * An append as it is submitted, and as the history knows it.
     *
     * @param log the log that the append's positions belong to; {@link LogId#UNKNOWN} if the caller names none
     * @param write null if the caller records the values itself, or the history cannot see them
     */
    public record Append(AtomicAppend append, @Nullable String key, LogId log, @Nullable Write write) {}

    private record KeyedCall(String key, WriteCall call) {}

    private final History history;
    private final LogMirror log;
    private final Checks checks;
    private final List<KeyedCall> keyedCalls = new ArrayList<>();
    private final Map<LogId, Continuation> continuations = new HashMap<>();
    private long lastId;

    public Writes(History history, LogMirror log, Checks checks) {
        this.history = history;
        this.log = log;
        this.checks = checks;
    }

    /** Returns an id that no other value and no key of the run has. */
    public String newId() {
        return Long.toString(++lastId);
    }

    @Override
    public void logBegan(LogId begun, @Nullable Continuation continued) {
        if (continued != null) {
            continuations.put(begun, continued);
        }
    }

    /**
     * Submits values in one call. Either all of them have a key, or none has.
     *
     * @param then takes the outcome of each value
     */
    public void submit(Calls calls, String caller, List<Value> values, Consumer<ValueOutcome> then) {
        List<WriteCall> begun = values.stream().map(value -> begin(caller, value.write)).toList();
        List<Bytes> keys = values.getFirst().write.key() == null ? null
                : values.stream().map(value -> Bytes.ofUtf8(Objects.requireNonNull(value.write.key()))).toList();
        calls.submit(values.stream().map(Value::bytes).toList(), keys, (first, count, outcome) -> {
            for (int i = 0; i < count; i++) {
                // A learner names only the last value of an instance under a key.
                if (keys == null || !(outcome instanceof ValueOutcome.Refused)
                        || !log.submitted().isReusedInOneInstance(keys.get(first + i))) {
                    end(begun.get(first + i), outcome.further(i));
                }
                then.accept(outcome.further(i));
            }
        });
    }

    /** Returns an append of some moves and one new value. */
    public Append withValue(String stream, List<AtomicAppend.Move> moves, LogId log) {
        String id = newId();
        AtomicAppend.Value value = new AtomicAppend.Value(new Labels(List.of(stream), Map.of()), Payload.of(id, 0));
        return new Append(AtomicAppend.of(false, List.of(value), moves, List.of()), null, log,
                Write.of(Write.Value.of(id, stream)));
    }

    /** Submits an append. */
    public void append(Calls calls, String caller, Append append, Consumer<AppendOutcome> then) {
        WriteCall call = append.write == null ? null : begin(caller, append.write);
        long endInstance = log.decided().watermark() + 1;
        calls.append(append.append, append.key == null ? null : Bytes.ofUtf8(append.key), append.log, outcome -> {
            if (call != null && append.append.mark() > 0 && outcome instanceof AppendOutcome.Conflicting) {
                // A broken guard is told as a conflict, although no stream need have changed.
                call.refused();
            } else if (call != null) {
                end(call, outcome);
            }
            if (outcome instanceof AppendOutcome.Impossible refusal
                    && refusal.obstacle() == AppendOutcome.Obstacle.BEYOND_THE_END) {
                // A new log may be shorter than the one that the positions were read from.
                checks.that(!continuations.isEmpty() || append.append.positionBeyond(endInstance) != null, "T13",
                        "%s was refused, although the log had reached instance %d", refusal, endInstance);
            }
            // An append under a key may be answered with the place of another one, whose positions differ.
            if (append.key == null && outcome instanceof AppendOutcome.Submitted(ValueOutcome.Decided decided)) {
                checkPositions(append, decided);
            }
            then.accept(outcome);
        });
    }

    WriteCall begin(String caller, Write write) {
        WriteCall call = history.write(caller, write);
        if (write.key() != null) {
            keyedCalls.add(new KeyedCall(write.key(), call));
        }
        return call;
    }

    static void end(WriteCall call, ValueOutcome outcome) {
        switch (outcome) {
            case ValueOutcome.Decided(LogId in, long instance, int index) ->
                    call.acknowledged(in.toString(), new Place(instance, index < 0 ? Place.INDEX_UNKNOWN : index));
            case ValueOutcome.Refused _ -> call.refused();
            case ValueOutcome.Unknown _, ValueOutcome.NodeFailed _ -> {}
        }
    }

    private static void end(WriteCall call, AppendOutcome outcome) {
        switch (outcome) {
            case AppendOutcome.Submitted submitted -> end(call, submitted.outcome());
            case AppendOutcome.Conflicting conflicting when conflicting.conflicts().stream()
                    .anyMatch(conflict -> !conflict.isOfConsumer()) ->
                    call.conflicted();
            case AppendOutcome.Conflicting _, AppendOutcome.Impossible _ -> call.refused();
        }
    }

    /** A log takes no position beyond its end, and one of another log only if it has taken over all before it. */
    private void checkPositions(Append append, ValueOutcome.Decided decided) {
        for (var position : append.append.positions()) {
            checks.that(position.instance() < decided.instance() + (position.index() == 0 ? 1 : 0), "T13",
                    "%s has taken an append with the position %s, which nobody can have read", decided, position);
        }
        if (!append.log.isKnown() || append.log.equals(decided.log())) {
            return;
        }
        Continuation continued = continuations.get(decided.log());
        long inherited = continued == null ? 0 : continued.lastOf(append.log);
        for (var position : append.append.positions()) {
            checks.that(position.instance() <= inherited + (position.index() == 0 ? 1 : 0), "T11",
                    "%s has taken an append with the position %s of log %s, of which it took over %d instances",
                    decided, position, append.log, inherited);
        }
    }

    /** Tells the history which keys the log had forgotten, as its limits allow, when they were used again. */
    public void finish() {
        for (KeyedCall keyed : keyedCalls) {
            Bytes key = Bytes.ofUtf8(keyed.key);
            if (log.submitted().isReused(key) || log.appends().isReused(key)) {
                keyed.call.keyMayBeForgotten();
            }
        }
    }
}
