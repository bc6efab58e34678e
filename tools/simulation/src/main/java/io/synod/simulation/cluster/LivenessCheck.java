package io.synod.simulation.cluster;

import io.synod.acceptor.view.AcceptorView;
import io.synod.learner.Learner;
import io.synod.learner.view.LearnerView;
import io.synod.proposer.MembersView;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Member;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.node.AcceptorStores;
import io.synod.simulation.node.HostedRoles;
import io.synod.simulation.node.LearnerStores;
import io.synod.simulation.node.RoleFactory;
import io.synod.simulation.option.ClusterOptions;
import io.synod.simulation.reference.DecidedLog;
import io.synod.simulation.user.Readers;
import io.synod.simulation.user.User;
import io.synod.simulation.world.Host;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** How a healed cluster must make progress (rule L1), or halt where too many acceptors forgot what they knew (S10). */
public final class LivenessCheck {

    private final ClusterOptions settings;
    private final ClusterChecker checker;
    private final List<User> users;
    private final Readers readers;
    private final List<Host> hosts;
    private final List<HostedRoles> hostedRoles;
    private final AcceptorStores acceptorStores;
    private final LearnerStores learnerStores;
    private final boolean rejoins;
    private final IntPredicate gone;
    private final Hangs hangs;
    private final Survivors survivors;

    /**
     * @param rejoins whether an operator tells acceptors to rejoin
     * @param gone whether the host of a learner went down for good
     */
    LivenessCheck(
            ClusterOptions settings,
            ClusterChecker checker,
            List<User> users,
            Readers readers,
            List<Host> hosts,
            List<HostedRoles> hostedRoles,
            AcceptorStores acceptorStores,
            LearnerStores learnerStores,
            boolean rejoins,
            IntPredicate gone,
            Hangs hangs,
            Survivors survivors) {
        this.settings = settings;
        this.checker = checker;
        this.users = users;
        this.readers = readers;
        this.hosts = hosts;
        this.hostedRoles = hostedRoles;
        this.acceptorStores = acceptorStores;
        this.learnerStores = learnerStores;
        this.rejoins = rejoins;
        this.gone = gone.or(learner -> isHung(RoleType.LEARNER, learner));
        this.hangs = hangs;
        this.survivors = survivors;
    }

    /**
     * Whether enough acceptors of the memberships that are needed vote, or can still do so, and have room. A host that
     * hangs does not count, and a log is formed only by all its acceptors.
     */
    public boolean isProgressDemanded() {
        boolean canForm = checker.isFormedEverywhere() || hosts.stream().noneMatch(
                host -> host.isHung() && isMember(host, RoleType.ACCEPTOR) && !checker.isFormed(host.id()));
        boolean hasProposer = hosts.stream().noneMatch(Host::isHung) || hosts.stream().anyMatch(
                host -> isMember(host, RoleType.PROPOSER) && !host.isHung() && knowsAnAcceptor(host));
        // Values wait behind appends for the level (rule T12), and a raise waits until learners hold the last change.
        boolean canSend =
                checker.level() >= Levels.BOUND || users.stream().noneMatch(User::usesStreams) || anyLearnerDelivers();
        return hasQuorums() && canForm && hasProposer && canSend && (canTrim() || !isFull());
    }

    /** Whether enough acceptors of the memberships that are needed vote, or can still do so. */
    boolean hasQuorums() {
        IntPredicate absent = id -> (settings.layout().replicas() && gone.test(id)) || isHung(RoleType.ACCEPTOR, id);
        return Arrays.stream(acceptorStores.neededMemberships())
                .allMatch(instance -> acceptorStores.spare(instance, absent) >= 0);
    }

    /**
     * Whether the level has timestamps, and a majority of the acceptors vote and have clocks that agree (rule C1). The
     * clock of acceptor 0 agrees with no other clock. An acceptor that hangs counts, because it will wake up.
     */
    boolean canHaveTime() {
        long start = checker.log().decided().members().newestStart();
        int acceptors = checker.members().acceptorIds().count();
        long agreeing = hosts.stream().filter(host -> isMember(host, RoleType.ACCEPTOR) && host.isUp()
                && acceptorStores.isIntact(host.id(), start) && (host.id() != 0 || acceptors == 1)).count();
        return checker.level() >= Levels.TIMESTAMPS && agreeing > acceptors / 2;
    }

    /** Whether the log could have a time, but has none in any instance after the given one. */
    public boolean lacksTimeAfter(long instance) {
        DecidedLog log = checker.log().decided();
        return canHaveTime() && LongStream.rangeClosed(instance + 1, log.watermark())
                .allMatch(later -> LogEntry.Timestamp.millisOf(LogEntry.Timestamp.stampOf(log.decided(later)))
                        == LogEntry.Timestamp.NONE);
    }

