package io.synod.response;

import io.synod.acceptor.view.RejoinRemedy;
import io.synod.learner.output.TrimOutcome;
import io.synod.protocol.message.AcceptorBeacon;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The members that a problem (RFC 9457) may have. */
@JsonDoc(name = "Problem",
        value = "The members after instance stand only in the types that their descriptions name")
@OmitsNull
public record Problem(ProblemType type, String title, int status, @Nullable String detail,
        @Nullable String instance,
        @JsonDoc("not-submitted: why, such as NO_LEADER") @Nullable String reason,
        @JsonDoc(value = "unknown: the session of the value", optional = true) @Nullable String session,
        @JsonDoc(value = "unknown: its number there", optional = true) @Nullable Long number,
        @JsonDoc("conflict: the log that the positions are of") @Nullable String logId,
        @JsonDoc("conflict: every condition that failed") @Nullable List<Conflict> conflicts,
        @JsonDoc("conflict: true if a move lacks the epoch of its consumer's owner") @Nullable Boolean fenced,
        @JsonDoc("gone, unavailable, damaged: true if another learner may have the part of the log that this one"
                + " lacks") @Nullable Boolean elsewhere,
        @JsonDoc("gone, unavailable: the first instance that this learner retains") @Nullable Long firstInstance,
        @JsonDoc(value = "gone: the instance of the newest checkpoint", optional = true) @Nullable Long checkpoint,
        @JsonDoc("damaged: the instance") @Nullable Long damagedInstance,
        @JsonDoc("damaged: the first instance of the unreadable range") @Nullable Long damagedFrom,
        @JsonDoc("damaged: the instance after that range") @Nullable Long continuesAt,
        @JsonDoc("damaged: true if no learner has that range") @Nullable Boolean lost,
        @JsonDoc("cannot-rejoin: how the acceptor stands") AcceptorBeacon.@Nullable Status acceptorStatus,
        @JsonDoc("cannot-rejoin: what an operator must do") @Nullable RejoinRemedy remedy,
        @JsonDoc("trim-blocked: the learners that do not hold the instance") @Nullable List<Integer> blocking,
        @JsonDoc("trim-blocked, no-quorum: how far each acceptor has trimmed;"
                + " -1 for no answer") @Nullable List<Long> acceptors,
        @JsonDoc("trim-blocked, no-quorum: what each learner holds") @Nullable List<Long> learners,
        @JsonDoc("trim-blocked, no-quorum: the learners that acceptors do not"
                + " wait for") @Nullable List<Integer> excluded,
        @JsonDoc("trim-blocked, no-quorum: the learners that were to be excluded and have not been silent for long"
                + " enough, with the acceptors that say so") @Nullable List<TrimOutcome.NotExcluded> notExcluded) {

    /** A detail has these words if a range is lost. They are fixed, since a close frame has no members. */
    public static final String LOST = "lost at every learner";
}
