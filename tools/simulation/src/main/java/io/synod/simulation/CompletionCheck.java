package io.synod.simulation;

import io.synod.client.Client;
import io.synod.learner.ErasureProgress;
import io.synod.learner.Learner;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.simulation.check.Checks;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.check.DecidedErasures;
import io.synod.simulation.learner.LearnerService;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.ErasureCounters;
import io.synod.simulation.world.Host;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Asks each learner after each round how far the erasures have come. As soon as a learner calls an erasure complete,
 * this class looks into the stores of all members (rule E5).
 */
final class CompletionCheck implements ClusterListener {

    private final Cluster cluster;
    private final ClusterChecker checker;
    private final DecidedErasures erasures;
    private final AcceptorStores acceptors;
    private final Checks checks;
    private final ErasureCounters counts;
    /** By the index of its host, the last erasure that a learner has called complete since it started. */
    private final Map<Integer, Long> completed = new HashMap<>();

    CompletionCheck(Cluster cluster, AcceptorStores acceptors, Checks checks, ErasureCounters counts) {
        this.cluster = cluster;
        this.checker = cluster.checker();
        this.erasures = checker.log().erasures();
        this.acceptors = acceptors;
        this.checks = checks;
        this.counts = counts;
    }

    @Override
    public void hostStarting(Host host, @Nullable Client client, @Nullable Learner learner) {
        completed.remove(host.index());
    }

    @Override
    public void roundEnded(Host host) {
        Learner learner = erasures.last() == 0 ? null : cluster.rolesOf(host).learner();
        if (learner == null || checker.isLeftBehind(host.id()) || checker.isElsewhere(host.id())) {
            return;
        }
        long before = completed.getOrDefault(host.index(), 0L);
        long through = before;
        for (long instance : erasures.after(before)) {
            if (!learner.erasureProgress(instance, host.localNanos()).complete()) {
                break;
            }
            through = instance;
        }
        if (through > before) {
            completed.put(host.index(), through);
            counts.completed++;
            check(host, through);
        }
    }

    private void check(Host host, long through) {
        Membership members = host.node().memberships().newest();
        for (Member acceptor : members.acceptors()) {
            long first = acceptors.firstInFiles(acceptor.id());
            checks.that(first > through, "E5",
                    "%s calls the erasures up to instance %d complete, but the files of acceptor %d have instance %d",
                    host, through, acceptor.id(), first);
        }
        for (Member learner : members.learners()) {
            // A learner may confirm an erasure, lose its store, and take the log from a peer that has not erased yet.
            if (learner.id() == host.id() || !cluster.learnerStores().wasEmptiedSince(learner.id(), through)) {
                cluster.learnerStores().checkErased(learner.id(), through);
            }
        }
    }

    /** Says which learner of a healed cluster does not call the last erasure complete; null if all do, or need not. */
    @Nullable
    String obstacle() {
        if (erasures.last() == 0 || !cluster.liveness().doAllMembersWork()) {
            return null;
        }
        for (LearnerService service : cluster.learnerStores().http().running()) {
            ErasureProgress progress = service.learner().erasureProgress(erasures.last(), service.host().localNanos());
            if (checker.memberLearners().contains(service.learner().id()) && !progress.complete()) {
                return "E5: for instance " + erasures.last() + ", " + service.host() + " misses " + progress.missing();
            }
        }
        return null;
    }
}
