package io.synod.internal.read.learner;

import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import java.util.List;

/**
 * What the library needs of a learner's answer about a consumer. An absent position is {@link LogPosition#NOWHERE}.
 *
 * @param leaseMillis the length of the owner's lease; 0 if nobody owns the consumer
 * @param due the parked values that an operator wants tried again
 */
public record ConsumerView(LogId log, LogPosition position, int leaseMillis, long epoch, long generation,
        LogPosition origin, LogPosition skipped, List<LogPosition> parked, List<LogPosition> due) {}
