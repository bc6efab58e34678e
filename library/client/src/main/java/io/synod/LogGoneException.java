package io.synod;

/**
 * Thrown when the values at a position can no longer be read. Retention has dropped them, or they are lost at every
 * learner, or the position belongs to a log other than the cluster's current log. Also thrown for a decision on
 * streams that have lost a value to retention or to an erasure, unless the program has said what that loss means.
 */
public final class LogGoneException extends SynodException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line message for people to read. */
    public LogGoneException(String message) {
        super(message);
    }

    /** Returns this failure of a read from the beginning, with the name of the call that accepts a cut. */
    LogGoneException suggesting(String call) {
        LogGoneException advised =
                new LogGoneException(getMessage() + ". To go on with the values that retention has left, use " + call);
        advised.initCause(this);
        return advised;
    }
}
