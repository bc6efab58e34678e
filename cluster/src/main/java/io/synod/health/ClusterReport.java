package io.synod.health;

import io.synod.cluster.RetentionLimits;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.response.Sickness.Cause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The health reports of all services of a cluster at one moment. Any thread may use a report.
 *
 * @param services the members and the client-services, in the order in which a {@link Verdict} lists them
 * @param quorums how many acceptors must vote
 */
public record ClusterReport(List<ServiceReport> services, Quorums quorums) {

    /** A learner that has just started cannot tell its lag in seconds. */
    private static final int LAG_INSTANCES_MAX = 2_000;

    /** Returns the members that host the given role. */
    public List<ServiceReport> with(RoleType role) {
        return services.stream().filter(service -> service.hosts(role)).toList();
    }

    /**
     * Returns the service that leads; null if no service leads. After a process was paused, two services may briefly
     * both claim to lead. The result is then the service that was elected last.
     */
    public @Nullable ServiceReport leader() {
        return services.stream().filter(ServiceReport::isLeader).max(Comparator.comparingLong(ServiceReport::round))
                .orElse(null);
    }

    /** Returns the name of the {@link #leader}; null if no service leads. */
    public @Nullable String leaderName() {
        ServiceReport leader = leader();
        return leader == null ? null : leader.name();
    }

    /** Returns whether any service runs. */
    public boolean anyRuns() {
        return services.stream().anyMatch(ServiceReport::runs);
    }

    /**
     * Returns whether the cluster takes new values. That needs a leader that is ready for new values. It also needs
     * enough acceptors that vote and have room.
     */
    public boolean takesValues() {
        ServiceReport leader = leader();
        return leader != null && leader.leads() && !leader.refusesForRoom() && voting() >= quorums.phase2();
    }

    /**
     * Returns whether the cluster takes values, every service is healthy, and no copy of the log is lacked or differs.
     */
    public boolean isHealthy() {
        return takesValues() && services.stream().allMatch(ServiceReport::isHealthy) && history().problem().isEmpty()
                && history().difference().isEmpty() && services.stream().noneMatch(this::isUnheard);
    }

    /** An acceptor that is no replica expects no answers, so only the leader can tell that its votes are lost. */
    boolean isUnheard(ServiceReport service) {
        ServiceReport leader = leader();
        return service.type() == NodeType.ACCEPTOR && leader != null && leader.hasLost(service.id());
    }

    /** Counts the copies of the log. */
    public HistoryHealth history() {
        return new HistoryHealth(with(RoleType.LEARNER));
    }

    long voting() {
        return with(RoleType.ACCEPTOR).stream().filter(this::votes).count();
    }

    /** An acceptor that is late over HTTP still votes if a proposer hears it do so. */
    boolean votes(ServiceReport acceptor) {
        return acceptor.votes() && !acceptor.hasHungDisk(RoleType.ACCEPTOR) || acceptor.late()
                && with(RoleType.PROPOSER).stream().anyMatch(proposer -> proposer.hearsVoting(acceptor.id()));
    }

    /** Returns whether an acceptor is late, and no proposer can tell whether it votes. */
    boolean mayVote(ServiceReport acceptor) {
        return acceptor.late() && !votes(acceptor)
                && with(RoleType.PROPOSER).stream().noneMatch(proposer -> proposer.misses(acceptor.id()));
    }

    /** Returns whether another proposer takes a late proposer for the leader. */
    boolean isLateLeader(ServiceReport proposer) {
        return proposer.late() && with(RoleType.PROPOSER).stream().anyMatch(other -> other.follows(proposer.id()));
    }

    /**
     * Returns whether too few acceptors still have their data. The cluster can then decide no values, and the acceptors
     * that lost their data cannot rejoin. An acceptor that does not answer is assumed to have its data.
     */
    public boolean isQuorumLost() {
        long intact = with(RoleType.ACCEPTOR).stream().filter(acceptor -> !acceptor.hasLostData()).count();
        // An elected leader has already completed phase 1 with the present members. So while there is a leader,
        // replacing an acceptor needs only a phase-2 quorum.
        return intact < (leader() == null ? neededToGoOn() : quorums.phase2());
    }

    /**
     * Returns how many acceptors with intact data are needed to elect a leader, to decide values, and to let another
     * acceptor rejoin.
     */
    public int neededToGoOn() {
        return Math.max(quorums.phase1(), quorums.phase2());
    }

