package io.synod.node.policy.ownership;

import io.synod.learner.session.ConsumerState;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.ConsumerCommand;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.protocol.stream.StreamLimits;
import io.synod.role.Deterministic;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The calls by which a process gets, keeps and gives up a consumer (rules W1, W3, W5 and W6). */
@Deterministic
public final class OwnerCalls {

    private OwnerCalls() {}

    /**
     * Gives the consumer to an owner, unless another owner's lease lasts or a reset is under way. The present owner
     * gets its epoch again, unless it asks for another length of the lease.
     *
     * @param call a random number
     */
    public static ConsumerCall claim(String name, int leaseMillis, long call) {
        return (seen, hasWritten) -> {
            ConsumerState state = seen.state();
            ConsumerState.Owner owner = state.owner();
            boolean isHolder = owner != null && owner.name().equals(name);
            if (owner != null && !isHolder && seen.isLeased()) {
                return seen.refusal(Refusal.OWNED, "is owned by " + owner.name());
            }
            // The holder of the lease is let through, because a client whose claim is refused releases nothing.
            if (seen.awaitsReset() && !isHolder) {
                return seen.refusal(Refusal.OWNED, "is being reset");
            }
            if (seen.lacksRoom()) {
                return seen.noRoom();
            }
            if (owner != null && isHolder && state.isOwnedAt(owner.epoch())) {
                if (!lacksFence(state) && owner.leaseMillis() == leaseMillis) {
                    return hasWritten ? new ConsumerCall.Done()
                            : seen.command(new ConsumerCommand.Renew(state.epoch(), state.fault()));
                }
                // Only the call that has raised an epoch sets its fence. A second such move might come after the
                // owner's release, and would make the ended epoch valid again.
                if (owner.call() == call) {
                    return seen.fenceBy(state.epoch());
                }
                // A claim and its repeat would otherwise end each other's epochs until one of them runs out of time.
                if (hasWritten) {
                    return seen.refusal(Refusal.OWNED, "is being claimed by another call of " + name);
                }
            }
            return seen.command(new ConsumerCommand.Claim(state.revision(), name, leaseMillis, call));
        };
    }

    private static boolean lacksFence(ConsumerState state) {
        return state.fence() != state.epoch();
    }

    /** Begins the lease anew. That also succeeds after the lease's end, as long as nobody has taken the consumer. */
    public static ConsumerCall renew(long epoch, @Nullable ConsumerFault fault) {
        return ofOwner(epoch, new ConsumerCommand.Renew(epoch, fault));
    }

    /** Returns whether a renewal would change nothing but the time of a lease that still lasts (rule W8). */
    public static boolean isRoutine(ConsumerCall.Seen seen, long epoch, @Nullable ConsumerFault fault) {
        return seen.isLeased() && seen.state().isOwnedAt(epoch) && Objects.equals(fault, seen.state().fault());
    }

    /** Parks a value, or records that another attempt at a parked value has failed. */
    public static ConsumerCall park(long epoch, ConsumerFault fault) {
        ConsumerCall parking = ofOwner(epoch, new ConsumerCommand.Park(epoch, fault));
        return (seen, hasWritten) -> {
            ConsumerCall.Step step = parking.next(seen, hasWritten);
            return step instanceof ConsumerCall.Done && !seen.state().hasParked(fault.position())
                    ? seen.refusal(Refusal.CONFLICT, "can park no more values; a consumer may have "
                            + StreamLimits.PARKED_A_CONSUMER_MAX + ", and a log " + StreamLimits.PARKED_MAX)
                    : step;
        };
    }

    /** Forgets a parked value that is handled now, or is erased. */
    public static ConsumerCall unpark(long epoch, LogPosition position) {
        return ofOwner(epoch, new ConsumerCommand.Unpark(epoch, position));
    }

    private static ConsumerCall ofOwner(long epoch, ConsumerCommand.Change change) {
        return (seen, hasWritten) -> {
            if (!seen.state().isOwnedAt(epoch)) {
                return seen.refusal(Refusal.FENCED, "is not owned at the epoch " + epoch + "; claim it again");
            }
            return hasWritten ? new ConsumerCall.Done() : seen.command(change);
        };
    }

    /**
     * Ends an owner's lease, if it has one.
     *
     * @param epoch 0 for any epoch of that owner, after a claim whose answer was lost
     */
    public static ConsumerCall release(String name, long epoch, @Nullable ConsumerFault fault) {
        return (seen, hasWritten) -> {
            ConsumerState state = seen.state();
            ConsumerState.Owner owner = state.owner();
            if (hasWritten || owner == null || !owner.name().equals(name) || epoch != 0 && epoch != owner.epoch()) {
                return new ConsumerCall.Done();
            }
            ConsumerCommand.Change release = new ConsumerCommand.Release(owner.epoch(), fault);
            // Without a position the consumer would vanish, and nobody could see or skip the value that has failed.
            LogPosition position = state.position().isNowhere() && fault != null && state.isOwnedAt(owner.epoch())
                    ? fault.position() : state.position();
            return state.fence() == 0 ? seen.command(release) : seen.command(release, seen.moveTo(position, 0));
        };
    }

    /** Takes the fence off a consumer whose lease or epoch has ended, so that a client without epochs can move it. */
    public static ConsumerCall expire() {
        return (seen, hasWritten) -> {
            ConsumerState state = seen.state();
            if (state.fence() == 0) {
                return new ConsumerCall.Done();
            }
            if (!state.isOwnedAt(state.epoch())) {
                return seen.fenceBy(0);
            }
            return seen.isLeased() ? new ConsumerCall.Done()
                    : seen.command(new ConsumerCommand.Expire(state.revision()));
        };
    }
}
