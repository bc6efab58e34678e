package io.synod.acceptor;

import io.synod.acceptor.Registrations.Registration;
import io.synod.acceptor.setup.AcceptorRules;
import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.state.AcceptedBatches;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.state.UnreadableBatchException;
import io.synod.acceptor.view.AcceptorStatusChanged;
import io.synod.acceptor.view.AcceptorView;
import io.synod.acceptor.view.RejoinRemedy;
import io.synod.acceptor.view.RejoinView;
import io.synod.protocol.Ballot;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.RoleType;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.AcceptRefused;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.protocol.message.AcceptorMessage;
import io.synod.protocol.message.ClockReading;
import io.synod.protocol.message.DeregisterLearner;
import io.synod.protocol.message.Form;
import io.synod.protocol.message.FormReply;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.OwnSessions;
import io.synod.protocol.message.Preempted;
import io.synod.protocol.message.Prepare;
import io.synod.protocol.message.PurgeRequest;
import io.synod.protocol.message.Purged;
import io.synod.protocol.message.ReadIndexRequest;
import io.synod.protocol.message.ReadIndexResponse;
import io.synod.protocol.message.RegisterLearner;
import io.synod.protocol.message.Report;
import io.synod.protocol.message.ResendRequest;
import io.synod.protocol.message.TrimRequest;
import io.synod.protocol.message.Trimmed;
import io.synod.role.Effects;
import io.synod.role.Links;
import io.synod.role.Role;
import io.synod.role.Sender;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The acceptor of <i>Paxos Made Simple</i>, section 2.2, for a log of instances. One promise covers all instances, and
 * each instance keeps only the batch that was accepted at the highest ballot. This class implements rules S1, S3, S5,
 * S9 and S10 of {@code docs/protocol.md}. Rule S2 is enforced outside this class: a message's type determines whether
 * the message must wait until earlier writes are durable (see {@link io.synod.role.Durability}).
 *
 * <p>{@link LogFormation} decides whether the acceptor votes. {@link AcceptedBatches} holds the accepted batches, and
 * {@link PromisePages} reports them to proposers. {@link Registrations} knows which nodes get the votes.
 * {@link Trimming} drops the instances that learners have stored durably. {@link Purging} has them removed from the
 * store's files after an erasure.
 */
public class Acceptor implements Role {

    private final AcceptorSettings settings;
    private final AcceptorRules rules;
    private final RandomGenerator random;
    private final ConfiguredPeers peers;
    private final AcceptedBatches accepted;
    /**
     * The highest instance whose accepted batch is durable. No vote has been sent for a higher instance. So a
     * linearizable read need not wait for the batches that are accepted here but not yet durable (rule M11).
     */
    private long highestDurable;
    /** The value that {@link #highestDurable} takes when the commit in progress is durable. */
    private long highestInCommit;
    private final LogFormation formation;

    private final PromisePages pages;
    private final Registrations registrations;
    private final Trimming trimming;
    private final Purging purging;
    private final AcceptorShutdown shutdown;
    private final BeaconTimer beacons;
    private final LeaderContact leader = new LeaderContact();
    private final AcceptorCounters counters = new AcceptorCounters();

    /** The highest ballot promised. */
    private Ballot promised;

    /** The highest ballot that a heartbeat of this acceptor's log has named. */
    private Ballot heartbeatBallot = Ballot.NONE;

    /** The instance up to which the acceptor knows the log to be decided. */
    private long watermark;

    /** The watermark that the store remembers. */
    private long writtenWatermark;

    /** The memberships that the store remembers; null before a log was formed. */
    private @Nullable Memberships stored;
    /** The newest memberships that the node has passed to this acceptor; null until it has passed any. */
    private @Nullable Memberships memberships;

    private LongUnaryOperator wallClock = nowNanos -> 0;
    private boolean backlogged;
    private Links links = Links.NONE;
    private AcceptorStatusChanged announced;

