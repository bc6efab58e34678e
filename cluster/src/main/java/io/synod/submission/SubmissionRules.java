package io.synod.submission;

import io.synod.client.ValueKey;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyFindings;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.role.Deterministic;
import io.synod.submission.outcome.ValueOutcome;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The rules on which the outcomes of submitted values and appends depend. Each rule is a separate method, so that a
 * test can override it and break the rule on purpose. The rules have no state, so any thread may apply them.
 */
@Deterministic
class SubmissionRules {

    /**
     * After an append is decided, the client assumes for this long that the log's id has not changed. A restore from a
     * backup changes the id, but takes longer than this.
     */
    static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(2);

    /**
     * Returns whether a key identifies its value, so that calls with this key may share an outcome. Appends without an
     * idempotency key all have the same stand-in key, and must never share an outcome.
     */
    boolean identifies(ValueKey key) {
        return !key.isStandIn();
    }

    /** Returns whether the second of two values with the same key repeats the first (rule T4). */
    boolean repeats(ValueKey first, ValueKey second) {
        return second.value().repeats(first.value().essence());
    }

    /** Returns the value that a learner's index has under a key; null if the log's table is to judge (rule U6). */
    @Nullable
    KeyOriginal originalOf(ValueKey key, KeyFindings found) {
        return found.originals().get(key.digest());
    }

    /**
     * Returns whether an append with this outcome may be submitted again. After an unknown outcome the append could be
     * delivered twice, and after any other refusal it could reach another log (rules T6, T11).
     */
    boolean mayRetry(ValueOutcome outcome) {
        return outcome instanceof ValueOutcome.Refused refused && refused.reason() == RefusalReason.CONFLICT;
    }

    /** Returns whether a condition is false. Any other condition may be moved to the finding's position (rule T6). */
    boolean hasChanged(AppendFindings.Finding finding) {
        return finding.kind() == AppendFindings.Kind.CHANGED;
    }

    /** Returns whether a learner lacks the part of the log that it would need to judge a condition (rule T6). */
    boolean isGone(AppendFindings.Finding finding) {
        return finding.kind() == AppendFindings.Kind.GONE;
    }

    /**
     * Returns whether an append must be submitted once more before its conflict is reported. Another copy of an append
     * with an idempotency key may have succeeded, and so may have caused the conflict. Learners check the key before
     * the conditions, and would then recognize the copy (rules T4, T7).
     */
    boolean confirmsConflict(boolean hasKey) {
        return hasKey;
    }

    /**
     * Returns whether an append may reach only the log in which its positions are known to be valid. The client can
     * change to another log between a learner's answer and the submission that rests on the answer (rule T11).
     */
    boolean staysInLog(LogId ofPositions) {
        return ofPositions.isKnown();
    }

    /**
     * Returns whether positions of the log {@code named} may be used without asking a learner (rule T11). A restore may
     * have replaced the log without an idle client hearing of it. So the client's log id is trusted only for a short
     * time after an append was decided.
     */
    boolean trustsPositions(LogId named, LogId present, long sinceDecidedNanos) {
        return named.equals(present) && sinceDecidedNanos < FRESH_NANOS;
    }

    /**
     * Returns whether a client that has seen the log up to the instance {@code next} knows that none of an append's
     * positions lies beyond the end. Otherwise a learner must say, because the client may lag behind (rule T13).
     */
    boolean hasReached(AtomicAppend append, long next) {
        return append.positionBeyond(next) == null;
    }

    /**
     * Returns the instance before which reads have shown the present log to be decided; 0 if they show nothing. A
     * former log may have been longer than the present one is (rule T13).
     */
    long readUpTo(ServedEnd read, LogId present) {
        return read.log().equals(present) ? read.next() : 0;
    }
}
