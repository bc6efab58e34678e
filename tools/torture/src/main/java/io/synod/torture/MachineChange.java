package io.synod.torture;

import io.synod.cli.shared.OnSignal;

/**
 * A change to the machine that is undone when it is closed, or when this process is told to end. A signal that comes
 * while the change is made or undone waits for that, and no change is made after a signal. Thread-safe.
 */
final class MachineChange implements AutoCloseable {

    private enum State {
        NEW,
        MADE,
        OVER
    }

    private final Runnable undo;
    private final OnSignal hook;
    private State state = State.NEW;

    /** Registers the hook, and changes nothing yet. */
    MachineChange(Runnable undo) {
        this.undo = undo;
        this.hook = OnSignal.undo(this::undo);
    }

    /**
     * Makes the change. A change that fails is not undone.
     *
     * @throws IllegalStateException if this process is ending
     */
    synchronized void make(Runnable change) {
        if (state != State.NEW) {
            throw new IllegalStateException("the process is ending");
        }
        try {
            change.run();
            state = State.MADE;
        } finally {
            if (state != State.MADE) {
                hook.close();
            }
        }
    }

    private synchronized void undo() {
        boolean isMade = state == State.MADE;
        state = State.OVER;
        if (isMade) {
            undo.run();
        }
    }

    @Override
    public void close() {
        undo();
        hook.close();
    }
}
