package io.synod.internal.read;

import io.synod.protocol.LogId;
import java.io.IOException;
import java.time.Duration;

/**
 * What a copy of a replicated object asks one learner about snapshots. Its {@code toString} names the learner for
 * people. An {@link IOException} says that this learner does not serve now, so that another may.
 */
public interface SnapshotCalls {

    /** A learner's answer to the question for the newest snapshot of an object. */
    sealed interface Newest {

        /** @param age how long the learner has had it */
        record Has(long instance, Duration age) implements Newest {}

        record None() implements Newest {}

        /** The learner has no disk. */
        record KeepsNothing() implements Newest {}
    }

    /** The bytes of a snapshot, and the log that it belongs to. */
    record Loaded(LogId log, byte[] state) {}

    /** Returns the first instance that the learner retains. */
    long firstInstance() throws IOException, InterruptedException;

    Newest newestSnapshot(String name) throws IOException, InterruptedException;

    Loaded loadSnapshot(String name, long instance) throws IOException, InterruptedException;

    /** Stores the state after an instance of a log. A learner of another log refuses it. */
    void storeSnapshot(String name, LogId log, long instance, byte[] state) throws IOException, InterruptedException;

    /** Returns what a person does to store a short text as a snapshot at the present end of the log. */
    String howToStore(String name, String text) throws IOException, InterruptedException;
}
