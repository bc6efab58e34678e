package io.synod.internal.read.learner;

import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.ConsumerFault;
import org.jspecify.annotations.Nullable;

/**
 * One of the calls under {@code /api/consumers/}, without the consumer's name. A {@code message} is that of the fault's
 * error, or is empty. Learners hold it only in memory (rule W7).
 */
public sealed interface ConsumerAction {

    /** A call that may carry a fault. */
    sealed interface Report extends ConsumerAction {

        @Nullable
        ConsumerFault fault();

        String message();
    }

    /** Asks for the consumer, and changes nothing. */
    record Read() implements ConsumerAction {}

    record Claim(String owner, int leaseMillis) implements ConsumerAction {}

    record Renew(long epoch, @Nullable ConsumerFault fault, String message) implements Report {}

    /** Ends whichever epoch the owner has, since a claim whose answer was lost may have given it another. */
    record Release(String owner, @Nullable ConsumerFault fault, String message) implements Report {}

    record Park(long epoch, ConsumerFault fault, String message) implements Report {}

    record Unpark(long epoch, LogPosition value) implements ConsumerAction {}

    /** @param to {@link LogPosition#NOWHERE} for the earliest value, in which case the log is unknown */
    record Reset(LogId log, LogPosition to) implements ConsumerAction {}

    record Delete() implements ConsumerAction {}
}
