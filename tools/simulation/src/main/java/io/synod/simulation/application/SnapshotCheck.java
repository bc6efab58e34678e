package io.synod.simulation.application;

import io.synod.internal.replicate.snapshot.SnapshotStore;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.learner.HostedLearner;
import io.synod.simulation.learner.Refusal;
import io.synod.simulation.reference.ObjectValues;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Checks what the cluster promises about the snapshots of one object. It looks at the learners directly. */
final class SnapshotCheck {

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final String name;
    private final Applications.Shared shared;

    /** The members that last had a usable snapshot, in this log. They may have been removed since. */
    private List<HostedLearner> keepers = List.of();
    private LogId log = LogId.UNKNOWN;

    /** Is true while no fault has hit the keepers. Orderly changes of members must then not lose the object. */
    private boolean isOwed;
    private long crashes;

    SnapshotCheck(String object, Applications.Shared shared) {
        this.name = ObjectLayout.checkpointName(ObjectLayout.SNAPSHOTS, object);
        this.shared = shared;
    }

    /** Looks at the learners, now and from now on. */
    void watch() {
        look();
        shared.events().after(LOOK_NANOS, this::watch);
    }

    private void look() {
        List<HostedLearner> holders = members().stream().filter(this::holds).toList();
        if (holders.isEmpty()) {
            isOwed &= log.equals(shared.checker().logId()) && keepers.stream().noneMatch(this::isHitByFault);
            keepers = keepers.stream().filter(this::runs).toList();
        } else {
            keepers = holders;
            log = shared.checker().logId();
            isOwed = true;
        }
        crashes = shared.faults().crashes;
    }

    private List<HostedLearner> members() {
        ClusterChecker checker = shared.checker();
        return shared.http().running().stream().filter(service -> service.log().logId().equals(checker.logId())
                && checker.memberLearners().contains(service.learner().id())).toList();
    }

    private boolean holds(HostedLearner learner) {
        return learner.usableSnapshots().containsKey(name);
    }

    private boolean runs(HostedLearner learner) {
        return learner.equals(shared.http().running(learner.learner().id()));
    }

    /** A learner that has ended without a crash was emptied by an operator. A change may go on without a silent one. */
    private boolean isHitByFault(HostedLearner keeper) {
        if (!runs(keeper)) {
            return shared.faults().crashes != crashes;
        }
        try {
            members().forEach(member -> shared.http().reach(member.host(), keeper.learner().id()));
            return !holds(keeper);
        } catch (Refusal _) {
            return true;
        }
    }

    private List<HostedLearner> delivering() {
        return members().stream()
                .filter(member -> member.log().availability().stopped() == null
                        && !member.learner().progress().needsPeer())
                .toList();
    }

    /** Returns whether any member delivers the log. Otherwise no copy can follow the log. */
    boolean isLogServed() {
        return !delivering().isEmpty();
    }

    /** Returns whether the object may be lost: it never had a snapshot, or faults have destroyed its snapshots. */
    boolean mayBeLost() {
        look();
        return !isOwed && members().stream().noneMatch(member -> member.log().first() <= 1 || holds(member));
    }

    /** Names a member that has yet to fetch a snapshot from another member; null if there is none (rule O2). */
    @Nullable
    String lacking() {
        List<HostedLearner> all = delivering();
        return all.stream().noneMatch(this::holds) ? null
                : all.stream().filter(member -> !holds(member)).findFirst()
                        .map(member -> member.host() + " has no usable checkpoint '" + name + "'").orElse(null);
    }

    /** A copy must not leave out a part of the log that has changed its object (rule O5). */
    void passedOver(SimulatedProcess process, SnapshotStore.Found found) {
        if (found.history() == null || !found.history().log().equals(shared.checker().logId())) {
            return;
        }
        long after = found.snapshot() == null ? 0 : found.snapshot().instance();
        shared.checks().that(
                ObjectValues.of(shared.checker().log(), name, after, found.through()).stream()
                        .noneMatch(value -> ObjectLayout.isChange(value.bytes())),
                "O5", "%s leaves out the instances %d to %d, which change its object", process, after + 1,
                found.through());
    }

    /** Says that a copy begins to look for the newest snapshot. */
    Search searching(SimulatedProcess process) {
        return new Search(process);
    }

    /** A copy must begin with the newest snapshot that any answering learner has. */
    final class Search {
        private final SimulatedProcess process;
        private final Map<HostedLearner, Long> before = new LinkedHashMap<>();

        private Search(SimulatedProcess process) {
            this.process = process;
            shared.http().running().stream()
                    .filter(service -> process.host().learners().contains(service.learner().id()))
                    .forEach(service -> before.put(service, newestAt(service)));
        }

        private long newestAt(HostedLearner learner) {
            return learner.usableSnapshots().getOrDefault(name, 0L);
        }

        /**
         * @param instance that of the snapshot; 0 if the copy has found none
         * @param unanswering the learners to which a call has failed during the search
         */
        void found(long instance, Set<Integer> unanswering) {
            before.forEach((learner, then) -> shared.checks().that(
                    instance >= Math.min(then, newestAt(learner)) || !runs(learner)
                            || unanswering.contains(learner.learner().id()),
                    "objects", "%s begins after instance %d, although %s has a snapshot at instance %d", process,
                    instance, learner.host(), then));
        }
    }
}
