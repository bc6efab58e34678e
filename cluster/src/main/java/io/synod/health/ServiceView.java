package io.synod.health;

/**
 * A service's answer to {@code GET /actuator/paxos}. The caller supplies the JSON parser, because this module has none.
 * A service that runs an earlier build omits some fields, so a missing field is not an error.
 */
@FunctionalInterface
public interface ServiceView {

    /** The view of a service that did not answer. */
    ServiceView NONE = pointer -> "";

    /**
     * Returns the string, number or boolean at a JSON pointer as text; empty if the view has no such value there.
     *
     * @param pointer a JSON pointer (RFC 6901), such as {@code /roles/acceptor/status}
     */
    String text(String pointer);

    /** Returns the whole number at a JSON pointer; {@code otherwise} if the view has no whole number there. */
    default long number(String pointer, long otherwise) {
        try {
            return Long.parseLong(text(pointer));
        } catch (NumberFormatException ignored) {
            return otherwise;
        }
    }

    /** Returns whether the value at a JSON pointer is {@code true}. */
    default boolean flag(String pointer) {
        return text(pointer).equals("true");
    }
}
