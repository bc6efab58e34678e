package io.synod.role;

import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.codec.MessageType;
import io.synod.protocol.message.AcceptorMessage;
import io.synod.protocol.message.ClientMessage;
import io.synod.protocol.message.LeaderHint;
import io.synod.protocol.message.LearnerMessage;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.ProposerMessage;
import io.synod.protocol.message.SubmitRefused;
import org.jspecify.annotations.Nullable;

/** Says which nodes may send a message, and which roles receive it. No other class decides this. */
public enum Routing {
    PROPOSER(RoleType.PROPOSER),
    ACCEPTOR(RoleType.ACCEPTOR),
    /** A configured learner, or the learner inside a client. */
    ANY_LEARNER(RoleType.LEARNER),
    CONFIGURED_LEARNER(RoleType.LEARNER),
    CLIENT(RoleType.CLIENT),
    ANY_NODE(null),
    /** Any node but a client. */
    ANY_MEMBER(null);

    private final @Nullable RoleType sender;

    Routing(@Nullable RoleType sender) {
        this.sender = sender;
    }

    /** Returns who may send a message, by its type. */
    public static Routing of(Message message) {
        return switch (MessageType.of(message)) {
            case PREPARE, ACCEPT, HEARTBEAT, SUBMIT_REFUSED, LEADER_HINT, FORWARD, FORWARD_REFUSED, HAND_OVER ->
                    PROPOSER;
            case PROMISE, PREEMPTED, ACCEPT_REFUSED, ACCEPTED, TRIMMED, ACCEPTOR_BEACON, LEAVING, CLOCK_READING,
                    LEARNER_REGISTERED, TRIM_STATE, FORM, FORM_REPLY, READ_INDEX_RESPONSE, PURGED, LOG_ENDED ->
                    ACCEPTOR;
            case RESEND_REQUEST, REGISTER_LEARNER, DEREGISTER_LEARNER, REPROPOSE, READ_INDEX_REQUEST, SUBMIT ->
                    ANY_LEARNER;
            case REPORT, TRIM_REQUEST, ERASE_REQUEST, RETENTION_REQUEST, PURGE_REQUEST, ERASURE_QUESTION,
                    ERASURE_ANSWER, LOCATED, KEY_LOCATED -> CONFIGURED_LEARNER;
            case OWN_SESSIONS, LOCATE, LOCATE_KEY -> CLIENT;
            case CHALLENGE, CHALLENGE_RESPONSE -> ANY_NODE;
            case MEMBERSHIP -> ANY_MEMBER;
        };
    }

    /** Returns whether a node of the given type may send the messages that have this routing. */
    public boolean maySend(NodeType type) {
        return switch (this) {
            case CONFIGURED_LEARNER -> type != NodeType.CLIENT && type.hosts(RoleType.LEARNER);
            case ANY_NODE -> true;
            case ANY_MEMBER -> type != NodeType.CLIENT;
            default -> sender != null && type.hosts(sender);
        };
    }

    /**
     * Returns whether a message is for a role. A client also takes the messages for learners, because it contains a
     * learner. A learner also takes the answers to a submit, because it relays the values of applications.
     */
    public static boolean isFor(RoleType role, Message message) {
        return switch (role) {
            case ACCEPTOR -> message instanceof AcceptorMessage;
            case PROPOSER -> message instanceof ProposerMessage;
            case LEARNER -> message instanceof LearnerMessage || message instanceof SubmitRefused
                    || message instanceof LeaderHint;
            case CLIENT -> message instanceof LearnerMessage || message instanceof ClientMessage;
        };
    }
}