    private boolean isHung(RoleType role, int id) {
        return hosts.stream().anyMatch(
                host -> host.isHung() && host.id() == id && host.type() != NodeType.CLIENT && host.type().hosts(role));
    }

    private boolean isMember(Host host, RoleType role) {
        return host.type() != NodeType.CLIENT && host.type().hosts(role)
                && ids(checker.members(), role).contains(host.id());
    }

    private static Ids ids(ClusterLayout layout, RoleType role) {
        return role == RoleType.ACCEPTOR ? layout.acceptorIds()
                : role == RoleType.PROPOSER ? layout.proposerIds() : layout.learnerIds();
    }

    /** Whether a host knows an acceptor that votes and answers, from its configuration or its memberships. */
    boolean knowsAnAcceptor(Host host) {
        return host.isUp() && (hasAnAcceptorThatAnswers(host.node().settings().layout())
                || hasAnAcceptorThatAnswers(host.node().memberships().newest().layout()));
    }

    /** Whether a running host sends to such an acceptor. A replica does not search, and sends only to its members. */
    boolean callsAnAcceptor(Host host) {
        return host.type() == NodeType.REPLICA ? hasAnAcceptorThatAnswers(host.node().memberships().newest().layout())
                : knowsAnAcceptor(host);
    }

    private boolean hasAnAcceptorThatAnswers(ClusterLayout layout) {
        long start = checker.log().decided().members().newestStart();
        return hosts.stream().anyMatch(other -> isMember(other, RoleType.ACCEPTOR) && !other.isHung()
                && acceptorStores.isIntact(other.id(), start) && layout.acceptorIds().contains(other.id()));
    }

    /**
     * Whether a client or a proposer that answers can find the members that it needs. Until members change, a client
     * is sure to know only the proposers and learners of its own configuration.
     */
    boolean reachesMembers(Host host) {
        return knowsAnAcceptor(host) && !host.isHung() && (host.type() != NodeType.CLIENT
                || checker.log().decided().members().newest() != null
                || (isConfiguredWith(host, RoleType.PROPOSER) && isConfiguredWith(host, RoleType.LEARNER)));
    }

    private boolean isConfiguredWith(Host client, RoleType role) {
        return hosts.stream().anyMatch(other -> isMember(other, role) && (role == RoleType.LEARNER || !other.isHung())
                && ids(client.node().settings().layout(), role).contains(other.id()));
    }

    /** The ids of the learners that belong to the cluster. */
    private int[] learners() {
        Ids members = checker.memberLearners();
        return IntStream.range(0, members.end()).filter(members::contains).toArray();
    }

    /** Whether every acceptor of the members votes, and every learner of the members can deliver the log. */
    boolean doAllMembersWork() {
        long start = checker.log().decided().members().newestStart();
        return Arrays.stream(learners()).allMatch(this::canDeliver)
                && hosts.stream().filter(host -> isMember(host, RoleType.ACCEPTOR))
                        .allMatch(host -> acceptorStores.isIntact(host.id(), start));
    }

    /** Whether some learner asks for trims, and enough are up for acceptors that are nearly full to trim. */
    private boolean canTrim() {
        int[] delivering = Arrays.stream(learners()).filter(this::canDeliver).toArray();
        boolean asks = Arrays.stream(delivering).anyMatch(id -> settings.allTrim() || id == 0);
        return settings.trimEvery() > 0 && asks && delivering.length >= trimMin();
    }

    private int trimMin() {
        return settings.trimMin() > 0 ? settings.trimMin() : learners().length >= 3 ? 2 : 1;
    }

    private boolean isFull() {
        return hostedRoles.stream().anyMatch(roles -> roles.acceptor() != null && isFull(roles.acceptor().view(0)));
    }

    private boolean isFull(AcceptorView acceptor) {
        return acceptor.storedInstances() >= settings.storedInstancesMax() / 2
                || acceptor.storedBytes() >= RoleFactory.STORED_BYTES_MAX / 2;
    }

    /**
     * Which values have no outcome yet, or reads no answer; null if all have. A host that hangs wakes up only when the
     * others have made progress without it.
     */
    public @Nullable String openCalls() {
        String progress = hangs.obstacle();
        String values = progress == null ? openValues() : progress;
        for (int id : learners()) {
            if (values == null && readers.waiting(id) > 0 && !checker.isStopped(id) && !isLost(id)) {
                return readers.waiting(id) + " reads wait at learner " + id;
            }
        }
        return values;
    }

    private @Nullable String openValues() {
        // Only a learner knows the outcome of a value under a key or by URL; without one it comes at the deadline.
        boolean learners = anyLearnerDelivers();
        for (int user = 0; user < users.size(); user++) {
            int open = learners ? users.get(user).openCount() : users.get(user).openWithoutLearner();
            if (open > 0) {
                return "user " + user + " waits for " + open + " outcomes";
            }
        }
        return null;
    }

