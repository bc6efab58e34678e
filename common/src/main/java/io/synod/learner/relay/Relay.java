package io.synod.learner.relay;

import io.synod.learner.decision.Decisions;
import io.synod.learner.output.LearnerOutput;
import io.synod.learner.output.SessionEnded;
import io.synod.learner.output.SessionOpened;
import io.synod.learner.output.ValueRun;
import io.synod.learner.session.Session;
import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.state.LogState;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.LeaderHint;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.SubmitRefused;
import io.synod.role.Deterministic;
import io.synod.role.Effects;
import io.synod.role.ProposerChoice;
import io.synod.role.Sender;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of a configured learner that serves the sessions of applications (rules U1 to U4). An application numbers
 * its values itself, so a relay holds nothing that another learner could not find in the log. The host gives each claim
 * a number that it never uses again, and gets {@link RelayOutput}s. Only the loop's thread calls this class.
 */
@Deterministic
public final class Relay {

    private static final long PROGRESS_NANOS = 1_000_000_000;

    /** The usual leader timeout. Here it only says when another proposer is tried. */
    private static final long LEADER_SILENT_NANOS = 300_000_000;

    private final Decisions decisions;
    private final Supplier<LogState> state;
    private final ProposerChoice proposers;
    private final RelaySender sender;
    private final Map<Long, RelayedSession> claims = new LinkedHashMap<>();
    private final Map<Digest, RelayedSession> byNonce = new LinkedHashMap<>();
    private final Map<SessionId, RelayedSession> bySession = new LinkedHashMap<>();

    /** The claims that a round must look at. Idle claims cost a round nothing. */
    private final Set<RelayedSession> active = new LinkedHashSet<>();
    private LogId log = LogId.UNKNOWN;
    private long progressNanos;

    public Relay(LearnerSettings settings, Decisions decisions, Supplier<LogState> state) {
        this.decisions = decisions;
        this.state = state;
        this.proposers = new ProposerChoice(settings.layout(), 0, LEADER_SILENT_NANOS);
        this.sender = new RelaySender(proposers);
    }

    public void onStart(long nowNanos) {
        proposers.onStart(nowNanos);
        progressNanos = nowNanos;
    }

    /** Begins to serve a session. An earlier claim with the same secret ends. */
    public void claim(long number, SessionClaim claim) {
        RelayedSession made = new RelayedSession(number, claim, sender);
        RelayedSession former = byNonce.put(made.nonce, made);
        if (former != null) {
            drop(former, "the session was claimed again");
        }
        claims.put(number, made);
        active.add(made);
    }

    /** Takes the result of a {@link RelayOutput.ReplayNeeded}. */
    public void onReplayed(long number, List<SessionReport.Event> events) {
        RelayedSession claimed = claims.get(number);
        if (claimed != null && claimed.awaitsReplay()) {
            claimed.onReplayed(events);
            active.add(claimed);
        }
    }

    /** Takes an application's entries. They are dropped if the claim has ended. */
    public void submit(long number, RelayedBlock block) {
        RelayedSession claimed = claims.get(number);
        if (claimed != null && claimed.state() != RelayedSession.State.OVER) {
            claimed.take(block);
            active.add(claimed);
        }
    }

    /** Says that a claim's connection has ended. A session that is being closed is still closed. */
    public void release(long number) {
        RelayedSession claimed = claims.get(number);
        if (claimed != null && claimed.state() != RelayedSession.State.CLOSING) {
            claimed.drop("the connection has ended");
            active.remove(claimed);
            forget(claimed);
        }
    }

    private void drop(RelayedSession claimed, String why) {
        claimed.drop(why);
        active.add(claimed);
    }

    private void forget(RelayedSession over) {
        claims.remove(over.number);
        byNonce.remove(over.nonce, over);
        bySession.remove(over.id(), over);
    }

    public void onMessage(Sender from, Message message, long nowNanos) {
        if (message instanceof AcceptorBeacon beacon) {
            followLearner();
            proposers.onBeacon(beacon, nowNanos);
        } else if (message instanceof LeaderHint hint) {
            proposers.onHint(from.id(), hint.leaderId(), nowNanos);
        } else if (message instanceof SubmitRefused refusal) {
            sender.onRefused(from.id(), refusal, nowNanos);
        }
    }

