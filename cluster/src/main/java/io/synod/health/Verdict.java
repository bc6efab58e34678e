package io.synod.health;

import io.synod.cluster.RetentionLimits;
import io.synod.health.ServiceReport.Presence;
import io.synod.protocol.RoleType;
import io.synod.response.Sickness.Cause;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes the health of a cluster in words. A verdict names the worst problem, if there is any, and says what to do
 * about it.
 *
 * @param level how serious the problem is
 * @param title the finding in a few words, with a full stop
 * @param text sentences that name the services concerned
 */
public record Verdict(Level level, String title, String text) {

    /** How bad a verdict is. */
    public enum Level {
        GOOD, WARN, BAD;

        /** Returns the name in lower case, as it appears in JSON. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A leader counts as overloaded if more than this many values wait in its queue. */
    private static final int QUEUED_VALUES_MAX = 5_000;

    @Override
    public String toString() {
        return title + " " + text;
    }

    /**
     * Judges a cluster. The verdict depends on the arguments alone, so any thread may call this method.
     *
     * @param before an earlier report, used to count the submissions that were refused since then; null if there is no
     *     recent report
     */
    public static Verdict of(ClusterReport now, @Nullable ClusterReport before) {
        Verdict worst = ofWorstProblem(now, before);
        String text = worst.level == Level.BAD ? worst.text : withSick(worst.text, now);
        // Every erasure is incomplete for a while, so that alone is no problem. What holds it up has its own verdict.
        String erasure = now.incompleteErasure();
        return withClocks(new Verdict(worst.level, worst.title, erasure.isEmpty() ? text : text + " " + erasure + "."),
                now);
    }

    /** Adds the wrong clocks, which another problem must not hide. */
    private static Verdict withClocks(Verdict worst, ClusterReport now) {
        String clocks = ClockHealth.wrong(now);
        if (clocks.isEmpty()) {
            return worst;
        }
        return worst.level == Level.GOOD ? new Verdict(Level.WARN, "A clock is wrong.", clocks + " " + worst.text)
                : new Verdict(worst.level, worst.title, worst.text + " " + clocks);
    }

    /** Adds the sick members that a worse problem has left unnamed, and what to do about a sick leader. */
    private static String withSick(String text, ClusterReport now) {
        // A leader's slow line also starves the members that its quorum does without.
        boolean isStarved = now.services().stream().anyMatch(one -> one.sickness().is(Cause.BACKLOG));
        List<ServiceReport> sick = now.services().stream().filter(one -> !one.sickness().text().isEmpty()
                && !(isStarved && (one.sickness().is(Cause.LAG) || one.sickness().is(Cause.VOTES)))).toList();
        String unnamed = list(sick.stream().filter(one -> !text.contains(one.name() + " ")).toList(),
                one -> one.sickness().text());
        List<ServiceReport> fit = those(now, RoleType.PROPOSER, ServiceReport::isHealthy);
        return (unnamed.isEmpty() ? text : text + " " + unnamed + ".")
                + (fit.isEmpty() || sick.stream().noneMatch(ServiceReport::isLeader) ? ""
                        : " If the leader's line or host is the slow one, ./synod members lead " + fit.getFirst().id()
                                + " moves the lead.");
    }

