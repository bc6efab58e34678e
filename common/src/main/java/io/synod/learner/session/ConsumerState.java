package io.synod.learner.session;

import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.ConsumerFault;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that the log says about one consumer, which need not exist. Immutable.
 *
 * @param position where the consumer reads on; {@link LogPosition#NOWHERE} if it has stored no position
 * @param movedMillis the log's time at the last move; 0 if that is not known
 * @param epoch the highest epoch so far; 0 if nobody has claimed or reset the consumer
 * @param fence the epoch that a move must carry; 0 if a move must carry none
 * @param generation the epoch of the last reset, or one before the first claim
 * @param origin the position at which the generation began; {@link LogPosition#NOWHERE} for the earliest value
 * @param revision rises with each change of the owner, its lease or the epoch
 * @param owner null if nobody has claimed the consumer, or the owner has released it
 * @param failure the last one that an owner has reported
 * @param skipped the last value that an operator has skipped in this generation, or {@link LogPosition#NOWHERE}
 * @param parked the parked values, oldest first
 */
public record ConsumerState(String name, LogPosition position, long movedMillis, long epoch, long fence,
        long generation, LogPosition origin, long revision, @Nullable Owner owner, @Nullable Failure failure,
        LogPosition skipped, List<Parked> parked) {

    /**
     * The holder of a consumer's lease. It keeps the lease after a reset, since it may still be handling a value.
     *
     * @param epoch the epoch that its claim has begun
     * @param call identifies that claim
     * @param renewals how often the lease was renewed in the log
     */
    public record Owner(String name, long epoch, int leaseMillis, long call, long renewals) {}

    /**
     * @param sinceMillis the log's time at the first report of this failure
     * @param isOver whether the consumer has gone on since
     */
    public record Failure(ConsumerFault fault, long sinceMillis, boolean isOver) {}

    /**
     * @param millis the log's time when the value was last parked
     * @param isDue whether an operator has asked for another attempt
     */
    public record Parked(ConsumerFault fault, long millis, boolean isDue) {}

    /** Returns the state of a consumer that the log has never had. */
    public static ConsumerState unknown(String name) {
        return new Ownership(LogPosition.NOWHERE).view(name, 0);
    }

    /** Returns whether the consumer counts against the log's limit, and is listed. */
    public boolean exists() {
        return fence != 0 || !position.isNowhere();
    }

    /** Returns whether an epoch is the present one, and still has its owner. */
    public boolean isOwnedAt(long claimed) {
        return owner != null && owner.epoch == claimed && epoch == claimed;
    }

    /** Returns the fault at which the consumer is stuck; null if it is not stuck. */
    public @Nullable ConsumerFault fault() {
        return failure == null || failure.isOver ? null : failure.fault;
    }

    public boolean hasParked(LogPosition value) {
        return parked.stream().anyMatch(one -> one.fault.position().equals(value));
    }
}
