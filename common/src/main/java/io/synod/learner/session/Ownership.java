package io.synod.learner.session;

import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.protocol.stream.StreamLimits;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One consumer's entry in the {@link OwnershipTable}. {@link ConsumerState} describes the fields. */
final class Ownership {

    /** The largest size of an encoded entry without its parked values, and of one parked value, in bytes. */
    static final int PARKED_BYTES_MAX = ConsumerFault.BYTES_MAX + Long.BYTES + 1;
    static final int BYTES_MAX = 7 * Long.BYTES + 3 * LogPosition.BYTES + 2 * Integer.BYTES + 3
            + StreamLimits.NAME_BYTES_MAX + PARKED_BYTES_MAX;

    final TreeMap<LogPosition, ConsumerState.Parked> parked = new TreeMap<>();
    LogPosition position;
    LogPosition origin;
    LogPosition skipped = LogPosition.NOWHERE;
    long epoch;
    long fence;
    long generation;
    long revision;
    ConsumerState.@Nullable Owner owner;
    ConsumerState.@Nullable Failure failure;

    /** The last move forwards that has failed for lack of the epoch. Only its question needs it, and no snapshot. */
    AtomicAppend.@Nullable Move refused;

    /** The last move without an epoch that has failed, whatever else its append had. No snapshot has it. */
    AtomicAppend.@Nullable Move attempted;

    /** Whether a failed move has ended the last epoch. That only delays claims, so no snapshot has it. */
    boolean awaitsReset;

    Ownership(LogPosition position) {
        this.position = position;
        this.origin = position;
    }

    ConsumerState view(String name, long movedMillis) {
        return new ConsumerState(name, position, movedMillis, epoch, fence, generation, origin, revision, owner,
                failure, skipped, List.copyOf(parked.values()));
    }

    boolean isOwnedAt(long claimed) {
        return owner != null && owner.epoch() == claimed && epoch == claimed;
    }

    void setOwner(ConsumerState.@Nullable Owner next) {
        owner = next;
        revision++;
    }

    /** Records that the consumer is stuck, or with null that it is not. */
    void report(@Nullable ConsumerFault fault, long millis) {
        ConsumerState.Failure last = failure;
        if (fault != null) {
            boolean goesOn = last != null && !last.isOver() && last.fault().position().equals(fault.position());
            failure = new ConsumerState.Failure(fault, last != null && goesOn ? last.sinceMillis() : millis, false);
        } else if (last != null) {
            failure = new ConsumerState.Failure(last.fault(), last.sinceMillis(), true);
        }
    }

    void writeTo(ByteBuffer out) {
        position.writeTo(out);
        origin.writeTo(out);
        skipped.writeTo(out);
        out.putLong(epoch).putLong(fence).putLong(generation).putLong(revision).put(flag(owner != null));
        if (owner != null) {
            AtomicAppend.writeName(owner.name(), out).putLong(owner.epoch()).putInt(owner.leaseMillis())
                    .putLong(owner.call()).putLong(owner.renewals());
        }
        out.put(flag(failure != null));
        if (failure != null) {
            failure.fault().writeTo(out).putLong(failure.sinceMillis()).put(flag(failure.isOver()));
        }
        out.putInt(parked.size());
        parked.values().forEach(one -> one.fault().writeTo(out).putLong(one.millis()).put(flag(one.isDue())));
    }

    private static byte flag(boolean isSet) {
        return (byte) (isSet ? 1 : 0);
    }

    static Ownership read(ByteBuffer in) {
        Ownership read = new Ownership(LogPosition.read(in));
        read.origin = LogPosition.read(in);
        read.skipped = LogPosition.read(in);
        read.epoch = in.getLong();
        read.fence = in.getLong();
        read.generation = in.getLong();
        read.revision = in.getLong();
        if (in.get() != 0) {
            read.owner = new ConsumerState.Owner(AtomicAppend.readName(in), in.getLong(), in.getInt(), in.getLong(),
                    in.getLong());
        }
        if (in.get() != 0) {
            read.failure = new ConsumerState.Failure(ConsumerFault.read(in), in.getLong(), in.get() != 0);
        }
        for (int left = in.getInt(); left > 0; left--) {
            ConsumerFault fault = ConsumerFault.read(in);
            read.parked.put(fault.position(), new ConsumerState.Parked(fault, in.getLong(), in.get() != 0));
        }
        return read;
    }
}
