package io.synod.node.learner.checkpoint;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.problem.ProblemException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The checkpoints of a learner as their readers see them. A learner in memory has {@link #NONE}. Thread-safe. */
public interface Checkpoints {

    /** The checkpoints of a learner that cannot store any. */
    @SuppressWarnings("ClassInitializationDeadlock") // only this line uses that class, so it is never initialized first
    Checkpoints NONE = new NoCheckpoints();

    /**
     * Returns the store that takes new checkpoints.
     *
     * @throws ProblemException if the learner has no disk
     */
    CheckpointStore requireStore();

    /** Returns the checkpoints of all names, the oldest first. */
    List<Checkpoint> all();

    /** Returns the checkpoints of a name, the oldest first. The empty name selects the checkpoints without a name. */
    List<Checkpoint> all(String name);

    /** Returns the newest checkpoint of each name, the oldest first. */
    List<Checkpoint> newestOfEach();

    /** Returns the newest checkpoint of a name; null if there is none. */
    default @Nullable Checkpoint newest(String name) {
        List<Checkpoint> named = all(name);
        return named.isEmpty() ? null : named.getLast();
    }

    /** Returns the checkpoint of a name at an instance; null if there is none. */
    @Nullable
    Checkpoint at(String name, long instance);

    /** Returns the newest checkpoint of any name up to an instance that {@link #hasState}; null if there is none. */
    default @Nullable Checkpoint atOrBelow(long instance) {
        return all().stream().filter(checkpoint -> checkpoint.instance() <= instance && hasState(checkpoint))
                .reduce((earlier, later) -> later).orElse(null);
    }

    /** Returns the deletions that other learners must hear of. */
    List<CheckpointDeletion> deletions();

    /** Returns whether a checkpoint has the log's state, and will keep it. */
    boolean hasState(Checkpoint checkpoint);

    /** Returns whether a checkpoint was stored without the log's state, or has dropped it. */
    boolean isBare(Checkpoint checkpoint);

    /**
     * Returns the log's state at a checkpoint, which may be {@linkplain LearnerSnapshot#isBare bare}.
     *
     * @throws NoSuchFileException if the checkpoint no longer exists
     * @throws IOException if the checkpoint cannot be read, or is damaged
     */
    LearnerSnapshot state(Checkpoint checkpoint) throws IOException;

    /**
     * Writes the application's bytes of a checkpoint. The last bytes are written only after the checksum has matched.
     *
     * @throws NoSuchFileException if the checkpoint no longer exists
     * @throws IOException if the checkpoint cannot be read, or is damaged
     */
    void writeTo(Checkpoint checkpoint, OutputStream target) throws IOException;

    /**
     * Erases waiting values in the checkpoints that were stored with them. Only one thread at a time may call this.
     *
     * @throws IOException if a checkpoint cannot be rewritten
     */
    void eraseBuffered() throws IOException;
}
