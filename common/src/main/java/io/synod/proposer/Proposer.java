package io.synod.proposer;

import io.synod.proposer.leader.Leadership;
import io.synod.proposer.leader.LogClock;
import io.synod.proposer.leader.PhaseOne;
import io.synod.proposer.pipeline.Pipeline;
import io.synod.proposer.queue.SubmitQueue;
import io.synod.proposer.setup.ProposerRules;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.MembershipChange;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptRefused;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.ChallengeResponse;
import io.synod.protocol.message.ClockReading;
import io.synod.protocol.message.EraseRequest;
import io.synod.protocol.message.Forward;
import io.synod.protocol.message.ForwardRefused;
import io.synod.protocol.message.HandOver;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.Leaving;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.Preempted;
import io.synod.protocol.message.PromisePage;
import io.synod.protocol.message.ProposerMessage;
import io.synod.protocol.message.Report;
import io.synod.protocol.message.Repropose;
import io.synod.protocol.message.RetentionRequest;
import io.synod.protocol.message.Submit;
import io.synod.protocol.message.Trimmed;
import io.synod.role.Effects;
import io.synod.role.Links;
import io.synod.role.MonotonicTime;
import io.synod.role.Role;
import io.synod.role.Sender;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The proposer (Lamport, Paxos Made Simple, 2 and 3; van Renesse and Altinbuken, Paxos Made Moderately Complex).
 *
 * <table>
 * <caption>States</caption>
 * <tr><th>from</th><th>to</th><th>when</th></tr>
 * <tr><td>FOLLOWER</td><td>CANDIDATE</td><td>a phase-1 quorum of acceptors hears no leader, and the random wait is
 *     over; or the leader hands over to this proposer</td></tr>
 * <tr><td>CANDIDATE</td><td>LEADER</td><td>the promises of a phase-1 quorum cover the next instance</td></tr>
 * <tr><td>CANDIDATE</td><td>FOLLOWER</td><td>the proposer is preempted, hears a leader with a higher ballot, changes to
 *     another log, or finds no quorum in time</td></tr>
 * <tr><td>LEADER</td><td>FOLLOWER</td><td>the proposer is preempted, hears a leader with a higher ballot, changes to
 *     another log, or is not heard by a quorum</td></tr>
 * </table>
 *
 * A candidate or leader also becomes a follower when a new membership takes effect. A leader that is still a member
 * then campaigns again at once. No other transition is legal. A new leader first proposes again, in order, the batches
 * that phase 1 reported, and then proposes the values that clients submit. When it steps down, it forgets the proposals
 * in flight, which may or may not be chosen. Only the clients know which values are still undelivered, and they send
 * those values again. The former leader may also have queued values that it never proposed. As soon as it knows its
 * successor, it forwards those values, up to a size limit, and expects no answer. If the former leader is elected again
 * instead, it proposes the queued values itself.
 *
 * <p>A leader that is stopped or removed hands over first (see {@link LeadershipTransferPolicy}). If it cannot, another
 * proposer takes over when the acceptors notice the silence.
 */
public class Proposer implements Role {

    /** Whether a proposer leads. */
    public enum State {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    /**
     * The counters carried over from earlier memberships. Each membership gets a new {@link Pipeline} and a new
     * {@link Leadership}, which count from zero.
     */
    private record Work(long instances, long values, long retransmissions, long mismatches) {
        static final Work NONE = new Work(0, 0, 0, 0);
    }

    private final ProposerSettings settings;
    private final ProposerRules rules;
    private final Election election;
    private Pipeline pipeline;
    private Leadership leadership;
    private final SubmitQueue queue;
    private final SubmitHandler submits;
    private final KnownPositions known;
    private final MemberProbes probes;
    private final LogClock clock = new LogClock();
    private final MembershipChanges changes;
    private final LeadershipTransferPolicy transferPolicy;
    private List<NodeId> acceptors;

    private @Nullable Memberships memberships;
    /**
     * The membership that decides the next instance. The election, the pipeline and the leadership all work with this
     * membership alone.
     */
    private @Nullable Membership members;
    /** The settings, with the layout and quorums of {@link #members}. */
    private ProposerSettings present;
    private Links links = Links.NONE;
    private Work formerWork = Work.NONE;
    private State state = State.FOLLOWER;
    private Ballot ballot = Ballot.NONE;
    private @Nullable PhaseOne phaseOne;
    private long candidateSinceNanos = MonotonicTime.NEVER;
    /** Whether this proposer campaigns because the leader has handed over. It then queues values as a leader does. */
    private boolean isSuccessor;

