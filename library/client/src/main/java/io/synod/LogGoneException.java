package io.synod;

/** What stood at the position cannot be read any more: it is not retained, or the log is another one by now. */
public final class LogGoneException extends SynodException {

    private static final long serialVersionUID = 1L;

    /** @param message one line for people */
    public LogGoneException(String message) {
        super(message);
    }
}
