package io.synod.simulation.call;

import io.synod.internal.aggregate.AggregateMachine;
import io.synod.internal.aggregate.KeptState;
import io.synod.internal.aggregate.WrittenKeys;
import io.synod.model.CommandCall;
import io.synod.model.Place;
import io.synod.model.Write;
import io.synod.model.WriteCall;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.simulation.learner.Answer;
import io.synod.simulation.learner.Refusal;
import io.synod.simulation.random.SeededRandom;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the steps of an {@link AggregateMachine} for one command, as a thread of an application does. Time passes
 * between all steps, and a command that waits goes on only when the machine wakes it. The history gets what the
 * application sees, and nothing of the appends that the machine makes of it.
 */
final class SimulatedCommand {

    private static final long STEP_NANOS_MAX = 3_000_000L;
    private static final long PATIENCE_NANOS_MAX = 300_000_000L;

    final SimulatedAggregate.Kept kept;

    private final SimulatedAggregate aggregate;
    private final ClientHost host;
    private final SeededRandom random;
    private final AggregateMachine<List<String>, SimulatedCommand> machine;
    private final AggregateMachine<List<String>, SimulatedCommand>.Command command;
    private final CommandCall call;
    private final boolean declines;
    private final @Nullable String key;
    /** Nobody waits long in the library's queue, so the machine must not rely on it. */
    private final boolean skipsQueue;
    private boolean isWaiting;
    /** The state of the last decision, its write, and the record of that. */
    private List<String> seen = List.of();
    private @Nullable Write write;
    private @Nullable WriteCall attempt;

    SimulatedCommand(SimulatedAggregate aggregate, SimulatedAggregate.Kept kept) {
        this.aggregate = aggregate;
        this.kept = kept;
        this.host = aggregate.host;
        this.random = aggregate.random;
        this.machine = kept.machine;
        this.key = aggregate.drawKey(kept.stream);
        this.call = host.history().command(aggregate.toString(), kept.stream, key);
        this.command = machine.call(this, key, random.chance(0.1), host.nowNanos());
        this.declines = random.chance(key == null ? 0.25 : 0.5);
        this.skipsQueue = random.chance(0.15);
    }

    void goOn() {
        soon(this::step);
    }

    private void soon(Runnable task) {
        host.after(random.logBetween(1_000, STEP_NANOS_MAX), task);
    }

    private void step() {
        switch (machine.next(command, aggregate.mark(), host.nowNanos())) {
            case AggregateMachine.Fold<List<String>> own -> inTurn(own, () -> soon(() -> fold(own)));
            case AggregateMachine.Read<List<String>> read ->
                    inTurn(read, () -> host.after(random.between(0, read.pauseNanosMax()), () -> read(read)));
            case AggregateMachine.Decide<List<String>> on -> inTurn(on, () -> decide(on));
            case AggregateMachine.Send<List<String>> send -> send(send);
            case AggregateMachine.Wait<List<String>> _ -> await();
            case AggregateMachine.End<List<String>> end -> end(end.outcome());
            case AggregateMachine.Repeat<List<String>> repeat -> {
                call.repeated(new Place(repeat.first().instance(), repeat.first().index()));
                finish("told of a repeat");
            }
        }
    }

    private void inTurn(AggregateMachine.Step<List<String>> step, Runnable task) {
        if (!skipsQueue && !kept.turns.contains(this)) {
            kept.turns.add(this);
        }
        if (skipsQueue || equals(kept.turns.peek())) {
            machine.borrow(step);
            task.run();
        }
    }

    private void passTurn() {
        if (kept.turns.remove(this) && !kept.turns.isEmpty()) {
            kept.turns.element().goOn();
        }
    }

    private void await() {
        passTurn();
        isWaiting = true;
        if (random.chance(0.05)) {
            host.after(random.logBetween(100_000, PATIENCE_NANOS_MAX), () -> {
                if (isWaiting) {
                    isWaiting = false;
                    abandon();
                }
            });
        }
    }

    private void abandon() {
        if (machine.abandon(command, host.nowNanos())) {
            attempt = null;
        }
        wake();
        finish("abandoned");
    }

    private void wake() {
        for (SimulatedCommand woken = machine.nextWoken(); woken != null; woken = machine.nextWoken()) {
            if (woken.isWaiting) {
                woken.isWaiting = false;
                woken.goOn();
            }
        }
    }

    private void read(AggregateMachine.Read<List<String>> read) {
        KeptState<List<String>> after = read.after();
        Position from = after == null ? null : new Position(after.log(), after.readFrom());
        aggregate.read(kept.stream, from, read.isLinearizable(), answer -> {
            if (answer instanceof Answer.Ok<Reads.Page>(Reads.Page page) && page.log().isKnown()
                    && (after != null || page.beginning() >= page.from().instance())) {
                onRead(read, page);
            } else if (after != null && answer instanceof Answer.Failed<Reads.Page>(Refusal.Reason reason, _)
                    && (reason == Refusal.Reason.GONE || reason == Refusal.Reason.OTHER_LOG)) {
                aggregate.count("state gone");
                command.confirmFirst();
                machine.forget(host.nowNanos());
            } else {
                finish("unread");
                return;
            }
            wake();
            goOn();
        });
    }

    private void onRead(AggregateMachine.Read<List<String>> read, Reads.Page page) {
        KeptState<List<String>> after = read.after();
        aggregate.count(after == null ? "loaded" : !after.log().equals(page.log()) ? "met another log"
                : page.mayPassErasure() ? "met an erasure" : "continued");
        WrittenKeys keys = new WrittenKeys();
        machine.onRead(read, fold(after, page.entries(), keys), keys, page.end(), host.nowNanos());
    }

