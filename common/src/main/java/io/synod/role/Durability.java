package io.synod.role;

import io.synod.protocol.message.Accept;
import io.synod.protocol.message.AcceptRefused;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.Challenge;
import io.synod.protocol.message.ChallengeResponse;
import io.synod.protocol.message.DeregisterLearner;
import io.synod.protocol.message.Form;
import io.synod.protocol.message.FormReply;
import io.synod.protocol.message.Forward;
import io.synod.protocol.message.ForwardRefused;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.KeyLocated;
import io.synod.protocol.message.LeaderHint;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Locate;
import io.synod.protocol.message.LocateKey;
import io.synod.protocol.message.Located;
import io.synod.protocol.message.MembershipUpdate;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.Preempted;
import io.synod.protocol.message.Prepare;
import io.synod.protocol.message.PromisePage;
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

/** Whether a message may leave before what was written is durable. This is the one place that decides it (rule S2). */
public enum Durability {
    NOW,
    AFTER_COMMIT;

    /** Returns when a message may leave, by its type. */
    public static Durability of(Message message) {
        return switch (message) {
            // These state what an acceptor promised, accepted, noted or dropped, or what a learner has stored. Receivers rely
            // on it for good, so it must survive a crash of the sender, even if this very message caused no write.
            case PromisePage _, Accepted _, FormReply _, Trimmed _, TrimState _, Report _ -> AFTER_COMMIT;
            // Others rely on the storage id of a form, and a registration states what was delivered.
            case Form _, RegisterLearner _ -> AFTER_COMMIT;
            // Hints: nothing unsafe follows if the state they describe is lost. A beacon that names a ballot promised
            // only in memory may cost a proposer a round, never a decision.
            case AcceptorBeacon _, Preempted _, AcceptRefused _, LearnerRegistered _, Heartbeat _, LeaderHint _ -> NOW;
            // The position of a value in a decided instance follows from the log, whoever states it.
            case Locate _, Located _, LocateKey _, KeyLocated _ -> NOW;
            // These state nothing durable.
            case Prepare _, Accept _, ResendRequest _, Repropose _, DeregisterLearner _, TrimRequest _ -> NOW;
            case Submit _, SubmitRefused _, Forward _, ForwardRefused _, Challenge _, ChallengeResponse _ -> NOW;
            // A read question asks for what was accepted and synced before: whatever anybody counted had been.
            case ReadQuestion _, ReadAnswer _ -> NOW;
            // No role sends this.
            case MembershipUpdate _ -> NOW;
        };
    }
}
