package io.synod.protocol.message;

import io.synod.protocol.SessionId;
import java.util.List;

/**
 * Client to acceptors: these are my sessions. From protocol level 3 on, a client sends this message after a
 * {@link RegisterLearner}. If an instance involves none of these sessions, the acceptor may delay sending its vote to
 * the client, in order to send several votes together. The acceptor may also replace the
 * {@linkplain io.synod.protocol.entry.Envelopes envelopes} of other sessions with one summary. The message is a hint.
 * If it is lost or outdated, outcomes are delayed but still correct.
 *
 * @param sessions at most {@link #SESSIONS_MAX} sessions; an empty list withdraws the hint
 */
public record OwnSessions(List<SessionId> sessions) implements AcceptorMessage {

    /** The maximum number of sessions that a client names. This many sessions fit into the smallest datagram. */
    public static final int SESSIONS_MAX = 32;

    public OwnSessions {
        sessions = List.copyOf(sessions);
    }
}
