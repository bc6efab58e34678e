package io.synod.read;

import io.synod.protocol.LogPosition;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Where a read ends: with an instance, or with a time. The end itself is included.
 *
 * @param instance the last instance; {@link Long#MAX_VALUE} for no such end
 * @param millis the last time of the log, in milliseconds since 1970; {@link Long#MAX_VALUE} for no such end
 */
public record ReadEnd(long instance, long millis) {

    /** Describes what {@link #parse} reads. */
    public static final String ALLOWED =
            "an instance from 1, or a time such as 2026-12-24T18:00:00Z, or a date such as 2026-12-24";

    public static final ReadEnd NONE = new ReadEnd(Long.MAX_VALUE, Long.MAX_VALUE);

    /** Returns the end that a text names; null if it names none. A date ends with that whole day, in UTC. */
    public static @Nullable ReadEnd parse(String text) {
        return switch (ReadStart.parse(text)) {
            case ReadStart.At at when !text.contains(":") -> new ReadEnd(at.position().instance(), Long.MAX_VALUE);
            case ReadStart.Since(long since) ->
                    new ReadEnd(Long.MAX_VALUE,
                            ReadStart.isDate(text) ? since + Duration.ofDays(1).toMillis() - 1 : since);
            case null, default -> null;
        };
    }

    public boolean isTime() {
        return millis != Long.MAX_VALUE;
    }

    /** Returns whether a read that begins somewhere would end before that. */
    public boolean isBefore(@Nullable ReadStart start) {
        return start instanceof ReadStart.Since(long since) && since > millis
                || start instanceof ReadStart.At(LogPosition position) && position.instance() > instance;
    }

    /** @param ofInstance the instance's time in milliseconds since 1970; 0 if it has none */
    public boolean isBefore(long other, long ofInstance) {
        return other > instance || ofInstance > millis;
    }
}
