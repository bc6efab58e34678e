package io.synod.model;

/** What all recorded calls have: a caller, a beginning, and at most one answer. */
abstract class Attempt {

    final Clock clock;
    final String caller;
    final long began;
    long answered = Clock.NEVER;

    Attempt(Clock clock, String caller) {
        this.clock = clock;
        this.caller = caller;
        this.began = clock.tick();
    }

    /** The caller holds the clock's monitor. */
    void answer() {
        if (answered != Clock.NEVER) {
            throw new IllegalStateException(this + " has two answers");
        }
        answered = clock.tick();
    }
}
