package io.synod.node.policy.catchup;

import io.synod.learner.view.CatchUpProgress;
import io.synod.role.Deterministic;
import java.util.concurrent.TimeUnit;

/** Says how a transfer goes on after the learner was handed a part of a peer's log. */
@Deterministic
public enum PartVerdict {
    /** The learner has the whole part, so the next part may follow. */
    TAKEN,
    /** The learner has no room. It is handed the same part again after {@link #ROOM_WAIT_NANOS}. */
    AGAIN,
    /** The part is of another log, or differs from what acceptors have decided. The transfer ends. */
    WRONG,
    /** The learner needs an instance before the part. The transfer ends. */
    TOO_LATE;

    /** How long a transfer waits for the learner to have room. */
    public static final long ROOM_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /**
     * Judges the learner's answer to a part.
     *
     * @param first the first instance of the part
     * @param count how many instances the part has
     */
    public static PartVerdict of(CatchUpProgress learned, long first, int count) {
        if (!learned.accepted()) {
            return WRONG;
        }
        if (learned.next() >= first + count) {
            return TAKEN;
        }
        return learned.hasRoom() && learned.next() < first ? TOO_LATE : AGAIN;
    }
}
