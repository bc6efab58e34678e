package io.synod.protocol.codec;

import io.synod.protocol.membership.MembershipBytes;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.AcceptRefused;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.Challenge;
import io.synod.protocol.message.ChallengeResponse;
import io.synod.protocol.message.ClockReading;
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
import io.synod.protocol.message.LogEnded;
import io.synod.protocol.message.MembershipUpdate;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.OwnSessions;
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
import java.util.List;

/** Computes the size in bytes of a message's body. {@link MessageEncoder} writes exactly that many bytes. */
public final class MessageSize {

    static final int BALLOT = 20;
    static final int STORAGE_ID = 16;
    static final int LOG_ID = 8;
    static final int INSTANCE = 8;
    static final int SESSION_ID = 12;

    static final int DIGEST = 16;

    /** The size of a promise page's entry without its value: the instance, the ballot and the length of the value. */
    static final int ACCEPTED_ENTRY_FIXED = INSTANCE + BALLOT + 4;

    static final int PREFIX_HASH = INSTANCE + 8;

    private static final int PROMISE_FIXED = BALLOT + 4 * INSTANCE + LOG_ID + STORAGE_ID + 1 + 4;

    private MessageSize() {}

    /** Returns the length of the message's body in bytes, without the header of its frame. */
    public static int of(Message message) {
        return switch (message) {
            case Prepare unused -> BALLOT + INSTANCE + LOG_ID;
            case PromisePage promise -> promise(promise);
            case Accept accept -> BALLOT + INSTANCE + accept.value().length();
            case Accepted accepted ->
                    BALLOT + INSTANCE + 8 + 1 + (accepted.value() == null ? 0 : accepted.value().length());
            case Preempted unused -> BALLOT + BALLOT + INSTANCE;
            case AcceptRefused unused -> BALLOT + INSTANCE + 1;
            case Trimmed unused -> INSTANCE;
            case OwnSessions own -> 1 + own.sessions().size() * SESSION_ID;
            case ClockReading unused -> Long.BYTES;
            case Heartbeat unused -> LOG_ID + BALLOT + INSTANCE;
            case AcceptorBeacon unused -> STORAGE_ID + LOG_ID + 1 + BALLOT + BALLOT + 8 + 3 * INSTANCE + 8 + 1;
            case RegisterLearner unused -> LOG_ID + INSTANCE + 1;
            case LearnerRegistered unused -> LOG_ID + INSTANCE + INSTANCE + 1;
            case DeregisterLearner unused -> 0;
            case ResendRequest unused -> INSTANCE + INSTANCE + 1;
            case Repropose unused -> INSTANCE + INSTANCE;
            case Report report ->
                    STORAGE_ID + LOG_ID + INSTANCE + 1 + report.hashes().size() * PREFIX_HASH;
            case TrimRequest request -> LOG_ID + INSTANCE + 8 + 2 + 2 * request.excluded().size();
            case TrimState state ->
                    INSTANCE + INSTANCE + 2 + 2 * state.excluded().size() + 2 + state.held().size() * INSTANCE;
            case Form unused -> STORAGE_ID;
            case FormReply unused -> STORAGE_ID + STORAGE_ID + LOG_ID;
            case Submit submit -> LOG_ID + 8 + submit.entries().length();
            case SubmitRefused unused -> 8 + 1 + 4;
            case LeaderHint unused -> 4;
            case Forward forward -> LOG_ID + 8 + 8 + forward.entries().length();
            case ForwardRefused unused -> 8 + 8 + 1 + 4;
            case Challenge unused -> 8;
            case ChallengeResponse unused -> 8;
            case Locate unused -> LOG_ID + INSTANCE + SESSION_ID + 8;
            case Located unused -> INSTANCE + SESSION_ID + 8 + 4;
            case LocateKey unused -> LOG_ID + INSTANCE + SESSION_ID + 8 + DIGEST;
            case KeyLocated unused -> INSTANCE + SESSION_ID + 8 + INSTANCE + 4 + DIGEST;
            case MembershipUpdate update -> MembershipBytes.of(update.memberships()).length;
            case LogEnded unused -> LOG_ID;
            case ReadQuestion unused -> 8 + LOG_ID;
            case ReadAnswer unused -> 8 + LOG_ID + STORAGE_ID + INSTANCE;
        };
    }

    /** Returns the size in bytes of a promise page without entries, given how many acceptors the page lists. */
    public static int ofEmptyPromise(int acceptors) {
        return PROMISE_FIXED + acceptors * STORAGE_ID;
    }

    /** Returns how many bytes an entry adds to a promise page, so that pages can be sized to fit a datagram. */
    public static int ofEntry(AcceptedEntry entry) {
        return ACCEPTED_ENTRY_FIXED + entry.value().length();
    }

    private static int promise(PromisePage promise) {
        int bytes = ofEmptyPromise(promise.storageIds().size());
        List<AcceptedEntry> entries = promise.entries();
        for (int i = 0; i < entries.size(); i++) {
            bytes = Math.addExact(bytes, ofEntry(entries.get(i)));
        }
        return bytes;
    }
}
