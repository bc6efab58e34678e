package io.synod.cli.recovery;

import io.synod.acceptor.view.AcceptorView;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.status.ClusterState;
import io.synod.cli.status.ServiceState;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import io.synod.response.LogSummary;
import io.synod.retention.Census;
import io.synod.retention.Holding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes what is left of a log whose acceptors are lost, and which part of it a new log would keep.
 *
 * @param state the answers of the processes
 * @param lostAcceptors the ids of the acceptors that, according to the operator, have lost their data
 * @param lostLearners the ids of the learners whose data the operator gives up
 * @param hasStore whether a learner or a replica has a learner's store on the disk
 */
record SurvivingLog(ClusterState state, List<Integer> lostAcceptors, List<Integer> lostLearners,
        Predicate<ServiceName> hasStore) {

    static final String HOLE_REMEDY =
            "readers get an error there until 'synod repair --from' fills the hole from another copy";

    /**
     * Checks that a new log is needed, and that each member that may hold part of the former log has answered.
     *
     * @throws CommandFailure if a check fails
     */
    void requireRecoverable() {
        requireMembers("--lost", lostAcceptors, RoleType.ACCEPTOR, "acceptor");
        requireMembers("--lost-learners", lostLearners, RoleType.LEARNER, "learner");
        requireLoss();
        requireSomeLog();
        requireLearnersHeard();
        requireOneLog();
    }

    private void requireMembers(String option, List<Integer> ids, RoleType role, String called) {
        for (int id : ids) {
            if (state.with(role).stream().noneMatch(service -> service.name().id() == id)) {
                throw new CommandFailure(ExitStatus.USAGE,
                        option + " names " + id + ", and the cluster has no such " + called);
            }
        }
    }

    /** Refuses the recovery if the remaining acceptors can still decide, or can bring the other acceptors back. */
    private void requireLoss() {
        List<ServiceState> acceptors = state.with(RoleType.ACCEPTOR);
        List<ServiceState> claimed =
                acceptors.stream().filter(acceptor -> !lostAcceptors.contains(acceptor.name().id())).toList();
        List<ServiceState> unheard = claimed.stream().filter(acceptor -> accepted(acceptor) < 0).toList();
        if (!unheard.isEmpty()) {
            throw new CommandFailure(ExitStatus.REFUSED, absent(unheard)
                    + ", and may have what was decided: "
                    + (unheard.getFirst().isRemote() ? "start what is down" : "./synod up starts what is down")
                    + "; --lost " + ids(unheard)
                    + " says that the data is lost");
        }
        long left = claimed.stream().filter(acceptor -> !acceptor.report().hasLostData()).count();
        if (left >= state.report().neededToGoOn()) {
            throw new CommandFailure(ExitStatus.REFUSED, left + " of " + acceptors.size()
                    + " acceptors have what was decided, which is enough: 'synod status' says what to do");
        }
    }

    private void requireSomeLog() {
        if (learners().stream().allMatch(learner -> stored(learner) < 1)) {
            List<ServiceState> unheard = unheardLearners();
            throw new CommandFailure(ExitStatus.UNREACHABLE, unheard.isEmpty()
                    ? "none of the remaining learners has any of the log: only a backup helps (synod restore)"
                    : "no learner reports any of the log, and " + absent(unheard) + ": " + restarts(unheard)
                            + " first; without any learner, only a backup helps (synod restore)");
        }
    }

    private void requireLearnersHeard() {
        List<ServiceState> unheard = unheardLearners();
        if (!unheard.isEmpty()) {
            throw new CommandFailure(ExitStatus.REFUSED, absent(unheard)
                    + ", and may have more of the log than the learners that answer: " + restarts(unheard)
                    + " first; --lost-learners " + ids(unheard) + " gives up their data");
        }
    }

    private List<ServiceState> unheardLearners() {
        return learners().stream().filter(learner -> stored(learner) < 0 && hasStore.test(learner.name())).toList();
    }

    /** The advice is not "up", which would wait for a leader that cannot come without a quorum. */
    private static String restarts(List<ServiceState> services) {
        if (services.getFirst().isRemote()) {
            return "start what is down";
        }
        return "run " + services.stream()
                .map(service -> "./synod restart " + service.name().type() + " " + service.name().id())
                .collect(Collectors.joining(" and "));
    }

    /** Instances of different logs cannot be compared, so the furthest learner would be chosen by chance. */
    private void requireOneLog() {
        List<ServiceState> named =
                learners().stream().filter(learner -> stored(learner) > 0 && log(learner).isKnown()).toList();
        if (named.stream().map(ServiceState::log).distinct().count() > 1) {
            throw new CommandFailure(ExitStatus.REFUSED, "the learners hold different logs ("
                    + named.stream()
                            .map(learner -> learner.name() + ": " + learner.log() + " up to " + stored(learner))
                            .collect(Collectors.joining(", "))
                    + "): --lost-learners names those whose log is given up");
        }
    }

    /** Returns whether an acceptor has accepted or trimmed more than any learner has delivered. */
    boolean hasSurplus() {
        return !ahead().isEmpty();
    }

    /**
     * Refuses the recovery if {@link #hasSurplus} is true. One acceptor cannot tell whether the lost acceptors had
     * accepted the same instances, so those instances may have been decided and acknowledged.
     */
    void requireNoSurplus() {
        if (hasSurplus()) {
            throw new CommandFailure(ExitStatus.REFUSED, "the learners have the log up to instance " + delivered()
                    + ", but " + surplus()
                    + ", which may have been acknowledged. Start every learner that may have more,"
                    + " and let them catch up; --give-up begins the new log without those instances");
        }
    }

    private List<ServiceState> ahead() {
        return state.with(RoleType.ACCEPTOR).stream().filter(acceptor -> accepted(acceptor) > delivered()).toList();
    }

    private String surplus() {
        return ahead().stream()
                .map(acceptor -> acceptor.name() + " has accepted up to " + accepted(acceptor)
                        + (acceptor.trimmed() > delivered() ? " and trimmed up to " + acceptor.trimmed() : ""))
                .collect(Collectors.joining(", "));
    }

    /** The highest instance that an acceptor has accepted or trimmed; -1 if it does not answer. */
    private static long accepted(ServiceState acceptor) {
        AcceptorView view = acceptor.view().acceptor();
        return view == null ? -1 : Math.max(view.trimPoint(), view.highestInstance());
    }

    /** Returns lines that describe what a new log keeps and loses. */
    List<String> account() {
        List<String> lines = new ArrayList<>();
        ServiceState furthest =
                learners().stream().max(Comparator.comparingLong(ServiceState::delivered)).orElseThrow();
        lines.add("kept: all up to instance " + delivered() + ", which " + furthest.name()
                + " has; lost, perhaps: what was decided after it");
        lines.addAll(gaps());
        long decided = Math.max(state.decided(),
                state.with(RoleType.ACCEPTOR).stream().mapToLong(ServiceState::trimmed).max().orElse(0));
        if (decided > delivered()) {
            lines.add("lost for certain: instances " + (delivered() + 1) + " to " + decided + ", which were decided");
        }
        if (hasSurplus()) {
            lines.add("given up, decided or not: " + surplus());
        }
        return lines;
    }

    /** The furthest learner need not have the start of the log, and the other learners may end before it begins. */
    private List<String> gaps() {
        Census census = new Census(
                learners().stream().map(learner -> learner.view().holding()).filter(Objects::nonNull).toList(), 0, 0);
        InstanceRanges lacked = InstanceRanges.of(1, census.kept().isEmpty() ? 0 : census.kept().last())
                .minus(census.sound());
        InstanceRanges damaged = census.holdings().stream().map(Holding::holes)
                .reduce(InstanceRanges.NONE, InstanceRanges::union).intersection(lacked);
        List<String> lines = new ArrayList<>();
        lacked.minus(damaged).ranges().forEach(range -> lines.add(
                "not kept: instances " + range.first() + " to " + range.last() + ", which no remaining learner has"));
        if (!damaged.isEmpty()) {
            lines.add("not kept: " + damaged.inWords() + ", which no remaining learner can read; " + HOLE_REMEDY);
        }
        return lines;
    }

    /** Returns the end of a learner's store; -1 if it is silent. What it reports for trims may end before a hole. */
    private static long stored(ServiceState learner) {
        Holding stated = learner.view().holding();
        return stated == null || learner.durable() < 0 ? learner.durable() : stated.last();
    }

    /** Returns the remaining learners that answer, and so can check their stores on request. */
    List<ServiceName> checkable() {
        return learners().stream().filter(learner -> learner.view().holding() != null)
                .map(ServiceState::name).toList();
    }

    /** The last instance that a learner has delivered. */
    long delivered() {
        return learners().stream().mapToLong(ServiceState::delivered).max().orElse(-1);
    }

    /** The last instance that a learner has made durable. */
    long durable() {
        return stored(furthest());
    }

    /**
     * Returns the part of the former log that the new log takes over.
     *
     * @param own the part of earlier logs that the former log took over; null if there is none
     */
    Continuation continuation(@Nullable Continuation own) {
        return Continuation.of(log(furthest()), durable(), own);
    }

    /** Returns the protocol level that the log has reached where the new log takes over. */
    int level() {
        return furthest().logLevel();
    }

    private ServiceState furthest() {
        return learners().stream().max(Comparator.comparingLong(SurvivingLog::stored)).orElseThrow();
    }

    private List<ServiceState> learners() {
        return state.with(RoleType.LEARNER).stream().filter(learner -> !lostLearners.contains(learner.name().id()))
                .filter(learner -> !losesLogAtRestart(learner)).toList();
    }

    /** A recovery restarts the learners. On other machines, a learner in memory refuses the recovery by itself. */
    private boolean losesLogAtRestart(ServiceState learner) {
        LogSummary log = learner.view().descriptor().log();
        return !learner.isRemote() && (log == null ? !hasStore.test(learner.name()) : log.usedBytes() == null);
    }

    private static LogId log(ServiceState learner) {
        return learner.log().isEmpty() ? LogId.UNKNOWN : LogId.parse(learner.log());
    }

    private static String absent(List<ServiceState> services) {
        return services.stream().map(service -> service.name().toString()).collect(Collectors.joining(", "))
                + (services.size() == 1 ? " is" : " are")
                + (services.stream().noneMatch(ServiceState::runs) ? " down" : " down or silent");
    }

    private static String ids(List<ServiceState> services) {
        return services.stream().map(service -> String.valueOf(service.name().id())).collect(Collectors.joining(","));
    }
}
