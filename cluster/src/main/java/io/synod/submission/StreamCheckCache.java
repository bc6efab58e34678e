package io.synod.submission;

import io.synod.protocol.LogId;
import io.synod.role.Deterministic;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link SubmissionMachine} knows about the positions of its log, and so need not ask the learners. The object
 * is immutable, so that a caller on any thread can see whether it has to wait for the machine.
 */
@Deterministic
public final class StreamCheckCache {

    private final SubmissionRules rules;
    private final boolean hasDecided;
    private final long decidedNanos;
    /** The client has seen that {@link #seenIn} is decided before this instance; 0 if it has seen nothing. */
    private final long seenUpTo;
    private final LogId seenIn;

    StreamCheckCache(SubmissionRules rules) {
        this(rules, false, 0, LogId.UNKNOWN, 0);
    }

    private StreamCheckCache(SubmissionRules rules, boolean hasDecided, long decidedNanos, LogId seenIn,
            long seenUpTo) {
        this.rules = rules;
        this.hasDecided = hasDecided;
        this.decidedNanos = decidedNanos;
        this.seenIn = seenIn;
        this.seenUpTo = seenUpTo;
    }

    /**
     * Returns what a call of {@link SubmissionMachine#validate} would: the log that an append may reach, which is
     * {@link LogId#UNKNOWN} if any will do. Returns null if a learner must say (rules T11, T13).
     *
     * @param present the log that the client's node is in
     */
    public @Nullable LogId logFor(EncodedAppend append, LogId present, ServedEnd read, long nowNanos) {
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

    StreamCheckCache withAppendDecidedAt(long nowNanos) {
        return new StreamCheckCache(rules, true, nowNanos, seenIn, seenUpTo);
    }

    StreamCheckCache withSeen(LogId log, long next) {
        return new StreamCheckCache(rules, hasDecided, decidedNanos, log, next);
    }
}
