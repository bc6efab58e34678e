package io.synod.simulation.learner;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.simulation.learner.Refusal.Reason;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The calls with which applications store and load checkpoints. A refused call throws a {@link Refusal}. */
public final class CheckpointCalls {

    private final ServedLog log;
    private final StoredCheckpoints stored;
    private final Fetcher fetcher;

    CheckpointCalls(ServedLog log, StoredCheckpoints stored, Fetcher fetcher) {
        this.log = log;
        this.stored = stored;
        this.fetcher = fetcher;
    }

    /**
     * Stores a checkpoint, replacing any checkpoint of the same name and instance.
     *
     * @param named the log that the checkpoint was made from (rule O3)
     */
    public Checkpoint put(String name, LogId named, long instance, Bytes bytes) {
        if (!log.logId().isKnown() || log.hasFormerName()) {
            throw new Refusal(Reason.NOT_DELIVERED, "this learner does not know its log yet");
        }
        if (!named.equals(log.logId())) {
            throw new Refusal(Reason.OTHER_LOG,
                    "the checkpoint was made from log " + named + ", and this learner has log " + log.logId());
        }
        stored.requireKept(name, instance);
        if (instance > log.last()) {
            throw new Refusal(Reason.NOT_DELIVERED, "instance " + instance + " is not delivered here yet");
        }
        return stored.put(name, stored.stateAt(instance), bytes);
    }

    /** Lists the checkpoints of a name, the oldest first. Only {@link #at} verifies a checkpoint's bytes. */
    public List<Checkpoint> list(String name) {
        return stored.all(name);
    }

    /** Loads a checkpoint. */
    public Checkpoint at(String name, long instance) {
        return stored.read(name, instance);
    }

    /**
     * Takes the newest checkpoints of some names from the other learners, as an embedded member does before a copy
     * begins.
     *
     * @param doubt is told why a copy must not begin with what this learner has then, if there is a reason
     */
    public void refresh(List<String> names, Consumer<Optional<String>> doubt) {
        fetcher.refresh(names, doubt);
    }
}