    /**
     * @param recovered the state that was recovered from the store
     * @param random picks the time offset of the first beacons (the acceptor's periodic status messages)
     */
    public Acceptor(AcceptorSettings settings, AcceptorRecovery recovered, RandomGenerator random) {
        this(settings, recovered, random, new AcceptorRules());
    }

    Acceptor(AcceptorSettings settings, AcceptorRecovery recovered, RandomGenerator random, AcceptorRules rules) {
        this.settings = settings;
        this.rules = rules;
        this.random = random;
        peers = new ConfiguredPeers(settings.id(), settings.layout());
        registrations = new Registrations(settings.clientsMax(), peers.proposersAndLearners());
        formation = new LogFormation(settings.id(), rules, settings.configured(settings.formingLevel()),
                settings.continuation(),
                recovered);
        accepted = new AcceptedBatches(settings, recovered);
        highestDurable = accepted.highest();
        pages = new PromisePages(settings, rules, accepted, formation);
        trimming = new Trimming(settings, rules, formation, accepted, counters);
        purging = new Purging(rules, recovered.trimPoint());
        shutdown = new AcceptorShutdown(settings, registrations);
        beacons = new BeaconTimer(settings.heartbeatIntervalNanos());
        promised = recovered.promised();
        watermark = Math.max(recovered.trimPoint(), recovered.watermark());
        writtenWatermark = recovered.watermark();
        stored = recovered.memberships();
        announced = status();
    }

    /**
     * Gives the acceptor a wall clock. Proposers derive the log's time from the readings of the acceptors' clocks. The
     * clock is optional, but must be set before {@link #onStart}.
     *
     * @param clock takes the monotonic time of a round, and returns the milliseconds since 1970 at that time
     */
    public void useWallClock(LongUnaryOperator clock) {
        wallClock = clock;
    }

    /**
     * Keeps the acceptor out for this whole run, because its store is damaged (rule S10). The acceptor must have an
     * empty state under a new storage id, and must not have started.
     */
    public void startWithoutStore(String damage) {
        formation.startWithoutStore(damage);
        announced = status();
    }

    @Override
    public RoleType type() {
        return RoleType.ACCEPTOR;
    }

    @Override
    public LogId boundLog() {
        return formation.logId();
    }

    @Override
    public void onStart(long nowNanos, Effects effects) {
        effects.output(announced);
        if (formation.status() == Status.VOTING) {
            effects.adopt(stored == null ? formation.remembered() : stored);
        }
        formation.ask(peers.acceptors(), effects);
        afterFormation(nowNanos, effects);
        trimming.start(nowNanos);
        sendBeacon(nowNanos, effects);
        beacons.start(nowNanos + random.nextLong(settings.heartbeatIntervalNanos()) + 1);
    }

    @Override
    public void onMessage(Sender from, Message message, long nowNanos, Effects effects) {
        if (!(message instanceof AcceptorMessage own) || !peers.isPlausible(from, own)) {
            counters.misdirected++;
            return;
        }
        try {
            act(from, own, nowNanos, effects);
        } catch (UnreadableBatchException e) {
            // After one failed read, nothing else from the store can be trusted.
            onStorageFailed(String.valueOf(e.getMessage()), nowNanos, effects);
        }
    }

    private void act(Sender from, AcceptorMessage own, long nowNanos, Effects effects) {
        switch (own) {
            case Accept accept -> onAccept(from, accept, nowNanos, effects);
            case Prepare prepare -> onPrepare(from, prepare, nowNanos, effects);
            case Heartbeat heartbeat -> {
                if (!isOfOtherLog(heartbeat.logId())) {
                    onHeartbeat(heartbeat, nowNanos, effects);
                }
            }
            case ResendRequest request -> onResendRequest(from, request, effects);
            case RegisterLearner request -> onRegisterLearner(from, request, nowNanos, effects);
            case OwnSessions named -> registrations.nameSessions(from, named.sessions());
            case DeregisterLearner unused -> registrations.deregister(from);
            case Report report -> {
                trimming.onReport(from, report, nowNanos, effects);
                noteTrimPoint();
            }
            case TrimRequest request -> {
                if (!isOfOtherLog(request.logId())) {
                    trimming.onRequest(from, request, nowNanos, effects);
                    noteTrimPoint();
                }
            }
            case PurgeRequest request -> onPurgeRequest(from, request, nowNanos, effects);
            case ReadIndexRequest question -> onReadIndexRequest(from, question, effects);
            case Form form -> {
                formation.onForm(from.id(), from.node(), form, effects);
                afterFormation(nowNanos, effects);
            }
            case FormReply reply -> {
                formation.onFormReply(from.id(), reply, effects);
                afterFormation(nowNanos, effects);
            }
        }
    }