    private static Verdict ofWorstProblem(ClusterReport now, @Nullable ClusterReport before) {
        ServiceReport leader = now.leader();
        if (!now.anyRuns()) {
            return now.services().stream().anyMatch(service -> service.presence() == Presence.UNSEEN)
                    ? new Verdict(Level.BAD, "No answer.", "None of the cluster's services answers at its HTTP port.")
                    : new Verdict(Level.BAD, "Stopped.", "Nothing of the cluster runs. ./synod up starts it.");
        }
        List<ServiceReport> lateLeaders = those(now, RoleType.PROPOSER, now::isLateLeader);
        int needed = leader == null && lateLeaders.isEmpty() ? now.neededToGoOn() : now.quorums().phase2();
        if (now.voting() < needed) {
            List<ServiceReport> unsure = those(now, RoleType.ACCEPTOR, now::mayVote);
            if (now.voting() + unsure.size() >= needed) {
                return unknown("enough acceptors vote", unsure);
            }
            return new Verdict(Level.BAD, "No quorum.", votes(now) + " and " + needed
                    + " are needed, so nothing is decided. Not voting: "
                    + list(those(now, RoleType.ACCEPTOR, acceptor -> !now.votes(acceptor)), ServiceReport::whyNoVotes)
                    + "." + advice(now));
        }
        if (leader == null) {
            return withoutLeader(now, lateLeaders);
        }
        for (ServiceReport learner : now.with(RoleType.LEARNER)) {
            if (learner.hasStopped()) {
                return new Verdict(Level.BAD, learner.name() + " delivers no more.", learner.whyStopped() + ".");
            }
        }
        HistoryHealth history = now.history();
        if (!history.difference().isEmpty()) {
            return new Verdict(Level.BAD, "Logs differ.", history.difference());
        }
        return history.lost().isEmpty() ? ofWorking(now, before, leader)
                : new Verdict(Level.BAD, "History is lost.", history.problem());
    }

    private static Verdict withoutLeader(ClusterReport now, List<ServiceReport> lateLeaders) {
        if (!lateLeaders.isEmpty()) {
            return new Verdict(Level.WARN, "Working, not complete.",
                    list(lateLeaders, late -> "leads, but " + absence(late)) + "; " + votes(now) + "." + advice(now));
        }
        List<ServiceReport> late = those(now, RoleType.PROPOSER, ServiceReport::late);
        return !late.isEmpty() && those(now, RoleType.PROPOSER, proposer -> proposer.absence() == null).isEmpty()
                ? unknown("a proposer leads", late)
                : new Verdict(Level.BAD, "No leader.", "No proposer leads, so nothing is decided. " + election(now));
    }

    private static Verdict unknown(String what, List<ServiceReport> late) {
        return new Verdict(Level.BAD, "No answer.", "It is not known whether " + what + ": "
                + list(late, Verdict::absence) + ". A busy host may be the only reason, so ask again.");
    }

    private static Verdict ofWorking(ClusterReport now, @Nullable ClusterReport before, ServiceReport leader) {
        String overload = leader.refusesForRoom() ? noRoom(now, leader) : overload(leader, before);
        if (overload != null) {
            return new Verdict(Level.WARN, "Overloaded.", overload);
        }
        List<ServiceReport> waiting = those(now, RoleType.LEARNER, learner -> !learner.learnerDetail().isEmpty());
        if (!waiting.isEmpty()) {
            return ofLearners(now, "Waiting.", waiting, learner -> "waits: " + learner.learnerDetail());
        }
        List<ServiceReport> behind = those(now, RoleType.LEARNER, now::isBehind);
        if (!behind.isEmpty()) {
            return ofLearners(now, "Behind.", behind, learner -> lacks(now, learner));
        }
        List<ServiceReport> lacking =
                now.services().stream().filter(service -> !shortcoming(now, service, leader).isEmpty()).toList();
        String copies = now.history().problem();
        if (lacking.isEmpty() && copies.isEmpty()) {
            return ofComplete(now, leader);
        }
        // A member may be down for days, which must not hide a stuck consumer.
        String further = (copies + " " + ConsumerHealth.stuck(now)).strip();
        return lacking.isEmpty() ? new Verdict(Level.WARN, "Too few copies.", further)
                : new Verdict(Level.WARN, "Working, not complete.",
                        (list(lacking, service -> shortcoming(now, service, leader)) + "." + advice(now) + " "
                                + further)
                                .strip());
    }

