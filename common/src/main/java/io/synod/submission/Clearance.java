package io.synod.submission;

import io.synod.protocol.LogId;
import io.synod.role.Deterministic;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link SubmissionMachine} knows about the use of streams, and so need not ask the learners. The object is
 * immutable, so that a caller on any thread can see whether it has to wait for the machine.
 */
@Deterministic
public final class Clearance {

    private final SubmissionRules rules;
    /**
     * The log for which learners have confirmed that it supports streams; null before the first confirmation. It is
     * {@link LogId#UNKNOWN} if the confirmation came before the client knew its log's id.
     */
    private final @Nullable LogId confirmed;
    private final boolean hasDecided;
    private final long decidedNanos;

    Clearance(SubmissionRules rules) {
        this(rules, null, false, 0);
    }

    private Clearance(SubmissionRules rules, @Nullable LogId confirmed, boolean hasDecided, long decidedNanos) {
        this.rules = rules;
        this.confirmed = confirmed;
        this.hasDecided = hasDecided;
        this.decidedNanos = decidedNanos;
    }

    /**
     * Returns whether labeled values or an append may be submitted without a call of {@link SubmissionMachine#clear}.
     *
     * @param named the log that the append's positions belong to; {@link LogId#UNKNOWN} if the caller names no log
     * @param present the log that the client's node is in
     */
    public boolean covers(LogId named, LogId present, long nowNanos) {
        return hasStreams(present) && trustsPositions(named, present, nowNanos);
    }

    boolean hasStreams(LogId present) {
        return confirmed != null && rules.stillHasStreams(confirmed, present);
    }

    boolean trustsPositions(LogId named, LogId present, long nowNanos) {
        return !named.isKnown()
                || rules.trustsPositions(named, present, hasDecided ? nowNanos - decidedNanos : Long.MAX_VALUE);
    }

    Clearance withStreamsIn(LogId log) {
        return new Clearance(rules, log, hasDecided, decidedNanos);
    }

    /** Ties a confirmation that came before the client knew its log's id to the present log. */
    Clearance withPresentLog(LogId present) {
        return confirmed != null && !confirmed.isKnown() && present.isKnown() ? withStreamsIn(present) : this;
    }

    Clearance withAppendDecidedAt(long nowNanos) {
        return new Clearance(rules, confirmed, true, nowNanos);
    }
}
