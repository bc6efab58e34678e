package io.synod.learner.storage;

import io.synod.learner.LearnerSnapshot;
import io.synod.protocol.entry.ObjectLayout;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** Gathers the values of an object that follow a checkpoint, and stores both as a later checkpoint (rule O1). */
public final class ObjectTail {

    private final Checkpoint base;
    private final ByteArrayOutputStream gathered = new ByteArrayOutputStream();
    private boolean isDeleted;

    public ObjectTail(Checkpoint base) {
        this.base = base;
    }

    public Checkpoint base() {
        return base;
    }

    /**
     * Takes the object's next value. A deletion drops all that came before it. Otherwise a learner that missed the
     * operator's upload would keep the deleted state, and would give that state to the other learners.
     */
    public void add(ObjectLayout.Value value) {
        if (ObjectLayout.isDeletion(value.bytes())) {
            isDeleted = true;
            gathered.reset();
            gathered.writeBytes(ObjectLayout.checkpointOf(new byte[0]));
        } else {
            gathered.writeBytes(value.toRecord());
        }
    }

    /**
     * Stores the later checkpoint.
     *
     * @param state the log's state at the instance up to which all values of the object were added
     */
    public void store(CheckpointStore target, LearnerSnapshot state) throws IOException {
        if (isDeleted) {
            target.put(base.name(), state, new ByteArrayInputStream(gathered.toByteArray()));
        } else {
            target.extend(base, state, gathered.toByteArray());
        }
    }
}