    private long refusedNotVoting;
    private long refusedStorageFull;
    private long implausible;

    /**
     * @param settings the proposer's settings
     * @param incarnation the random number that identifies this start of the process; every ballot of the proposer
     *     contains it
     * @param random the source of the random waits that keep proposers from campaigning at the same time
     */
    public Proposer(ProposerSettings settings, long incarnation, RandomGenerator random) {
        this(settings, incarnation, random, new ProposerRules());
    }

    Proposer(ProposerSettings settings, long incarnation, RandomGenerator random, ProposerRules rules) {
        this.settings = settings;
        this.present = settings;
        this.rules = rules;
        this.election = new Election(settings, incarnation, random);
        this.pipeline = new Pipeline(settings, rules);
        this.queue = new SubmitQueue(settings.batching(), settings.queue());
        this.leadership = new Leadership(settings, rules, pipeline, queue, clock);
        this.submits = new SubmitHandler(settings, election, queue);
        this.acceptors = settings.layout().acceptorsById();
        this.known = new KnownPositions(Quorums.ACCEPTORS_MAX);
        this.probes = new MemberProbes(settings.timing(), random);
        this.changes = new MembershipChanges(settings.id(), rules, election, known,
                new MemberChecks(settings, probes, election, known));
        this.transferPolicy = new LeadershipTransferPolicy(settings, election, clock);
    }

    @Override
    public RoleType type() {
        return RoleType.PROPOSER;
    }

    @Override
    public void useLinks(Links newLinks) {
        links = newLinks;
        pipeline.useLinks(links);
    }

    @Override
    public void onStart(long nowNanos, Effects out) {}

    @Override
    public void onMemberships(Memberships newMemberships, long nowNanos, Effects out) {
        if (newMemberships.logId().isKnown() && !newMemberships.logId().equals(election.logId())) {
            changeLog(newMemberships.logId(), nowNanos, out);
        }
        memberships = newMemberships;
        probes.forget();
        useMemberships(newMemberships);
        if (members == null || newMemberships.number() <= 1) {
            Membership told = newMemberships.newest();
            // Until it is told the members of its log, a node goes by its configuration or by its former log.
            if (state != State.FOLLOWER && !(told.layout().acceptorIds().equals(present.layout().acceptorIds())
                    && told.quorums().equals(present.quorums()))) {
                follow("the log has other acceptors or quorums than it assumed", nowNanos, out);
            }
            enter(told);
        }
    }

    private void useMemberships(Memberships all) {
        leadership.useLevel((members == null ? all.newest() : members).level());
        leadership.useMembers(all, members);
        election.useNewest(all.newest().layout());
        known.noteWatermark(all.settled());
    }

    /**
     * Switches to the membership that decides the next instance. The switch happens once all earlier instances are
     * decided (rules M1, M2). If this proposer was leading, it runs phase 1 among the new members at once, in order to
     * become their leader too. If it is not one of them, it hands over.
     */
    private void followMembers(long nowNanos, Effects out) {
        Memberships all = memberships;
        Membership due = all == null ? null : rules.membersOf(all, known.watermark() + 1);
        if (all == null || due == null || due.equals(members)) {
            return;
        }
        boolean led = state == State.LEADER;
        String reason = "membership " + due.number() + " decides from instance " + (known.watermark() + 1) + " on";
        if (state != State.FOLLOWER) {
            follow(reason, nowNanos, out);
        }
        enter(due);
        useMemberships(all);
        if (led && due.layout().proposerIds().contains(settings.id()) && election.hasRoundsLeft()) {
            campaign(reason, nowNanos, out);
        } else if (led) {
            transferPolicy.handOverToAny(nowNanos);
        }
    }

    private void enter(Membership next) {
        members = next;
        present = settings.withMembers(next.layout(), next.quorums());
        election.use(present);
        submits.use(present);
        transferPolicy.use(present);
        if (state == State.FOLLOWER) {
            formerWork = work();
            acceptors = present.layout().acceptorsById();
            pipeline = new Pipeline(present, rules);
            pipeline.useLinks(links);
            leadership = new Leadership(present, rules, pipeline, queue, clock);
        }
        leadership.useLevel(next.level());
    }