    /** Whether some learner of the members answers, and can deliver the log. */
    boolean anyLearnerDelivers() {
        return Arrays.stream(learners()).anyMatch(this::canDeliver);
    }

    private boolean canDeliver(int learner) {
        return !gone.test(learner) && !checker.isStopped(learner) && !isLost(learner);
    }

    /** What the healed cluster has not achieved yet; null if nothing is missing. */
    public @Nullable String obstacle() {
        String open = openCalls();
        if (open != null) {
            return open;
        }
        String behind = learnerBehind(checker.log().decided().watermark());
        if (behind != null) {
            return behind;
        }
        if (leaders() != 1) {
            return leaders() + " proposers lead";
        }
        String lacked = learnerStores.lackedSnapshot();
        if (lacked != null) {
            return lacked;
        }
        String change = openChange();
        String unaware = change == null ? unaware() : change;
        return unaware == null ? survivors.obstacle() : unaware;
    }

    /** Which member lacks a part of the history that it could have; null if none does. */
    public @Nullable String lackedHistory() {
        return learnerStores.lackedHistory();
    }

    /** Which learner that works has not delivered an instance yet; null if all have. */
    @Nullable
    String learnerBehind(long instance) {
        for (int id : learners()) {
            if (!gone.test(id) && !checker.isStopped(id) && checker.delivered(id) < instance && !isLost(id)) {
                return "learner " + id + " has delivered " + checker.delivered(id) + " of " + instance;
            }
        }
        return null;
    }

    /**
     * The last change of members must become complete, and those that were told to rejoin must come in, if learners
     * hold the log.
     */
    private @Nullable String openChange() {
        long delivering = Arrays.stream(learners()).filter(id -> !gone.test(id) && !checker.isStopped(id)).count();
        if (delivering < trimMin() || Arrays.stream(learners()).anyMatch(this::isLost)) {
            return null;
        }
        for (HostedRoles roles : hostedRoles) {
            if (roles.proposer() != null && roles.proposer().view(0).isLeader()) {
                return openChange(roles.proposer().members(0));
            }
        }
        return null;
    }

    private @Nullable String openChange(MembersView view) {
        if (view.waitsFor() != null) {
            return "a change of members is not complete: " + view.waitsFor();
        }
        for (Member acceptor : view.members().acceptors()) {
            if (rejoins && !acceptorStores.isIntact(acceptor.id(), view.start())) {
                return "acceptor " + acceptor.id() + " has not rejoined";
            }
        }
        return null;
    }

    /** A learner that was removed must know so, if it knows an acceptor that is a member (rule M24). */
    private @Nullable String unaware() {
        long start = checker.log().decided().members().newestStart();
        for (HostedRoles roles : hostedRoles) {
            Learner learner = roles.learner();
            if (learner == null || start == 1 || checker.memberLearners().contains(learner.id())
                    || checker.isStopped(learner.id()) || checker.isLeftBehind(learner.id())) {
                continue;
            }
            LearnerView view = learner.view(0);
            if (view.state() != LearnerView.State.NO_MEMBER
                    && view.acceptors().stream().anyMatch(known -> acceptorStores.isIntact(known.id(), start))) {
                return "learner " + learner.id() + " does not know that it is no member";
            }
        }
        return null;
    }

    /**
     * Whether acceptors have trimmed what a learner needs, and no other learner has it, since all lost their stores.
     */
    private boolean isLost(int learner) {
        for (HostedRoles roles : hostedRoles) {
            if (roles.learner() != null && roles.learner().id() == learner) {
                return roles.learner().progress().needsPeer() && !learnerStores.anyGives(roles.learner());
            }
        }
        return false;
    }

    private long leaders() {
        return hostedRoles.stream().filter(roles -> roles.proposer() != null && roles.proposer().view(0).isLeader())
                .count();
    }

    /**
     * An acceptor votes if it came into the log with the store that it has, and was not removed; otherwise it stays out
     * and gives the reason. One whose commit failed may not know it yet: its node holds back what it sends, which is
     * checked there.
     */
    public void checkEnd() {
        for (HostedRoles roles : hostedRoles) {
            if (roles.acceptor() != null && checker.isFormed()
                    && !checker.hasCommitFailed(roles.acceptor().view(0).id())) {
                AcceptorView view = roles.acceptor().view(0);
                boolean votes = view.status() == AcceptorBeacon.Status.VOTING;
                boolean isRemoved = view.removed() != null && !acceptorStores.isIntact(view.id(),
                        checker.log().decided().members().newestStart());
                if ((votes != checker.isFormed(view.id()) && !(isRemoved && !votes)) || view.reason().isBlank()) {
                    throw RunFailure.safety("S10", "acceptor %d is %s: %s", view.id(), view.status(), view.reason());
                }
            }
        }
    }
}
