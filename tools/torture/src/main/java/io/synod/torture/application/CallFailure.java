package io.synod.torture.application;

import java.io.IOException;

/** The product has answered a call with an error. Any other {@link IOException} means that no answer came. */
public final class CallFailure extends IOException {

    private static final long serialVersionUID = 1L;

    private final Outcome.Kind kind;

    public CallFailure(Outcome.Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public Outcome.Kind kind() {
        return kind;
    }

    /** Returns this failure as the outcome of a write. */
    public Outcome outcome() {
        return Outcome.failed(kind, String.valueOf(getMessage()));
    }
}
