package io.synod.simulation.call;

import io.synod.role.Output;
import org.jspecify.annotations.Nullable;

/** A program on the host of a client. One object stands for the program in all lives of the host. */
public interface Application {

    /** A life of the host begins. The client exists, and its node starts right after this call. */
    void started();

    /** The host has crashed or stopped. No timer and no callback of that life runs any more. */
    default void down() {}

    /** The client hands out something, in a round of its host. */
    default void output(Output output) {}

    /** All faults have ended. */
    default void heal() {}

    /** The program begins no further calls. */
    default void rest() {}

    /** Says which calls still wait for an answer that the healed cluster owes them; null if none does. */
    default @Nullable String openCalls() {
        return null;
    }

    /** The run has ended, and its history is about to be judged. */
    default void finish() {}
}
