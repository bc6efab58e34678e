package io.synod.node.policy.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.Delivered;
import io.synod.learner.session.AppendVerdicts;
import io.synod.learner.session.ConsumerLeases;
import io.synod.learner.session.ConsumerState;
import io.synod.learner.state.LogState;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.ConsumerFault;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A log with one session and the consumer "c", at which a test takes the steps of calls as a learner does. */
final class OwnedLog {

    static final LogId ID = new LogId(7);
    static final int LEASE_MILLIS = 1_000;

    final List<Delivered> instances = new ArrayList<>();
    final ConsumerLeases leases = new ConsumerLeases();
    LogState state = LogState.empty();
    String consumer = "c";
    long millis = 100;
    long nowNanos;
    private final SessionId session;
    private long number;

    OwnedLog(int level) {
        EntryWriter first = new EntryWriter(0).genesis(new LogEntry.Genesis(SessionLimits.DEFAULT));
        IntStream.range(Levels.OLDEST, level).forEach(unused -> first.levelMark());
        apply(first.take());
        apply(new EntryWriter(0).open(new LogEntry.OpenSession(1, 2, 100)).take());
        session = new SessionId(2, 0);
    }

    static LogPosition at(long instance) {
        return LogPosition.atStartOf(instance);
    }

    static ConsumerFault faultAt(long instance) {
        return new ConsumerFault(at(instance), "s", "E", false, 1);
    }

    static AtomicAppend appendOf(AtomicAppend.Move... moves) {
        return new AtomicAppend(false, List.of(), List.of(moves), List.of());
    }

    private void apply(Bytes batch) {
        long instance = state.position() + 1;
        instances.add(new Delivered(instance, batch, state.apply(instance, batch)));
    }

    /** Decides an append, and returns whether it holds. */
    boolean decide(AtomicAppend append) {
        apply(new EntryWriter(0).keyedValue(session, ++number, AtomicAppend.STAND_IN_KEY, append.toBytes())
                .timestamp(millis).take());
        return heldIn(state);
    }

    /** Returns whether the last append has held in a state that has applied it. */
    boolean heldIn(LogState other) {
        AppendVerdicts.Verdict verdict = other.sessions().verdicts().find(session, number);
        return verdict == null || verdict.holds();
    }

    boolean move(LogPosition to, long epoch) {
        return decide(appendOf(new AtomicAppend.Move(consumer, seen().position(), to, epoch)));
    }

    /** Lets the learner notice all renewals, and then lets time pass. */
    void pass(long passedMillis) {
        nowNanos += TimeUnit.MILLISECONDS.toNanos(50);
        leases.onRound(state.sessions().streams(), nowNanos);
        leases.onRound(state.sessions().streams(), ++nowNanos);
        nowNanos += TimeUnit.MILLISECONDS.toNanos(passedMillis);
    }

    ConsumerState seen() {
        return state.consumer(consumer);
    }

    ConsumerCall.Step step(ConsumerCall call, boolean hasWritten) {
        return call.next(new ConsumerCall.Seen(seen(), leases.isLeased(seen(), nowNanos),
                leases.awaitsReset(seen(), nowNanos), state.consumerCount()), hasWritten);
    }

    /** Returns what a call submits next. */
    AtomicAppend submitted(ConsumerCall call, boolean hasWritten) {
        return ((ConsumerCall.Submit) step(call, hasWritten)).append();
    }

    /** Runs a call to its end, and returns why it is refused; null if it succeeds. */
    @Nullable
    Refusal run(ConsumerCall call) {
        boolean hasWritten = false;
        for (int steps = 0; step(call, hasWritten) instanceof ConsumerCall.Submit submit; steps++) {
            assertThat(steps).as("the appends of an undisturbed call").isLessThan(2);
            hasWritten |= decide(submit.append());
        }
        return step(call, hasWritten) instanceof ConsumerCall.Refuse refusal ? refusal.type() : null;
    }

    void succeed(ConsumerCall call) {
        assertThat(run(call)).isNull();
    }

    ConsumerCall claimBy(String owner) {
        return OwnerCalls.claim(owner, LEASE_MILLIS, number);
    }

    /** Claims the consumer, and returns the epoch. */
    long claim(String owner) {
        succeed(claimBy(owner));
        return seen().epoch();
    }
}
