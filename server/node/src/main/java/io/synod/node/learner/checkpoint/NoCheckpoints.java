package io.synod.node.learner.checkpoint;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The checkpoints of a learner in memory. */
final class NoCheckpoints implements Checkpoints {

    @Override
    public CheckpointStore requireStore() {
        throw ProblemException.conflict(ProblemType.NO_STORE,
                "this learner keeps nothing on disk (paxos.learner.storage=memory)");
    }

    @Override
    public List<Checkpoint> all() {
        return List.of();
    }

    @Override
    public List<Checkpoint> all(String name) {
        return List.of();
    }

    @Override
    public List<Checkpoint> newestOfEach() {
        return List.of();
    }

    @Override
    public @Nullable Checkpoint at(String name, long instance) {
        return null;
    }

    @Override
    public List<CheckpointDeletion> deletions() {
        return List.of();
    }

    @Override
    public boolean hasState(Checkpoint checkpoint) {
        return false;
    }

    @Override
    public boolean isBare(Checkpoint checkpoint) {
        return false;
    }

    @Override
    public LearnerSnapshot state(Checkpoint checkpoint) throws NoSuchFileException {
        throw new NoSuchFileException(checkpoint.name());
    }

    @Override
    public void writeTo(Checkpoint checkpoint, OutputStream target) throws NoSuchFileException {
        throw new NoSuchFileException(checkpoint.name());
    }

    @Override
    public void eraseBuffered() {}
}