    /** Judges a cluster whose services are all well. */
    private static Verdict ofComplete(ClusterReport now, ServiceReport leader) {
        String stuck = ConsumerHealth.stuck(now);
        String refused = SharingHealth.refused(now);
        if (!refused.isEmpty()) {
            return new Verdict(Level.WARN, "A token has used up its share.", (refused + " " + stuck).strip());
        }
        if (!stuck.isEmpty()) {
            return new Verdict(Level.WARN, "A consumer is stuck.", stuck);
        }
        String late = now.services().stream().map(ServiceReport::lateConsumer).filter(text -> !text.isEmpty())
                .findFirst().orElse("");
        if (!late.isEmpty()) {
            return new Verdict(Level.WARN, "A consumer is behind.",
                    late + ". Start its reader, or remove it by 'synod consumers delete'.");
        }
        Verdict ofDisks = ofRetention(now);
        if (ofDisks != null) {
            return ofDisks;
        }
        String parked = ConsumerHealth.parked(now);
        return parked.isEmpty() ? new Verdict(Level.GOOD, "Healthy.", leader.name() + " leads, " + votes(now) + ".")
                : new Verdict(Level.WARN, "Values are parked.", parked);
    }

    private static @Nullable Verdict ofRetention(ClusterReport now) {
        String late = now.services().stream().map(ServiceReport::lateCheckpoint).filter(text -> !text.isEmpty())
                .findFirst().orElse("");
        if (!late.isEmpty()) {
            return new Verdict(Level.WARN, "A checkpoint is behind.",
                    late + ". Have the application store a later checkpoint, or delete the obsolete ones.");
        }
        List<ServiceReport> filling = those(now, RoleType.LEARNER, ServiceReport::outgrowsDisk);
        if (!filling.isEmpty()) {
            return new Verdict(Level.WARN, "A disk fills up.", "The log has taken more than three quarters of its room"
                    + " at " + names(filling) + ", and retention allows more than the rest. A full disk refuses"
                    + " writes: add space, or set a limit by 'synod retention set'.");
        }
        RetentionLimits decided = now.clusterRetention();
        return decided == null || now.anyLearnerKeeps(decided) ? null : new Verdict(Level.WARN, "Retention differs.",
                "No learner holds all that the cluster is to keep (" + decided + "); see 'synod retention'.");
    }

    private static Verdict ofLearners(ClusterReport now, String title, List<ServiceReport> late,
            Function<ServiceReport, String> why) {
        boolean all = late.size() == now.with(RoleType.LEARNER).size();
        return new Verdict(Level.WARN, title, list(late, why)
                + (all ? ". So applications read what is old." : ". The others deliver as usual.") + advice(now));
    }

    private static String election(ClusterReport now) {
        List<ServiceReport> ready = those(now, RoleType.PROPOSER, proposer -> proposer.absence() == null);
        if (!ready.isEmpty()) {
            return "An election should take about a second; " + names(ready)
                    + (ready.size() == 1 ? " stands ready." : " stand ready.");
        }
        List<ServiceReport> proposers = now.with(RoleType.PROPOSER);
        boolean unseen = proposers.stream().allMatch(proposer -> proposer.presence() == Presence.UNSEEN);
        return "No proposer runs or answers: " + list(proposers, Verdict::absence) + (unseen ? ". Start one." : ".")
                + advice(now);
    }

    private static String noRoom(ClusterReport now, ServiceReport leader) {
        List<ServiceReport> full = those(now, RoleType.ACCEPTOR, acceptor -> isFull(acceptor, leader));
        String refusal = "Acceptors have no room (" + (full.isEmpty() ? "too many of them" : names(full))
                + "), so new values are refused. ";
        List<ServiceReport> disks = those(now, RoleType.ACCEPTOR, ServiceReport::isDiskNearlyFull);
        if (!disks.isEmpty()) {
            return refusal
                    + (disks.size() == 1 ? "The disk of " + names(disks) + " is"
                            : "The disks of " + names(disks) + " are")
                    + " nearly full: make room there.";
        }
        List<ServiceReport> late =
                those(now, RoleType.LEARNER, learner -> learner.absence() != null || now.isBehind(learner));
        if (late.isEmpty()) {
            return refusal + "They drop what learners hold, when a learner asks them to: ./synod trim.";
        }
        return refusal + "They drop what learners hold, and " + list(late, learner -> learner.absence() == null
                ? lacks(now, learner)
                : absence(learner) + ": bring it back, or trim without it") + "." + advice(now);
    }

