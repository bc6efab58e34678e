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
import io.synod.protocol.message.DeregisterLearner;
import io.synod.protocol.message.Form;
import io.synod.protocol.message.FormReply;
import io.synod.protocol.message.Forward;
import io.synod.protocol.message.ForwardRefused;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.KeyLocated;
import io.synod.protocol.message.LeaderHint;
import io.synod.protocol.message.LearnerMessage;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Locate;
import io.synod.protocol.message.LocateKey;
import io.synod.protocol.message.Located;
import io.synod.protocol.message.MembershipUpdate;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.Preempted;
import io.synod.protocol.message.Prepare;
import io.synod.protocol.message.PromisePage;
import io.synod.protocol.message.ProposerMessage;
import io.synod.protocol.message.ReadAnswer;
import io.synod.protocol.message.ReadQuestion;
import io.synod.protocol.message.RegisterLearner;
import io.synod.protocol.message.Report;
import io.synod.protocol.message.Repropose;
import io.synod.protocol.message.ResendRequest;
import io.synod.protocol.message.Submit;
import io.synod.protocol.message.SubmitRefused;
import io.synod.protocol.message.TrimRequest;
import io.synod.protocol.message.TrimState;
import io.synod.protocol.message.Trimmed;
import org.jspecify.annotations.Nullable;

/** Who may send a message, and which roles it is for. This is the one place that decides it. */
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
            case Prepare _, Accept _, Heartbeat _, SubmitRefused _, LeaderHint _ -> PROPOSER;
            case Forward _, ForwardRefused _ -> PROPOSER;
            case PromisePage _, Preempted _, AcceptRefused _, Accepted _, Trimmed _, AcceptorBeacon _ -> ACCEPTOR;
            case LearnerRegistered _, TrimState _, Form _, FormReply _, ReadAnswer _ -> ACCEPTOR;
            case ResendRequest _, RegisterLearner _, DeregisterLearner _, Repropose _, ReadQuestion _ -> ANY_LEARNER;
            case Report _, TrimRequest _, Located _, KeyLocated _ -> CONFIGURED_LEARNER;
            case Submit _, Locate _, LocateKey _ -> CLIENT;
            case Challenge _, ChallengeResponse _ -> ANY_NODE;
            case MembershipUpdate _ -> ANY_MEMBER;
        };
    }

    /** Returns whether a node of a type may send a message of this routing. */
    public boolean maySend(NodeType type) {
        return switch (this) {
            case CONFIGURED_LEARNER -> type != NodeType.CLIENT && type.hosts(RoleType.LEARNER);
            case ANY_NODE -> true;
            case ANY_MEMBER -> type != NodeType.CLIENT;
            default -> sender != null && type.hosts(sender);
        };
    }

    /** Returns whether a message is for a role. A client also takes what is for learners: it contains one. */
    public static boolean isFor(RoleType role, Message message) {
        return switch (role) {
            case ACCEPTOR -> message instanceof AcceptorMessage;
            case PROPOSER -> message instanceof ProposerMessage;
            case LEARNER -> message instanceof LearnerMessage;
            case CLIENT -> message instanceof LearnerMessage || message instanceof ClientMessage;
        };
    }
}
