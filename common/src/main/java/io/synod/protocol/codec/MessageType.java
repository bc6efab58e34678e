package io.synod.protocol.codec;

import io.synod.protocol.Levels;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.AcceptRefused;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.Challenge;
import io.synod.protocol.message.ChallengeResponse;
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
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The types of message, each with its one-byte code on the wire. Within a protocol level, a code is never reused for
 * another type.
 */
public enum MessageType {
    PREPARE(1, Prepare.class),
    PROMISE(2, PromisePage.class),
    ACCEPT(3, Accept.class),
    ACCEPTED(4, Accepted.class),
    PREEMPTED(5, Preempted.class),
    ACCEPT_REFUSED(6, AcceptRefused.class),
    TRIMMED(7, Trimmed.class),
    HEARTBEAT(8, Heartbeat.class),
    ACCEPTOR_BEACON(9, AcceptorBeacon.class),
    REGISTER_LEARNER(10, RegisterLearner.class),
    LEARNER_REGISTERED(11, LearnerRegistered.class),
    DEREGISTER_LEARNER(12, DeregisterLearner.class),
    RESEND_REQUEST(13, ResendRequest.class),
    REPROPOSE(14, Repropose.class),
    REPORT(15, Report.class),
    TRIM_REQUEST(16, TrimRequest.class),
    TRIM_STATE(17, TrimState.class),
    FORM(18, Form.class),
    FORM_REPLY(19, FormReply.class),
    SUBMIT(20, Submit.class),
    SUBMIT_REFUSED(21, SubmitRefused.class),
    LEADER_HINT(22, LeaderHint.class),
    FORWARD(23, Forward.class),
    FORWARD_REFUSED(24, ForwardRefused.class),
    CHALLENGE(25, Challenge.class),
    CHALLENGE_RESPONSE(26, ChallengeResponse.class),
    LOCATE(27, Locate.class),
    LOCATED(28, Located.class),
    OWN_SESSIONS(30, OwnSessions.class),
    CLOCK_READING(31, ClockReading.class),
    LOCATE_KEY(32, LocateKey.class),
    KEY_LOCATED(33, KeyLocated.class),
    MEMBERSHIP(34, MembershipUpdate.class),
    READ_INDEX_REQUEST(35, ReadIndexRequest.class),
    READ_INDEX_RESPONSE(36, ReadIndexResponse.class),
    LOG_ENDED(37, LogEnded.class),
    HAND_OVER(38, HandOver.class),
    LEAVING(39, Leaving.class),
    ERASE_REQUEST(40, EraseRequest.class),
    PURGE_REQUEST(41, PurgeRequest.class),
    PURGED(42, Purged.class),
    ERASURE_QUESTION(43, ErasureQuestion.class),
    ERASURE_ANSWER(44, ErasureAnswer.class),
    RETENTION_REQUEST(45, RetentionRequest.class);

    /** The type code of a frame that holds a fragment of a message instead of a whole message. */
    public static final int FRAGMENT_CODE = 127;

    private static final int RETIRED_FIRST = 29;
    private static final int RETIRED_LAST = 31;

    private static final @Nullable MessageType[] BY_CODE = new @Nullable MessageType[128];
    private static final Map<Class<?>, MessageType> BY_CLASS = new LinkedHashMap<>();

    static {
        for (MessageType type : values()) {
            BY_CODE[type.code] = type;
            BY_CLASS.put(type.messageClass, type);
        }
    }

    private final int code;
    private final Class<? extends Message> messageClass;

    MessageType(int code, Class<? extends Message> messageClass) {
        this.code = code;
        this.messageClass = messageClass;
    }

    public int code() {
        return code;
    }

    public Class<? extends Message> messageClass() {
        return messageClass;
    }

    /** Returns the message type with the given code, or null if there is none. */
    public static @Nullable MessageType ofCode(int code) {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }

    /**
     * Returns whether a message code is retired. Receivers skip such a message and accept the rest of its datagram.
     * Level 3 reuses two of those codes, for {@link OwnSessions} and {@link ClockReading}.
     */
    static boolean isRetired(int code, int level) {
        return code >= RETIRED_FIRST && code <= RETIRED_LAST && (level < Levels.REUSED_CODES || ofCode(code) == null);
    }

    /**
     * Returns whether this message has the same format at every protocol level. Nodes use these messages to find out
     * which level other nodes speak.
     */
    boolean isOfEveryLevel() {
        return this == CHALLENGE || this == CHALLENGE_RESPONSE;
    }

    public static MessageType of(Message message) {
        return Objects.requireNonNull(BY_CLASS.get(message.getClass()));
    }
}
