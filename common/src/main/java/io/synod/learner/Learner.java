package io.synod.learner;

import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.Envelopes;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.Challenge;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.LearnerMessage;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Locate;
import io.synod.protocol.message.LocateKey;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.ReadAnswer;
import io.synod.protocol.message.Report;
import io.synod.protocol.message.TrimState;
import io.synod.protocol.message.Trimmed;
import io.synod.role.Effects;
import io.synod.role.Links;
import io.synod.role.Role;
import io.synod.role.Sender;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The learner finds out what is decided (Paxos Made Simple, 2.3), and delivers it in the order of instances. It
 * delivers each value of a session once (rules S6 to S8).
 *
 * <p>{@link AcceptorTracker} registers at the acceptors, {@link VoteWindow} counts their votes, and {@link Repair} asks
 * for missing votes and batches. {@link PeerCatchUp} takes trimmed instances from other learners. {@link Delivery}
 * turns batches into delivered values ({@link LogState}). {@link Reports} reports how far the log is durable, and
 * compares hashes. {@link TrimRequester} asks acceptors to trim. {@link ReadQuestions} finds out which instance a read
 * must wait for.
 *
 * <p>A <i>configured</i> learner is a learner that has an id in the cluster, as opposed to the learner inside a client.
 * A configured learner begins after the last instance in its store, or at instance 1 if the store is empty. It reports
 * that it holds an instance only after its service has made that instance durable. The learner inside a client begins
 * after the highest instance that the acceptors know to be decided. It delivers only the values of that client's own
 * sessions (see {@link #expectNonce}). It sends no reports and compares no hashes.
 */
public final class Learner implements Role {

    /** The text that explains why delivery is paused; see {@link #diskNearlyFull}. */
    public static final String DISK_NEARLY_FULL =
            "the disk of its store is nearly full: it delivers nothing more until there is room";

    private final LearnerSettings settings;
    private final @Nullable SuspectLog suspectLog;
    private AcceptorTracker acceptors;
    private VoteWindow window;
    private Repair repair;
    private final Reports reports;
    private final TrimRequester trim;
    private final Delivery delivery;
    private PeerCatchUp peerCatchUp;
    private final ReadQuestions readQuestions;
    private final PlaceQuestions placeQuestions;

    private final RandomGenerator random;
    private final LearnerRules rules;
    private @Nullable Memberships memberships;
    /**
     * The membership that decides the next instance. The learner asks only the acceptors of this membership, and counts
     * only their votes.
     */
    private @Nullable Membership members;
    private ClusterLayout layout;
    private Links links = Links.NONE;
    private long formerRequests;
    private boolean isTracking;
    private boolean started;
    /** Why the learner stopped; null while it runs. A stop is final, and only the first reason is kept. */
    private @Nullable LearnerStopped stopped;
    /** The message that explains why the learner is not a member; null while the learner is a member. */
    private @Nullable String noMember;

    /** The number of the newest membership whose learners have no checkpoint that this learner lacks. */
    private int settledIn = Integer.MAX_VALUE;

    private long droppedVotes;

    /**
     * @param recovered what the learner's store remembers. For the learner inside a client this is empty and has an
     *     unknown storage id, because such a learner sends no reports
     * @param random chooses the acceptor that is first asked for batches
     * @throws IllegalArgumentException if what the store remembers cannot be understood
     */
    public Learner(LearnerSettings settings, LearnerRecovery recovered, RandomGenerator random) {
        this(settings, recovered, random, new LearnerRules());
    }

    Learner(LearnerSettings settings, LearnerRecovery recovered, RandomGenerator random, LearnerRules rules) {
        this.settings = settings;
        this.random = random;
        this.rules = rules;
        this.layout = settings.layout();
        this.suspectLog = recovered.suspectLog();
        this.acceptors = new AcceptorTracker(settings, recovered.logId(), random);
        this.window = new VoteWindow(settings, rules);
        this.repair = new Repair(settings, window, acceptors);
        this.reports = new Reports(settings, recovered.storageId(), random);
        this.trim = new TrimRequester(settings);
        this.delivery = new Delivery(settings, recovered, reports, trim, rules);
        this.peerCatchUp = new PeerCatchUp(settings, acceptors, window, repair, delivery);
        this.readQuestions = new ReadQuestions(settings, rules, random);
        this.placeQuestions = new PlaceQuestions(delivery);
    }

    @Override
    public RoleType type() {
        return RoleType.LEARNER;
    }

    @Override
    public void useLinks(Links newLinks) {
        links = newLinks;
    }

    @Override
    public void onStart(long nowNanos, Effects effects) {
        acceptors.start(nowNanos);
        isTracking = true;
        if (suspectLog != null) {
            window.start(delivery.state().position() + 1);
            stop(suspectLog.reason(), suspectLog.text(), effects);
            return;
        }
        if (!settings.ownSessions()) {
            begin(delivery.state().position() + 1, effects);
        }
        acceptors.onRound(links, nowNanos, tellable(delivered()), effects);
    }

    @Override
    public void onMemberships(Memberships newMemberships, long nowNanos, Effects effects) {
        if (newMemberships.areOfOtherLogThan(logId())) {
            if (isTiedToLog()) {
                // The members of another log must never count this log's votes. A configured learner stops only on
                // proof, because its node may have followed a single acceptor that has a wrong store.
                if (settings.ownSessions() || newMemberships.continues().equals(logId())) {
                    stopForOtherLog(effects);
                } else if (isTracking) {
                    acceptors.registerAgain(nowNanos);
                }
                return;
            }
            joinLog(newMemberships.logId());
        }
        useMemberships(newMemberships);
        adoptDeliveredMembers(effects);
        followMembers(nowNanos, effects);
        if (!settings.ownSessions()) {
            noteWhetherMember(newMemberships, effects);
        }
    }

    /**
     * Outputs a notice if this learner has left or joined the cluster's membership. A learner that is not a member
     * still serves its peers, and keeps delivering as long as acceptors serve it. But readers must not assume that its
     * log is complete (rule M24).
     */
    private void noteWhetherMember(Memberships known, Effects effects) {
        String why = known.leaveOut(settings.layout().learner(settings.id()))
                ? "learner " + settings.id() + " is not in membership " + known.number() + " of log " + known.logId()
                        + ": it was removed, or is not added yet"
                : null;
        if (!Objects.equals(why, noMember)) {
            noMember = why;
            effects.output(new LearnerNotice.MembershipChanged(why));
        }
    }

    private void useMemberships(Memberships newMemberships) {
        memberships = newMemberships;
        readQuestions.onMemberships(newMemberships);
        repair.askProposers(newMemberships.proposers());
    }

    private long tellable(long position) {
        return delivery.state().changes().tellable(position);
    }

    /** Returns the instance up to which this learner reports that it holds the log (rules S9, M22). */
    private long held() {
        long durable = tellable(delivery.durable().through());
        Memberships known = memberships;
        return known != null && known.number() > Math.max(1, settledIn)
                ? rules.heldWithoutCheckpoints(durable, known.start()) : durable;
    }

    /** Adopts the memberships that the delivered log contains (rule M1). */
    private void adoptDeliveredMembers(Effects effects) {
        Memberships before = memberships;
        if (stopped == null && before != null && before.number() > 0 && before.logId().equals(logId())) {
            Memberships after = delivery.state().changes().addTo(before);
            if (!after.equals(before)) {
                useMemberships(after);
                effects.adopt(after);
            }
        }
    }

    /**
     * Switches to the membership that decides the next instance, once all earlier instances are delivered. A learner
     * that has not found its first instance yet uses the newest membership.
     */
    private void followMembers(long nowNanos, Effects effects) {
        Memberships all = memberships;
        if (all == null) {
            return;
        }
        Membership due = started ? rules.membersOf(all, window.next()) : all.newest();
        if (due == null) {
            due = all.previous() == null ? all.newest() : all.previous();
        }
        if (settings.ownSessions()) {
            delivery.state().useLevel(due.level());
        }
        if (due.equals(members)) {
            window.endAfter(due.equals(all.newest()) ? Long.MAX_VALUE : all.start() - 1);
            return;
        }
        members = due;
        LearnerSettings present = settings.withMembers(due.layout(), due.quorums());
        if (!due.layout().equals(layout) || !due.quorums().equals(acceptors.quorums())) {
            layout = due.layout();
            formerRequests += repair.requests();
            acceptors = new AcceptorTracker(present, logId(), random);
            if (isTracking) {
                acceptors.start(nowNanos);
            }
            long next = window.next();
            window = new VoteWindow(present, rules);
            window.start(next);
            repair = new Repair(present, window, acceptors);
            repair.askProposers(all.proposers());
            peerCatchUp = new PeerCatchUp(present, acceptors, window, repair, delivery);
            reports.use(present);
            trim.use(present, effects);
        }
        if (due.number() > 1 && due.equals(all.newest())) {
            trim.onTakeOver(all.start() - 1, nowNanos);
        }
        window.endAfter(due.equals(all.newest()) ? Long.MAX_VALUE : all.start() - 1);
    }

    private void begin(long first, Effects effects) {
        started = true;
        window.start(first);
        effects.output(new LearnerStarted(acceptors.logId(), first));
    }

    /** Whether the learner has found its first instance and has not stopped. */
    private boolean isRunning() {
        return started && !isStopped();
    }

    private boolean isStopped() {
        return stopped != null;
    }

    /** The learner's configured id; 0 inside a client. */
    public int id() {
        return settings.id();
    }

    /** The log, or {@link LogId#UNKNOWN}. */
    public LogId logId() {
        return acceptors.logId();
    }

    /** The last instance delivered; 0 if none. */
    public long delivered() {
        return window.next() - 1;
    }

    /**
     * Whether the learner has a quorum of votes for an undelivered instance. If so, and a peer supplies the instance's
     * batch, the learner checks that batch against the votes.
     */
    public boolean knowsDecision(long instance) {
        return window.isDecided(instance);
    }

    /**
     * Returns why the stored log may be wrong; null if no earlier run of this learner recorded a problem. A learner
     * whose log may be wrong delivers nothing.
     */
    public @Nullable SuspectLog suspectLog() {
        return suspectLog;
    }

    /**
     * Makes the learner inside a client follow a session that is about to be opened. The nonce identifies the log entry
     * that will open the session. Call this after the learner has started and before that entry is sent.
     * {@link SessionOpened} then names the session.
     */
    public void expectNonce(long nonceHigh, long nonceLow) {
        delivery.state().sessions().expectNonce(nonceHigh, nonceLow);
    }

    /** Makes the learner inside a client stop following a session. */
    public void forgetSession(SessionId session) {
        delivery.state().sessions().forget(session);
    }

    /** Sets whether the learner inside a client outputs each further instance as {@link Decided}. */
    public void showDecided(boolean shown) {
        delivery.showDecided(shown);
        if (shown) {
            window.dropEnvelopes();
        }
    }

    /**
     * Whether the learner can work with envelopes (batches without the bytes of their values). Envelopes are enough
     * inside a client whose application does not read the log, because that client never looks at the values.
     */
    private boolean takesEnvelopes() {
        return settings.ownSessions() && !delivery.showsDecided() && links.areUsed();
    }

    /** Records that the service has made the delivered log durable up to an instance. */
    public void stored(long through) {
        delivery.durable().stored(through);
    }

    /**
     * Records that the service has the checkpoints of the other learners of a membership ({@link CheckpointExchange}).
     * A service that keeps checkpoints calls this with 0 before the learner starts. Without any call, the learner never
     * waits for checkpoints.
     */
    public void checkpointsSettled(int membership) {
        settledIn = membership;
    }

    /** Records whether the store's disk is nearly full. Nothing is delivered until there is room again. */
    public void diskNearlyFull(boolean nearlyFull) {
        delivery.durable().pause(nearlyFull);
    }

    /**
     * Records that part of the store is unreadable. The learner continues, but only the instances before the damage
     * still count as durable. If its durable position falls as a result, it reports the lower position under a new
     * storage id of a higher generation. The new id cancels the learner's earlier reports.
     *
     * @param drawn a random number for the new storage id
     */
    public void storeDamaged(StoreDamage damage, long drawn) {
        long before = delivery.durable().through();
        delivery.durable().lost(damage);
        if (delivery.durable().through() < before) {
            reports.renew(drawn);
        }
    }

    /** Stops the learner, because the service can no longer store the delivered log. */
    public void storeFailed(String reason, Effects effects) {
        stop(LearnerStopped.Reason.STORE_FAILED, "the store failed: " + reason, effects);
    }

    /**
     * Decodes a peer's snapshot for {@link #restore}. Any thread may call this. Avoid the event loop's thread, because
     * decoding a snapshot with two million keys takes longer than the leader timeout.
     *
     * @throws IllegalArgumentException if the snapshot is damaged or of another format
     */
    public LogState read(LearnerSnapshot snapshot) {
        return delivery.read(snapshot);
    }

    /**
     * Continues from a peer's snapshot. The snapshot must belong to this log and be ahead of this learner. The snapshot
     * replaces the learner's own log, so the learner uses it only if the acceptors have trimmed the instance that this
     * learner needs next.
     *
     * @param state the result of {@link #read} for this snapshot; the learner takes ownership of it
     * @return how far this learner is now
     */
    public CatchUpProgress restore(LearnerSnapshot snapshot, LogState state, Effects effects) {
        return progress(takesFromPeers(snapshot.logId()) && peerCatchUp.restore(snapshot, state, effects));
    }

    /**
     * Delivers consecutive batches that a peer supplied. A batch is delivered only if it belongs to this learner's next
     * instance and the learner has room for it.
     *
     * @param first the instance of the first batch
     * @return how far this learner is now
     */
    public CatchUpProgress learn(LogId logId, long first, List<Bytes> batches, long nowNanos, Effects effects) {
        boolean taken = takesFromPeers(logId) && peerCatchUp.learn(first, batches, nowNanos, effects);
        adoptDeliveredMembers(effects);
        followMembers(nowNanos, effects);
        return progress(taken);
    }

    /** Returns this learner's progress in catching up. */
    public CatchUpProgress progress() {
        return progress(takesFromPeers(logId()));
    }

    private boolean takesFromPeers(LogId theirs) {
        return settings.catchUp() && isRunning() && theirs.equals(logId());
    }

    private CatchUpProgress progress(boolean accepted) {
        return new CatchUpProgress(window.next(), repair.known(), peerCatchUp.isNeeded() && !isStopped(),
                delivery.hasRoom(), accepted);
    }

    /**
     * Asks acceptors to trim now. A {@link TrimOutcome} follows, at the latest after a second and a half.
     *
     * @param request any number that the caller chooses; the outcome carries the same number
     * @param instance the highest instance to trim, 1 or more
     * @param excluded the ids of learners that the acceptors should stop waiting for, until those learners report
     *     again. Acceptors exclude only a learner that has been silent for long enough
     */
    public void requestTrim(long request, long instance, List<Integer> excluded, long nowNanos, Effects effects) {
        trim.request(request, instance, excluded, delivered(), nowNanos, effects);
        reports.reportAtOnce();
    }

    /**
     * Starts a linearizable read. The read must see every instance that was delivered by any learner before this call.
     * A {@link ReadPoint} follows when this learner has delivered all those instances. No {@code ReadPoint} follows if
     * the learner stops first, or too few acceptors answer.
     *
     * @return a number that identifies the {@link ReadPoint} for this read
     */
    public long askReadPoint() {
        return readQuestions.ask();
    }

    /** Returns what the pending reads are waiting for. */
    public ReadWait readWait() {
        return readQuestions.waitAt(delivered());
    }

    @Override
    public void onMessage(Sender from, Message message, long nowNanos, Effects effects) {
        if (message instanceof LearnerMessage own) {
            onMessage(from, own, nowNanos, effects);
        }
    }

    private void onMessage(Sender from, LearnerMessage message, long nowNanos, Effects effects) {
        switch (message) {
            case Accepted accepted -> {
                if (isFromAcceptor(from, nowNanos) && isRunning()) {
                    onAccepted(from.id(), accepted, nowNanos, effects);
                }
            }
            case AcceptorBeacon beacon -> {
                if (!logId().isKnown() && memberships != null && memberships.areOfOtherLogThan(beacon.logId())) {
                    // The learner takes the first log that it hears of, and that must be the log of its node.
                    return;
                }
                if (!layout.acceptorIds().contains(from.id())) {
                    acceptors.onTrimmedElsewhere(beacon.logId(), beacon.trimPoint());
                    peerCatchUp.checkSoon();
                } else if (isFromAcceptor(from, nowNanos)) {
                    acceptors.onBeacon(from.id(), beacon, nowNanos);
                    peerCatchUp.checkSoon();
                    if (acceptors.isOfLog(from.id())) {
                        trim.onTrimPoint(beacon.trimPoint(), delivered());
                        if (beacon.nearlyFull()) {
                            trim.onNearlyFull(from.id(), beacon, delivered(), nowNanos);
                        }
                    }
                }
            }
            case LearnerRegistered registered -> {
                if (isFromAcceptor(from, nowNanos)) {
                    acceptors.onRegistered(from.id(), registered, nowNanos, effects);
                    peerCatchUp.checkSoon();
                }
            }
            case Trimmed trimmed -> {
                if (isFromAcceptor(from, nowNanos)) {
                    acceptors.onTrimPoint(from.id(), trimmed.trimPoint());
                    peerCatchUp.checkSoon();
                }
            }
            case TrimState state -> {
                if (isFromAcceptor(from, nowNanos)) {
                    acceptors.onTrimPoint(from.id(), state.trimPoint());
                    trim.onTrimState(from.id(), state, effects);
                }
            }
            case Heartbeat heartbeat -> {
                if (heartbeat.logId().equals(logId())) {
                    acceptors.onHeartbeat(heartbeat.watermark());
                }
            }
            case Report report -> onReport(from, report);
            case Challenge unused -> {
                if (!settings.ownSessions() && !isStopped()) {
                    reports.answerProbe(from.node(), logId(), held(), effects);
                }
            }
            case ReadAnswer answer -> {
                if (from.node().type().hosts(RoleType.ACCEPTOR)) {
                    readQuestions.onAnswer(from.id(), answer, nowNanos);
                }
            }
            case Locate locate -> {
                if (answersClients(locate.logId())) {
                    placeQuestions.onLocate(from.node(), locate, effects);
                }
            }
            case LocateKey locate -> {
                if (answersClients(locate.logId())) {
                    placeQuestions.onLocate(from.node(), locate, effects);
                }
            }
        }
    }

    /** Returns whether the sender is an acceptor in the present membership. If so, records that it was heard. */
    private boolean isFromAcceptor(Sender from, long nowNanos) {
        if (!layout.acceptorIds().contains(from.id()) || !from.node().type().hosts(RoleType.ACCEPTOR)) {
            return false;
        }
        if (acceptors.onMessage(from.id(), from.incarnation(), nowNanos)) {
            trim.onRestart(from.id(), nowNanos);
        }
        return true;
    }

    private void onAccepted(int acceptor, Accepted accepted, long nowNanos, Effects effects) {
        if (!acceptors.isOfLog(acceptor)) {
            droppedVotes++;
            return;
        }
        acceptors.onVote(acceptor, accepted.instance(), nowNanos);
        // Envelopes (batches without their values) may still arrive after the application has begun to read the log.
        // Such a message then counts only as a vote.
        Bytes batch = accepted.envelopes() && !takesEnvelopes() ? null : accepted.value();
        switch (window.offer(acceptor, accepted.ballot(), accepted.instance(), accepted.checksum(), batch,
                accepted.envelopes())) {
            case TAKEN, NO_ROOM -> {}
            case LATE -> {
                if (accepted.value() != null) {
                    repair.onLateBatch(accepted.instance());
                }
            }
            case BEYOND, DAMAGED -> droppedVotes++;
            case TWO_VALUES -> stop(LearnerStopped.Reason.TWO_VALUES, window.breach(), effects);
        }
    }

    private void onReport(Sender from, Report report) {
        boolean other = !settings.ownSessions()
                && from.node().type().hosts(RoleType.LEARNER)
                && from.id() != settings.id()
                && layout.learnerIds().contains(from.id());
        if (other && report.logId().isKnown() && report.logId().equals(logId())) {
            reports.onReport(from.id(), report);
            trim.onReport(from.id());
        }
    }

    private boolean answersClients(LogId asked) {
        return !settings.ownSessions() && !isStopped() && asked.equals(logId());
    }

    @Override
    public void onRound(long nowNanos, Effects effects) {
        if (!isStopped()) {
            acceptors.askForEnvelopes(takesEnvelopes(), nowNanos);
            advance(nowNanos, effects);
        }
        if (settings.ownSessions() && links.areUsed()) {
            acceptors.nameSessions(delivery.state().sessions().ids(), nowNanos);
        }
        if (!isStopped()) {
            acceptors.onRound(links, nowNanos, tellable(delivered()), effects);
        }
        if (isRunning()) {
            placeQuestions.onDelivered(logId(), delivered(), effects);
            readQuestions.onRound(logId(), delivered(), nowNanos, effects);
        }
        if (!settings.ownSessions()) {
            reports.onRound(logId(), held(), delivery.state(), nowNanos, effects);
            trim.onRound(logId(), delivered(), nowNanos, effects);
        }
    }

    /** Delivers the ready instances and asks for the missing ones. Stops the learner if it must not continue. */
    private void advance(long nowNanos, Effects effects) {
        if (!started && acceptors.knowsPresent()) {
            begin(acceptors.present() + 1, effects);
            followMembers(nowNanos, effects);
        }
        if (acceptors.isOtherLog() && isTiedToLog()) {
            stopForOtherLog(effects);
        }
        if (isRunning()) {
            deliver(nowNanos, effects);
        }
        String differs = isRunning() ? reports.compare(delivery.state(), nowNanos) : null;
        if (differs != null) {
            stop(LearnerStopped.Reason.HASH_DIFFERS, differs, effects);
        }
        if (isRunning() && !peerCatchUp.check(nowNanos, effects)) {
            stop(LearnerStopped.Reason.BELOW_TRIM,
                    "instance " + window.next() + " is trimmed at too many acceptors for a quorum to show it", effects);
        }
        if (isRunning() && peerCatchUp.asksAcceptors()) {
            repair.onRound(links, nowNanos, effects);
        }
    }

    private void deliver(long nowNanos, Effects effects) {
        delivery.writeSnapshot(logId(), nowNanos, effects);
        while (delivery.hasRoom() && window.isReady(window.next())) {
            Bytes envelopes = window.nextEnvelopes();
            if (envelopes != null && Envelopes.hideAny(envelopes, delivery.state().sessions().ids())) {
                // The acceptor did not know all of this client's sessions, so it mistook some of the client's blocks
                // for other clients' blocks and sent only a summary of them. Drop the envelopes, so that they are
                // requested again. Resent envelopes are never summarized.
                window.dropEnvelopes();
                acceptors.registerAgain(nowNanos);
                break;
            }
            long instance = window.next();
            Bytes batch = window.take();
            if (batch == null) {
                stop(LearnerStopped.Reason.TWO_VALUES, window.breach(), effects);
                return;
            }
            delivery.useEnvelopes(window.tookEnvelopes());
            delivery.deliver(logId(), instance, window.takenChecksum(), batch, nowNanos, effects);
            peerCatchUp.checkSoon();
        }
        adoptDeliveredMembers(effects);
        followMembers(nowNanos, effects);
    }

    /** Whether the learner has delivered instances of its log, or follows sessions in it, and so cannot change logs. */
    private boolean isTiedToLog() {
        return delivery.state().position() > 0 || started && settings.ownSessions();
    }

    private void joinLog(LogId other) {
        acceptors.joinLog(other);
        reports.forgetOthers();
        trim.forget();
        window.start(window.next());
    }

    private void stopForOtherLog(Effects effects) {
        if (!isStopped()) {
            acceptors.tellOtherLog(delivered(), effects);
            stop(LearnerStopped.Reason.OTHER_LOG, "the acceptors hold another log than " + logId()
                    + ", which was delivered up to instance " + delivered(), effects);
        }
    }

    /**
     * Stops the learner, unless it has stopped already. If the delivered log may be wrong, the learner also retracts
     * its reports.
     */
    private void stop(LearnerStopped.Reason reason, String detail, Effects effects) {
        if (stopped == null) {
            stopped = new LearnerStopped(reason, delivered(), detail);
            effects.output(stopped);
            if (reason.isOfContent()) {
                reports.takeBack(suspectLog == null);
            } else {
                reports.end();
            }
        }
    }

    @Override
    public long nextDeadlineNanos() {
        long next = isStopped() ? Long.MAX_VALUE
                : Math.min(delivery.nextDeadlineNanos(),
                        Math.min(acceptors.nextDeadlineNanos(), readQuestions.nextDeadlineNanos()));
        if (!isStopped() && peerCatchUp.asksAcceptors()) {
            next = Math.min(next, repair.nextDeadlineNanos());
        }
        if (!settings.ownSessions()) {
            next = Math.min(next, Math.min(reports.nextDeadlineNanos(), trim.nextDeadlineNanos()));
        }
        return next;
    }

    @Override
    public void onStop(long nowNanos, Effects effects) {
        acceptors.leave(effects);
    }

    /** Returns what the learner knows now. */
    public LearnerView view(long nowNanos) {
        StoreDamage damage = delivery.durable().damage();
        SessionTable sessions = delivery.state().sessions();
        return new LearnerView(
                state(),
                detail(),
                damage == null ? null : damage.text(),
                logId(),
                reports.storageId(),
                delivered(),
                delivery.state().values(),
                delivery.durable().through(),
                delivery.state().nextLevel(),
                Math.max(repair.known(), delivered()),
                acceptors.source(),
                sessions.size(),
                sessions.keys().size(),
                window.bytes(),
                repair.patienceNanos() / 1_000,
                acceptors.views(nowNanos),
                delivery.stats(formerRequests + repair.requests(), readQuestions.asked(), droppedVotes));
    }

    private LearnerView.State state() {
        if (stopped != null) {
            return LearnerView.State.of(stopped.reason());
        }
        if (noMember != null) {
            return LearnerView.State.NO_MEMBER;
        }
        if (!started) {
            return LearnerView.State.STARTING;
        }
        if (peerCatchUp.isNeeded()) {
            return LearnerView.State.CATCHING_UP;
        }
        return repair.known() >= window.next() ? LearnerView.State.BEHIND : LearnerView.State.CURRENT;
    }

    /** Returns why the learner has stopped or is waiting; null if it is doing neither. */
    private @Nullable String detail() {
        if (stopped != null) {
            return stopped.detail();
        }
        if (noMember != null) {
            return noMember;
        }
        if (delivery.durable().isPaused()) {
            return DISK_NEARLY_FULL;
        }
        return peerCatchUp.isNeeded()
                ? "acceptors have trimmed instance " + window.next()
                        + ", which it needs next: another learner must give it"
                : null;
    }

    /** Returns the log's state, which only the event loop's thread may read. */
    public LogState logState() {
        return delivery.state();
    }
}
