package io.synod.acceptor.state;

/**
 * Thrown when an accepted batch cannot be read back from the store. The acceptor must then stop voting, and must not
 * act as if it had accepted nothing in that instance.
 */
public final class UnreadableBatchException extends RuntimeException {

    public UnreadableBatchException(String message) {
        super(message);
    }

    public UnreadableBatchException(String message, Throwable cause) {
        super(message, cause);
    }
}
