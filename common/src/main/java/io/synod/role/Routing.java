package io.synod.role;

import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.AcceptRefused;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.AcceptorMessage;
import io.synod.protocol.message.Challenge;
import io.synod.protocol.message.ChallengeResponse;
import io.synod.protocol.message.ClientMessage;
import io.synod.protocol.message.ClockReading;
import io.synod.protocol.message.DeregisterLearner;
import io.synod.protocol.message.EraseRequest;
import io.synod.protocol.message.ErasureAnswer;
import io.synod.protocol.message.ErasureQuestion;
import io.synod.protocol.message.Form;
import io.synod.protocol.message.FormReply;
import io.synod.protocol.message.Forward;
import io.synod.protocol.message.ForwardRefused;
import io.synod.protocol.message.HandOver;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.KeyLocated;
import io.synod.protocol.message.LeaderHint;
import io.synod.protocol.message.LearnerMessage;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Leaving;
import io.synod.protocol.message.Locate;
import io.synod.protocol.message.LocateKey;
import io.synod.protocol.message.Located;
import io.synod.protocol.message.LogEnded;
import io.synod.protocol.message.MembershipUpdate;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.OwnSessions;
import io.synod.protocol.message.Preempted;
import io.synod.protocol.message.Prepare;
import io.synod.protocol.message.PromisePage;
import io.synod.protocol.message.ProposerMessage;
import io.synod.protocol.message.PurgeRequest;
import io.synod.protocol.message.Purged;
import io.synod.protocol.message.ReadIndexRequest;
import io.synod.protocol.message.ReadIndexResponse;
import io.synod.protocol.message.RegisterLearner;
import io.synod.protocol.message.Report;
import io.synod.protocol.message.Repropose;
import io.synod.protocol.message.ResendRequest;
import io.synod.protocol.message.RetentionRequest;
import io.synod.protocol.message.Submit;
import io.synod.protocol.message.SubmitRefused;
import io.synod.protocol.message.TrimRequest;
import io.synod.protocol.message.TrimState;
import io.synod.protocol.message.Trimmed;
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
        return switch (message) {
            case Prepare unused -> PROPOSER;
            case Accept unused -> PROPOSER;
            case Heartbeat unused -> PROPOSER;
            case SubmitRefused unused -> PROPOSER;
            case LeaderHint unused -> PROPOSER;
            case Forward unused -> PROPOSER;
            case ForwardRefused unused -> PROPOSER;
            case HandOver unused -> PROPOSER;
            case PromisePage unused -> ACCEPTOR;
            case Preempted unused -> ACCEPTOR;
            case AcceptRefused unused -> ACCEPTOR;
            case Accepted unused -> ACCEPTOR;
            case Trimmed unused -> ACCEPTOR;
            case AcceptorBeacon unused -> ACCEPTOR;
            case Leaving unused -> ACCEPTOR;
            case ClockReading unused -> ACCEPTOR;
            case LearnerRegistered unused -> ACCEPTOR;
            case TrimState unused -> ACCEPTOR;
            case Form unused -> ACCEPTOR;
            case FormReply unused -> ACCEPTOR;
            case ReadIndexResponse unused -> ACCEPTOR;
            case Purged unused -> ACCEPTOR;
            case ResendRequest unused -> ANY_LEARNER;
            case RegisterLearner unused -> ANY_LEARNER;
            case DeregisterLearner unused -> ANY_LEARNER;
            case Repropose unused -> ANY_LEARNER;
            case ReadIndexRequest unused -> ANY_LEARNER;
            case Report unused -> CONFIGURED_LEARNER;
            case TrimRequest unused -> CONFIGURED_LEARNER;
            case EraseRequest unused -> CONFIGURED_LEARNER;
            case RetentionRequest unused -> CONFIGURED_LEARNER;
            case PurgeRequest unused -> CONFIGURED_LEARNER;
            case ErasureQuestion unused -> CONFIGURED_LEARNER;
            case ErasureAnswer unused -> CONFIGURED_LEARNER;
            case Located unused -> CONFIGURED_LEARNER;
            case KeyLocated unused -> CONFIGURED_LEARNER;
            case Submit unused -> ANY_LEARNER;
            case OwnSessions unused -> CLIENT;
            case Locate unused -> CLIENT;
            case LocateKey unused -> CLIENT;
            case Challenge unused -> ANY_NODE;
            case ChallengeResponse unused -> ANY_NODE;
            case LogEnded unused -> ACCEPTOR;
            case MembershipUpdate unused -> ANY_MEMBER;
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
