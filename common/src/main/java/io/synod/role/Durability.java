package io.synod.role;

import io.synod.protocol.codec.MessageType;
import io.synod.protocol.message.Message;

/**
 * Says whether a message may be sent before the sender's earlier writes are durable. No other class decides this
 * (rule S2).
 */
public enum Durability {
    NOW,
    AFTER_COMMIT;

    /** Returns when a message may leave, by its type. */
    public static Durability of(Message message) {
        return switch (MessageType.of(message)) {
            // These messages report stored state: an acceptor's promise, votes and trim point, the storage ids that the
            // acceptor has recorded, or how much of the log a learner holds. Receivers rely on that state permanently,
            // so it must survive a crash of the sender. Such a message waits even if the role wrote nothing to produce
            // it, because it may report an earlier write that is not durable yet.
            case PROMISE, ACCEPTED, FORM_REPLY, TRIMMED, TRIM_STATE, REPORT -> AFTER_COMMIT;
            // These messages also report stored state. A Form carries a storage id on which other acceptors rely, and a
            // registration says how much of the log the learner has delivered.
            case FORM, REGISTER_LEARNER -> AFTER_COMMIT;
            // This message supplements a learner's registration, so it must not overtake that registration.
            case OWN_SESSIONS -> AFTER_COMMIT;
            // These messages are hints, so nothing unsafe follows if the state that they describe is lost. A beacon may
            // name a promise that is not durable yet. Such a beacon may make a proposer use a higher ballot than
            // necessary, but it never changes a decision.
            case ACCEPTOR_BEACON, CLOCK_READING, PREEMPTED, ACCEPT_REFUSED, LEARNER_REGISTERED, HEARTBEAT, LEADER_HINT,
                    HAND_OVER, LEAVING -> NOW;
            // The position of a value in a decided instance follows from the log, so it does not depend on the sender's
            // store.
            case LOCATE, LOCATED, LOCATE_KEY, KEY_LOCATED -> NOW;
            // These messages say nothing about the sender's durable state.
            case PREPARE, ACCEPT, RESEND_REQUEST, REPROPOSE, DEREGISTER_LEARNER, TRIM_REQUEST, ERASE_REQUEST,
                    RETENTION_REQUEST, PURGE_REQUEST, ERASURE_QUESTION, SUBMIT, SUBMIT_REFUSED, FORWARD,
                    FORWARD_REFUSED, CHALLENGE, CHALLENGE_RESPONSE -> NOW;
            // An acceptor's answer to a read index request names only instances that are already durable, so it need
            // not wait. The read still sees every decision: a vote is sent only once it is durable, so every decision
            // rests on durable votes.
            case READ_INDEX_REQUEST, READ_INDEX_RESPONSE -> NOW;
            // These messages report a purge only after the store has finished it, so no later commit can add to them.
            case PURGED, ERASURE_ANSWER -> NOW;

            // The node itself sends this message; no role does.
            case LOG_ENDED, MEMBERSHIP -> NOW;
        };
    }
}
