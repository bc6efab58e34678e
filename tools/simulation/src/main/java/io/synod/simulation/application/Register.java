package io.synod.simulation.application;

import io.synod.Command;
import io.synod.CommandContext;
import io.synod.Migration;
import io.synod.Query;
import io.synod.Version;
import io.synod.model.ObjectCall;
import java.time.Duration;
import java.util.Objects;
import java.util.TreeMap;

/** The replicated object of the simulation: a register in the sense of {@link ObjectCall}, which also has timers. */
interface Register {

    /** A count of updates, and the id of an update. */
    record Content(long count, String id) {}

    /**
     * The event of a timer that has fired.
     *
     * @param dueMillis the log's time from which the timer may fire; 0 if the timer was not set, or has fired before
     */
    record Rung(String id, long dueMillis, long nowMillis) {}

    /** Stores an id, and returns the new count and the id that was replaced. */
    @Command
    Content update(String id);

    /** Sets a timer that runs {@link #ring}. It throws if the command has no time, and so makes the copies compare. */
    @Command
    void remind(String id, long delayMillis);

    @Command
    void ring(String id);

    @Query
    Content content();

    /** Returns how many timers have not fired yet. */
    @Query
    int reminders();

    /** The first version. */
    class First implements Register {
        private final TreeMap<String, Long> dueMillis = new TreeMap<>();
        private String last = "";
        private long count;

        /** Makes the state depend on the times of timers, and on their order among the updates. */
        private long rings;

        @Override
        public Content update(String id) {
            String replaced = last;
            last = id;
            return new Content(++count, replaced);
        }

        @Override
        public void remind(String id, long delayMillis) {
            CommandContext.setTimer(id, Duration.ofMillis(delayMillis), Register.class, register -> register.ring(id));
            dueMillis.put(id, CommandContext.now().toEpochMilli() + delayMillis);
        }

        @Override
        public void ring(String id) {
            long nowMillis = CommandContext.now().toEpochMilli();
            rings = 31 * rings + Objects.hash(id, count, nowMillis);
            CommandContext.emit(new Rung(id, Objects.requireNonNullElse(dueMillis.remove(id), 0L), nowMillis));
        }

        @Override
        public Content content() {
            return new Content(count, last);
        }

        @Override
        public int reminders() {
            return dueMillis.size();
        }
    }

    /** The second version counts in a new field. Its answers are wrong unless its migration has run exactly once. */
    @Version(2)
    final class Second extends First implements Migration {
        private long updates;

        @Override
        public void migrate(int from, int to) {
            updates += super.content().count();
        }

        @Override
        public Content update(String id) {
            updates++;
            return counted(super.update(id));
        }

        @Override
        public Content content() {
            return counted(super.content());
        }

        private Content counted(Content ofFirst) {
            return CommandContext.activeVersion() >= 2 ? new Content(updates, ofFirst.id()) : ofFirst;
        }
    }
}
