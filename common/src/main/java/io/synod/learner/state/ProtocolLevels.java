package io.synod.learner.state;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.entry.EntryReader;
import io.synod.protocol.entry.LogEntry;

/**
 * The protocol level at which each instance is read (rule M18). The level depends only on the log. So it is the same
 * whether an instance comes from the acceptors, from the learner's store or from a peer. The level never falls. A
 * change of members can raise the level, even if the change is void (its membership never takes effect). Void changes
 * count because a learner that starts from a snapshot cannot tell them from valid ones. Immutable.
 *
 * @param present the level of the instance that was applied last
 * @param next the level that a change of members has announced for later instances; equal to {@code present} if no
 *     higher level was announced
 * @param start the first instance that is read at the level {@code next}
 */
public record ProtocolLevels(int present, int next, long start) {

    /**
     * The level at which a log begins, unless its first batch has a {@link LogEntry.LevelMark}. Stored logs depend on
     * this value, so it must stay the same when a later version supports a higher level.
     */
    public static final ProtocolLevels FIRST = new ProtocolLevels(2, 2, 0);

    /** Returns the level that results from applying the next instance. */
    public ProtocolLevels at(long instance, Bytes batch) {
        ProtocolLevels now = instance >= start ? atLeast(next) : this;
        int marks = instance == 1 ? levelMarks(batch) : 0;
        if (marks > 0) {
            return atLeast(FIRST.present + marks);
        }
        LogEntry.Members change = LogEntry.Members.in(batch);
        return change == null || change.next().level() <= now.next ? now
                : new ProtocolLevels(now.present, change.next().level(), instance + change.distance());
    }

    /**
     * Returns this level raised to at least {@code level}. The caller must know that {@code level} has taken effect.
     */
    public ProtocolLevels atLeast(int level) {
        return level <= present ? this : new ProtocolLevels(level, Math.max(level, next), start);
    }

    /** Returns how many marks follow the genesis entry. Each mark raises the level at which the log begins by one. */
    private static int levelMarks(Bytes first) {
        EntryReader reader = new EntryReader(first, Levels.OWN.highest());
        int marks = 0;
        if (reader.next() instanceof LogEntry.Genesis) {
            while (reader.next() instanceof LogEntry.LevelMark) {
                marks++;
            }
        }
        return marks;
    }
}
