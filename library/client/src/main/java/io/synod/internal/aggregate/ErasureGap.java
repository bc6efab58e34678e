package io.synod.internal.aggregate;

import io.synod.protocol.LogId;
import io.synod.role.Deterministic;

/**
 * A part of a log in which no erasure lies. One question extends it for all kept states of a client (rule T18).
 *
 * @param from its first instance
 * @param end the instance after its last
 * @param askedNanos the part reaches as far as anything was delivered before this time
 */
@Deterministic
public record ErasureGap(LogId log, long from, long end, long askedNanos) {

    /** Returns the gap that a first question extends. The log before a state's check may have erasures. */
    public static ErasureGap emptyAt(KeptState<?> kept) {
        return new ErasureGap(kept.log(), kept.checked(), kept.checked(), kept.checkedNanos());
    }

    /**
     * Returns the gap after a linearizable read from this gap's end.
     *
     * @param last the last instance that was delivered when the read began
     */
    public ErasureGap after(LogId served, long last, boolean mayPassErasure, long nanos) {
        return new ErasureGap(served, isBrokenBy(served, mayPassErasure) ? last + 1 : from, last + 1, nanos);
    }

    private boolean isBrokenBy(LogId served, boolean mayPassErasure) {
        return mayPassErasure || !served.equals(log);
    }
}
