package io.synod.learner;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.entry.EntryReader;
import io.synod.protocol.entry.LogEntry;

/**
 * The protocol level by which each instance is read (rule M18). It follows from the log alone, so it is the same where an
 * instance is delivered, replayed from a store or taken from a peer, and it never falls. A change of members that is
 * void raises it too, since a snapshot does not tell which change is void. Immutable.
 *
 * @param present the level of the instance that was applied last
 * @param next the level that the log has named for later instances; {@code present} if it has named none
 * @param start the first instance of {@code next}
 */
record LogLevel(int present, int next, long start) {

    /** What a log begins with, unless its first batch says more. Stored logs fix it, whichever level a build writes. */
    static final LogLevel FIRST = new LogLevel(2, 2, 0);

    /** Returns what holds once the next instance is applied. */
    LogLevel at(long instance, Bytes batch) {
        LogLevel now = instance >= start ? atLeast(next) : this;
        if (instance == 1 && hasLevelMark(batch)) {
            return atLeast(Levels.LINKS);
        }
        LogEntry.Members change = LogEntry.Members.in(batch);
        return change == null || change.next().level() <= now.next ? now
                : new LogLevel(now.present, change.next().level(), instance + change.distance());
    }

    /** Returns the same for who knows from the members that a level has begun. */
    LogLevel atLeast(int level) {
        return level <= present ? this : new LogLevel(level, Math.max(level, next), start);
    }

    private static boolean hasLevelMark(Bytes first) {
        EntryReader reader = new EntryReader(first, Levels.LINKS);
        return reader.next() instanceof LogEntry.Genesis && reader.next() instanceof LogEntry.LevelMark;
    }
}
