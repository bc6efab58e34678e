package io.synod.internal.aggregate;

import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.role.Deterministic;

/**
 * The state of a stream before a position. Only a command that has borrowed the state's object changes it.
 *
 * @param checked the state reflects all erasures before this instance; 0 if that is not known
 * @param checkedNanos it reflects all erasures that were delivered anywhere before this time
 * @param currentNanos it reflects all values that were delivered anywhere before this time
 * @param keys all states that continue one load share them, under the guard of their machine
 * @param hasErased whether the stream may have erased events, whose keys are missing
 */
@Deterministic
public record KeptState<S>(S state, LogId log, LogPosition next, long checked, long checkedNanos, long currentNanos,
        WrittenKeys keys, boolean hasErased) {

    /** Returns where a read must begin to meet every value and every erasure that the state may lack. */
    public LogPosition readFrom() {
        return outrunsCheck() ? LogPosition.atStartOf(checked) : next;
    }

    /** Returns this state as one that no read continues. */
    KeptState<S> unchecked() {
        return new KeptState<>(state, log, next, 0, checkedNanos, currentNanos, keys, hasErased);
    }

    private boolean outrunsCheck() {
        return checked <= next.instance();
    }

    boolean mayMissErasureBefore(long nanos) {
        return checkedNanos - nanos <= 0;
    }

    boolean mayMissValueBefore(long nanos) {
        return currentNanos - nanos <= 0;
    }

    /** Returns this state, checked as far as a gap shows that no erasure has followed it. */
    KeptState<S> checkedBy(ErasureGap gap) {
        return gap.log().equals(log) && gap.from() <= checked && gap.askedNanos() - checkedNanos > 0
                ? new KeptState<>(state, log, next, Math.max(checked, gap.end()), gap.askedNanos(), currentNanos,
                        keys, hasErased)
                : this;
    }
}
