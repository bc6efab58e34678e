package io.synod.simulation.owner;

import io.synod.internal.read.learner.ConsumerView;
import io.synod.learner.session.ConsumerState;
import io.synod.learner.state.LogState;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.ConsumerCommand;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.simulation.call.Reads;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.learner.HostedLearner;
import io.synod.simulation.learner.LearnerHttp;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.Host;
import io.synod.submission.outcome.AppendOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds each learner's table, each grant and each owner's read against the {@link ReferenceOwner}. So the table must
 * also come whole through restarts, the snapshots of peers, erasures, recoveries and restores.
 */
public final class OwnershipCheck implements ClusterListener {

    private static final String NAME = OwnedConsumer.CONSUMER.name();

    /** By which share each clock may be fast or slow. */
    final double drift;
    private final EventQueue events;
    private final LearnerHttp http;
    private final ClusterChecker checker;
    private final Checks checks;
    /** For each instance, the state after it, and when it was decided. */
    private final List<ReferenceOwner.State> states = new ArrayList<>();
    private final List<Long> decidedNanos = new ArrayList<>();
    private final Map<Host, Long> compared = new HashMap<>();
    private ReferenceOwner reference;

    public OwnershipCheck(EventQueue events, LearnerHttp http, ClusterChecker checker, double drift, Checks checks) {
        this.events = events;
        this.http = http;
        this.checker = checker;
        this.drift = drift;
        this.checks = checks;
        this.reference = new ReferenceOwner(NAME, drift, checks);
        checker.log().appends().expectOfLearners(OwnershipCheck::isOfLearner);
    }

    private static boolean isOfLearner(AtomicAppend append) {
        ConsumerCommand command = ConsumerCommand.in(append);
        return append.values().isEmpty() && (command != null ? command.consumer().equals(NAME)
                : append.moves().stream().anyMatch(move -> move.consumer().equals(NAME)
                        && move.from().equals(move.to()) && move.fromEpoch() != move.toEpoch()));
    }

    @Override
    public void logEnded(Continuation next) {
        reference = new ReferenceOwner(NAME, drift, checks);
        states.clear();
        decidedNanos.subList((int) Math.min(next.instance(), decidedNanos.size()), decidedNanos.size()).clear();
    }

    @Override
    public void hostDown(Host host) {
        compared.remove(host);
    }

    @Override
    public void roundEnded(Host host) {
        catchUp();
        HostedLearner service = http.running(host.id());
        if (service != null && service.host().equals(host) && isPresent(service.learner().logId())) {
            LogState state = service.learner().logState();
            if (state.position() > 0 && !Objects.equals(compared.put(host, state.position()), state.position())) {
                ReferenceOwner.State kept = stateOf(state.consumer(NAME));
                ReferenceOwner.State expected = after(state.position());
                checks.that(kept.equals(expected), "W1", "%s has %s after instance %d; the log says %s", host, kept,
                        state.position(), expected);
            }
        }
    }

    private void catchUp() {
        while (states.size() < checker.log().decided().watermark()) {
            long instance = states.size() + 1L;
            if (decidedNanos.size() < instance) {
                decidedNanos.add(events.nowNanos());
            }
            checker.log().forEachJudged(instance, (append, verdict) -> {
                checks.that(!isOfLearner(append) || checker.levelAt(instance) >= Levels.OWNERSHIP, "W1",
                        "instance %d changes an owner below level 5", instance);
                reference.apply(append, verdict, LogEntry.Timestamp.of(checker.log().decided().decided(instance)),
                        decidedNanos.get(states.size()));
            });
            states.add(reference.state());
        }
    }

    private ReferenceOwner.State after(long instance) {
        return states.get((int) instance - 1);
    }

    private boolean isPresent(LogId log) {
        return log.isKnown() && log.equals(checker.logId());
    }

    private static ReferenceOwner.State stateOf(ConsumerState kept) {
        Map<LogPosition, Boolean> parked = new TreeMap<>();
        kept.parked().forEach(one -> parked.put(one.fault().position(), one.isDue()));
        ConsumerState.Owner owner = kept.owner();
        ConsumerFault fault = kept.fault();
        return new ReferenceOwner.State(kept.position(), kept.epoch(), kept.fence(), owner == null ? "" : owner.name(),
                kept.generation(), kept.origin(), kept.skipped(), fault == null ? null : fault.position(), parked);
    }

    /** Returns where the consumer is after all that is decided. */
    LogPosition position() {
        return reference.state().position();
    }

    /** Returns the value at which the consumer is stuck after all that is decided; null if it is not stuck. */
    @Nullable
    LogPosition stuckAt() {
        return reference.state().stuckAt();
    }

    void granted(String owner, ConsumerView answer) {
        checks.that(!isPresent(answer.log()) || reference.hasGranted(owner, answer.epoch()), "W2",
                "%s is granted %s, whose claim or fence the log lacks", owner, answer);
    }

    void notSetBack(AppendOutcome.Conflict conflict) {
        checks.that(!conflict.actual().equals(conflict.expected()), "W5",
                "a move backwards from the consumer's position ends with %s", conflict);
    }

    void read(long epoch, Reads.Page page) {
        long last = page.entries().isEmpty() ? 0 : page.entries().getLast().position().instance();
        if (epoch != 0 && last > 1 && isPresent(page.log())) {
            checks.that(after(last - 1).epoch() <= epoch, "W4", "the ended epoch %d reads instance %d", epoch, last);
        }
    }
}