    @Override
    public void onMemberships(Memberships newMemberships, long nowNanos, Effects effects) {
        int writes = effects.writes().size();
        formation.onMemberships(newMemberships, effects);
        memberships = newMemberships;
        peers.use(newMemberships);
        registrations.useAlways(peers.proposersAndLearners());
        trimming.use(newMemberships, nowNanos);
        if (newMemberships.logId().isKnown() && newMemberships.logId().equals(formation.logId())) {
            if (stored == null || newMemberships.number() > stored.number()) {
                stored = newMemberships;
                // Store the memberships before the LogFormed write, by which the acceptor joins the log. If LogFormed
                // survived a crash and the memberships did not, the restarted acceptor would take itself for one of the
                // log's original members.
                effects.writes().add(writes, new AcceptorWrite.MembershipsKnown(newMemberships));
            }
            takeOver(newMemberships, effects);
        }
        accepted.beginAfter(firstInstance(newMemberships) - 1);
        watermark = formation.status() == Status.VOTING ? Math.max(watermark, newMemberships.settled()) : watermark;
        afterFormation(nowNanos, effects);
    }

    /**
     * Returns the instance from which this acceptor is known to vote with its present store. If the previous membership
     * names the store, the result is that membership's first instance. Otherwise it is the newest membership's first
     * instance. Returns 1 if the members have never changed.
     */
    private long firstInstance(Memberships known) {
        Membership previous = known.previous();
        boolean isOlder = previous != null && previous.names(settings.id(), formation.own());
        return isOlder ? known.previousStart() : known.number() > 1 ? known.start() : 1;
    }

    /** Whether the membership that decides an instance names this acceptor's store (rule M6). */
    private boolean votesIn(long instance) {
        Memberships known = memberships;
        return known == null || known.number() == 0
                || rules.votesIn(known, settings.id(), formation.own(), instance);
    }

    /** Whether a membership that is still in use includes this acceptor's store (rule M6). */
    private boolean isMember() {
        Memberships known = memberships;
        return known == null || known.number() == 0 || rules.isMember(known, settings.id(), formation.own());
    }

    @Override
    public void onRound(long nowNanos, Effects effects) {
        accepted.onRound();
        leader.onRound(nowNanos);
        trimming.onRound(nowNanos, effects);
        purging.onRound(accepted.trimPoint(), effects);
        noteTrimPoint();
        if (watermark > writtenWatermark && !effects.writes().isEmpty()) {
            // The watermark is written only along with other writes, so it never causes a sync of its own.
            effects.write(new AcceptorWrite.WatermarkKnown(watermark));
            writtenWatermark = watermark;
        }
        if (!beacons.takeDue(leader.silentMicros(nowNanos), nowNanos)) {
            return;
        }
        registrations.expire(nowNanos);
        formation.ask(peers.acceptors(), effects);
        sendBeacon(nowNanos, effects);
    }

    @Override
    public void useLinks(Links newLinks) {
        links = newLinks;
    }

    @Override
    public void onBacklog(boolean tooMuchWaits) {
        backlogged = tooMuchWaits;
    }

    @Override
    public void onStorageFailed(String reason, long nowNanos, Effects effects) {
        formation.onStorageFailed(reason);
        afterFormation(nowNanos, effects);
    }

