package io.synod.role;

/** Checks that settings are in range, so that all such errors have the same wording. */
public final class SettingRange {

    private SettingRange() {}

    /**
     * Throws unless a setting lies between two bounds, both included.
     *
     * @param name the name of the record component that holds the setting
     */
    public static void requireBetween(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " must be between " + min + " and " + max + ", not " + value);
        }
    }

    /** Throws unless a setting is at least {@code min}. */
    public static void requireAtLeast(String name, long value, long min) {
        if (value < min) {
            throw new IllegalArgumentException(name + " must be at least " + min + ", not " + value);
        }
    }
}
