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
 * Recognizes acceptors that still belong to an ended log. A log has ended when a new log continues it, after a recovery
 * or a restore. Such an acceptor appears, for example, when a destroyed acceptor is brought back from a copy. It keeps
 * voting in its old log unless it is told that the log has ended, and most of its messages do not name that log.
 */
final class EndedLogs {

    private final @Nullable Continuation continuation;

    /**
     * Creates the check for one node.
     *
     * @param continuation the former logs that the cluster's log continues; null if there are none
     */
    EndedLogs(@Nullable Continuation continuation) {
        this.continuation = continuation;
    }

    /**
     * Returns whether a log has ended, which means that a newer log continues it.
     *
     * @param known the memberships of the node's own log, which name the former log that the node's log continues
     */
    boolean include(LogId log, Memberships known) {
        return continuation != null && continuation.ends(log) || log.isKnown() && log.equals(known.continues());
    }

    /**
     * Returns whether a peer is an acceptor of an ended log. It is if its present incarnation has named an ended log as
     * the log of its store, in these messages or in earlier messages.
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
