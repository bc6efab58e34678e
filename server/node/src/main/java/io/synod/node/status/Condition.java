package io.synod.node.status;

/**
 * Says whether a checked condition holds, and describes it.
 *
 * @param ok whether the condition holds
 * @param text describes the situation for people
 */
public record Condition(boolean ok, String text) {

    public static Condition ok(String text) {
        return new Condition(true, text);
    }

    public static Condition notOk(String text) {
        return new Condition(false, text);
    }
}
