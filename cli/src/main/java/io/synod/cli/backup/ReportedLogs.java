package io.synod.cli.backup;

import io.synod.backup.BackupNote;
import io.synod.cli.backup.ReportedLog.Size;
import io.synod.cli.backup.ReportedLog.Stored;
import io.synod.cli.backup.ReportedLog.Untold;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.remote.Roster;
import io.synod.cluster.http.ServiceCalls;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.NodeId;
import io.synod.retention.Retention;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Compares what the learners hold with the cluster's policy of retention. A learner with a small disk, or one that has
 * skipped to a snapshot, holds less than the policy keeps, and its copy must not take values out of a backup.
 */
final class ReportedLogs {

    /** How well a learner's copy would succeed the former backup, the best first. */
    private enum Fit {
        WHOLE, LOSES_NOTHING, UNSURE, SHORT
    }

    private final Roster roster;
    private final ServiceCalls calls;
    private final Map<NodeId, ReportedLog> held = new LinkedHashMap<>();

    /** Asks all learners. */
    ReportedLogs(Roster roster, ServiceCalls calls) {
        this.roster = roster;
        this.calls = calls;
        for (NodeResponse learner : roster.learners()) {
            held.put(learner.node(),
                    learner.isSilent() ? Untold.UNHEARD : ReportedLog.at(new JsonCalls(learner, calls)));
        }
    }

    /** Returns at least one learner to copy, the best first. */
    List<NodeResponse> candidates(@Nullable BackupNote former) {
        List<NodeResponse> onDisk = roster.learners().stream().filter(one -> of(one) != Untold.IN_MEMORY).toList();
        List<NodeResponse> serving = onDisk.stream().filter(roster::serves)
                .sorted(Comparator.<NodeResponse, Fit>comparing(one -> fit(of(one), former))
                        // The cuts of one policy differ a little, which is no reason to fetch all files anew.
                        .thenComparingLong(
                                one -> isSourceOf(former, one) && cut(of(one)) != Cut.NOT_POLICY ? 0 : first(of(one)))
                        .thenComparing(one -> !isSourceOf(former, one)))
                .toList();
        return serving.isEmpty() ? List.of(onDisk.isEmpty() ? roster.learner(null) : onDisk.getFirst()) : serving;
    }

    private ReportedLog of(NodeResponse learner) {
        return held.getOrDefault(learner.node(), Untold.UNHEARD);
    }

    private static boolean isSourceOf(@Nullable BackupNote former, NodeResponse learner) {
        return former != null && former.learner() == learner.node().id();
    }

    private static long first(ReportedLog holding) {
        return holding instanceof Stored stored ? stored.first() : Long.MAX_VALUE;
    }

    private Fit fit(ReportedLog holding, @Nullable BackupNote former) {
        Cut cut = cut(holding);
        if (cut == Cut.POLICY) {
            // A learner may still serve from its memory what a limit of its own has cut from its disk.
            return holding instanceof Stored stored && stored.first() == 1 && isAtOwnLimit(stored, 1)
                    ? Fit.LOSES_NOTHING : Fit.WHOLE;
        }
        if (former == null || first(holding) <= former.first()) {
            return Fit.LOSES_NOTHING;
        }
        return cut == Cut.NOT_POLICY ? Fit.SHORT : Fit.UNSURE;
    }

    /**
     * Returns why a copy begins where it does. The learner that made the copy is asked again, since it may have cut its
     * log after it was chosen. Behind a shared address, it need not even be the chosen learner.
     */
    Cut cutOf(BackupNote copy) {
        if (copy.first() <= 1) {
            return Cut.POLICY;
        }
        for (NodeResponse learner : roster.learners()) {
            if (isSourceOf(copy, learner) && !learner.isSilent()) {
                ReportedLog now = ReportedLog.at(new JsonCalls(learner, calls));
                held.put(learner.node(), now);
                return cut(now, copy.first());
            }
        }
        return Cut.NOT_POLICY;
    }

    private Cut cut(ReportedLog holding) {
        return cut(holding, first(holding));
    }

    private Cut cut(ReportedLog holding, long firstOnDisk) {
        if (!(holding instanceof Stored stored)) {
            return holding == Untold.EARLIER_VERSION ? Cut.PRESUMED_POLICY : Cut.NOT_POLICY;
        }
        if (firstOnDisk <= 1) {
            return Cut.POLICY;
        }
        Retention policy = policy(stored);
        if (policy.equals(Retention.ALL) || isAtOwnLimit(stored, firstOnDisk)) {
            return Cut.NOT_POLICY;
        }
        Size size = stored.size();
        if (size != null && size.isNear(policy)) {
            return stored.isInLog() || !held.containsValue(Untold.UNHEARD) ? Cut.POLICY : Cut.PRESUMED_POLICY;
        }
        // A log without time, as below protocol level 3, can never show that it has reached the limit of age.
        boolean isMeasured = size != null && size.ageMillis() != 0;
        boolean mayBeShortest =
                held.values().stream().anyMatch(other -> other == Untold.UNHEARD || first(other) < stored.first());
        return isMeasured && mayBeShortest ? Cut.DOUBTFUL : Cut.PRESUMED_POLICY;
    }

    private boolean isAtOwnLimit(Stored stored, long firstOnDisk) {
        Retention policy = policy(stored);
        ChosenLimits own = stored.own().toLimits();
        Retention lower = Retention.of(
                ChosenLimits.of(kind -> own.get(kind) < policy.toLimits().get(kind) ? own.get(kind) : Long.MAX_VALUE));
        Size size = stored.size();
        if (size == null) {
            return !lower.equals(Retention.ALL);
        }
        boolean hasExpired = stored.first() >= firstOnDisk && size.ageMillis() >= policy.ageMillisMax();
        return size.isNear(lower) && !hasExpired;
    }

    /** Below protocol level 5 the highest limits stand for the policy, since an upgrade makes them the policy. */
    private Retention policy(Stored learner) {
        if (learner.isInLog()) {
            return learner.policy();
        }
        return Retention.of(ChosenLimits.of(kind -> held.values().stream()
                .mapToLong(one -> one instanceof Stored stored ? stored.policy().toLimits().get(kind) : 1).max()
                .orElseThrow()));
    }

    /** Returns a clause for each learner that may have instances before the start of a copy. */
    List<String> mayBeginBefore(BackupNote copy) {
        List<String> clauses = new ArrayList<>();
        held.forEach((node, holding) -> {
            if (holding == Untold.UNHEARD) {
                clauses.add(node + " does not say what it holds");
            } else if (node.id() != copy.learner() && first(holding) < copy.first()) {
                clauses.add(node + " begins at instance " + first(holding));
            }
        });
        return clauses;
    }
}
