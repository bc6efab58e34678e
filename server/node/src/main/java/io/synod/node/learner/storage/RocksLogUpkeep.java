package io.synod.node.learner.storage;

import static io.synod.node.learner.storage.RocksLogTable.LOG;
import static io.synod.node.learner.storage.RocksLogTable.SNAPSHOTS;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.logging.Logger;
import io.synod.node.learner.record.LogRecords;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.runtime.thread.Activities;
import io.synod.storage.FileCheck;
import io.synod.storage.FileMending;
import io.synod.storage.FilePurge;
import io.synod.storage.ListedFile;
import io.synod.storage.MendableEngine;
import io.synod.storage.ReadFailures;
import io.synod.storage.RocksEngine;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.Lock;
import java.util.function.BiConsumer;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Keeps up the files of a learner's RocksDB. */
final class RocksLogUpkeep implements LogUpkeep {

    @FunctionalInterface
    private interface Attempt<T> {
        T make() throws IOException, InterruptedException;
    }

    private static final Logger logger = Logger.of(RocksLogTable.class);

    private final MendableEngine engine;
    private final RocksLogExtent extent;
    private final DroppedFiles dropped;
    private final FileMending.Family log = new Instances();
    private final FileMending.Family snapshots = new Snapshots();
    private final FileMending mending;
    /** The store has given up these snapshots, so no erasure rewrites them. They may become readable again. */
    private final Set<Long> lostSnapshots = new ConcurrentSkipListSet<>();
    /** These instances are filled, and wait for the commit that keeps them. */
    private volatile InstanceRanges filled = InstanceRanges.NONE;
    private volatile BiConsumer<InstanceRanges, String> listener = (instances, what) -> {};

    RocksLogUpkeep(MendableEngine engine, RocksLogExtent extent, DroppedFiles dropped) {
        this.dropped = dropped;
        this.engine = engine;
        this.extent = extent;
        mending = new FileMending(engine, List.of(log, snapshots));
    }

    @Override
    public void whenUnreadable(BiConsumer<InstanceRanges, String> told) {
        listener = told;
    }

    void giveUp(Set<Long> unreadSnapshots) {
        lostSnapshots.addAll(unreadSnapshots);
    }

    @Override
    public synchronized LogTable.Checked check(long instance) throws IOException, InterruptedException {
        mendAfterCompaction();
        InstanceRanges kept = extent.instances();
        FileCheck check = despiteDamage(
                () -> engine.use("cannot check a file", open -> FileCheck.around(open, LOG, instance, kept)));
        Range covered = new Range(Math.max(1, check.first()),
                Math.max(instance, Math.min(check.last(), kept.isEmpty() ? 0 : kept.last())));
        // A cut may have deleted records meanwhile.
        InstanceRanges due = InstanceRanges.of(covered).intersection(kept).intersection(extent.instances());
        InstanceRanges unreadable = due.minus(check.readable());
        if (!check.damage().isEmpty() && due.intersection(check.failed()).isEmpty() && !engine.isReadOnly()) {
            mend(log, instance, instance);
        }
        boolean isHole = check.damage().isEmpty() && !unreadable.isEmpty();
        return new LogTable.Checked(covered, check.bytes(), unreadable,
                isHole ? "the store has no record of " + unreadable.inWords() : check.damage());
    }

    @Override
    public synchronized long mendOtherFiles() throws IOException, InterruptedException {
        rescueReturnedFiles();
        long bytes = engine.mendOwnFiles();
        if (!dropped.isAnyAwaited()) {
            // A file that was put back after its instances were repaired may have values that were erased since.
            engine.run("cannot delete files", open -> open.purge().deleteUnlisted());
        }
        mendAfterCompaction();
        mend(snapshots, 0, Long.MAX_VALUE);
        // Nobody checks the files that have only cut instances or deletions, but a merge or a copy may need them.
        for (ListedFile file : engine.use("cannot list its files", open -> ListedFile.of(open, LOG))) {
            if (file.last() < extent.first() || file.first() > extent.last()) {
                mend(log, file.first(), file.last());
                bytes += file.bytes();
            }
        }
        return bytes + engine.use("cannot list its files", open -> ListedFile.of(open, SNAPSHOTS)).stream()
                .mapToLong(ListedFile::bytes).sum();
    }

