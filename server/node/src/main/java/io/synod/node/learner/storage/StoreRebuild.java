package io.synod.node.learner.storage;

import io.synod.backup.BackupLayout;
import io.synod.file.StoreFiles;
import io.synod.learner.setup.StoreDamage;
import io.synod.logging.Logger;
import io.synod.node.learner.record.LogRecords;
import io.synod.protocol.membership.Continuation;
import io.synod.retention.Retention.Mark;
import io.synod.storage.EngineFiles;
import io.synod.storage.RocksEngine;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Replaces a learner's store that cannot be opened (rule K11). The new store gets the notes and the snapshots of the
 * damaged one, and has one hole in place of the log before its newest snapshot. The damaged store becomes a remnant,
 * from which the running learner fills that hole and continues its log.
 */
public final class StoreRebuild {

    private static final Logger logger = Logger.of(DurableLearnerStore.class);
    /** The new store has this name from its completion until it takes the place of the damaged one. */
    private static final String COMPLETE = "store.rebuilt";
    private static final String MARK = "rebuilt-";
    private static final String ENGINE = "engine";
    private static final Pattern KEPT_NOTES =
            Pattern.compile("erasures|retention|configured|stream-origins|scrub|log-id|ended-\\w+");

    private StoreRebuild() {}

    /**
     * Replaces the store that a start has refused.
     *
     * @param data the learner's data directory
     * @param fresh the identity of the new store
     * @param freeBytesMin how much of the disk must stay free beside both stores
     * @throws StoreUnusableException if the refusal stands; the store is unchanged then
     */
    public static void run(StoreUnusableException refusal, Path data, StoreIdentity fresh,
            @Nullable Continuation former, long freeBytesMin) {
        Path store = data.resolve(BackupLayout.STORE);
        String damage = refusal.damage();
        // A disk that has failed a commit, and a log that may be wrong, need an operator's judgement.
        if (damage == null || !StoreFiles.isOfTheSystem(data) || !Files.isDirectory(store.resolve(ENGINE))
                || !Files.notExists(store.resolve("failed")) || !Files.notExists(store.resolve("doubted"))) {
            throw refusal;
        }
        StoreDirectory.open(data, fresh, RocksLogTable::make, () -> {
            long number = EngineFiles.unusedNumber(store.resolve(ENGINE));
            while (StoreFiles.exists(remnantStore(data, number))) {
                number++;
            }
            try {
                build(data, fresh, former, freeBytesMin, number);
            } catch (IOException e) {
                throw new StoreUnusableException("the learner cannot repair its store by itself, since "
                        + e.getMessage() + ". So " + refusal.getMessage(), e);
            }
            Path remnant = remnantStore(data, number);
            StoreFiles.createDirectories(StoreFiles.parentOf(remnant));
            StoreFiles.write(store.resolve(CopyReader.DAMAGED), List.of(damage));
            StoreFiles.move(store, remnant);
            resume(data);
            logger.error("The learner begins a new store, and fills it from the other members and from the files in {},"
                    + " which it deletes afterwards. The cause: {}", remnant, damage);
        }).close();
    }

    private static Path remnantStore(Path data, long number) {
        return StoreCopy.Kind.REMNANT.in(data, Long.toString(number)).resolve(BackupLayout.STORE);
    }

    /** @param number the new engine numbers its files from here on, so no name of a file is used twice */
    private static void build(Path data, StoreIdentity fresh, @Nullable Continuation former, long freeBytesMin,
            long number) throws IOException {
        Path store = data.resolve(BackupLayout.STORE);
        long bytes = StoreFiles.bytesBelow(store.resolve(ENGINE));
        if (StoreDirectory.freeBytes(data) - freeBytesMin < bytes) {
            throw new IOException("the disk has no room for a second copy of its " + bytes + " bytes");
        }
        try (SalvagedLog files = new SalvagedLog(store, former)) {
            LogTable.Loaded found = files.load();
            StoreIdentity named = files.identity();
            String owner = (named != null ? named : StoreIdentity.read(store.resolve(StoreDirectory.IDENTITY))).owner();
            if (!owner.equals(fresh.owner())) {
                throw new IOException("its files are those of " + owner);
            }
            var unused = StoreCopies.make(data.resolve(COMPLETE), next -> {
                for (Path note : EngineFiles.files(store, "")) {
                    if (KEPT_NOTES.matcher(String.valueOf(note.getFileName())).matches()) {
                        Files.copy(note, next.resolve(note.getFileName()));
                    }
                }
                Files.createFile(next.resolve(MARK + number));
                StoreFiles.write(next.resolve(StoreDirectory.IDENTITY), fresh.toLines());
                RocksLogTable.make(next.resolve(ENGINE), fresh);
                Files.createFile(next.resolve(ENGINE).resolve(String.format(Locale.ROOT, "%06d.log", number)));
                try (RocksEngine engine = RocksEngine.open(next.resolve(ENGINE), fresh,
                        RocksLogTable.LOG_FAMILY, RocksLogTable.SNAPSHOTS_FAMILY)) {
                    StoreNotes.note(next, seed(engine, files, found, bytes));
                } catch (RocksDBException e) {
                    throw RocksEngine.failed("cannot commit", e);
                }
            });
        }
    }

