package io.synod.service.client.socket;

/** A frame was not understood; the message says why, and what it must be. */
final class BadFrameException extends Exception {

    BadFrameException(String message) {
        super(message);
    }
}
