package io.synod.health;

/**
 * A service's answer to {@code GET /actuator/paxos}. The caller supplies the JSON parser, because this module has none. A service of
 * an earlier build lacks some fields, so a missing field is not an error.
 */
@FunctionalInterface
public interface ServiceView {

    /** The view of a service that did not answer. */
    ServiceView NONE = pointer -> "";

    /**
     * Returns a string, number or boolean as text; empty if the view has none at that place.
     *
     * @param pointer the place as a JSON pointer (RFC 6901), such as {@code /roles/acceptor/status}
     */
    String text(String pointer);

    /** Returns a whole number; {@code otherwise} if the view has none at that place. */
    default long number(String pointer, long otherwise) {
        try {
            return Long.parseLong(text(pointer));
        } catch (NumberFormatException ignored) {
            return otherwise;
        }
    }

    /** Returns whether the view has {@code true} at that place. */
    default boolean flag(String pointer) {
        return text(pointer).equals("true");
    }
}
