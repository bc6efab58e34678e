package io.synod.node.reading.subscription;

import io.synod.node.access.TokenWatch;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import java.util.Locale;

/**
 * Why a subscription ended.
 *
 * @param kind the kind
 * @param reason what is said to the client, at most {@link #REASON_CHARS_MAX} characters
 */
public record SubscriptionEnd(Kind kind, String reason) {

    /** A reason has 123 bytes at most (RFC 6455, 5.5). */
    private static final int REASON_CHARS_MAX = 120;

    /** Each has its close code, which {@code docs/build/applications.md} lists. */
    public enum Kind {
        /** The client closed the connection, or lost it. */
        DISCONNECTED(1_000, ""),
        /** The service ends. */
        SERVICE_STOPS(1_001, "this learner stops; connect again, or to another"),
        /** The client sent something else than control frames. */
        PROTOCOL_ERROR(1_003, "nothing is to be sent here"),
        /** A defect of the learner, which its log tells of. */
        FAILED(1_011, "the learner failed here; its log says why"),
        /** There are as many subscribers as there may be, or there is no memory for another. */
        OVERLOADED(1_013, "too many subscribers (paxos.learner.subscribers-max)"),
        /** The learner delivers nothing for now, because it is cut off from the cluster or its disk lacks room. */
        PAUSED(1_013, "nothing is delivered here for now"),
        /** The token has expired, or was withdrawn or changed. */
        TOKEN_ENDED(TokenWatch.CLOSE_CODE, TokenWatch.REASON),
        /** It neither took what was sent nor answered a ping. */
        SILENT(4_408, "silent for longer than paxos.learner.subscriber-silence-max"),
        /** The position is one of another log, which was not known when the connection was made. */
        OTHER_LOG(4_409, "other log"),
        /** The position, or what follows it, is not retained any more. */
        GONE(4_410, "gone"),
        /** The consumer's epoch that the subscription carries has ended. */
        FENCED(4_412, "the epoch of the consumer has ended; claim it again"),
        /** What stands at the position, or follows it, cannot be read here any more. */
        DAMAGED(4_500, "damaged"),
        /** The learner delivers no more. */
        LEARNER_STOPPED(4_503, "learner stopped");

        private final int code;
        private final String reason;

        Kind(int code, String reason) {
            this.code = code;
            this.reason = reason;
        }

        /** The close code of the WebSocket. */
        public int code() {
            return code;
        }

        public SubscriptionEnd end() {
            return end(reason);
        }

        SubscriptionEnd end(String why) {
            return new SubscriptionEnd(this,
                    why.length() <= REASON_CHARS_MAX ? why : why.substring(0, REASON_CHARS_MAX));
        }

        /** As metrics name it. */
        public String tag() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A read was refused for good if it is fenced, and otherwise only for now. */
    static SubscriptionEnd refused(ProblemException e) {
        return e.type() == ProblemType.FENCED ? Kind.FENCED.end() : Kind.PAUSED.end(String.valueOf(e.getMessage()));
    }

    /** What stood at the position is gone: the client is told where it may begin instead. */
    static SubscriptionEnd gone(PositionGoneException e) {
        Long checkpoint = e.checkpoint();
        Long named = e.namedCheckpoint();
        String without = named == null ? "; no checkpoint" : "; a named checkpoint at " + named;
        return Kind.GONE.end("first retained instance is " + e.firstInstance()
                + (checkpoint == null ? without : "; checkpoint at " + checkpoint));
    }
}
