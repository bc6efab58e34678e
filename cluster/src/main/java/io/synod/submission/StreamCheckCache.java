package io.synod.submission;

import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.role.Deterministic;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link SubmissionMachine} knows about the use of streams, and so need not ask the learners. The object is
 * immutable, so that a caller on any thread can see whether it has to wait for the machine.
 */
@Deterministic
public final class StreamCheckCache {

    private final SubmissionRules rules;
    /**
     * The log for which learners have confirmed that it supports streams; null before the first confirmation. It is
     * {@link LogId#UNKNOWN} if the confirmation came before the client knew its log's id.
     */
    private final @Nullable LogId confirmed;
    /** The protocol level of that log when it was confirmed. The level of a log never falls. */
    private final int level;
    private final boolean hasDecided;
    private final long decidedNanos;
    /** The client has seen that {@link #seenIn} is decided before this instance; 0 if it has seen nothing. */
    private final long seenUpTo;
    private final LogId seenIn;

    StreamCheckCache(SubmissionRules rules) {
        this(rules, null, 0, false, 0, LogId.UNKNOWN, 0);
    }

    private StreamCheckCache(SubmissionRules rules, @Nullable LogId confirmed, int level, boolean hasDecided,
            long decidedNanos, LogId seenIn, long seenUpTo) {
        this.rules = rules;
        this.confirmed = confirmed;
        this.level = level;
        this.hasDecided = hasDecided;
        this.decidedNanos = decidedNanos;
        this.seenIn = seenIn;
        this.seenUpTo = seenUpTo;
    }

    /**
     * Returns what a call of {@link SubmissionMachine#validate} would: the log that an append may reach, which is
     * {@link LogId#UNKNOWN} if any will do. Returns null if that call is needed.
     *
     * @param append null for labeled values
     * @param present the log that the client's node is in
     */
    public @Nullable LogId logFor(@Nullable EncodedAppend append, LogId present, ServedEnd read, long nowNanos) {
        return hasStreams(present) ? trustedLog(append, present, read, nowNanos) : null;
    }

    /** Returns whether a repeat under an idempotency key may have another trace. */
    boolean keysIgnoreTraces() {
        return level >= Levels.BOUND;
    }

    boolean hasStreams(LogId present) {
        return confirmed != null && rules.stillHasStreams(confirmed, present);
    }

    /** Returns the log in which an append's positions are valid; null if a learner must say (rules T11, T13). */
    @Nullable
    LogId trustedLog(@Nullable EncodedAppend append, LogId present, ServedEnd read, long nowNanos) {
        if (append == null) {
            return LogId.UNKNOWN;
        }
        if (append.log().isKnown() && !rules.trustsPositions(append.log(), present,
                hasDecided ? nowNanos - decidedNanos : Long.MAX_VALUE)) {
            return null;
        }
        if (append.append().positions().isEmpty()) {
            return append.log();
        }
        long next = Math.max(present.equals(seenIn) ? seenUpTo : 0, rules.readUpTo(read, present));
        return present.isKnown() && rules.hasReached(append.append(), next) ? present : null;
    }

    StreamCheckCache withStreamsIn(LogId log, int itsLevel) {
        return new StreamCheckCache(rules, log, itsLevel, hasDecided, decidedNanos, seenIn, seenUpTo);
    }

    /** Ties a confirmation that came before the client knew its log's id to the present log. */
    StreamCheckCache withPresentLog(LogId present) {
        return confirmed != null && !confirmed.isKnown() && present.isKnown() ? withStreamsIn(present, level) : this;
    }

    StreamCheckCache withAppendDecidedAt(long nowNanos) {
        return new StreamCheckCache(rules, confirmed, level, true, nowNanos, seenIn, seenUpTo);
    }

    StreamCheckCache withSeen(LogId log, long next) {
        return new StreamCheckCache(rules, confirmed, level, hasDecided, decidedNanos, log, next);
    }
}
