package io.synod;

import io.synod.internal.Failure;
import io.synod.internal.replicate.CommandScope;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * What the code of a replicated object may ask and do beside its arguments. Every copy gets the same answers at the same command.
 * Each method throws {@link IllegalStateException} on a thread on which no copy runs that code.
 *
 * <pre>{@code
 * public void hold(String seat, String user) {
 *     holds.put(seat, user);
 *     CommandContext.setTimer(seat, Duration.ofMinutes(10), Seats.class, seats -> seats.release(seat));
 * }
 * }</pre>
 */
public final class CommandContext {

    private CommandContext() {}

    private static CommandScope scope() {
        CommandScope scope = CommandScope.current();
        if (scope == null) {
            throw new IllegalStateException(
                    "no copy runs a command on this thread; in a test, call the object through LocalCopy or a test cluster");
        }
        return scope;
    }

    /**
     * Returns the log's time at this command, in whole milliseconds; in a query, that at the object's last command or timer. It falls
     * only when a majority of the acceptors' clocks are set back by more than a minute.
     *
     * @throws IllegalStateException if the log has never had a time, as at protocol level 2
     */
    public static Instant now() {
        return Instant.ofEpochMilli(scope().millis());
    }

    /** Returns whether {@link #now} and {@link #setTimer} work. */
    public static boolean hasTime() {
        return scope().hasTime();
    }

    /**
     * Returns whether the command was in the log before this copy started. This answer alone differs between copies, so neither the state
     * nor a result may depend on it. It serves what a process does beside the state, such as logging and counting.
     */
    public static boolean isReplay() {
        return scope().isReplay();
    }

    /** Returns the number of the active {@link Version}. Code must behave as that version does, as long as its own number is higher. */
    public static int activeVersion() {
        return scope().activeVersion();
    }

    /**
     * Has a command run once at every copy, when the log's time has passed a delay. It runs before the first later command, or within
     * about 100 ms if a copy is running. Timers are part of the state. Only a command or a migration may set one.
     *
     * @param key names the timer; one that has the same key is replaced
     * @param delay at most 365,000 days; one below a millisecond counts as a millisecond
     * @param type the object's interface
     * @param command calls one command of the object that it is given. Its arguments are stored now
     */
    public static <T> void setTimer(String key, Duration delay, Class<T> type, Consumer<T> command) {
        try {
            scope().setTimer(key, delay, type, command);
        } catch (Failure e) {
            throw SynodException.of(e);
        }
    }

    /** Cancels a timer, and returns whether it was set. Only a command or a migration may do so. */
    public static boolean cancelTimer(String key) {
        return scope().cancelTimer(key);
    }

    /**
     * Gives a copy of an event to the {@linkplain Replicated#listen listeners} of every copy, after this command. Only a command or a
     * migration may emit one.
     *
     * @param event of a class that can be stored and has no type parameters, such as a record
     * @throws IllegalArgumentException if the event cannot be stored
     */
    public static void emit(Object event) {
        scope().emit(event);
    }
}