    /** Whether an instance lies in the range that the present members decide. */
    private boolean isPresent(long instance) {
        Memberships all = memberships;
        return all == null || members == null || members.equals(rules.membersOf(all, instance));
    }

    @Override
    public void onMessage(Sender from, Message message, long nowNanos, Effects out) {
        if (!(message instanceof ProposerMessage own)) {
            return;
        }
        switch (own) {
            case Accepted accepted -> {
                if (leadership.former() != null && state == State.LEADER) {
                    leadership.former().onAccepted(anyAcceptorId(from), accepted);
                }
                onAccepted(acceptorOfLog(from), accepted, nowNanos);
            }
            case Submit submit -> onSubmit(from, submit, nowNanos, out);
            case PromisePage page -> {
                if (leadership.former() != null && state == State.LEADER && phaseOne != null) {
                    leadership.former().onPage(phaseOne, anyAcceptorId(from), page, nowNanos);
                }
                onPromise(acceptorId(from), page, nowNanos, out);
            }
            case Preempted preempted -> onPreempted(acceptorId(from), preempted, nowNanos, out);
            case AcceptRefused refused -> onAcceptRefused(acceptorOfLog(from), refused, nowNanos);
            case Trimmed trimmed -> onTrimmed(acceptorOfLog(from), trimmed);
            case AcceptorBeacon beacon -> onBeacon(from, beacon, nowNanos);
            case ClockReading reading -> onClockReading(acceptorOfLog(from), reading, nowNanos);
            case Heartbeat heartbeat -> onHeartbeat(from, heartbeat, nowNanos, out);
            case HandOver step -> onHandOver(from, step, nowNanos);
            case Leaving unused -> transferPolicy.onLeaving(from);
            case Repropose request -> onRepropose(request, nowNanos);
            case EraseRequest request -> onEraseRequest(from, request);
            case RetentionRequest request -> onRetentionRequest(from, request);
            case Forward forward -> onForward(from, forward, nowNanos, out);
            case ForwardRefused refused -> submits.onForwardRefused(refused, out);
            case ChallengeResponse response -> probes.onResponse(from.node(), response, nowNanos);
            case Report report -> probes.onReport(from.node(), report, nowNanos);
        }
    }

    /**
     * Returns the sender's acceptor id. Returns -1 if the sender is not an acceptor, or if its id is above the highest
     * acceptor id of the present members.
     */
    private int acceptorId(Sender from) {
        int id = anyAcceptorId(from);
        return id < acceptors.size() ? id : -1;
    }

    /** Returns the sender's acceptor id, even if the sender is not a member yet; -1 if it is not an acceptor. */
    private static int anyAcceptorId(Sender from) {
        boolean known = from.node().type().hosts(RoleType.ACCEPTOR) && from.id() >= 0
                && from.id() < Quorums.ACCEPTORS_MAX;
        return known ? from.id() : -1;
    }

    /**
     * Works like {@link #acceptorId}, but also returns -1 if the sender is not known to belong to this proposer's log.
     * The sender must have named the log in a beacon since its last restart. The check is needed because most messages
     * of acceptors do not name their log.
     */
    private int acceptorOfLog(Sender from) {
        int acceptor = acceptorId(from);
        return acceptor >= 0 && election.isOfLog(acceptor, from.incarnation()) ? acceptor : -1;
    }

    private void onAccepted(int acceptor, Accepted accepted, long nowNanos) {
        if (acceptor < 0 || state != State.LEADER) {
            return;
        }
        leadership.onAccepted(acceptor, accepted, nowNanos);
        known.noteWatermark(pipeline.watermark());
    }

