package io.synod.response;

import java.util.Locale;

/**
 * Why a member is not well.
 *
 * @param cause the {@linkplain Cause#label label} of the cause. A later version may have further causes
 * @param text completes a sentence that begins with the member's name
 */
public record Sickness(String cause, String text) {

    /** What may be wrong with a member. An earlier cause can explain a later one, so the first one is told. */
    public enum Cause {
        STUCK, PAUSES, DISK, DEAF, MUTE, HALTED, LAG, VOTES, BACKLOG;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public boolean is(Cause other) {
        return cause.equals(other.label());
    }
}