    private void fold(AggregateMachine.Fold<List<String>> own) {
        aggregate.count("folded its own events");
        List<Reads.Entry> events = new ArrayList<>();
        List<AtomicAppend.Value> values = own.append().decodedValues();
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i).labels().streams().contains(kept.stream)) {
                events.add(new Reads.Entry(new LogPosition(own.first().instance(), own.first().index() + i),
                        Objects.requireNonNull(Payload.idOf(own.append().value(i))), values.get(i).labels().headers()));
            }
        }
        WrittenKeys keys = new WrittenKeys();
        machine.onFolded(own, fold(own.after(), events, keys), keys, host.nowNanos());
        wake();
        goOn();
    }

    private List<String> fold(@Nullable KeptState<List<String>> after, List<Reads.Entry> events, WrittenKeys keys) {
        events.forEach(event -> keys.note(event.headers(), event.position(), 0));
        List<String> added = events.stream().filter(event -> after == null || !event.position().isBefore(after.next()))
                .map(Reads.Entry::id).toList();
        List<String> state = after != null ? after.state() : kept.isInPlace ? new ArrayList<>() : List.of();
        if (!kept.isInPlace) {
            return fold(state, added);
        }
        aggregate.count("folded in place");
        state.addAll(added);
        return state;
    }

    private static List<String> fold(List<String> state, List<String> ids) {
        return ids.isEmpty() ? state : List.copyOf(Stream.concat(state.stream(), ids.stream()).toList());
    }

    private void decide(AggregateMachine.Decide<List<String>> on) {
        refuseAttempt();
        Write made = declines || host.isResting() ? null : newWrite();
        List<String> ids = made == null ? List.of() : made.values().stream()
                .filter(value -> value.streams().contains(kept.stream)).map(Write.Value::id).toList();
        write = made;
        attempt = made == null ? null : aggregate.writes.begin(aggregate.toString(), made);
        call.decided(on.state(), ids.isEmpty() ? null : ids.getFirst());
        seen = List.copyOf(on.state());
        if (kept.isInPlace && random.chance(0.05)) {
            // An application may do anything with a state that it was given to keep.
            command.takeState();
            on.state().clear();
        }
        soon(() -> {
            machine.onDecided(command, on, made == null ? null : encode(made), fold(on.state(), ids), host.nowNanos());
            wake();
            passTurn();
            goOn();
        });
    }

    /** Some values can be erased through a second stream, and some are no events of the command's stream. */
    private Write newWrite() {
        List<Write.Value> values = new ArrayList<>();
        for (int left = random.pick(1, 1, 1, 3); left > 0; left--) {
            values.add(new Write.Value(aggregate.writes.newId(), random.chance(0.8) ? List.of(kept.stream)
                    : random.nextBoolean() ? List.of(kept.stream, "s1") : List.of("s1"), null));
        }
        if (key != null) {
            values.add(new Write.Value(aggregate.writes.newId(), List.of(kept.stream), null));
        }
        return new Write(values, List.of(), key, null);
    }

    private Write.Value firstEventOf(Write made) {
        return made.values().stream().filter(value -> value.streams().contains(kept.stream)).findFirst().orElseThrow();
    }

    private AtomicAppend encode(Write made) {
        List<AtomicAppend.Value> values = new ArrayList<>();
        for (Write.Value value : made.values()) {
            // The ids differ between calls, so they do the work of the nonce.
            Map<String, String> headers = key == null || !value.equals(firstEventOf(made)) ? Map.of()
                    : Map.of(WrittenKeys.HEADER, WrittenKeys.header(key, values.size(), 0));
            values.add(new AtomicAppend.Value(new Labels(value.streams(), headers), Payload.of(value.id(), 0)));
        }
        return AtomicAppend.of(made.key() != null, values, List.of(), List.of());
    }

    private void send(AggregateMachine.Send<List<String>> send) {
        Write own = Objects.requireNonNull(write);
        aggregate.count(send.append().values().size() > own.values().size() ? "shared append" : "lone append");
        aggregate.count(send.append().mark() > 0 ? "guarded append" : "confirmed append");
        kept.appendsUnderWay++;
        aggregate.writes.append(host.calls(), aggregate.toString(),
                new Writes.Append(send.append(), own.key(), send.basis().log(), null),
                outcome -> host.after(random.logBetween(1_000, PATIENCE_NANOS_MAX), () -> {
                    kept.appendsUnderWay--;
                    // A connection may break before any outcome, which the cluster's own faults seldom bring about.
                    machine.onOutcome(command, random.chance(0.08)
                            ? new AppendOutcome.Submitted(new ValueOutcome.NodeFailed("the outcome is lost"))
                            : outcome, host.nowNanos());
                    wake();
                }));
        goOn();
    }

    private void end(@Nullable AppendOutcome outcome) {
        if (outcome == null) {
            call.confirmed();
            finish("declined");
        } else if (outcome instanceof AppendOutcome.Submitted(ValueOutcome told)
                && !(told instanceof ValueOutcome.Refused)) {
            Writes.end(Objects.requireNonNull(attempt), told);
            attempt = null;
            if (told instanceof ValueOutcome.Decided) {
                call.confirmed();
                if (key != null) {
                    call.returned(seen, firstEventOf(Objects.requireNonNull(write)).id());
                }
            }
            finish(!(told instanceof ValueOutcome.Decided) ? "unknown" : key == null ? "plain" : "keyed");
        } else {
            finish("refused");
        }
    }

    private void finish(String how) {
        refuseAttempt();
        passTurn();
        aggregate.onEnded(this, how);
    }

    /** The library promises that a decision is never written once the function runs again, or the call has failed. */
    private void refuseAttempt() {
        if (attempt != null) {
            attempt.refused();
            attempt = null;
        }
    }

    @Override
    public String toString() {
        return call.toString();
    }
}
