package io.synod.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One claim of a consumer, and all that its caller does under the epoch that it gets. Thread-safe. */
public final class ClaimCall {

    /** A call that has succeeded between two ticks. */
    record Span(long began, long answered) {}

    /** A call of the handler. */
    record Handling(String log, Place place, long tick) {}

    final LockCall lease;
    final List<Span> moves = new ArrayList<>();
    final List<Handling> handlings = new ArrayList<>();
    /** By the place of each value that is handled or parked: the first tick at which it was. */
    final Map<Place, Long> passed = new HashMap<>();
    /** Is 0 if the caller is not told. */
    long generation;
    @Nullable
    Place origin;
    private final Clock clock;

    ClaimCall(Clock clock, String caller) {
        this.clock = clock;
        this.lease = new LockCall(clock, caller);
    }

    /** As {@link LockCall#granted}. An owner that gets its epoch again goes on with the first record. */
    public void granted(long epoch) {
        lease.granted(epoch);
    }

    /** The grant has named a generation, and where that began. The origin is null for the earliest value. */
    public void inGeneration(long number, @Nullable Place begin) {
        synchronized (clock) {
            generation = number;
            origin = begin;
        }
    }

    /** As {@link LockCall#confirm}. */
    public boolean confirm(BooleanSupplier isHeld) {
        return lease.confirm(isHeld);
    }

    /** The handler gets a value that the owner has read from a log. Another attempt at a parked value is left out. */
    public void handling(String log, Place place) {
        synchronized (clock) {
            handlings.add(new Handling(log, place, clock.tick()));
        }
    }

    /** The handler has returned from a value, or the owner is about to park the value. */
    public void passed(Place place) {
        synchronized (clock) {
            passed.putIfAbsent(place, clock.tick());
        }
    }

    /** Records that the owner begins a move. Run the result once the move is known to have succeeded. */
    public Runnable move() {
        return begin(clock, moves);
    }

    static Runnable begin(Clock clock, List<Span> succeeded) {
        long began = clock.tick();
        return () -> {
            synchronized (clock) {
                succeeded.add(new Span(began, clock.tick()));
            }
        };
    }

    @Override
    public String toString() {
        return lease.caller + " with the epoch " + lease.fence;
    }
}
