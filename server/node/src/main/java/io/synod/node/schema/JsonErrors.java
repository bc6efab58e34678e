package io.synod.node.schema;

import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

/**
 * Tells a caller why its JSON was refused. Jackson's own messages name Jackson's classes and settings, which a caller
 * cannot change. Thread-safe.
 */
public final class JsonErrors {

    private JsonErrors() {}

    /** Returns a clause in lower case, such as "it is cut off". The clause never quotes the input. */
    public static String causeOf(JacksonException refusal) {
        TokenStreamLocation at = refusal.getLocation();
        String place = at == null || at.getLineNr() < 1 ? ""
                : " near line " + at.getLineNr() + ", column " + at.getColumnNr();
        return switch (refusal) {
            case UnexpectedEndOfInputException cutOff -> "it is cut off";
            case StreamConstraintsException limit -> "it is nested too deeply, or a name or value is too long";
            case InputCoercionException range -> "a number is out of range" + place;
            default -> "it has a syntax error or invalid UTF-8" + place;
        };
    }
}
