package io.synod.internal.read.learner;

/** What a state machine needs to know of a {@link LearnerException}. */
public record LearnerFault(Kind kind, String reason) {

    /** What a status of HTTP or a close code means to a caller. */
    public enum Kind {
        /** No learner has a range of the log, so asking on is in vain. */
        LOST,
        /** This learner does not retain the position. */
        GONE,
        /** The learner's state forbids the call. For a read, its position is of another log. */
        CONFLICT,
        /** The host has no such call, for example because it is no learner. */
        UNSUPPORTED,
        FENCED, DAMAGED, PAUSED, WRONG_REQUEST, NO_TOKEN, FORBIDDEN, BUSY, UNAVAILABLE, OTHER
    }
}
