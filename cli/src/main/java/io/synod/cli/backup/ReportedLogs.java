package io.synod.cli.backup;

import io.synod.backup.BackupNote;
import io.synod.cli.backup.ReportedLog.Stored;
import io.synod.cli.backup.ReportedLog.Untold;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.remote.NodeView;
import io.synod.cli.remote.Roster;
import io.synod.cluster.http.ServiceCalls;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.ChosenLimits.Kind;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.NodeId;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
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

    private static final Duration ANSWER_MAX = Duration.ofSeconds(4);

    private final Roster roster;
    private final ServiceCalls calls;
    private final Map<NodeId, ReportedLog> held = new LinkedHashMap<>();

    /** Asks all learners. */
    ReportedLogs(Roster roster, ServiceCalls calls) {
        this.roster = roster;
        this.calls = calls;
        for (NodeResponse learner : roster.learners()) {
            held.put(learner.node(), ReportedLog.of(learner.view()));
        }
    }

    /** Returns at least one learner to copy, the best first. */
    List<NodeResponse> candidates(@Nullable BackupNote former) {
        List<NodeResponse> onDisk = roster.learners().stream().filter(one -> of(one) != Untold.IN_MEMORY).toList();
        List<NodeResponse> serving = onDisk.stream().filter(roster::serves)
                .sorted(Comparator.<NodeResponse, Fit>comparing(one -> fit(of(one), former))
                        .thenComparingLong(one -> holes(of(one)).count())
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

    /** Returns whether a learner has stated that its log has holes. */
    boolean hasHoles(JsonCalls learner) {
        return roster.learners().stream().filter(one -> new JsonCalls(one, calls).name().equals(learner.name()))
                .anyMatch(one -> !holes(of(one)).isEmpty());
    }

    private static InstanceRanges holes(ReportedLog log) {
        return log instanceof Stored stored ? stored.holding().holes() : InstanceRanges.NONE;
    }

    private static boolean isSourceOf(@Nullable BackupNote former, NodeResponse learner) {
        return former != null && former.learner() == learner.node().id();
    }

    private static long first(ReportedLog holding) {
        return holding instanceof Stored stored ? stored.holding().first() : Long.MAX_VALUE;
    }

    private Fit fit(ReportedLog holding, @Nullable BackupNote former) {
        if (former != null && !holes(holding).intersection(former.instances()).isEmpty()) {
            return Fit.SHORT;
        }
        Cut cut = cut(holding);
        if (cut == Cut.POLICY) {
            return Fit.WHOLE;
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
                ReportedLog now = askAgain(new JsonCalls(learner, calls));
                held.put(learner.node(), now);
                // A learner that begins before its copy has taken those instances back since.
                return first(now) < copy.first() ? Cut.NOT_POLICY : cut(now);
            }
        }
        return Cut.NOT_POLICY;
    }

    private static ReportedLog askAgain(JsonCalls learner) {
        return ReportedLog.of(new NodeView(learner.tryGet("/actuator/paxos", ANSWER_MAX).body()));
    }

    private Cut cut(ReportedLog log) {
        if (!(log instanceof Stored stored)) {
            return Cut.NOT_POLICY;
        }
        Holding holding = stored.holding();
        if (holding.first() <= 1) {
            return Cut.POLICY;
        }
        Retention policy = policy(stored);
        if (policy.equals(Retention.ALL) || isAtOwnLimit(stored)) {
            return Cut.NOT_POLICY;
        }
        if (holding.satisfies(policy)) {
            return stored.isInLog() || !held.containsValue(Untold.UNHEARD) ? Cut.POLICY : Cut.PRESUMED_POLICY;
        }
        boolean mayBeShortest =
                held.values().stream().anyMatch(other -> other == Untold.UNHEARD || first(other) < holding.first());
        // A log of unknown age can never show that it has reached the limit of age.
        return holding.reach().ageMillis() != 0 && mayBeShortest ? Cut.DOUBTFUL : Cut.PRESUMED_POLICY;
    }

    /** Is stricter than {@link Holding#isCutShortOf}: only the age is exact enough to excuse a lower limit. */
    private boolean isAtOwnLimit(Stored stored) {
        Retention policy = policy(stored);
        Retention own = stored.holding().limits();
        ChosenLimits reach = stored.holding().reach();
        return reach.ageMillis() <= policy.ageMillisMax() && Arrays.stream(Kind.values())
                .anyMatch(kind -> own.get(kind) < policy.get(kind)
                        && (!reach.has(kind) || reach.get(kind) > own.get(kind)));
    }

    /** A leader of 0.7.0 may leave a log without a policy. The highest limits will become that policy. */
    private Retention policy(Stored learner) {
        if (learner.isInLog()) {
            return learner.holding().policy();
        }
        return Retention.of(ChosenLimits.of(kind -> held.values().stream()
                .mapToLong(one -> one instanceof Stored stored ? stored.holding().policy().get(kind) : 1).max()
                .orElseThrow()));
    }

    /**
     * Says which instances before its last a copy lacks, although the cluster is meant to keep them. A loss that an
     * operator has accepted does not count. Nor does a beginning that all learners lack and that no learner's own limit
     * explains, since a former policy has dropped it.
     *
     * @param cut the result of {@link #cutOf}
     */
    List<String> lackOf(BackupNote copy, Cut cut) {
        ReportedLog source = roster.learners().stream().filter(one -> isSourceOf(copy, one)).map(this::of).findFirst()
                .orElse(Untold.UNHEARD);
        long givenUpThrough = source instanceof Stored stored ? stored.holding().lack().givenUpThrough() : 0;
        List<String> sentences = new ArrayList<>();
        if (cut == Cut.NOT_POLICY || cut == Cut.DOUBTFUL) {
            String lacks = "It lacks the instances before " + copy.first();
            List<String> others = mayBeginBefore(copy);
            if (!others.isEmpty()) {
                sentences.add(lacks + ", while " + String.join(", and ", others)
                        + ". Back up again when 'synod status' shows all learners as current");
            } else if (first(source) < copy.first()) {
                sentences.add(lacks + ", which the learner has taken back since. Back up again");
            } else if (source instanceof Stored stored && isAtOwnLimit(stored) && givenUpThrough < copy.first() - 1) {
                sentences.add(lacks + ", which a limit of learner " + copy.learner() + " has dropped. Give that"
                        + " learner room for what the policy keeps, or lower the policy with 'synod retention'");
            }
        }
        InstanceRanges holes = copy.holes().above(givenUpThrough);
        if (!holes.isEmpty()) {
            sentences.add("It lacks " + holes.inWords() + ". Fill that hole with 'synod repair --from', or give it up"
                    + " with paxos.learner.skip-through");
        }
        return sentences;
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
