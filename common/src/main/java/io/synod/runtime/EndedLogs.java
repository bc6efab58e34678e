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
 * Tells the acceptors of logs that others have continued, as when a destroyed one comes back from a copy. They go on voting in their log if
 * nobody has told them that it ended, and most of what they say does not name it.
 */
final class EndedLogs {

    private final @Nullable Continuation continuation;

    /** @param continuation what the cluster's log takes over from former ones; null for nothing */
    EndedLogs(@Nullable Continuation continuation) {
        this.continuation = continuation;
    }

    /** @param known what the node knows of its own log, which names the one that it continues */
    boolean include(LogId log, Memberships known) {
        return continuation != null && continuation.ends(log) || log.isKnown() && log.equals(known.continues());
    }

    /** Returns whether the present incarnation of a peer has said, now or before, that its store is of a log that ended. */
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
