package io.synod.role;

/**
 * Checks the rules that must always hold. The checks are never switched off, and a failed check throws before the
 * pending messages and writes are carried out.
 */
public final class Invariant {

    /** Thrown when a rule is broken. The node must then stop. */
    public static final class Violation extends IllegalStateException {

        Violation(String message) {
            super(message);
        }
    }

    private Invariant() {}

    /**
     * Throws if a rule does not hold.
     *
     * @param holds the condition that must be true
     * @param rule the rule's id in {@code docs/protocol.md}, such as {@code S1}
     * @param message a format for {@link String#format}, which is filled in with {@code arguments}
     */
    public static void check(boolean holds, String rule, String message, Object... arguments) {
        if (!holds) {
            throw new Violation("rule " + rule + " is broken: " + String.format(message, arguments));
        }
    }
}
