package io.synod.learner.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The checkpoints of a learner, where it keeps any.
 *
 * @param store where they are; null where the learner keeps nothing on disk
 */
public record Checkpoints(@Nullable CheckpointStore store) {

    /** None, and nowhere to put any. */
    public static final Checkpoints NONE = new Checkpoints(null);

    /** The newest checkpoint without a name; null if there is none. */
    public @Nullable Checkpoint newest() {
        return store == null ? null : store.newest("");
    }

    /** Puts the newest checkpoint of each name into a directory too, by links. */
    public void linkNewest(Path directory) throws IOException {
        if (store != null) {
            store.linkNewest(directory);
        }
    }

    /** The newest checkpoint of each name, the oldest first. */
    public List<Checkpoint> newestOfEach() {
        return store == null ? List.of() : store.newestOfEach();
    }
}
