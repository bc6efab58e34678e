package io.synod.node.learner.storage;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.logging.Logger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Rewrites and purges a durable store on the eraser's thread, in step with the commits of the store's thread. Only the
 * notes of erasures go through those commits.
 */
record StoreErasures(Path path, StoredRecords records, StoreWork work) {

    private static final Logger log = Logger.of(StoreErasures.class);
    void rewrite(List<Delivered> instances) throws IOException, InterruptedException {
        if (instances.isEmpty()) {
            return;
        }
        if (instances.getFirst().instance() > records.stored()) {
            work.awaitCommits();
        }
        work.change(engine -> engine.rewrite(instances));
    }

    void rewrite(LearnerSnapshot snapshot) throws IOException, InterruptedException {
        if (!records.snapshots().contains(snapshot.instance())) {
            work.awaitCommits();
        }
        work.change(engine -> engine.rewrite(snapshot));
    }

    void purge(long through) throws IOException, InterruptedException {
        // A peer's snapshot that replaces the log may still wait for its commit.
        work.awaitCommits();
        work.change(engine -> {
            long bytes = engine.purge();
            log.info("The store in {} is purged for the erasures up to instance {}; {} bytes of its files were"
                    + " rewritten", path, through, bytes);
        });
        work.commit(new LogChange.ErasuresDropped(0, through + 1));
    }
}
