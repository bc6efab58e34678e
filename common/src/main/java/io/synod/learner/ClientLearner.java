package io.synod.learner;

import io.synod.learner.decision.Decisions;
import io.synod.learner.output.Decided;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerOutput;
import io.synod.learner.output.LearnerStarted;
import io.synod.learner.output.LearnerStopped;
import io.synod.learner.output.ReadIndex;
import io.synod.learner.output.SessionOpened;
import io.synod.learner.output.ValueRun;
import io.synod.learner.session.ClientSessions;
import io.synod.learner.setup.LearnerRules;
import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.state.DeliveredChanges;
import io.synod.learner.state.ProtocolLevels;
import io.synod.learner.view.ErasureProgress;
import io.synod.learner.view.LearnerView;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.SessionId;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.entry.Envelopes;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.LearnerMessage;
import io.synod.protocol.message.Message;
import io.synod.role.Effects;
import io.synod.role.Links;
import io.synod.role.Role;
import io.synod.role.Sender;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The learner inside a client, from which the client learns the outcomes of its values. It begins after the highest
 * instance that the acceptors know to be decided, and delivers only the values of the client's own sessions (see
 * {@link #expectNonce}). It stores nothing, sends no reports and compares no hashes. If the acceptors have trimmed
 * past it, the client may give it the missing instances ({@link #learn}). If it has to stop, the client starts a new
 * one.
 */
public final class ClientLearner implements Role {

    private final Decisions decisions;
    private final ClientSessions sessions;
    private final DeliveredChanges changes = new DeliveredChanges();
    private ProtocolLevels level = ProtocolLevels.FIRST;
    private boolean showsDecided;
    private boolean mayCatchUp;
    private long instances;
    private long values;

    /** @param random chooses the acceptor that is first asked for batches */
    public ClientLearner(LearnerSettings settings, RandomGenerator random) {
        LearnerRules rules = new LearnerRules();
        this.decisions = new Decisions(settings, LogId.UNKNOWN, true, new Decisions.Listener() {}, random, rules);
        this.sessions = new ClientSessions(settings.sessionFloor(), rules);
    }

    @Override
    public RoleType type() {
        return RoleType.LEARNER;
    }

    /** The log, or {@link LogId#UNKNOWN}. */
    public LogId logId() {
        return decisions.logId();
    }

    /** The last instance delivered, or the instance before the learner's first; 0 until that is known. */
    public long delivered() {
        return decisions.delivered();
    }

    /** The protocol level of the members that decide the next instance. */
    public int membersLevel() {
        Membership members = decisions.members();
        return members == null ? Levels.OLDEST : members.level();
    }

    /**
     * Follows a session that is about to be opened. The nonce identifies the log entry that will open the session. Call
     * this after {@link LearnerStarted} and before that entry is sent. {@link SessionOpened} then names the session.
     */
    public void expectNonce(long nonceHigh, long nonceLow) {
        sessions.expectNonce(nonceHigh, nonceLow);
    }

    /** Stops following a session. */
    public void forgetSession(SessionId session) {
        sessions.forget(session);
    }

    /** Sets whether each further instance is output as {@link Decided}. */
    public void showDecided(boolean shown) {
        showsDecided = shown;
        if (shown) {
            decisions.window().dropEnvelopes();
        }
    }

    /**
     * Starts a linearizable read. The read must see every instance that was delivered by any learner before this call.
     * A {@link ReadIndex} follows when this learner has delivered all those instances. No {@code ReadIndex} follows if
     * the learner stops first, or too few acceptors answer.
     *
     * @return a number that identifies the {@link ReadIndex} for this read
     */
    public long askReadIndex() {
        return decisions.readIndexRequests().ask();
    }

    /** Sets whether the learner waits for {@link #learn} instead of stopping if its next instance is trimmed. */
    public void allowCatchUp(boolean allowed) {
        mayCatchUp = allowed;
    }

    /** Whether the learner waits for {@link #learn} or {@link #giveUp}. */
    public boolean needsPeer() {
        return decisions.isRunning() && decisions.gap().isNeeded();
    }

    /**
     * Delivers the next instance as a configured learner has given it. The instance is not output as {@link Decided},
     * since it lacks its values.
     *
     * @return false if the acceptors have voted for another batch, or if this version cannot read the instance
     */
    public boolean learn(EnvelopePage.Instance fetched, long nowNanos, Effects effects) {
        long instance = decisions.delivered() + 1;
        if (level.at(instance, fetched.envelopes()).present() > Levels.OWN.highest()
                || !decisions.window().passNext(fetched.checksum())) {
            return false;
        }
        decisions.gap().checkSoon();
        sessions.useEnvelopes(true);
        deliver(instance, fetched.envelopes(), effects);
        followMembers(nowNanos, effects);
        return true;
    }

    /** Stops the learner, because it will not be given its next instance. */
    public void giveUp(String why, Effects effects) {
        decisions.stop(LearnerStopped.Reason.BELOW_TRIM,
                "the acceptors have trimmed instance " + (decisions.delivered() + 1) + ", and " + why, effects);
    }

    /** Envelopes (batches without the bytes of their values) are enough while the application reads no values. */
    private boolean takesEnvelopes() {
        return !showsDecided && decisions.links().areUsed();
    }

    @Override
    public void useLinks(Links links) {
        decisions.useLinks(links);
    }

    @Override
    public void onStart(long nowNanos, Effects effects) {
        decisions.track(nowNanos);
        decisions.register(changes, nowNanos, effects);
    }

    @Override
    public void onMemberships(Memberships memberships, long nowNanos, Effects effects) {
        if (memberships.areOfOtherLogThan(logId())) {
            if (decisions.hasBegun()) {
                decisions.stopForOtherLog(effects);
                return;
            }
            decisions.joinLog(memberships.logId());
        }
        decisions.use(memberships);
        followMembers(nowNanos, effects);
    }

    private void followMembers(long nowNanos, Effects effects) {
        decisions.follow(changes, nowNanos, effects);
        Membership members = decisions.members();
        // The learner has not seen the entries that raised the log's level.
        level = members == null ? level : level.atLeast(members.level());
    }

    @Override
    public void onMessage(Sender from, Message message, long nowNanos, Effects effects) {
        if (message instanceof LearnerMessage own) {
            decisions.onMessage(from, own, takesEnvelopes(), nowNanos, effects);
        }
    }

    @Override
    public void onRound(long nowNanos, Effects effects) {
        if (decisions.isStopped()) {
            return;
        }
        decisions.acceptors().askForEnvelopes(takesEnvelopes(), nowNanos);
        if (!decisions.hasBegun() && decisions.acceptors().knowsPresent()) {
            decisions.begin(decisions.acceptors().present() + 1, effects);
            followMembers(nowNanos, effects);
        }
        if (decisions.isRunning()) {
            deliverReady(nowNanos, effects);
        }
        decisions.repair(mayCatchUp, nowNanos, effects);
        if (decisions.links().areUsed()) {
            decisions.acceptors().nameSessions(sessions.ids(), nowNanos);
        }
        decisions.register(changes, nowNanos, effects);
        decisions.serveReads(nowNanos, effects);
    }

    private void deliverReady(long nowNanos, Effects effects) {
        while (decisions.isNextReady()) {
            Bytes envelopes = decisions.window().nextEnvelopes();
            if (envelopes != null && Envelopes.hideAny(envelopes, sessions.ids())) {
                // The acceptor did not know all of this client's sessions, so it mistook some of the client's blocks
                // for other clients' blocks and sent only a summary of them. Drop the envelopes, so that they are
                // requested again. Resent envelopes are never summarized.
                decisions.window().dropEnvelopes();
                decisions.registerAgain(nowNanos);
                break;
            }
            Bytes batch = decisions.take(effects);
            if (batch == null) {
                return;
            }
            if (showsDecided) {
                effects.output(new Decided(decisions.delivered(), batch));
            }
            sessions.useEnvelopes(decisions.window().tookEnvelopes());
            deliver(decisions.delivered(), batch, effects);
        }
        followMembers(nowNanos, effects);
    }

    private void deliver(long instance, Bytes batch, Effects effects) {
        changes.delivered(instance, batch);
        level = level.at(instance, batch);
        sessions.useLevel(level.present());
        List<ValueRun> runs = sessions.apply(instance, batch);
        instances++;
        if (!runs.isEmpty()) {
            Delivered delivered = new Delivered(instance, batch, runs);
            values += delivered.values();
            effects.output(delivered);
        }
        List<LearnerOutput> events = sessions.events();
        for (int i = 0; i < events.size(); i++) {
            effects.output(events.get(i));
        }
    }

    @Override
    public long nextDeadlineNanos() {
        return decisions.nextDeadlineNanos();
    }

    @Override
    public void onStop(long nowNanos, Effects effects) {
        decisions.acceptors().leave(effects);
    }

    /** Returns what the learner knows now. */
    public LearnerView view(long nowNanos) {
        return new LearnerView(decisions.state(), decisions.detail(), null, logId(), StorageId.UNKNOWN, delivered(),
                values, 0, level.present(), Math.max(decisions.known(), delivered()), decisions.acceptors().source(),
                sessions.ids().size(), 0, decisions.window().bytes(), decisions.repairDelayMicros(),
                decisions.acceptors().views(nowNanos), ErasureProgress.NONE, List.of(),
                decisions.stats(instances, values, sessions.counters(), 0));
    }
}
