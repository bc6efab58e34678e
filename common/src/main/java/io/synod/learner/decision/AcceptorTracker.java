package io.synod.learner.decision;

import io.synod.learner.output.LearnerNotice;
import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.view.LearnerView;
import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.Quorums;
import io.synod.protocol.SessionId;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.DeregisterLearner;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.OwnSessions;
import io.synod.protocol.message.RegisterLearner;
import io.synod.role.Effects;
import io.synod.role.LinkState;
import io.synod.role.Links;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks what a learner knows of each acceptor, and makes sure that the acceptors keep sending votes and batches. The
 * learner registers at each acceptor, renews the registration before its lease ends, and deregisters when it stops. The
 * learner asks only one acceptor for batches: the <i>source</i>, which a {@link SourceChoice} picks. An acceptor's
 * votes count only after the acceptor has reported the same log id as this learner has. After a restart, the acceptor
 * must report that id again.
 */
public final class AcceptorTracker {

    private static final long REGISTER_WAIT_NANOS_MIN = 50_000_000;
    private static final long REGISTER_WAIT_NANOS_MAX = 200_000_000;
    private static final long NEVER = Long.MAX_VALUE;

    private static final class State {
        long incarnation;
        LogId logId = LogId.UNKNOWN;
        boolean voting = true;
        boolean out;
        boolean leaving;
        boolean registered;
        long spokeNanos;
        long confirmedNanos;
        long registerSentNanos;
        long nextRegisterNanos;
        long registerWaitNanos = REGISTER_WAIT_NANOS_MIN;
        long trimPoint;
        long watermark;
        /** The ballot of the leader that the acceptor heard last. */
        Ballot leader = Ballot.NONE;
    }

    private final LearnerSettings settings;
    private final State[] states;
    private final SourceChoice choice;

    private LogId logId;
    /** The highest watermark in the heartbeats that leaders of this learner's log have sent. */
    private long heartbeatWatermark;
    /**
     * The highest trim point that non-member acceptors have reported. Here the members are the acceptors that decide
     * this learner's next instance. A learner that has missed a change of members may hear only from non-members. Their
     * trim points are then its only way to find out that its next instance is trimmed.
     */
    private long trimmedElsewhere;
    private boolean started;
    private boolean envelopes;
    /**
     * The list of a client's sessions, which is sent after each registration. It is null until {@link #nameSessions} is
     * called.
     */
    private @Nullable OwnSessions ownSessions;

    /** @param logId the log, if it is known already; else {@link LogId#UNKNOWN} */
    AcceptorTracker(LearnerSettings settings, LogId logId, RandomGenerator random) {
        this.settings = settings;
        this.logId = logId;
        states = new State[settings.layout().acceptors()];
        for (int i = 0; i < states.length; i++) {
            states[i] = new State();
        }
        choice = new SourceChoice(settings, random);
    }

    /** Whether an acceptor belongs to the membership that decides the next instance. */
    private boolean isMember(int acceptor) {
        return settings.layout().acceptorIds().contains(acceptor);
    }

    void start(long nowNanos) {
        started = true;
        for (int acceptor = 0; acceptor < states.length; acceptor++) {
            states[acceptor].spokeNanos = nowNanos;
            states[acceptor].registerSentNanos = nowNanos;
            states[acceptor].nextRegisterNanos = isMember(acceptor) ? nowNanos : NEVER;
        }
        choice.checkAt(nowNanos + settings.sourceSilentNanos());
    }

    /** The quorums of the acceptors that are tracked. */
    public Quorums quorums() {
        return settings.quorums();
    }

    LogId logId() {
        return logId;
    }

    /** The acceptor that is asked for batches. */
    public int source() {
        return choice.source();
    }

    /**
     * Sets whether to ask for envelopes (batches without the bytes of their values) instead of whole batches. If the
     * choice has changed, the learner immediately renews its registration with the acceptor that sends the batches.
     */
    public void askForEnvelopes(boolean wanted, long nowNanos) {
        if (wanted != envelopes) {
            envelopes = wanted;
            registerAtOnce(source(), nowNanos);
        }
    }

