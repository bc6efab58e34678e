package io.synod.torture.client;

import java.io.IOException;
import java.util.Arrays;
import tools.jackson.databind.JsonNode;

/** A client has raised an error. Any other {@link IOException} of a call means that the driver gave no answer. */
public final class ClientError extends IOException {

    /** The errors that both clients have. */
    public enum Type {
        CONFLICT,
        LOG_GONE,
        OTHER_LOG,
        NOT_SUBMITTED,
        UNKNOWN_OUTCOME,
        UNAVAILABLE,
        AUTH,
        INVALID_REQUEST,
        DECODE,
        /** The error is none of those that a client promises. */
        UNTYPED
    }

    private static final long serialVersionUID = 1L;

    private final Type type;

    /** @param told has the fields {@code error} and {@code message} */
    ClientError(JsonNode told) {
        super(told.path("error").asString() + ": " + told.path("message").asString());
        String name = told.path("error").asString();
        this.type = Arrays.stream(Type.values()).filter(known -> known.name().replace("_", "").equalsIgnoreCase(name))
                .findFirst().orElse(Type.UNTYPED);
    }

    public Type type() {
        return type;
    }
}
