package io.synod.model;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One command of an aggregate whose state is the list of the ids of its stream's values. Such a state names neither a
 * log nor places, and may have values that are yet to be written. Thread-safe.
 */
public final class CommandCall extends Attempt {

    record Decision(List<String> state, @Nullable String firstValue, long made) {}

    record Repeat(@Nullable Place first, long told) {}

    final String stream;
    final @Nullable String key;
    final List<Decision> decisions = new ArrayList<>(1);
    long confirmed = Clock.NEVER;
    @Nullable
    Decision result;
    @Nullable
    Repeat repeat;

    CommandCall(Clock clock, String caller, String stream, @Nullable String key) {
        super(clock, caller);
        this.stream = stream;
        this.key = key;
    }

    /**
     * The command's function was given a state.
     *
     * @param firstValue the id of the first value that it appends to the stream; null for none. Record that write too
     */
    public void decided(List<String> state, @Nullable String firstValue) {
        synchronized (clock) {
            decisions.add(new Decision(List.copyOf(state), firstValue, clock.tick()));
        }
    }

    /** The caller was told that the last decision counts, whether or not that writes anything. */
    public void confirmed() {
        synchronized (clock) {
            if (decisions.isEmpty()) {
                throw new IllegalStateException(this + " has decided nothing");
            }
            confirmed = clock.tick();
        }
    }

    /** The caller got a result that was made of a state, and was told that a value is written on that state. */
    public void returned(List<String> state, String firstValue) {
        synchronized (clock) {
            result = new Decision(List.copyOf(state), firstValue, clock.tick());
        }
    }

    /**
     * The caller was told that another call has written under its key.
     *
     * @param first the place of that write; null if it is said to be erased
     */
    public void repeated(@Nullable Place first) {
        synchronized (clock) {
            repeat = new Repeat(first, clock.tick());
        }
    }

    @Override
    public String toString() {
        return "a command of " + caller + " on " + stream;
    }
}
