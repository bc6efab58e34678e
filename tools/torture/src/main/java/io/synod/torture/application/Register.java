package io.synod.torture.application;

import io.synod.Command;
import io.synod.CommandContext;
import io.synod.Query;
import java.time.Duration;

/**
 * The replicated object of a torture: the register of {@link io.synod.model.ObjectCall}, whose updates also keep one
 * timer running.
 */
public interface Register {

    /**
     * The answer to a call.
     *
     * @param count how many updates have run
     * @param id for a query the last update, and for an update the update before it
     * @param timersSet how many timers were set; a timer is set only when all timers before it have fired
     */
    record State(long count, String id, long timersSet, long timersFired) {}

    @Command
    State update(String id);

    @Command
    void fire();

    @Query
    State state();

    /** A copy of the register. */
    final class InMemory implements Register {

        private static final long TIMER_MILLIS = 1_500;

        private long count;
        private String last = "";
        private long timersSet;
        private long timersFired;

        @Override
        public State update(String id) {
            String replaced = last;
            last = id;
            count++;
            if (timersSet == timersFired && CommandContext.hasTime()) {
                timersSet++;
                CommandContext.setTimer("timer", Duration.ofMillis(TIMER_MILLIS), Register.class, Register::fire);
            }
            return new State(count, replaced, timersSet, timersFired);
        }

        @Override
        public void fire() {
            timersFired++;
        }

        @Override
        public State state() {
            return new State(count, last, timersSet, timersFired);
        }
    }
}