    private void mendAfterCompaction() throws IOException, InterruptedException {
        String error = engine.takeFailedCompaction();
        if (!error.isEmpty()) {
            rescueReturnedFiles();
            var unused = mending.mendAfter(error);
        }
    }

    @Override
    public synchronized void mend(Range instances) throws IOException, InterruptedException {
        mend(log, instances.first(), instances.last());
    }

    private void mend(FileMending.Family family, long first, long last) throws IOException, InterruptedException {
        var unused = despiteDamage(() -> mending.mend(family, first, last));
    }

    @Override
    public synchronized void fill(List<Delivered> instances) throws IOException, InterruptedException {
        if (instances.isEmpty()) {
            return;
        }
        Range range = new Range(instances.getFirst().instance(), instances.getLast().instance());
        if (range.count() != instances.size() || range.last() > extent.last()) {
            throw new IllegalArgumentException(instances.size() + " records cannot fill "
                    + InstanceRanges.of(range).inWords() + " of a log that ends with " + extent.last());
        }
        mend(range);
        filled = filled.union(InstanceRanges.of(range.first(), Math.min(range.last(), extent.first() - 1)));
        despiteDamage("cannot add records", open -> {
            open.purge().add(open.family(LOG), range,
                    at -> LogRecords.record(instances.get((int) (at - range.first()))));
        });
    }

    @Override
    public synchronized void rewrite(List<Delivered> instances) throws IOException, InterruptedException {
        TreeMap<Long, Delivered> kept = new TreeMap<>();
        instances.forEach(delivered -> kept.put(delivered.instance(), delivered));
        kept.headMap(extent.first()).clear();
        if (!kept.isEmpty()) {
            despiteDamage("cannot rewrite a record", open -> {
                // A record that is cut from now on is never read again, and the next purge removes it.
                for (long hole : open.purge().replace(open.family(LOG), kept.navigableKeySet(),
                        at -> LogRecords.record(Objects.requireNonNull(kept.get(at))), extent.commits(),
                        at -> at >= extent.first())) {
                    requireHole(open, hole);
                }
            });
        }
    }

    /** A repair may have dropped the record since the caller read it. Then no value is left to erase. */
    private void requireHole(RocksEngine open, long instance) throws IOException, RocksDBException {
        if (instance > extent.last() || open.db().get(open.family(LOG), LogRecords.number(instance)) != null) {
            throw new IOException("no file in " + open.directory() + " has the record of instance " + instance);
        }
    }

    @Override
    public synchronized void rewrite(LearnerSnapshot snapshot) throws IOException, InterruptedException {
        despiteDamage("cannot rewrite a record", open -> {
            if (!open.purge().replace(open.family(SNAPSHOTS), new TreeSet<>(List.of(snapshot.instance())),
                    at -> LogRecords.record(snapshot), extent.commits(), extent.snapshots()::contains).isEmpty()) {
                throw new IOException("no file in " + open.directory() + " has the snapshot at " + snapshot.instance());
            }
        });
    }

    @Override
    public synchronized long purge() throws IOException, InterruptedException {
        despiteDamage("cannot purge its files", open -> {
            FilePurge purge = open.purge();
            // Whole files go first, so that no merge reads them.
            reclaim(extent.first());
            deleteLostSnapshots(open);
            purge.retireLogs();
            purge.merge(open.family(SNAPSHOTS));
            purge.merge(open.family(LOG));
            // This comes last, since a cut during the merge may have deleted a new record and left the old one.
            long first = extent.first();
            reclaim(first);
            purge.deleteBelow(open.family(LOG), first);
        });
        lostSnapshots.clear();
        rescueReturnedFiles();
        dropped.purge();
        return engine.use("cannot purge its files", open -> open.purge().finish());
    }

