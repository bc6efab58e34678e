package io.synod.node.learner.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.backup.BackupLayout;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.record.LogPart;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.segment.LogReader;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import io.synod.storage.HostErrors;
import io.synod.storage.ResourceExhaustedException;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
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

    private final Path directory;
    private final LogReader table;
    private final LogReader.Loaded loaded;
    /** The last instance that the copy has in common with the learner's log. */
    private final long last;
    /** The instance after which the copy's log and the learner's may differ. */
    private final long sharedThrough;
    private volatile InstanceRanges holes = InstanceRanges.NONE;
    @GuardedBy("this")
    private boolean isClosed;

    private CopyReader(Path directory, LogReader table, LogReader.Loaded loaded, long sharedThrough) {
        this.directory = directory;
        this.table = table;
        this.loaded = loaded;
        this.last = Math.min(loaded.last(), sharedThrough);
        this.sharedThrough = sharedThrough;
    }

    /**
     * Opens a copy.
     *
     * @param directory a backup, a learner's data directory, or the folder {@code store} of one
     * @param log the log of the learner that reads the copy
     * @param former what that log takes over from former logs; null for nothing
     * @throws IOException if there is no such store, or its instances may differ from those of the log
     */
    public static CopyReader open(Path directory, LogId log, @Nullable Continuation former)
            throws IOException {
        Path store = Stream.of(directory.resolve(BackupLayout.LEARNER).resolve(BackupLayout.STORE),
                directory.resolve(BackupLayout.STORE), directory)
                .filter(one -> Files.exists(one.resolve(BackupLayout.IDENTITY_FILE))
                        || Files.isDirectory(one.resolve(StoreDirectory.LOG)))
                .findFirst()
                .orElseThrow(() -> new IOException(directory + " is neither a backup nor a learner's data directory"));
        if (!Files.notExists(store.resolve("doubted"))) {
            throw new IOException("the learner of " + directory + " has stopped because its log may be wrong");
        }
        CopyReader copy = open(directory, store);
        LogId named = copy.loaded.logId();
        if (former != null && former.ends(named)) {
            return new CopyReader(directory, copy.table, copy.loaded, former.lastOf(named));
        }
        if (!named.equals(log)) {
            copy.close();
            throw new IOException(
                    directory + " cannot be used: it has log " + named + ", and this learner has log " + log);
        }
        return copy;
    }

    private static CopyReader open(Path directory, Path store) throws IOException {
        if (!Files.exists(store.resolve(StoreDirectory.LOG))
                && StoreIdentity.read(store.resolve(StoreDirectory.IDENTITY)).role() != RoleType.LEARNER) {
            throw new IOException(directory + " has an acceptor's store, and only a learner's has the history");
        }
        LogReader table = LogCopies.open(store);
        try {
            LogReader.Loaded loaded = table.load();
            return new CopyReader(directory, table, loaded, Long.MAX_VALUE);
        } catch (IOException | RuntimeException e) {
            table.close();
            throw e;
        }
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

    /**
     * Returns the instance up to which all erasures are carried out in the copy. A remnant's may lie beyond its end.
     */
    public long erasedThrough() {
        return loaded.erasures().isEmpty() ? last : Math.min(sharedThrough, loaded.erasures().firstKey() - 1);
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
            if (e instanceof IOException failure && HostErrors.isOfTheHost(e)) {
                throw new UncheckedIOException(failure);
            }
            holes = holes.union(InstanceRanges.of(instance, instance));
            return null;
        }
    }

    /**
     * Returns a readable snapshot of the learner's log; null for none. It is the newest that no erasure has yet to
     * reach, or else the oldest, so that the learner meets the erasures after it again.
     */
    public synchronized @Nullable LearnerSnapshot snapshotToBeginAt() throws IOException {
        NavigableSet<Long> shared = loaded.snapshots().headMap(last, true).navigableKeySet();
        // The note of an erasure is durable before its instance, so the note may lie behind the last instance.
        long erased = Math.min(erasedThrough(), last);
        for (long instance : isClosed ? List.<Long>of() : Stream
                .concat(shared.headSet(erased, true).reversed().stream(), shared.tailSet(erased, false).stream())
                .toList()) {
            try {
                return LogRecords.snapshot(instance, table.readSnapshot(instance));
            } catch (ResourceExhaustedException e) {
                throw e;
            } catch (IOException | IllegalArgumentException damaged) {
                // Another snapshot does as well.
            }
        }
        return null;
    }

    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            table.close();
        }
    }
}
