package io.synod.node.learner.storage;

import io.synod.logging.Logger;
import io.synod.node.policy.erasure.ErasureRecord;
import io.synod.protocol.membership.Continuation;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

/** Drops what a store that is being opened must not keep. Each method returns the contents that are left. */
final class LogLoading {

    private static final Logger log = Logger.of(DurableLearnerStore.class);

    private LogLoading() {}

    /**
     * Cuts the store back to the part that the new log takes over, since the new log has other instances after it.
     *
     * @param path the learner's data directory
     */
    static LogTable.Loaded truncated(Path path, StoreDirectory opened, LogTable engine, LogTable.Loaded loaded,
            Continuation former) throws IOException {
        long last = former.lastOf(loaded.logId());
        for (DroppedFiles.Folder folder : engine.droppedFiles()) {
            // The new log's instances of the same numbers are no copies of those in the folder.
            if (!folder.instances().above(last).isEmpty()) {
                Remnants.setAside(path, folder.path(), "the new log does not take all its instances over");
                engine.reviewDroppedFiles(List.of(folder));
            }
        }
        if (loaded.last() <= last) {
            return loaded;
        }
        if (loaded.first() > 1 && loaded.snapshots().floorKey(last) == null) {
            throw new StoreUnusableException("the store in " + path + " goes back to instance "
                    + loaded.snapshots().firstKey() + " at the earliest, and paxos.cluster.continues names instance "
                    + last);
        }
        Path aside = SafetyCopy.keep(path, opened, engine, loaded, former);
        log.warn("paxos.cluster.continues takes log {} over up to instance {}, and this learner holds it up to {}: all"
                + " that it held is set aside as a backup in {}, which synod restore takes. Delete it when nobody"
                + " needs it", loaded.logId(), last, loaded.last(), aside);
        ErasureRecord erasures = ErasureFile.continued(path, engine, loaded, former);
        if (erasures.inheritedCount() > 0) {
            ErasureFile.of(path, former.log(), former).rewrite(former.log(), erasures.inherited(), List.of());
        }
        engine.commit(loaded.commit() + 1, List.of(new LogChange.Truncated(last)));
        return new LogTable.Loaded(loaded.commit() + 1, loaded.logId(), loaded.first(), last,
                new TreeMap<>(loaded.marks().headMap(last, true)),
                new TreeMap<>(loaded.snapshots().headMap(last, true)), loaded.erasures());
    }

    /** Drops the notes of erasures whose instances were not stored. Another log may have other entries there. */
    static LogTable.Loaded withoutEarlyNotes(LogTable engine, LogTable.Loaded loaded) throws IOException {
        if (loaded.erasures().higherKey(loaded.last()) == null) {
            return loaded;
        }
        engine.commit(loaded.commit() + 1, List.of(new LogChange.ErasuresDropped(loaded.last() + 1, Long.MAX_VALUE)));
        return new LogTable.Loaded(loaded.commit() + 1, loaded.logId(), loaded.first(), loaded.last(), loaded.marks(),
                loaded.snapshots(), new TreeMap<>(loaded.erasures().headMap(loaded.last(), true)));
    }
}
