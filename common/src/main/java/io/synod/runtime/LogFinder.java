package io.synod.runtime;

import io.synod.protocol.LogId;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.FormReply;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Message;
import io.synod.runtime.peer.Peer;
import io.synod.runtime.setup.NodeRules;
import io.synod.runtime.setup.NodeSettings;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which log a datagram belongs to, and whether the cluster has replaced this node's log by another log (rules
 * R1, R2). A recovery or a restore begins a new log, while proposers and clients may keep running. Such a node changes
 * to another log in these cases:
 *
 * <ul>
 *   <li>The node is told the other log's memberships, and knows that its own log has ended.
 *   <li>A majority of this log's acceptors name the other log.
 *   <li>An acceptor names the other log, and for {@link #DOUBT_NANOS} no phase-2 quorum names this node's log.
 *   <li>The node has left the other log without knowing that it has ended, and a majority of that log's acceptors name
 *       it again.
 * </ul>
 *
 * A node never changes to a log that it knows to have ended. Safety does not depend on the choice, because a node that
 * changes logs forgets as much as a node that restarts. Not thread-safe.
 */
final class LogFinder {

    /** How long a node waits for a quorum of its own log, once an acceptor has named another log. */
    static final long DOUBT_NANOS = 1_000_000_000L;
    /** After a restore, the new log's acceptors have this long to start before they count as replaced. */
    private static final long GONE_NANOS = 10_000_000_000L;
    private static final int ENDED_MAX = 64;

    private final @Nullable Continuation continuation;
    private final int lowestLevel;
    private final NodeRules rules;

    /** By acceptor id, the log that each acceptor has named last since the doubt began. */
    private final LogId[] named = new LogId[Quorums.ACCEPTORS_MAX];
    private boolean doubts;
    private long doubtNanos;
    private boolean awaitsAcceptors;
    private long awaitedSinceNanos;
    private @Nullable Memberships found;
    /** The memberships of the log that this node has left last. */
    private @Nullable Memberships left;
    /** The logs of this node, and their predecessors, that are known to have ended; the oldest first. */
    private final ArrayDeque<LogId> ended = new ArrayDeque<>();

    LogFinder(NodeSettings settings, NodeRules rules) {
        this.continuation = settings.continuation();
        this.lowestLevel = settings.levels().lowest();
        this.rules = rules;
    }

    /**
     * Returns whether a log has ended, which means that the log has a successor.
     *
     * @param known the memberships that this node knows. They name the predecessor of this node's log
     */
    boolean hasEnded(LogId log, Memberships known) {
        return continuation != null && continuation.ends(log)
                || log.isKnown() && (log.equals(known.continues()) || ended.contains(log));
    }

    /**
     * Returns the log of a datagram that is bound to none; unknown if nothing shows that log. An acceptor names its log
     * in some messages, and stays in that log until it restarts.
     */
    LogId infer(Peer from, List<Message> messages, Memberships known) {
        for (int i = 0; i < messages.size(); i++) {
            LogId log = switch (messages.get(i)) {
                case AcceptorBeacon beacon -> beacon.logId();
                case LearnerRegistered registered -> registered.logId();
                // A reply may also name a log that its sender has only heard of, or would like to form.
                case FormReply reply when hasEnded(reply.logId(), known) -> reply.logId();
                default -> LogId.UNKNOWN;
            };
            if (log.isKnown()) {
                from.storeLog = log;
            }
        }
        return from.storeLog;
    }

    /** Records that a peer belongs to a log that has not ended. Both that log and this node's log must be known. */
    void heard(Peer from, LogId log, Memberships known, long nowNanos) {
        boolean isOwn = log.equals(known.logId());
        if (isOwn) {
            from.inOwnLogNanos = nowNanos;
        }
        if (isOwn && !doubts || !from.node.type().hosts(RoleType.ACCEPTOR) || from.node.id() >= named.length) {
            return;
        }
        if (!doubts) {
            doubts = true;
            doubtNanos = nowNanos;
            Arrays.fill(named, LogId.UNKNOWN);
        }
        named[from.node.id()] = log;
        Membership members = known.newest();
        boolean isDue = nowNanos - doubtNanos >= DOUBT_NANOS;
        if (left != null && left.logId().equals(log) && !isOwn
                && count(left.newest(), log) > left.newest().acceptors().size() / 2) {
            found = left;
        } else if (isDue && count(members, known.logId()) >= members.quorums().phase2()) {
            doubts = false;
        } else if (!isOwn && found == null
                && rules.leavesLog(count(members, log), members.acceptors().size(), isDue)) {
            found = known.ofOtherLog(log, lowestLevel);
        }
    }

    /** Ends the wait at the beacon of an acceptor that can name its log, now or once that log is formed. */
    void noteBeacons(List<Message> messages) {
        for (int i = 0; awaitsAcceptors && i < messages.size(); i++) {
            if (messages.get(i) instanceof AcceptorBeacon beacon && beacon.status() != AcceptorBeacon.Status.OUT) {
                awaitsAcceptors = false;
            }
        }
    }

    /** Begins or continues a wait for any acceptor, and returns whether the wait has lasted too long. */
    boolean awaitAcceptors(long nowNanos) {
        if (!awaitsAcceptors) {
            awaitsAcceptors = true;
            awaitedSinceNanos = nowNanos;
        }
        return nowNanos - awaitedSinceNanos >= GONE_NANOS;
    }

    /** Records the memberships of another log that has not ended. */
    void told(Peer from, Memberships other, Memberships known, long nowNanos) {
        heard(from, other.logId(), known, nowNanos);
        if (known.isContinuedBy(other)) {
            noteEnded(known.logId());
        }
        if (ended.contains(known.logId()) || found != null && found.logId().equals(other.logId())) {
            found = other;
        }
    }

    /** Records an acceptor's word that a log has ended. Only this node's own log is remembered. */
    void toldEnded(LogId log, Memberships known) {
        if (log.equals(known.logId())) {
            noteEnded(log);
        }
    }

    /** Returns the logs that this node has been told have ended, the oldest first. */
    List<LogId> ended() {
        return List.copyOf(ended);
    }

    void noteEnded(LogId log) {
        if (log.isKnown() && !ended.contains(log)) {
            ended.addLast(log);
            if (ended.size() > ENDED_MAX) {
                ended.removeFirst();
            }
        }
    }

    private int count(Membership members, LogId log) {
        int count = 0;
        for (Member acceptor : members.acceptors()) {
            count += acceptor.id() < named.length && named[acceptor.id()].equals(log) ? 1 : 0;
        }
        return count;
    }

    /**
     * Returns the memberships with which this node changes to another log, and forgets them; null if the node stays in
     * its log.
     */
    @Nullable
    Memberships takeFound(Memberships known) {
        Memberships taken = found;
        if (taken != null) {
            found = null;
            noteEnded(known.continues());
            // A node that returns forgets the log in between, or it would go back and forth while both have a quorum.
            boolean returns = left != null && left.logId().equals(taken.logId());
            left = returns ? null : known.number() > 0 ? known : left;
            doubts = false;
        }
        return taken;
    }
}
