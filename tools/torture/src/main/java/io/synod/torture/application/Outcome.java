package io.synod.torture.application;

import io.synod.model.Place;
import org.jspecify.annotations.Nullable;

/**
 * What a caller was told about one write.
 *
 * @param log the log that an acknowledgement names; null if it names none
 * @param place where the first value of an acknowledged write is
 * @param why what the product said, unless the write was acknowledged
 */
public record Outcome(Kind kind, @Nullable String log, Place place, String why) {

    /** The kinds of answers, which are the same for every workload. */
    public enum Kind {
        ACKNOWLEDGED,
        /** A condition has failed, and nothing was written. */
        CONFLICT,
        /** The call had no effect, and never will. */
        REFUSED,
        /** The call had no effect, because its position is not retained or belongs to another log. */
        GONE,
        /** The call may have had its effect. */
        UNKNOWN,
        /** No fault of the cluster explains this answer. */
        WRONG
    }

    public static Outcome acknowledged(@Nullable String log, Place place) {
        return new Outcome(Kind.ACKNOWLEDGED, log, place, "");
    }

    public static Outcome failed(Kind kind, String why) {
        return new Outcome(kind, null, Place.FIRST, why);
    }
}
