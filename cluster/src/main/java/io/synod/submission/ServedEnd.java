package io.synod.submission;

import io.synod.protocol.LogId;
import io.synod.role.Deterministic;

/**
 * How far the reads of a client's callers have come: a learner has served {@code log} before the instance {@code next}
 * (rule T13). That says nothing about whether the log is still the cluster's.
 */
@Deterministic
public record ServedEnd(LogId log, long next) {

    /** The end before the first read. */
    public static final ServedEnd NONE = new ServedEnd(LogId.UNKNOWN, 0);

    /** Returns the end after another read, which a lagging learner may have served. */
    public ServedEnd then(ServedEnd read) {
        return log.equals(read.log) && next >= read.next ? this : read;
    }
}