    private void deleteLostSnapshots(RocksEngine open) throws RocksDBException {
        Lock commits = extent.commits();
        commits.lock();
        try (WriteBatch batch = new WriteBatch(); WriteOptions synced = new WriteOptions().setSync(true)) {
            for (long instance : lostSnapshots) {
                if (!extent.snapshots().contains(instance)) {
                    batch.delete(open.family(SNAPSHOTS), LogRecords.number(instance));
                }
            }
            if (batch.count() > 0) {
                open.db().write(synced, batch);
            }
        } finally {
            commits.unlock();
        }
    }

    /** Any thread may reclaim, also while the other operations run. */
    @Override
    public void reclaim(long first) {
        long begunNanos = System.nanoTime();
        filled = InstanceRanges.NONE;
        try {
            engine.run("cannot delete files", open -> open.db().deleteFilesInRanges(open.family(LOG),
                    List.of(LogRecords.number(0), LogRecords.number(first)), false));
        } catch (IOException e) {
            // The cut instances are no longer read, and the reclaim after the next cut covers their files again.
            logger.warn("The files of the log before instance {} could not be deleted: {}", first, e.toString());
        }
        Activities.record("retention", System.nanoTime() - begunNanos);
    }

    /** A copy, a purge and a reopening each make RocksDB delete the files that it does not list. */
    void rescueReturnedFiles() throws IOException {
        engine.run("cannot list its files", dropped::rescue);
    }

    /** Does work that can be repeated, and repairs each damaged file that fails it. */
    void despiteDamage(String failure, MendableEngine.Task<InterruptedException> task)
            throws IOException, InterruptedException {
        var unused = despiteDamage(() -> {
            engine.run(failure, task);
            return true;
        });
    }

    private <T> T despiteDamage(Attempt<T> attempt) throws IOException, InterruptedException {
        rescueReturnedFiles();
        Set<String> errors = new HashSet<>();
        for (int fruitless = 0;;) {
            try {
                return attempt.make();
            } catch (IOException e) {
                String error = String.valueOf(e.getMessage());
                if (!ReadFailures.suggestsDamage(e) || engine.isReadOnly() || fruitless > 1 || !errors.add(error)) {
                    throw e;
                }
                synchronized (this) {
                    fruitless += mending.mendAfter(error) ? 0 : 1;
                }
            }
        }
    }

    private final class Instances implements FileMending.Family {

        @Override
        public int index() {
            return LOG;
        }

        @Override
        public InstanceRanges wanted() {
            return filled.union(extent.instances());
        }

        @Override
        public boolean marksItsEnd() {
            return true;
        }

        @Override
        public void losing(InstanceRanges instances, String damage) {
            listener.accept(instances, damage);
        }

        @Override
        public void dropping(RocksEngine open, List<String> files, InstanceRanges lost) throws IOException {
            dropped.keep(open, files, lost);
        }
    }

    private final class Snapshots implements FileMending.Family {

        @Override
        public int index() {
            return SNAPSHOTS;
        }

        @Override
        public InstanceRanges wanted() {
            return extent.betweenCommits(() -> new InstanceRanges(
                    extent.snapshots().tailSet(1L).stream().map(at -> new Range(at, at)).toList()));
        }

        @Override
        public boolean marksItsEnd() {
            return false;
        }

        @Override
        public void losing(InstanceRanges instances, String damage) {
            logger.warn("The snapshots at {} are dropped: {}", instances.inWords(), damage);
            extent.snapshots().stream().filter(instances::contains).forEach(lostSnapshots::add);
            extent.snapshots().removeIf(instances::contains);
        }

        /** A learner that goes back for want of a snapshot may need these files to reach its last instance again. */
        @Override
        public void dropping(RocksEngine open, List<String> files, InstanceRanges lost) throws IOException {
            dropped.keep(open, files, InstanceRanges.of(Math.max(1, extent.last()), extent.last()));
        }
    }
}
