package io.synod.torture.operator;

/** A procedure has ended, and has kept less of the log than the manual promises. */
public final class Breach extends RuntimeException {

    private static final long serialVersionUID = 1L;

    Breach(String message) {
        super(message);
    }
}
