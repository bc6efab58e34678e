package io.synod.simulation.cluster;

import io.synod.acceptor.state.AcceptorWrite.BatchAccepted;
import io.synod.client.Client;
import io.synod.learner.Learner;
import io.synod.learner.view.ErasureProgress;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.learner.HostedLearner;
import io.synod.simulation.node.AcceptorStores;
import io.synod.simulation.reference.DecidedErasures;
import io.synod.simulation.reference.ErasedBytes;
import io.synod.simulation.reference.ErasedForms;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.ErasureCounters;
import io.synod.simulation.world.Host;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Asks each learner after each round how far the erasures have come. As soon as a learner calls an erasure complete,
 * this class looks into the stores of all members (rule E5). From then on, learners must not write the erased bytes
 * (rule E8), and acceptors must get rid of them again (rule E9).
 */
public final class CompletionCheck implements ClusterListener {

    private final Cluster cluster;
    private final ClusterChecker checker;
    private final DecidedErasures erasures;
    private final ErasedBytes erasedBytes;
    private final boolean learnersHaveDisks;
    private final AcceptorStores acceptors;
    private final Checks checks;
    private final ErasureCounters counts;
    /** By the index of its host, the last erasure that a learner has called complete since it started. */
    private final Map<Integer, Long> completed = new HashMap<>();

    CompletionCheck(Cluster cluster, AcceptorStores acceptors, boolean learnersHaveDisks, Checks checks,
            ErasureCounters counts) {
        this.cluster = cluster;
        this.checker = cluster.checker();
        this.erasures = checker.log().erasures();
        this.erasedBytes = checker.log().erasedBytes();
        this.learnersHaveDisks = learnersHaveDisks;
        this.acceptors = acceptors;
        this.checks = checks;
        this.counts = counts;
    }

    @Override
    public void hostStarting(Host host, @Nullable Client client, @Nullable Learner learner) {
        completed.remove(host.index());
        if (learner != null
                && cluster.learnerStores().wasEmptiedSince(host.id(), erasedBytes.forbiddenThrough(host.id()))) {
            erasedBytes.forget(host.id());
        }
    }

    @Override
    public void roundEnded(Host host) {
        Learner learner = erasures.last() == 0 ? null : cluster.rolesOf(host).learner();
        if (learner == null || checker.isLeftBehind(host.id()) || checker.isElsewhere(host.id())) {
            return;
        }
        if (cluster.learnerStores().noteReplayOfOldFile(host.id(), erasedBytes.forbiddenThrough(host.id()))) {
            erasedBytes.forget(host.id());
        }
        long before = completed.getOrDefault(host.index(), 0L);
        if (before > 0 && !learner.erasureProgress(before, host.localNanos()).complete()) {
            completed.remove(host.index());
            before = 0;
        }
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
            check(host, through, learner.delivered());
        }
    }

    private void check(Host host, long through, long delivered) {
        Membership members = host.node().memberships().newest();
        for (Member acceptor : members.acceptors()) {
            for (BatchAccepted record : acceptors.inFiles(acceptor.id())) {
                boolean isLate = learnersHaveDisks && record.instance() <= delivered && isDuplicate(record, through);
                checks.that(record.instance() > through && !isLate, record.instance() > through ? "E9" : "E5",
                        "%s calls the erasures up to instance %d complete, but the files of acceptor %d have"
                                + " instance %d",
                        host, through, acceptor.id(), record.instance());
            }
        }
        for (Member learner : members.learners()) {
            // A learner may confirm an erasure, lose its store, and take the log from a peer that has not erased yet.
            if (learner.id() == host.id() || !cluster.learnerStores().wasEmptiedSince(learner.id(), through)) {
                erasedBytes.forbid(learner.id(), through);
                cluster.learnerStores().checkErased(learner.id(), through);
            }
        }
    }

    /** Whether a record is a decided batch that repeats an erased value under that value's own number. */
    private boolean isDuplicate(BatchAccepted record, long through) {
        return erasedBytes.find(record.batch(), through) != 0
                && record.batch().equals(checker.log().decided().decided(record.instance()))
                && ErasedForms.copiesIn(record.batch()).stream().anyMatch(copy -> erasures.isErased(copy, through));
    }

    /**
     * Says which learner of a healed cluster does not call the last erasure complete, or which acceptor still has
     * erased bytes; null if none does, or the erasure need not complete.
     */
    public @Nullable String obstacle() {
        if (erasures.last() == 0 || !cluster.liveness().doAllMembersWork()) {
            return null;
        }
        Membership members = null;
        for (HostedLearner service : cluster.learnerStores().http().running()) {
            if (checker.memberLearners().contains(service.learner().id())) {
                Host host = service.host();
                ErasureProgress progress = service.learner().erasureProgress(erasures.last(), host.localNanos());
                if (!progress.complete()) {
                    return "E5: for instance " + erasures.last() + ", " + host + " misses " + progress.missing();
                }
                members = host.node().memberships().newest();
            }
        }
        return learnersHaveDisks && members != null ? acceptorWithErasedBytes(members) : null;
    }

    private @Nullable String acceptorWithErasedBytes(Membership members) {
        for (Member acceptor : members.acceptors()) {
            for (BatchAccepted record : acceptors.inFiles(acceptor.id())) {
                long id = erasedBytes.find(record.batch(), erasures.last());
                if (id != 0) {
                    boolean isDecided = record.instance() <= checker.log().decided().watermark()
                            && record.batch().equals(checker.log().decided().decided(record.instance()));
                    return "E9: acceptor " + acceptor.id() + " has the erased value " + id + " in "
                            + (isDecided ? "the decided" : "an undecided") + " batch of instance " + record.instance();
                }
            }
        }
        return null;
    }

    /** Searches all that the learners hold once more, at the end of the run. */
    public void checkEnd() {
        for (Host host : cluster.hosts()) {
            long through = host.isLearner() ? erasedBytes.forbiddenThrough(host.id()) : 0;
            if (through > 0) {
                cluster.learnerStores().checkErased(host.id(), through);
            }
        }
    }
}