    @Override
    public long nextDeadlineNanos() {
        return beacons.dueNanos();
    }

    @Override
    public void leave(long nowNanos, Effects effects) {
        shutdown.begin(memberships, nowNanos, effects);
    }

    @Override
    public boolean hasLeft(long nowNanos) {
        return shutdown.isOver(nowNanos);
    }

    // Phase 1

    private void onPrepare(Sender from, Prepare prepare, long nowNanos, Effects effects) {
        Ballot ballot = prepare.ballot();
        if (formation.status() != Status.VOTING || !isMember()) {
            counters.notVoting++;
        } else if (prepare.logId().isKnown() && !prepare.logId().equals(formation.logId())) {
            counters.foreign++;
        } else if (!rules.mayPromise(ballot, promised)) {
            preempt(from, ballot, 0, effects);
        } else {
            if (!ballot.equals(promised)) {
                counters.promises++;
                promise(ballot, effects);
                // Only the first prepare of a ballot counts as contact with a leader. A candidate that hears no answers
                // keeps repeating its prepare. If the repeats counted, the candidate would look like a live leader, and
                // no other proposer would campaign.
                leader.promised(ballot, nowNanos);
                // Send the clock reading now. Otherwise a proposer that has just started would lead before it knows the
                // log's time, and its first values would get no timestamp.
                sendClockReading(nowNanos, effects);
            }
            pages.send(from.node(), promised, prepare.from(), watermark, effects);
        }
    }

    private void promise(Ballot ballot, Effects effects) {
        promised = ballot;
        effects.write(new AcceptorWrite.Promised(ballot));
    }

    private void preempt(Sender from, Ballot ballot, long instance, Effects effects) {
        counters.preemptions++;
        effects.send(from.node(), new Preempted(ballot, promised, instance));
    }

    // Phase 2

    private void onAccept(Sender from, Accept accept, long nowNanos, Effects effects) {
        Ballot ballot = accept.ballot();
        if (formation.status() != Status.VOTING) {
            counters.notVoting++;
            refuse(from.node(), accept, AcceptRefused.Reason.NOT_VOTING, effects);
        } else if (!votesIn(accept.instance())) {
            counters.notVoting++;
        } else if (ballot.isAbove(promised) && !isOfOwnLog(ballot)) {
            counters.foreign++;
        } else if (rules.mayAccept(ballot, promised)) {
            leader.heardFrom(ballot, nowNanos);
            acceptOrRefuse(from.node(), accept, effects);
        } else {
            preempt(from, ballot, accept.instance(), effects);
        }
    }

    /** Whether a ballot above the promise is known to be a ballot of this log (rule R3). */
    private boolean isOfOwnLog(Ballot ballot) {
        Memberships known = memberships;
        return known == null || known.number() == 0 || known.newest().level() >= Levels.BOUND
                || rules.isOfLog(ballot, heartbeatBallot);
    }

    private void acceptOrRefuse(NodeId proposer, Accept accept, Effects effects) {
        Ballot ballot = accept.ballot();
        long instance = accept.instance();
        if (instance <= accepted.trimPoint()) {
            effects.send(proposer, new Trimmed(accepted.trimPoint()));
            return;
        }
        if (!accepted.isAtHand(instance)) {
            // The read budget for the store is used up in this round. The proposer will repeat the accept.
            return;
        }
        Accepted old = accepted.get(instance);
        if (old != null && old.ballot().equals(ballot)) {
            // The answer to a repeated accept goes only to the proposer. The vote went to the learners the first time,
            // and a learner that missed the vote asks for it again.
            if (AcceptedBatches.batchOf(old).equals(accept.value())) {
                effects.send(proposer, AcceptedBatches.vote(old));
            } else {
                counters.conflicts++;
            }
            return;
        }
        if (backlogged || !hasRoom(accept)) {
            counters.refusals++;
            refuse(proposer, accept, AcceptRefused.Reason.STORAGE_FULL, effects);
            return;
        }
        if (!ballot.equals(promised)) {
            promised = ballot;
        }
        // Use the promise's Ballot object, so that all batches of one ballot share a single object.
        Accepted now = new Accepted(promised, instance, accept.value().checksum(), accept.value());
        accepted.put(now);
        counters.accepts++;
        effects.write(new AcceptorWrite.BatchAccepted(instance, promised, accept.value()));
        registrations.send(now, proposer, effects);
    }

