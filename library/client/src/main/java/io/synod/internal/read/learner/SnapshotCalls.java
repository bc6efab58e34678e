package io.synod.internal.read.learner;

import io.synod.cluster.http.Endpoint.Body;
import io.synod.learner.state.ObjectHistory;
import io.synod.protocol.LogId;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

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

        /** The learner answers for the others too, and one of them may have a snapshot that it does not give. */
        record InDoubt(String why) implements Newest {}

        /** The learner has no disk. */
        record KeepsNothing() implements Newest {}
    }

    /** Returns the first instance that the learner retains. */
    long firstInstance() throws IOException, InterruptedException;

    Newest newestSnapshot(String name) throws IOException, InterruptedException;

    /** Writes the bytes of a snapshot to a stream, and returns the log that the snapshot belongs to. */
    LogId loadSnapshot(String name, long instance, OutputStream into) throws IOException, InterruptedException;

    /** Returns what the learner knows about an object's past; null if its log is below protocol level 4. */
    @Nullable
    ObjectHistory historyOf(String object) throws IOException, InterruptedException;

    /** Stores the state after an instance of a log. A learner of another log refuses it. */
    void storeSnapshot(String name, LogId log, long instance, Body state) throws IOException, InterruptedException;

    /** Returns what a person does to store a short text as a snapshot at the present end of the log. */
    String howToStore(String name, String text) throws IOException, InterruptedException;
}