    /**
     * Sets the client's sessions. The learner sends this list to the acceptors with each registration, and registers
     * again at once if the list has changed. If the sessions do not fit into one message, it sends an empty list.
     */
    public void nameSessions(List<SessionId> sessions, long nowNanos) {
        List<SessionId> named = sessions.size() <= OwnSessions.SESSIONS_MAX ? sessions : List.of();
        if (ownSessions == null || !ownSessions.sessions().equals(named)) {
            ownSessions = new OwnSessions(named);
            registerAgain(nowNanos);
        }
    }

    /** Renews the registration at every acceptor in this round. */
    void registerAgain(long nowNanos) {
        for (NodeId acceptor : settings.layout().acceptorNodes()) {
            registerAtOnce(acceptor.id(), nowNanos);
        }
    }

    /** Whether the learner asks for envelopes (batches without the bytes of their values) instead of whole batches. */
    boolean asksForEnvelopes() {
        return envelopes;
    }

    /** The highest watermark that a leader or an acceptor of this learner's log has reported. */
    long watermark() {
        return Math.max(heartbeatWatermark, present());
    }

    /** The highest watermark that an acceptor of this learner's log has reported. */
    public long present() {
        long highest = 0;
        for (int acceptor = 0; acceptor < states.length; acceptor++) {
            highest = Math.max(highest, isOfLog(acceptor) ? states[acceptor].watermark : 0);
        }
        return highest;
    }

    void onHeartbeat(long watermark) {
        heartbeatWatermark = Math.max(heartbeatWatermark, watermark);
    }

    /**
     * Returns an acceptor's trim point; 0 if the acceptor belongs to another log, whose instances mean nothing here.
     */
    long trimPoint(int acceptor) {
        return isOfLog(acceptor) ? states[acceptor].trimPoint : 0;
    }

    /** Records the trim point of an acceptor that is not in the next instance's membership. */
    void onTrimmedElsewhere(LogId log, long named) {
        if (log.isKnown() && log.equals(logId)) {
            trimmedElsewhere = Math.max(trimmedElsewhere, named);
        }
    }

    /** The highest trim point among the acceptors that are not in the next instance's membership. */
    long trimmedElsewhere() {
        return trimmedElsewhere;
    }

    /**
     * Records an acceptor's trim point. If the acceptor last reported the id of another log, the trim point counts only
     * once this learner joins that log.
     */
    void onTrimPoint(int acceptor, long named) {
        State state = states[acceptor];
        state.trimPoint = Math.max(state.trimPoint, named);
        state.watermark = Math.max(state.watermark, named);
    }

    private static void watermark(State state, long named) {
        state.watermark = Math.max(state.watermark, named);
    }

    /**
     * Records that an acceptor was heard. If the acceptor has restarted, everything known about it is reset, because
     * the acceptor has forgotten this learner's registration.
     *
     * @return whether the acceptor has restarted, or is heard for the first time
     */
    boolean onMessage(int acceptor, long incarnation, long nowNanos) {
        State state = states[acceptor];
        boolean restarted = state.incarnation != incarnation;
        if (restarted) {
            State fresh = new State();
            fresh.incarnation = incarnation;
            // If this is the first message ever from the acceptor, the registration sent at the start may still be on
            // its way, so the learner does not register again at once.
            fresh.registerSentNanos = state.registerSentNanos;
            fresh.nextRegisterNanos = state.incarnation == 0 ? state.nextRegisterNanos : nowNanos;
            states[acceptor] = fresh;
            state = fresh;
            choice.onRestart(acceptor);
        }
        state.spokeNanos = nowNanos;
        return restarted;
    }

    void onVote(int acceptor, long instance, long nowNanos) {
        choice.onVote(acceptor, instance, nowNanos);
    }

    void onRegistered(int acceptor, LearnerRegistered reply, long nowNanos, Effects effects) {
        State state = states[acceptor];
        boolean first = !state.registered;
        state.registered = true;
        state.confirmedNanos = nowNanos;
        nameLog(state, reply.logId());
        onTrimPoint(acceptor, reply.trimPoint());
        watermark(state, reply.watermark());
        if (reply.values() == (acceptor == source())) {
            state.registerWaitNanos = REGISTER_WAIT_NANOS_MIN;
            state.nextRegisterNanos = nowNanos + settings.leaseNanos() / 3;
        }
        if (first) {
            effects.output(new LearnerNotice.Registered(acceptor, reply.logId(), reply.values()));
        }
    }