    private void onPromise(int acceptor, PromisePage received, long nowNanos, Effects out) {
        PhaseOne current = phaseOne;
        Membership deciding = members;
        if (acceptor < 0 || current == null) {
            return;
        }
        if (deciding != null && deciding.number() > 0
                && !rules.isOfMember(deciding, acceptor, received.storageId())) {
            current.noteTrimPoint(received);
            known.noteWatermark(current.trimFloor());
            trimTo(current.trimFloor());
            return;
        }
        PromisePage page = deciding == null ? received : PhaseOne.ofMembers(received, deciding);
        if (!current.isPlausible(page)) {
            implausible++;
            return;
        }
        if (!current.onPage(acceptor, page, nowNanos)) {
            return;
        }
        known.noteWatermark(rules.decidedThrough(page.watermark(), page.trimPoint()));
        if (state == State.CANDIDATE) {
            current.raiseFloor(known.watermark());
            if (current.covers(current.floor() + 1) && isPresent(current.floor() + 1)) {
                lead(current, nowNanos, out);
            }
        } else {
            trimTo(current.trimFloor());
            leadership.onPage(acceptor, page, nowNanos);
        }
    }

    private void onPreempted(int acceptor, Preempted preempted, long nowNanos, Effects out) {
        if (acceptor < 0) {
            return;
        }
        election.onBallot(preempted.promised());
        if (state == State.FOLLOWER || !preempted.refused().equals(ballot)) {
            return;
        }
        if (preempted.promised().isAbove(ballot)) {
            election.backOff(nowNanos);
            follow("preempted by " + preempted.promised() + " at acceptor " + acceptor, nowNanos, out);
        }
    }

    private void onAcceptRefused(int acceptor, AcceptRefused refused, long nowNanos) {
        if (acceptor < 0 || state != State.LEADER) {
            return;
        }
        switch (refused.reason()) {
            case NOT_VOTING -> refusedNotVoting++;
            case STORAGE_FULL -> refusedStorageFull++;
        }
        pipeline.onRefused(acceptor, refused, nowNanos);
    }

    private void onTrimmed(int acceptor, Trimmed trimmed) {
        if (acceptor >= 0) {
            known.noteWatermark(rules.decidedThrough(0, trimmed.trimPoint()));
            noteTrimPoint(acceptor, trimmed.trimPoint());
        }
    }

    private void onBeacon(Sender from, AcceptorBeacon beacon, long nowNanos) {
        int acceptor = anyAcceptorId(from);
        if (acceptor < 0) {
            return;
        }
        transferPolicy.onBeacon(from);
        election.onBeacon(acceptor, from.incarnation(), beacon, nowNanos);
        if (election.isOfLog(acceptor) && beacon.status() == AcceptorBeacon.Status.VOTING) {
            known.noteWatermark(rules.decidedThrough(beacon.watermark(), beacon.trimPoint()));
            noteTrimPoint(acceptor, beacon.trimPoint());
            leadership.onAcceptedThrough(beacon.highestAccepted());
        }
        if (state == State.LEADER) {
            pipeline.setMembers(election.memberBits(), nowNanos);
            Memberships all = memberships;
            if (all != null && beacon.status() == AcceptorBeacon.Status.REJOINING) {
                tryChange(changes.rejoins(all.newest(), nowNanos), nowNanos);
            }
            if (all != null && settings.changes().raisesLevel()) {
                tryChange(changes.raise(all.newest(), nowNanos), nowNanos);
            }
        }
    }

    private void onClockReading(int acceptor, ClockReading reading, long nowNanos) {
        if (acceptor >= 0) {
            clock.onReading(acceptor, reading.millis(), present.layout().acceptorIds(), nowNanos);
        } else {
            clock.expectReadings(nowNanos);
        }
    }

    /** Proposes a change of members that no operator has asked for, if there is one and it is allowed now. */
    private void tryChange(@Nullable MembershipChange change, long nowNanos) {
        try {
            if (change != null) {
                change(change, settings.changes().distance(), nowNanos);
            }
        } catch (MembershipChange.RefusedException ignored) {
            // The next beacon causes another attempt. Meanwhile members() shows what the change waits for.
        }
    }

    /**
     * Switches to the log that the node has chosen. If there is a former log, the known positions, the members and the
     * waiting values belong to that log, and are dropped. Nothing else needs resetting, because a proposer stores
     * nothing.
     */
    private void changeLog(LogId next, long nowNanos, Effects out) {
        LogId former = election.logId();
        election.useLog(next);
        if (!former.isKnown()) {
            return;
        }
        // A change of members that the former log has decided must not be adopted on stepping down.
        memberships = null;
        if (state != State.FOLLOWER) {
            follow("the acceptors have another log", nowNanos, out);
        }
        members = null;
        known.forget();
        submits.drop();
        transferPolicy.onOtherLog(out);
        out.output(new LogChanged(former, next));
    }