    private boolean hasLevel(int level) {
        return memberships != null && memberships.newest().level() >= level;
    }

    private boolean hasRoom(Accept accept) {
        boolean isOfChange = accept.value().isEmpty() || LogEntry.Members.in(accept.value()) != null;
        return accepted.hasRoom(accept.instance(), accept.value().length())
                || rules.passesTheBound(isOfChange) && accepted.hasRoomForChange(accept.instance());
    }

    private static void refuse(NodeId proposer, Accept accept, AcceptRefused.Reason reason, Effects effects) {
        effects.send(proposer, new AcceptRefused(accept.ballot(), accept.instance(), reason));
    }

    // Leaders

    private void onHeartbeat(Heartbeat heartbeat, long nowNanos, Effects effects) {
        // A leader whose ballot is below the promise has been preempted, even if it does not know so yet. So its
        // heartbeat does not count.
        if (!heartbeat.ballot().isBelow(promised)) {
            leader.heardFrom(heartbeat.ballot(), nowNanos);
            beacons.onHeartbeat(nowNanos);
        }
        if (formation.status() == Status.VOTING) {
            watermark = Math.max(watermark, heartbeat.watermark());
            if (heartbeat.ballot().isAbove(heartbeatBallot)) {
                heartbeatBallot = heartbeat.ballot();
                // Clients learn of a new leader from beacons, and their values wait until then.
                sendBeacon(nowNanos, effects);
            }
        }
    }

    private void sendBeacon(long nowNanos, Effects effects) {
        effects.send(registrations.forBeacons(), new AcceptorBeacon(formation.own(), formation.logId(),
                formation.status(), promised, leader.ballot(), leader.silentMicros(nowNanos), accepted.trimPoint(),
                watermark, highestAccepted(), accepted.stored(), accepted.isNearlyFullAt(watermark)));
        shutdown.announce(memberships, effects);
        sendClockReading(nowNanos, effects);
    }

    private void sendClockReading(long nowNanos, Effects effects) {
        long millis = wallClock.applyAsLong(nowNanos);
        if (millis > 0 && millis <= ClockReading.MILLIS_MAX && hasLevel(Levels.TIMESTAMPS)) {
            effects.send(peers.proposers(), new ClockReading(millis));
        }
    }

    private long highestAccepted() {
        return Math.max(accepted.highest(), accepted.trimPoint());
    }

    private boolean isOfOtherLog(LogId logId) {
        boolean other = formation.logId().isKnown() && !logId.equals(formation.logId());
        if (other) {
            counters.foreign++;
        }
        return other;
    }

    // Learners

    private void onReadIndexRequest(Sender from, ReadIndexRequest request, Effects effects) {
        if (!rules.answersReads(formation.status()) || !isMember()) {
            counters.notVoting++;
        } else if (!isOfOtherLog(request.logId())) {
            effects.send(from.node(), new ReadIndexResponse(request.number(), formation.logId(), formation.own(),
                    Math.max(highestDurable, accepted.trimPoint())));
        }
    }

    /**
     * An acceptor that does not vote confirms no erasure. The store that the membership names may still exist with its
     * batches, so the erasure waits until the acceptor has rejoined or is removed (rule E5).
     */
    private void onPurgeRequest(Sender from, PurgeRequest request, long nowNanos, Effects effects) {
        if (formation.status() != Status.VOTING) {
            counters.notVoting++;
        } else if (!isOfOtherLog(request.logId())) {
            if (trimming.onErasure(from, request.instance(), nowNanos, effects)) {
                purging.want(request.instance());
                noteTrimPoint();
            }
            effects.send(from.node(), new Purged(formation.logId(), formation.own(), purging.confirmed()));
        }
    }