    /**
     * Describes the overload of a leader that refuses submissions or has a long queue; null if it does neither. The
     * caller handles the case in which the acceptors are full.
     */
    private static @Nullable String overload(ServiceReport leader, @Nullable ClusterReport before) {
        if (leader.sickness().is(Cause.BACKLOG)) {
            return leader.name() + " " + leader.sickness().text() + ".";
        }
        ServiceReport earlier = before == null ? null : before.leader();
        long rejected = earlier != null && earlier.name().equals(leader.name())
                ? leader.rejections() - earlier.rejections()
                : 0;
        if (rejected > 0) {
            return leader.name() + " refused " + number(rejected)
                    + " submissions just now, since it has no room for more; clients are told to try later.";
        }
        return leader.queuedValues() <= QUEUED_VALUES_MAX ? null
                : number(leader.queuedValues()) + " values wait at " + leader.name() + "; latency grows.";
    }

    /** Describes a service's problem in a cluster that works as a whole; empty if the service has no problem. */
    private static String shortcoming(ClusterReport now, ServiceReport service, ServiceReport leader) {
        if (service.absence() != null) {
            return absence(service);
        }
        if (!service.complaints().isEmpty()) {
            return String.join(", ", service.complaints());
        }
        if (now.isUnheard(service)) {
            return "is not heard by the leader";
        }
        return isFull(service, leader) ? "has no room for new instances" : service.ready() ? "" : "is not ready";
    }

    /**
     * Returns advice on which commands bring back stopped services and non-voting acceptors. Each sentence begins with
     * a space. The result is empty if no command helps.
     */
    private static String advice(ClusterReport now) {
        String start = now.services().stream().anyMatch(service -> service.presence() == Presence.DOWN)
                ? " ./synod up starts what is down."
                : "";
        if (now.isQuorumLost()) {
            return start
                    + " Too many acceptors lost their data: ./synod recover begins a new log from what the"
                    + " learners have.";
        }
        return start + now.with(RoleType.ACCEPTOR).stream().map(ServiceReport::wayBack).filter(way -> !way.isEmpty())
                .map(way -> " " + way + " brings that one back.").collect(Collectors.joining());
    }

    private static boolean isFull(ServiceReport service, ServiceReport leader) {
        return service.isDiskNearlyFull() || (service.hosts(RoleType.ACCEPTOR) && leader.knowsAsFull(service.id()));
    }

    private static String votes(ClusterReport now) {
        return now.voting() + " of " + now.with(RoleType.ACCEPTOR).size() + " acceptors vote";
    }

    private static String lacks(ClusterReport now, ServiceReport learner) {
        String sickness = learner.sickness().text();
        return (sickness.isEmpty() ? "" : sickness + ", and ") + "lacks " + number(now.lag(learner)) + " instances";
    }

    private static String absence(ServiceReport service) {
        return Objects.requireNonNullElse(service.absence(), "");
    }

    private static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    private static List<ServiceReport> those(ClusterReport now, RoleType role, Predicate<ServiceReport> which) {
        return now.with(role).stream().filter(which).toList();
    }

    private static String names(List<ServiceReport> services) {
        return services.stream().map(ServiceReport::name).collect(Collectors.joining(", "));
    }

    /** Lists the services, each as its name followed by the text that {@code words} gives for it. */
    private static String list(List<ServiceReport> services, Function<ServiceReport, String> words) {
        return services.stream().map(service -> (service.name() + " " + words.apply(service)).strip())
                .collect(Collectors.joining("; "));
    }
}