    private void followLearner() {
        if (!log.equals(decisions.logId())) {
            dropBegun("this learner has changed to another log");
            log = decisions.logId();
        }
        Memberships known = decisions.memberships();
        proposers.use(known == null ? decisions.layout() : known.newest().layout());
        proposers.useLog(log);
        proposers.useLinks(decisions.links());
    }

    private void dropBegun(String why) {
        claims.values().stream().filter(claimed -> claimed.state() != RelayedSession.State.WAITING)
                .forEach(claimed -> drop(claimed, why));
    }

    /** Says that the learner continues from a peer's snapshot, and so misses some deliveries. */
    public void onSkipped() {
        dropBegun("this learner has skipped a part of the log");
    }

    /** Takes the instance that the log's state has just applied. */
    public void onDelivered(LogState applied, List<ValueRun> runs) {
        if (claims.isEmpty()) {
            return;
        }
        for (int i = 0; i < runs.size(); i++) {
            RelayedSession claimed = following(runs.get(i).session());
            if (claimed != null) {
                claimed.onRun(runs.get(i), applied);
            }
        }
        for (LearnerOutput event : applied.sessions().events()) {
            RelayedSession claimed = event instanceof SessionEnded ended ? following(ended.session()) : null;
            if (claimed != null) {
                claimed.onEnded(applied.sessions());
            } else if (event instanceof SessionOpened opened) {
                onOpened(applied.sessions().find(opened.session()));
            }
        }
    }

    /** Returns the claim that follows a session, and has the round look at it; null if there is none. */
    private @Nullable RelayedSession following(SessionId session) {
        RelayedSession claimed = bySession.get(session);
        if (claimed == null || claimed.state() == RelayedSession.State.OVER) {
            return null;
        }
        active.add(claimed);
        return claimed;
    }

    private void onOpened(@Nullable Session session) {
        RelayedSession claimed = session == null ? null : byNonce.get(nonceOf(session));
        if (session != null && claimed != null && claimed.state() == RelayedSession.State.OPENING) {
            claimed.onOpened(session);
            bySession.put(session.id, claimed);
            active.add(claimed);
        }
    }

    private static Digest nonceOf(Session session) {
        return new Digest(session.nonceHigh, session.nonceLow);
    }

    public void onRound(long nowNanos, Effects effects) {
        if (claims.isEmpty()) {
            return;
        }
        followLearner();
        if (decisions.isStopped()) {
            claims.values().forEach(claimed -> drop(claimed, "this learner delivers no more"));
        }
        boolean withProgress = nowNanos >= progressNanos;
        if (withProgress) {
            progressNanos = nowNanos + PROGRESS_NANOS;
            active.addAll(claims.values());
        }
        LogState present = state.get();
        for (Iterator<RelayedSession> all = active.iterator(); all.hasNext();) {
            RelayedSession claimed = all.next();
            if (claimed.state() == RelayedSession.State.WAITING) {
                begin(claimed, present, effects);
            }
            claimed.settle(present.sessions());
            claimed.report(log, present.position(), withProgress, effects);
            if (!claimed.isBusy()) {
                all.remove();
            }
            if (claimed.state() == RelayedSession.State.OVER && !claimed.awaitsReplay()) {
                forget(claimed);
            }
        }
        sender.onRound(nowNanos, effects);
    }

    private void begin(RelayedSession claimed, LogState present, Effects effects) {
        Memberships known = decisions.memberships();
        if (!log.isKnown() || known == null || !known.logId().equals(log)) {
            return;
        }
        SessionId id = claimed.claim.session();
        boolean relays = known.newest().level() >= Levels.RELAYING;
        if (id == null) {
            // Below that level the claim waits, until the leader has raised the level (rule M27).
            if (relays) {
                claimed.open();
            }
        } else if (!claimed.claim.log().equals(log)) {
            claimed.endInOtherLog();
        } else if (relays && present.position() >= claimed.claim.through()) {
            Session found = present.sessions().find(id);
            boolean isOwn = found != null && nonceOf(found).equals(claimed.nonce);
            claimed.resume(isOwn ? found : null, present.position(), effects);
            if (isOwn) {
                bySession.put(id, claimed);
            }
        }
    }

    public long nextDeadlineNanos() {
        return sender.nextDeadlineNanos();
    }
}