    private void onHeartbeat(Sender from, Heartbeat heartbeat, long nowNanos, Effects out) {
        boolean own = from.id() == settings.id();
        // Ignore the heartbeat if it names another log, or if this proposer does not know its own log yet. In both
        // cases its watermark could refer to another log's instances.
        if (own || heartbeat.ballot().proposerId() != from.id() || !heartbeat.logId().equals(election.logId())) {
            return;
        }
        known.noteWatermark(rules.decidedThrough(heartbeat.watermark(), 0));
        election.onHeartbeat(heartbeat.ballot(), nowNanos);
        if (state != State.FOLLOWER && heartbeat.ballot().isAbove(ballot)) {
            follow("proposer " + from.id() + " leads at " + heartbeat.ballot(), nowNanos, out);
        }
    }

    private void onHandOver(Sender from, HandOver step, long nowNanos) {
        if (from.id() != settings.id() && step.logId().equals(election.logId())) {
            known.noteWatermark(rules.decidedThrough(step.watermark(), 0));
            transferPolicy.onMessage(from.id(), step, ballot, nowNanos);
        }
    }

    private void onRepropose(Repropose request, long nowNanos) {
        PhaseOne current = phaseOne;
        if (state == State.LEADER && current != null) {
            leadership.onRepropose(current, request, nowNanos);
        }
    }

    private void onEraseRequest(Sender from, EraseRequest request) {
        if (leadsForLearner(from, request.logId())) {
            leadership.onEraseRequest(request);
        }
    }

    private void onRetentionRequest(Sender from, RetentionRequest request) {
        if (leadsForLearner(from, request.logId())) {
            leadership.onRetentionRequest(request);
        }
    }

    private boolean leadsForLearner(Sender from, LogId asked) {
        return state == State.LEADER && asked.equals(election.logId())
                && present.layout().learnerNodes().contains(from.node());
    }

    private void onSubmit(Sender from, Submit submit, long nowNanos, Effects out) {
        if (state == State.LEADER || isSuccessor) {
            submits.onSubmitToLeader(from, submit, !isStorageFull(nowNanos), nowNanos, out);
        } else {
            submits.onSubmitElsewhere(from, submit, nowNanos, out);
        }
    }

    private void onForward(Sender from, Forward forward, long nowNanos, Effects out) {
        if (state == State.LEADER || isSuccessor) {
            submits.onForwardToLeader(from, forward, !isStorageFull(nowNanos), nowNanos, out);
        } else {
            submits.onForwardElsewhere(from, forward, nowNanos, out);
        }
    }

    private boolean isStorageFull(long nowNanos) {
        return pipeline.isStorageFull(election.awayBits(nowNanos));
    }

    private void noteTrimPoint(int acceptor, long trimPoint) {
        if (known.noteTrimPoint(acceptor, trimPoint)) {
            pipeline.onRoom(acceptor);
        }
        trimTo(rules.decidedThrough(0, trimPoint));
    }

    private void trimTo(long trimPoint) {
        PhaseOne current = phaseOne;
        if (state == State.LEADER && current != null && trimPoint < ProtocolLimits.INSTANCE_MAX) {
            leadership.onTrimmed(current, trimPoint);
            known.noteWatermark(pipeline.watermark());
        }
    }

    @Override
    public void onRound(long nowNanos, Effects out) {
        followMembers(nowNanos, out);
        probes.onRound(out);
        if (transferPolicy.answer(state, known.watermark(), nowNanos, out)) {
            campaign("the leader hands over", nowNanos, out);
            isSuccessor = true;
        }
        transferPolicy.onRound(state, ballot, known.watermark(), pipeline.isIdle(), nowNanos, out);
        switch (state) {
            case FOLLOWER -> {
                submits.forwardLeftover(nowNanos, out);
                if (transferPolicy.mayCampaign() && election.isTimeToCampaign(nowNanos)) {
                    campaign("a phase-1 quorum of acceptors hears no leader", nowNanos, out);
                }
            }
            case CANDIDATE -> {
                if (!MonotonicTime.within(candidateSinceNanos, nowNanos, settings.timing().candidateNanosMax())) {
                    election.backOff(nowNanos);
                    follow("no phase-1 quorum promised in time", nowNanos, out);
                } else if (phaseOne != null) {
                    phaseOne.onRound(acceptors, nowNanos, out);
                }
            }
            case LEADER -> leaderRound(nowNanos, out);
        }
    }