    @Override
    public void onCommitBegun() {
        highestInCommit = accepted.highest();
        leader.onCommitBegun();
        purging.onCommitBegun();
    }

    @Override
    public void onCommitted() {
        highestDurable = Math.max(highestDurable, highestInCommit);
        leader.onCommitted();
        purging.onCommitted();
    }

    private void onResendRequest(Sender from, ResendRequest request, Effects effects) {
        if (formation.status() != Status.VOTING) {
            counters.notVoting++;
            return;
        }
        counters.repeats++;
        // Ignore a request for envelopes (batches without their values) below the protocol level Levels.ENVELOPES,
        // because lower levels have no envelopes. Send whole batches instead.
        ResendRequest served = hasLevel(Levels.ENVELOPES) ? request
                : new ResendRequest(request.first(), request.last(), request.values(), false);
        // On a slow line, a long answer would hold up the accepts that the learner's replica gets over the same link.
        int linkBytes = hasLevel(Levels.LINKS) ? ResendRequest.LINK_ANSWER_BYTES : 0;
        int bytesMax = Math.min(Math.max(settings.replyBytesMax(), linkBytes), links.to(from.node()).backlogBytes());
        accepted.resend(from.node(), served, settings.resendInstancesMax(), bytesMax, effects);
    }

    private void onRegisterLearner(Sender from, RegisterLearner request, long nowNanos, Effects effects) {
        boolean isConfigured = peers.isLearner(from);
        if (isConfigured) {
            trimming.onIncarnation(from.id(), from.incarnation(), nowNanos);
            if (request.logId().isKnown() && request.delivered() > 0) {
                boolean wasOut = formation.status() == Status.OUT;
                formation.onDelivered(from.id(), request.logId());
                if (wasOut && formation.status() == Status.VOTING) {
                    confirmAll(effects);
                }
                afterFormation(nowNanos, effects);
            } else {
                formation.onNothingDelivered(from.id());
            }
        }
        boolean isVoting = formation.status() == Status.VOTING;
        if (isVoting && request.logId().isKnown() && !request.logId().equals(formation.logId())) {
            // A learner of another log is told this log's id, but gets no votes. An Accepted does not name its log, so
            // the learner would mistake these votes for votes in its own log.
            counters.foreign++;
            confirm(from.node(), false, effects);
        } else if (!registrations.register(from, request.logId(), request.values(),
                request.envelopes() && hasLevel(Levels.ENVELOPES), nowNanos + settings.leaseNanos())) {
            counters.unregistered++;
        } else if (isVoting) {
            if (isConfigured && request.logId().isKnown()) {
                watermark = Math.max(watermark, request.delivered());
            }
            confirm(from.node(), request.values(), effects);
        }
    }

    private void confirm(NodeId learner, boolean batches, Effects effects) {
        effects.send(learner,
                new LearnerRegistered(formation.logId(), accepted.trimPoint(), watermark, batches));
    }

    /** Raises the watermark to the trim point: an instance is trimmed only when learners hold it, so it is decided. */
    private void noteTrimPoint() {
        watermark = Math.max(watermark, accepted.trimPoint());
    }

    // Voting status

    /** Forms the log if that has become possible. If the status has changed, tells the service and the other nodes. */
    private void afterFormation(long nowNanos, Effects effects) {
        if (formation.status() == Status.FORMING && !formation.isLogKnown()
                && rules.completesForming(formation.agreed(), formation.others())) {
            formation.form(effects);
            takeOver(effects.memberships(), effects);
            confirmAll(effects);
        }
        announce(nowNanos, effects);
    }

    /**
     * Trims the instances that this log took over from a former log, if there are any. Those instances are already
     * decided and learners hold them, so no proposer may propose in them.
     */
    private void takeOver(@Nullable Memberships formed, Effects effects) {
        long trimmed = formed == null ? 0 : rules.trimmedAtStart(formed.takenOver(), firstInstance(formed));
        if (trimmed > accepted.trimPoint()) {
            effects.write(new AcceptorWrite.TrimAdvanced(trimmed));
            accepted.trim(trimmed);
            purging.onTakeOver(trimmed);
            noteTrimPoint();
        }
    }