    /**
     * Says why a member must keep running until another member is back; null if it may stop. A member may always stop
     * if it does not work, or if the cluster could never spare it. Waiting would not help then. A late answer counts on
     * the safe side: the member itself may still work, and another member may not.
     *
     * @param stopping the names of the members that are about to stop, and so cannot be counted on
     */
    public @Nullable String needOf(NodeId node, Set<String> stopping) {
        return new StopCheck(this, node, stopping).need();
    }

    /**
     * Returns how many instances a service's learner is behind. The lag is measured from the highest decided instance
     * that any service reports. Returns -1 if the service has no learner that follows the log.
     */
    public long lag(ServiceReport service) {
        long decided = services.stream().mapToLong(ServiceReport::highestDecided).max().orElse(0);
        return service.delivered() < 0 ? -1 : Math.max(0, decided - service.delivered());
    }

    /**
     * Says which learners have which limits of retention, as in "learner-0 has age=7d; learner-1 has age=30d". It names
     * only the limits that differ, and is empty if none does. Learners in memory have no retention, and are left out.
     */
    public String differingRetention() {
        Map<RetentionLimits, List<String>> learners = new LinkedHashMap<>();
        for (ServiceReport learner : with(RoleType.LEARNER)) {
            RetentionLimits limits = learner.retention();
            if (limits != null) {
                learners.computeIfAbsent(limits, unused -> new ArrayList<>()).add(learner.name());
            }
        }
        List<String> groups = new ArrayList<>();
        learners.forEach((limits, names) -> groups.add(String.join(", ", names)
                + (names.size() == 1 ? " has " : " have ")
                + learners.keySet().stream().map(limits::differingFrom).reduce(RetentionLimits.NONE,
                        RetentionLimits::or)));
        return groups.size() < 2 ? "" : String.join("; ", groups);
    }

    /** Returns the limits that the log has decided, as the most advanced learner knows them; null below level 5. */
    @Nullable
    RetentionLimits clusterRetention() {
        return with(RoleType.LEARNER).stream().filter(learner -> learner.clusterRetention() != null)
                .max(Comparator.comparingLong(ServiceReport::delivered)).map(ServiceReport::clusterRetention)
                .orElse(null);
    }

    /** Returns whether some learner has limits that keep at least as much as the given ones. */
    boolean anyLearnerKeeps(RetentionLimits limits) {
        return with(RoleType.LEARNER).stream().map(ServiceReport::retention)
                .anyMatch(own -> own != null && limits.above(own).equals(RetentionLimits.NONE));
    }

    /**
     * Says when values are dropped, and which configured limits do not apply. Each is a sentence with its full stop.
     * Values last as long as any learner has them, so the learner that keeps most counts.
     */
    public List<String> retentionNotes() {
        List<String> notes = new ArrayList<>();
        with(RoleType.LEARNER).stream().filter(learner -> learner.retention() != null)
                .max(Comparator.comparingLong((ServiceReport learner) -> limitsOf(learner).bytes())
                        .thenComparingLong(learner -> limitsOf(learner).ageMillis())
                        .thenComparingLong(learner -> limitsOf(learner).instances())
                        .thenComparing(learner -> !learner.valuesGo().isEmpty()))
                .map(ServiceReport::valuesGo).filter(text -> !text.isEmpty())
                .ifPresent(text -> notes.add(text + "; 'synod retention' says how to keep them."));
        for (ServiceReport learner : with(RoleType.LEARNER)) {
            if (!learner.overruledRetention().isEmpty()) {
                notes.add(learner.name() + " is configured with the retention " + learner.overruledRetention()
                        + ", which does not apply; see 'synod retention'.");
            }
        }
        return notes;
    }

    private static ChosenLimits limitsOf(ServiceReport learner) {
        return Objects.requireNonNull(learner.retention()).toChosen();
    }

    /**
     * Says which members the log's last erasure waits for, in a sentence without a full stop; empty if it waits for
     * none. Each learner asks the members by itself, and anew after a restart, so the one that knows most counts.
     */
    String incompleteErasure() {
        return with(RoleType.LEARNER).stream()
                .max(Comparator.comparingLong(ServiceReport::lastErasure)
                        .thenComparingInt(learner -> -learner.erasureMissing().size()))
                .filter(learner -> learner.lastErasure() > 0 && !learner.erasureMissing().isEmpty())
                .map(learner -> "The erasure at instance " + learner.lastErasure() + " waits for "
                        + String.join(", ", learner.erasureMissing()))
                .orElse("");
    }

    /** Returns whether a service is a learner that lags far enough for the verdict to report it. */
    public boolean isBehind(ServiceReport service) {
        return service.sickness().is(Cause.LAG) || service.hosts(RoleType.LEARNER)
                && !service.view().flag("/node/well") && lag(service) > LAG_INSTANCES_MAX;
    }
}
