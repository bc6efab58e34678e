package io.synod.runtime;

import io.synod.protocol.LogId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.FormReply;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes acceptors that still belong to an ended log. A recovery or a restore ends a log, and starts a new log as
 * its successor. An acceptor of an ended log appears, for example, when a destroyed acceptor is brought back from a
 * copy. It keeps voting in its old log unless it is told that the log has ended. Most of its messages do not name their
 * log. So as soon as one message does name an ended log, this class marks the sender by setting {@link Peer#endedLog}.
 */
final class EndedLogs {

    private final @Nullable Continuation continuation;

    /**
     * Creates the check for one node.
     *
     * @param continuation the former logs, which preceded the cluster's log; null if there are none
     */
    EndedLogs(@Nullable Continuation continuation) {
        this.continuation = continuation;
    }

    /**
     * Returns whether a log has ended, which means that the log has a successor.
     *
     * @param known the memberships that this node knows. They name the predecessor of this node's log
     */
    boolean include(LogId log, Memberships known) {
        return continuation != null && continuation.ends(log) || log.isKnown() && log.equals(known.continues());
    }

    /**
     * Returns whether a peer is an acceptor of an ended log. If one of the messages says that the peer's store belongs
     * to an ended log, the result stays true for that peer until the peer restarts.
     */
    boolean includeStoreOf(Peer from, List<Message> messages, Memberships known) {
        boolean any = continuation != null || known.continues().isKnown();
        for (int i = 0; any && i < messages.size(); i++) {
            from.endedLog |= include(storeLog(messages.get(i)), known);
        }
        return from.endedLog;
    }

    private static LogId storeLog(Message message) {
        return switch (message) {
            case AcceptorBeacon beacon -> beacon.logId();
            case LearnerRegistered registered -> registered.logId();
            case FormReply reply -> reply.logId();
            default -> LogId.UNKNOWN;
        };
    }
}