    private void leaderRound(long nowNanos, Effects out) {
        PhaseOne current = phaseOne;
        if (current == null || !election.isSupported(ballot, nowNanos)) {
            follow("no quorum of acceptors hears it", nowNanos, out);
            return;
        }
        adoptDecidedMembers(out);
        Memberships all = memberships;
        if (all != null && !all.newest().equals(members)) {
            leadership.endAfter(all.start() - 1);
        }
        leadership.onRound(election.logId(), current, known.watermark(), transferPolicy.holdsValues(), nowNanos, out);
    }

    /** Adopts each proposed membership once its instance and all earlier instances are decided (rules M1, M4). */
    private void adoptDecidedMembers(Effects out) {
        for (Map.Entry<Long, LogEntry.Members> decided = leadership.takeDecidedChange(); decided != null; decided =
                leadership.takeDecidedChange()) {
            Memberships before = memberships;
            Memberships after = before == null ? null : decided.getValue().after(before, decided.getKey());
            if (after != null && !after.equals(before)) {
                memberships = after;
                useMemberships(after);
                out.adopt(after);
            }
        }
    }

    /**
     * Proposes a change of members (rule M9). The change takes effect {@code distance} instances after the instance in
     * which it is decided.
     *
     * @param distance {@link Memberships#ALPHA}, or less in tests
     * @return the number of the proposed membership. A competing change may be decided under that number instead. To
     *     find out which change won, wait until {@link #members} shows at least this number
     * @throws MembershipChange.RefusedException if the change cannot be proposed now; the members then stay as they
     *     are. If the refusal is temporary, try again after a round trip: this call probes the nodes that the change
     *     needs, and their answers take that long to arrive
     */
    public int change(MembershipChange change, int distance, long nowNanos) throws MembershipChange.RefusedException {
        Membership next = check(change, nowNanos);
        leadership.change(new LogEntry.Members(distance, next));
        return next.number();
    }

    /** Returns the membership that {@link #change} would propose now, or throws as it would, and proposes nothing. */
    public Membership check(MembershipChange change, long nowNanos) throws MembershipChange.RefusedException {
        PhaseOne won = phaseOne;
        return changes.check(change, members(nowNanos),
                acceptor -> won == null ? StorageId.UNKNOWN : won.latestStoreOf(acceptor), nowNanos);
    }

    /** Returns the highest instance that an acceptor is known to have trimmed. */
    public long trimmed() {
        return known.trimmed();
    }

    /**
     * Forgets which nodes have answered probes. Call this when a change of members is given up, because datagrams then
     * go to the former addresses again.
     */
    public void forgetProbes() {
        probes.forget();
    }

    /**
     * Returns the acceptors that are still heard at their old address, although {@code places} gives them a new one.
     * The cluster would lose these acceptors if the change were made now.
     */
    public List<NodeId> notMoved(List<MembershipChange.Place> places, long nowNanos) {
        return changes.notMoved(places, members(nowNanos).members(), nowNanos);
    }

    /**
     * Returns the cluster's members, and how far a change of members has come. Call this on the loop's thread; any
     * thread may read the result.
     */
    public MembersView members(long nowNanos) {
        Memberships all = memberships;
        if (all == null) {
            throw new IllegalStateException("the proposer is not started");
        }
        return changes.view(all, all.newest().equals(members), state == State.LEADER ? leadership : null, nowNanos);
    }

    /**
     * Begins to pass the leadership to another proposer. Call this on the loop's thread.
     *
     * @return null if the hand-over has begun; a {@link HandOverEnded} is then output within four leader timeouts.
     *     Otherwise why no hand-over is needed or possible
     */
    public @Nullable HandOverEnded handOver(int successorId, long nowNanos) {
        boolean isLineSlow = pipeline.isSlowerThan(settings.timing().leaderTimeoutNanos() / 3);
        return transferPolicy.handOver(successorId, state, isLineSlow, nowNanos);
    }

