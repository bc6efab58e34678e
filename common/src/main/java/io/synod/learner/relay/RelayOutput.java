package io.synod.learner.relay;

import io.synod.role.Output;

/** Something that the host of a {@link Relay} must do for one claim. */
public sealed interface RelayOutput extends Output {

    /** Returns the number that the host has given the claim. */
    long claim();

    /**
     * The host must send a report to the application.
     *
     * @param freedBytes how many {@linkplain RelayedBlock#receivedBytes bytes} the relay has let go meanwhile
     */
    record Reported(long claim, SessionReport report, long freedBytes) implements RelayOutput {}

    /** The host must run the replay beside the loop, and pass the result to {@link Relay#onReplayed}. */
    record ReplayNeeded(long claim, SessionReplay replay) implements RelayOutput {}
}