    void onBeacon(int acceptor, AcceptorBeacon beacon, long nowNanos) {
        State state = states[acceptor];
        state.voting = beacon.status() == AcceptorBeacon.Status.VOTING;
        state.leader = beacon.leader();
        state.out = beacon.status() == AcceptorBeacon.Status.OUT;
        nameLog(state, beacon.logId());
        onTrimPoint(acceptor, beacon.trimPoint());
        watermark(state, beacon.watermark());
        if (state.voting && !state.registered && nowNanos - state.registerSentNanos >= REGISTER_WAIT_NANOS_MIN) {
            state.nextRegisterNanos = nowNanos;
        }
    }

    /** Stops relying on an acceptor that is about to stop. The acceptor of this process outlives the learner. */
    void onLeaving(int acceptor, long nowNanos) {
        if (!choice.isHere(acceptor)) {
            states[acceptor].leaving = true;
            choice.checkAt(nowNanos);
        }
    }

    boolean isLeaving(int acceptor) {
        return states[acceptor].leaving;
    }

    private void nameLog(State state, LogId named) {
        if (named.isKnown()) {
            if (!named.equals(state.logId)) {
                state.logId = named;
                state.trimPoint = 0;
                state.watermark = 0;
            }
            if (!logId.isKnown()) {
                logId = named;
            }
        }
    }

    /** Returns whether an acceptor, since its last start, has reported the same log id as this learner has. */
    public boolean isOfLog(int acceptor) {
        return logId.isKnown() && states[acceptor].logId.equals(logId);
    }

    public boolean isAnyOfLog() {
        return IntStream.range(0, states.length).anyMatch(this::isOfLog);
    }