    @Override
    public void leave(long nowNanos, Effects out) {
        transferPolicy.leave(nowNanos);
    }

    @Override
    public boolean hasLeft(long nowNanos) {
        return transferPolicy.hasLeft(state, ballot, nowNanos);
    }

    private Work work() {
        return new Work(formerWork.instances + pipeline.instancesDecided(),
                formerWork.values + leadership.valuesProposed(),
                formerWork.retransmissions + leadership.retransmissions(),
                formerWork.mismatches + pipeline.checksumMismatches());
    }

    private void campaign(String reason, long nowNanos, Effects out) {
        ballot = election.nextBallot();
        candidateSinceNanos = nowNanos;
        PhaseOne begun = new PhaseOne(present, rules, ballot, election.logId(), known.watermark() + 1,
                PromisePage.NOTHING_ABOVE, nowNanos);
        phaseOne = begun;
        become(State.CANDIDATE, reason, known.watermark() + 1, out);
        begun.onRound(acceptors, nowNanos, out);
    }

    private void lead(PhaseOne won, long nowNanos, Effects out) {
        leadership.begin(won);
        pipeline.setMembers(election.memberBits(), nowNanos);
        submits.onLead();
        election.onElected(nowNanos);
        become(State.LEADER, "a phase-1 quorum promised", pipeline.next(), out);
    }

    private void follow(String reason, long nowNanos, Effects out) {
        if (state == State.LEADER) {
            // A membership that this leader knows to be decided stays decided, whoever leads next.
            adoptDecidedMembers(out);
        }
        phaseOne = null;
        leadership.end();
        submits.onFollow(nowNanos);
        become(State.FOLLOWER, reason, known.watermark() + 1, out);
    }

    private void become(State to, String reason, long firstInstance, Effects out) {
        boolean legal =
                switch (state) {
                    case FOLLOWER -> to == State.CANDIDATE;
                    case CANDIDATE -> to == State.LEADER || to == State.FOLLOWER;
                    case LEADER -> to == State.FOLLOWER;
                };
        if (!legal) {
            throw new IllegalStateException("a proposer that is " + state + " cannot become " + to);
        }
        State from = state;
        state = to;
        isSuccessor = false;
        out.output(new LeadershipChanged(from, to, ballot, firstInstance, reason));
    }

    @Override
    public long nextDeadlineNanos() {
        PhaseOne current = phaseOne;
        long pages = current == null ? MonotonicTime.NO_DEADLINE : current.nextDeadlineNanos();
        long campaignNanos = transferPolicy.mayCampaign() ? election.nextDeadlineNanos() : MonotonicTime.NO_DEADLINE;
        return Math.min(transferPolicy.nextDeadlineNanos(), switch (state) {
            case FOLLOWER -> Math.min(campaignNanos, submits.leftoverUntilNanos());
            case CANDIDATE -> Math.min(pages, candidateSinceNanos + settings.timing().candidateNanosMax());
            case LEADER -> Math.min(pages, leadership.nextDeadlineNanos(known.watermark()));
        });
    }

    /** Returns the state at {@code nowNanos}. Call this on the loop's thread; any thread may read the result. */
    public ProposerView view(long nowNanos) {
        boolean leads = state == State.LEADER;
        return new ProposerView(
                settings.id(),
                state,
                ballot,
                leads ? settings.id() : election.otherLeaderId(nowNanos),
                election.logId(),
                known.watermark(),
                pipeline.next(),
                leads && leadership.isRecovering(),
                isStorageFull(nowNanos),
                pipeline.undecided(),
                pipeline.undecidedBytes(),
                pipeline.windowBytes(),
                pipeline.stragglers(),
                queue.entries(),
                queue.values(),
                queue.bytes(),
                stats(),
                AcceptorPeers.of(present.layout().acceptorNodes(), election, pipeline, nowNanos),
                memberships == null || !memberships.leaveOut(settings.layout().proposer(settings.id())),
                clock.confirmedMillis(nowNanos));
    }

    private ProposerStats stats() {
        Work work = work();
        return new ProposerStats(
                work.instances,
                work.values,
                work.retransmissions,
                submits.rejections(),
                submits.forwarded(),
                refusedNotVoting,
                refusedStorageFull,
                work.mismatches,
                implausible);
    }
}
