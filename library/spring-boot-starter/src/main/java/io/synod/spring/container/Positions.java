package io.synod.spring.container;

import io.synod.LogReader;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.SynodException;
import io.synod.protocol.LogPosition;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Compares positions, and searches between them. Null stands for the earliest value. */
public final class Positions {

    /** A reader waits for a minute before it says that no learner has a position. */
    public static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(90);

    private static final Duration POLL = Duration.ofMillis(20);

    private Positions() {}

    /** Compares only the numbers, because a recovered log continues the numbers of the former log under a new id. */
    public static boolean isBefore(@Nullable Position one, @Nullable Position other) {
        return other != null && (one == null || placeOf(one).isBefore(placeOf(other)));
    }

    static LogPosition placeOf(Position position) {
        return new LogPosition(position.instance(), position.index());
    }

    /**
     * Returns a reader's next value, or null once the reader has reached a position without finding one.
     *
     * @throws SynodException if the reader has not found that out in time
     */
    public static @Nullable StreamEntry<byte[]> first(LogReader<byte[]> reader, Position end, Duration timeout)
            throws InterruptedException {
        long begun = System.nanoTime();
        do {
            StreamEntry<byte[]> entry = reader.pollEntry(POLL);
            if (entry != null) {
                return entry;
            }
            if (!isBefore(reader.position(), end)) {
                return null;
            }
        } while (System.nanoTime() - begun < timeout.toNanos());
        throw new SynodException("no learner has served the log up to " + end);
    }
}
