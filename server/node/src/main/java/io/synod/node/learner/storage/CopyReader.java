package io.synod.node.learner.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.backup.BackupLayout;
import io.synod.file.StoreFiles;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.logging.Logger;
import io.synod.node.learner.record.LogPart;
import io.synod.node.learner.record.LogRecords;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import io.synod.storage.ReadFailures;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a learner's store on which no learner runs, such as a backup, and changes none of its files. The copy may be
 * damaged itself, and its holes become known as they are met. Thread-safe.
 */
public final class CopyReader implements AutoCloseable {

    /** Opens a copy for one learner. */
    @FunctionalInterface
    public interface Opener {
        CopyReader open(Path directory) throws IOException;
    }

    /** A store that has this file is read file by file, even if RocksDB would open it. */
    static final String DAMAGED = "damaged";
    private static final Logger logger = Logger.of(CopyReader.class);

    private final Path directory;
    private final LogReader table;
    private final LogTable.Loaded loaded;
    /** The last instance that the copy has in common with the learner's log. */
    private final long last;
    private volatile InstanceRanges holes = InstanceRanges.NONE;
    @GuardedBy("this")
    private boolean isClosed;

    private CopyReader(Path directory, LogReader table, LogTable.Loaded loaded, long last) {
        this.directory = directory;
        this.table = table;
        this.loaded = loaded;
        this.last = last;
    }

    /**
     * Opens a copy.
     *
     * @param directory a backup, a learner's data directory, or the folder {@code store} of one
     * @param log the log of the learner that reads the copy
     * @param former what that log takes over from former logs; null for nothing
     * @throws IOException if there is no such store, or its instances may differ from those of the log
     */
    public static CopyReader open(Path directory, LogEngine engine, LogId log, @Nullable Continuation former)
            throws IOException {
        Path store = Stream.of(directory.resolve(BackupLayout.LEARNER).resolve(BackupLayout.STORE),
                directory.resolve(BackupLayout.STORE), directory)
                .filter(one -> Files.exists(one.resolve(BackupLayout.IDENTITY_FILE))
                        || Files.isRegularFile(one.resolve(DAMAGED)))
                .findFirst()
                .orElseThrow(() -> new IOException(directory + " is neither a backup nor a learner's data directory"));
        if (!Files.notExists(store.resolve("doubted"))) {
            throw new IOException("the learner of " + directory + " has stopped because its log may be wrong");
        }
        CopyReader whole = Files.exists(store.resolve(DAMAGED)) ? null : byEngine(directory, store, engine);
        CopyReader copy = whole != null ? whole : fileByFile(directory, store, former);
        LogId named = copy.loaded.logId();
        if (former != null && former.ends(named)) {
            return new CopyReader(directory, copy.table, copy.loaded, Math.min(copy.last, former.lastOf(named)));
        }
        if (!named.equals(log)) {
            copy.close();
            throw new IOException(
                    directory + " cannot be used: it has log " + named + ", and this learner has log " + log);
        }
        return copy;
    }

    /** Returns null if the engine cannot open the store. */
    private static @Nullable CopyReader byEngine(Path directory, Path store, LogEngine engine) throws IOException {
        StoreIdentity identity = StoreIdentity.read(store.resolve(BackupLayout.IDENTITY_FILE));
        if (identity.role() != RoleType.LEARNER) {
            throw new IOException(directory + " has an acceptor's store, and only a learner's has the history");
        }
        LogTable table = null;
        try {
            table = engine.openToRead(store.resolve("engine"), identity);
            LogTable.Loaded loaded = table.load();
            return new CopyReader(directory, table, loaded, loaded.last());
        } catch (IOException | IllegalArgumentException | BufferUnderflowException e) {
            if (table != null) {
                table.close();
            }
            if (!StoreFiles.isOfTheSystem(store)) {
                throw new IOException(directory + " cannot be used: " + e.getMessage(), e);
            }
            logger.warn("{} is read file by file, since it cannot be opened: {}", store, e.getMessage());
            return null;
        }
    }

    private static CopyReader fileByFile(Path directory, Path store, @Nullable Continuation former) throws IOException {
        SalvagedLog files = new SalvagedLog(store, former);
        try {
            LogTable.Loaded loaded = files.load();
            return new CopyReader(directory, files, loaded, Math.min(loaded.last(), files.unambiguousThrough()));
        } catch (IOException | RuntimeException e) {
            files.close();
            throw e;
        }
    }

    /** Returns whether the copy is read file by file, so that it may have lost more than it knows of. */
    public boolean isSalvaged() {
        return table instanceof SalvagedLog;
    }

    public Path directory() {
        return directory;
    }

    /** Returns what the copy has of the learner's log. */
    public Holding holding() {
        return Holding.onDisk(loaded.first(), last, holes, Retention.ALL);
    }

    /** Returns whether the copy also has instances of a former log that the learner's log did not take over. */
    public boolean hasOtherInstances() {
        return loaded.last() > last;
    }

    /** Returns the instance up to which all erasures are carried out in the copy. */
    public long erasedThrough() {
        if (isSalvaged()) {
            return loaded.first() - 1;
        }
        return loaded.erasures().isEmpty() ? last : Math.min(last, loaded.erasures().firstKey() - 1);
    }

    /** Reads the end of a range. If that is damaged, the part is empty, and the {@link #holding} has the whole hole. */
    public LogPart read(Range range, long bytesMax) {
        LogPart part = LogPart.read(range, bytesMax, erasedThrough(), this::read);
        long before = range.last() - 1;
        while (part.instances().isEmpty() && before >= range.first() && read(before) == null) {
            before--;
        }
        return part;
    }

    /**
     * Returns an instance; null if the copy lacks it.
     *
     * @throws UncheckedIOException if the copy cannot be read now, which says nothing about the instance
     */
    public synchronized @Nullable Delivered read(long instance) {
        if (isClosed) {
            throw new UncheckedIOException(new IOException("the copy is closed"));
        }
        try {
            return instance < loaded.first() || instance > last ? null
                    : LogRecords.read(instance, table.read(instance));
        } catch (IOException | IllegalArgumentException e) {
            if (e instanceof IOException failure && ReadFailures.isOfTheHost(e)) {
                throw new UncheckedIOException(failure);
            }
            holes = holes.union(InstanceRanges.of(instance, instance));
            return null;
        }
    }

    /** Returns the newest snapshot of the learner's log that no erasure has yet to reach; null for none. */
    public synchronized @Nullable LearnerSnapshot newestSnapshot() throws IOException {
        Long instance = isClosed ? null : loaded.snapshots().floorKey(erasedThrough());
        return instance == null ? null : LogRecords.snapshot(instance, table.readSnapshot(instance));
    }

    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            table.close();
        }
    }
}