    /**
     * Returns whether the acceptors belong to another log. They do if so many acceptors report the same foreign log id
     * that the remaining acceptors cannot form a phase-2 quorum.
     */
    public boolean isOtherLog() {
        for (State state : states) {
            if (state.logId.isKnown() && !state.logId.equals(logId)) {
                int same = 0;
                for (State that : states) {
                    same += that.logId.equals(state.logId) ? 1 : 0;
                }
                if (same > settings.quorums().acceptors() - settings.quorums().phase2()) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Switches to another log, and forgets the watermark of the former log. This is allowed only if the learner has
     * delivered nothing yet.
     */
    void joinLog(LogId other) {
        logId = other;
        heartbeatWatermark = 0;
        trimmedElsewhere = 0;
    }

    /**
     * Returns whether this learner is registered at a phase-1 quorum of its log's acceptors. Only then does
     * {@link #present} tell how far the log is decided.
     */
    public boolean knowsPresent() {
        int registered = 0;
        for (int acceptor = 0; acceptor < states.length; acceptor++) {
            registered += states[acceptor].registered && isOfLog(acceptor) ? 1 : 0;
        }
        return registered >= settings.quorums().phase1();
    }

    /**
     * Returns whether an acceptor may still hold an instance. That is so if, as far as the learner knows, the acceptor
     * has neither trimmed the instance nor lost its store.
     */
    boolean mayHave(int acceptor, long instance) {
        return isMember(acceptor) && trimPoint(acceptor) < instance && !states[acceptor].out;
    }

    /** Returns whether any acceptor may have an instance. */
    boolean mayAnyHave(long instance) {
        for (int acceptor = 0; acceptor < states.length; acceptor++) {
            if (mayHave(acceptor, instance)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether an acceptor votes in this learner's log, was heard recently, and is not about to stop. */
    boolean speaks(int acceptor, long nowNanos) {
        State state = states[acceptor];
        return state.incarnation != 0
                && state.voting
                && !state.leaving
                && isOfLog(acceptor)
                && nowNanos - state.spokeNanos <= settings.sourceSilentNanos();
    }

    /** Returns how many acceptors {@linkplain #speaks speak}. */
    public int speaking(long nowNanos) {
        int speaking = 0;
        for (int acceptor = 0; acceptor < states.length; acceptor++) {
            speaking += speaks(acceptor, nowNanos) ? 1 : 0;
        }
        return speaking;
    }

    /** Returns what the learner knows of each acceptor now, in the order of the acceptors' ids. */
    public List<LearnerView.AcceptorView> views(long nowNanos) {
        List<LearnerView.AcceptorView> views = new ArrayList<>();
        for (int id = 0; id < states.length; id++) {
            if (isMember(id)) {
                boolean isLeased =
                        states[id].registered && nowNanos - states[id].confirmedNanos <= settings.leaseNanos();
                views.add(new LearnerView.AcceptorView(id, isLeased, speaks(id, nowNanos), trimPoint(id)));
            }
        }
        return views;
    }

    void onRound(Links links, long nowNanos, long delivered, Effects effects) {
        LearnerNotice.SourceChanged change = choice.check(this, links, nowNanos);
        if (change != null) {
            onSourceChanged(change, nowNanos, effects);
        }
        int source = source();
        for (int acceptor = 0; acceptor < states.length; acceptor++) {
            State state = states[acceptor];
            if (nowNanos >= state.nextRegisterNanos) {
                effects.send(
                        settings.layout().acceptor(acceptor),
                        new RegisterLearner(logId, delivered, acceptor == source, envelopes && acceptor == source));
                if (ownSessions != null) {
                    effects.send(settings.layout().acceptor(acceptor), ownSessions);
                }
                state.registerSentNanos = nowNanos;
                state.nextRegisterNanos = nowNanos + state.registerWaitNanos;
                state.registerWaitNanos = Math.min(2 * state.registerWaitNanos, REGISTER_WAIT_NANOS_MAX);
            }
        }
    }

    /**
     * Tells all acceptors that this learner has delivered instances of a log other than theirs. The message is a
     * registration, and the learner sends no further registration after it.
     */
    void tellOtherLog(long delivered, Effects effects) {
        effects.send(settings.layout().acceptorNodes(), new RegisterLearner(logId, delivered, false, false));
    }

    /**
     * Returns the link over which an acceptor's batches reach this learner's node. The acceptor of the learner's own
     * replica needs no link to pass a batch on, but it gets each batch over the link from the leader.
     */
    LinkState linkOfBatches(Links links, int acceptor) {
        Ballot leader = states[acceptor].leader;
        boolean fromLeader = choice.isHere(acceptor) && !leader.equals(Ballot.NONE)
                && settings.layout().proposerIds().contains(leader.proposerId());
        return links.to(
                fromLeader ? settings.layout().proposer(leader.proposerId()) : settings.layout().acceptor(acceptor));
    }

    /**
     * Returns the first acceptor from a turn on that speaks and fits; -1 if there is none. The replica that leads comes
     * last if asked for, since its line carries every batch to every other replica already.
     */
    int choose(int turn, boolean sparesLeader, IntPredicate fits, long nowNanos) {
        int leader = -1;
        for (int step = 0; step < states.length; step++) {
            int candidate = (turn + step) % states.length;
            if (speaks(candidate, nowNanos) && fits.test(candidate)) {
                if (!sparesLeader || !settings.layout().replicas() || isHere(candidate)
                        || states[candidate].leader.proposerId() != candidate) {
                    return candidate;
                }
                leader = candidate;
            }
        }
        return leader;
    }

    boolean isHere(int acceptor) {
        return choice.isHere(acceptor);
    }

    private void onSourceChanged(LearnerNotice.SourceChanged change, long nowNanos, Effects effects) {
        effects.output(change);
        // A source that is leaving goes on sending batches, so that none is missed before the next source sends them.
        if (!isLeaving(change.from())) {
            registerAtOnce(change.from(), nowNanos);
        }
        registerAtOnce(change.to(), nowNanos);
    }

    private void registerAtOnce(int acceptor, long nowNanos) {
        states[acceptor].nextRegisterNanos = nowNanos;
        states[acceptor].registerWaitNanos = REGISTER_WAIT_NANOS_MIN;
    }

    long nextDeadlineNanos() {
        if (!started) {
            return NEVER;
        }
        long next = choice.nextCheckNanos();
        for (State state : states) {
            next = Math.min(next, state.nextRegisterNanos);
        }
        return next;
    }

    /** Deregisters at all acceptors. */
    public void leave(Effects effects) {
        effects.send(settings.layout().acceptorNodes(), new DeregisterLearner());
    }
}