    /** Writes all records but those of instances, and returns the hole; null if the new store begins empty. */
    private static @Nullable StoreDamage seed(RocksEngine engine, SalvagedLog files, LogTable.Loaded found, long bytes)
            throws IOException, RocksDBException {
        long base = found.snapshots().isEmpty() ? 0 : found.snapshots().lastKey();
        long first = base == 0 ? 1 : found.first();
        NavigableMap<Long, Mark> marks = new TreeMap<>(found.marks().subMap(first - 1, true, base, true));
        if (!marks.keySet().containsAll(found.snapshots().keySet())) {
            // Without its marks the log has no known age, so retention drops nothing early for its age.
            marks.clear();
            found.snapshots().keySet().forEach(at -> marks.put(at,
                    new Mark(Mark.UNDATED, bytes / (found.last() + 2 - first) * (at + 1 - first))));
        }
        long commit = 0;
        try (WriteBatch batch = new WriteBatch()) {
            for (long at : found.snapshots().keySet()) {
                engine.begin(++commit, batch);
                batch.put(engine.family(RocksLogTable.SNAPSHOTS), LogRecords.number(at), files.readSnapshot(at));
                engine.commit(batch);
            }
            engine.begin(commit + 1, batch);
            batch.put(LogRecords.LOG, LogRecords.number(found.logId().value()));
            batch.put(LogRecords.FIRST, LogRecords.number(first));
            batch.put(LogRecords.SORTED, LogRecords.number(base));
            for (var mark : marks.entrySet()) {
                batch.put(LogRecords.markKey(mark.getKey()), LogRecords.mark(mark.getValue()));
            }
            // A note may be of a former log, so the instance itself must say what it erases.
            for (long at : found.erasures().headMap(Math.min(base, files.unambiguousThrough()), true).keySet()) {
                byte[] record = files.read(at);
                batch.put(LogRecords.erasureKey(at),
                        record.length == 0 ? record : LogRecords.read(at, record).batch().toByteArray());
            }
            if (base >= first) {
                batch.put(engine.family(RocksLogTable.LOG), LogRecords.number(base), new byte[0]);
            }
            engine.commit(batch);
        }
        engine.settle();
        return base < first ? null : new StoreDamage(first, base, "the store is being rebuilt");
    }

    /**
     * Completes or undoes a replacement that a crash has interrupted, and gives the remnant the files that an operator
     * has put back, which the new engine would delete (rule K13). The directory must be locked, and the store not open.
     */
    static void resume(Path data) throws IOException {
        Path store = data.resolve(BackupLayout.STORE);
        StoreCopies.deletePartial(data);
        if (!StoreFiles.exists(store) && StoreFiles.exists(data.resolve(COMPLETE))) {
            StoreFiles.move(data.resolve(COMPLETE), store);
        }
        StoreFiles.deleteTree(data.resolve(COMPLETE));
        for (Path mark : Files.isDirectory(store.resolve(ENGINE)) ? EngineFiles.files(store, "") : List.<Path>of()) {
            String name = String.valueOf(mark.getFileName());
            if (name.matches(MARK + "\\d{1,18}")) {
                returnFiles(data, mark, Long.parseLong(name.substring(MARK.length())));
            }
        }
    }

    private static void returnFiles(Path data, Path mark, long number) throws IOException {
        Path former = remnantStore(data, number).resolve(ENGINE);
        if (!StoreFiles.exists(former)) {
            StoreFiles.delete(mark);
            return;
        }
        for (Path file : EngineFiles.files(mark.resolveSibling(ENGINE), "")) {
            if (String.valueOf(file.getFileName()).matches("\\d+\\.(sst|log)") && EngineFiles.numberOf(file) < number) {
                StoreFiles.move(file, former.resolve(file.getFileName()));
                logger.info("{} has come back, and the learner repairs its store from it in {}", file, former);
            }
        }
    }
}
