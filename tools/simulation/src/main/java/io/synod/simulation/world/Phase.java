package io.synod.simulation.world;

import io.synod.simulation.random.SeededRandom;

/** A part of a run that ends for good, as the faults do at the heal. Actions that are due later do not run. */
public final class Phase {

    private final EventQueue events;
    private boolean isOver;

    public Phase(EventQueue events) {
        this.events = events;
    }

    public void end() {
        isOver = true;
    }

    public boolean isOver() {
        return isOver;
    }

    /** Runs an action after a delay. */
    public void after(long nanos, Runnable action) {
        events.after(nanos, () -> {
            if (!isOver) {
                action.run();
            }
        });
    }

    /** Runs an action at random moments; never if the mean time between two of them is 0. */
    public void repeat(long nanosMean, SeededRandom random, Runnable action) {
        if (nanosMean > 0) {
            after(1 + random.exponential(nanosMean), () -> {
                action.run();
                repeat(nanosMean, random, action);
            });
        }
    }
}
