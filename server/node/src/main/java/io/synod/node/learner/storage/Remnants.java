package io.synod.node.learner.storage;

import io.synod.backup.BackupLayout;
import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.node.learner.segment.LogOwner;
import io.synod.protocol.InstanceRanges;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/** Keeps the files that a learner's log gives up, until the log has their instances again (rule K13). Thread-safe. */
final class Remnants implements LogOwner {

    private static final Logger logger = Logger.of(DurableLearnerStore.class);

    private final Path data;
    private final StoreIdentity identity;
    private final KnownDamage damage;
    private final Runnable onMade;

    /**
     * @param data the learner's data directory
     * @param onMade runs after each new remnant, and must not wait
     */
    Remnants(Path data, StoreIdentity identity, KnownDamage damage, Runnable onMade) {
        this.data = data;
        this.identity = identity;
        this.damage = damage;
        this.onMade = onMade;
    }

    @Override
    public void onUnreadable(InstanceRanges instances, String what) {
        damage.found(instances, what);
    }

    @Override
    public void keepRemnant(LogContent content) throws IOException {
        logger.warn("Files that the log does not use are kept in {}. The learner takes from them what it lacks, and"
                + " deletes them afterwards", make(content));
    }

    /** Makes a remnant, and returns its directory. */
    Path make(LogContent content) throws IOException {
        Path remnant = IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> StoreCopy.Kind.REMNANT.in(data, Integer.toString(number)))
                .filter(path -> !Files.exists(path)).findFirst().orElseThrow();
        var unused = StoreCopies.make(remnant, copy -> {
            Path store = copy.resolve(BackupLayout.STORE);
            content.writeTo(StoreFiles.createUnsyncedDirectories(store.resolve(StoreDirectory.LOG)));
            Files.write(store.resolve(StoreDirectory.IDENTITY), identity.toLines());
        });
        onMade.run();
        return remnant;
    }
}