    /** Confirms the registrations that arrived before the acceptor began to vote. */
    private void confirmAll(Effects effects) {
        registrations.keepOnly(formation.logId());
        for (Registration registration : registrations.all()) {
            confirm(registration.node(), registration.batches(), effects);
        }
    }

    private AcceptorStatusChanged status() {
        return new AcceptorStatusChanged(formation.status(), formation.reason(), formation.remedy());
    }

    private void announce(long nowNanos, Effects effects) {
        AcceptorStatusChanged current = status();
        if (!current.equals(announced)) {
            effects.output(current);
            if (current.status() != announced.status()) {
                sendBeacon(nowNanos, effects);
            }
            announced = current;
        }
    }

    // Commands and queries of the service

    /**
     * Tells the acceptor to rejoin the cluster. This is meant for an acceptor that lost its store and so does not vote.
     * The call changes nothing if the acceptor is already rejoining.
     *
     * @return the reason why the acceptor cannot rejoin; null if it is now rejoining
     */
    public @Nullable String rejoin(long nowNanos, Effects effects) {
        String obstacle = rejoinView().stage() == RejoinView.Stage.ADMITTED ? null : formation.rejoin(effects);
        announce(nowNanos, effects);
        return obstacle;
    }

    /**
     * Records whether the service finds the disk nearly full.
     *
     * @param nearlyFull if true, the acceptor refuses new instances until this method is called with false. The
     *     refusals are the same as under overload
     */
    public void diskNearlyFull(boolean nearlyFull) {
        accepted.diskNearlyFull(nearlyFull);
    }

    /**
     * Records whether the disk will soon be nearly full.
     *
     * @param low if true, the smaller trim quorum applies until this method is called with false. The acceptor then
     *     trims an instance once a learner has asked for the trim and {@link AcceptorSettings#trimMin} learners hold
     *     the instance
     */
    public void diskLow(boolean low) {
        accepted.diskLow(low);
    }

    /** Records that the purge that a {@link PurgeDue} with this trim point asked for is done. */
    public void purged(long trimPoint) {
        purging.onPurged(trimPoint);
    }

    /** Records that the purge that a {@link PurgeDue} asked for has failed. It is due again when a learner asks. */
    public void purgeFailed() {
        purging.onFailed();
    }

    /** Returns the state as it is now. */
    public AcceptorView view(long nowNanos) {
        List<AcceptorView.Registered> registered = registrations.all().stream()
                .map(one -> new AcceptorView.Registered(one.node().toString(), one.batches())).toList();
        return new AcceptorView(settings.id(), formation.status(), formation.reason(), formation.own(),
                formation.noted(), formation.logId(), promised, leader.ballot(), leader.silentMicros(nowNanos),
                watermark, accepted.trimPoint(), trimming.asked(), trimming.min(), trimming.excluded(),
                trimming.leftOut(nowNanos), trimming.durable(), accepted.highest(), accepted.stored(), accepted.bytes(),
                accepted.used(), accepted.isDiskNearlyFull(), rejoinView(), formation.removed(), registered,
                counters.snapshot());
    }

    private RejoinView rejoinView() {
        Memberships known = memberships;
        long before = known == null || known.number() <= 1 ? 0 : known.start() - 1;
        boolean isNew = known != null && formation.status() == Status.VOTING && firstInstance(known) > before;
        if (isNew && accepted.trimPoint() < before) {
            return new RejoinView(RejoinView.Stage.ADMITTED, RejoinRemedy.NONE, accepted.trimPoint() + 1, before);
        }
        return new RejoinView(formation.status() == Status.REJOINING ? RejoinView.Stage.ASKING : RejoinView.Stage.NONE,
                formation.remedy(), 0, 0);
    }
}
