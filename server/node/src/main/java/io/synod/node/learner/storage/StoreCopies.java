package io.synod.node.learner.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.node.learner.storage.StoreCopy.Kind;
import io.synod.protocol.InstanceRanges;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.HostErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The registry of the copies in a learner's data directory. A copy keeps files that the store has deleted, so an
 * erasure is complete only when this registry says so, and the copy of a command that has died is deleted. The static
 * methods serve a store that is being opened. Thread-safe.
 */
public final class StoreCopies implements AutoCloseable {

    /** Writes the files of a copy into an empty directory. */
    @FunctionalInterface
    interface Content {
        void writeTo(Path directory) throws IOException;
    }

    static final int BACKUPS_MAX = 16;
    private static final Logger logger = Logger.of(DurableLearnerStore.class);
    /** A copy has these names while it is made and while it is deleted, so that it exists whole or not at all. */
    private static final String FORMING = "remnant.forming";
    private static final String PARTIAL = "remnant.partial";
    private static final Duration CLOSE_MAX = Duration.ofSeconds(1);

    final long freeBytesMin;
    private final Path data;
    private final Scheduler scheduler;
    private final Map<Path, CopyReader> remnants = new ConcurrentSkipListMap<>();
    /** The copies that commands use, the least recently used first. */
    @GuardedBy("this")
    private final LinkedHashMap<Path, StoreCopy> entries = new LinkedHashMap<>();
    @GuardedBy("this")
    private @Nullable ScheduledThread expiry;
    @GuardedBy("this")
    private long awaitedErasure;
    @GuardedBy("this")
    private Runnable onChange = () -> {};
    @GuardedBy("this")
    private boolean isOpen;

    /** @param freeBytesMin how much of the disk the files that are sent must leave free */
    public StoreCopies(Path data, long freeBytesMin, Scheduler scheduler) {
        this.data = data;
        this.freeBytesMin = freeBytesMin;
        this.scheduler = scheduler;
    }

    /** Returns the learner's data directory. */
    public Path directory() {
        return data;
    }

    /** Deletes the copies of an earlier process's commands. Only a learner that has locked the directory calls it. */
    public synchronized void open() throws IOException {
        Path backups = data.resolve("backup");
        for (Path left : Files.isDirectory(backups) ? StoreFiles.list(backups) : List.of(backups)) {
            StoreFiles.deleteTree(left);
        }
        StoreFiles.deleteTree(Kind.OFFERED.in(data, ""));
        StoreFiles.deleteTree(Kind.STAGED.in(data, ""));
        isOpen = true;
    }

    /** Deletes the copy that an earlier process, of this release or an earlier one, has not finished. */
    static void deletePartial(Path data) throws IOException {
        for (String name : List.of(FORMING, PARTIAL, "set-aside.forming")) {
            StoreFiles.deleteTree(data.resolve(name));
        }
    }

    /** Makes a copy in a data directory, whole or not at all. It is durable on return. */
    static Path make(Path target, Content content) throws IOException {
        Path partial = target.resolveSibling(FORMING);
        StoreFiles.deleteTree(partial);
        content.writeTo(StoreFiles.createUnsyncedDirectory(partial));
        StoreFiles.syncTree(partial);
        StoreFiles.move(partial, target);
        return target;
    }

    /** Lists the remnants in a data directory. */
    public static List<Path> remnantsIn(Path data) throws IOException {
        return StoreFiles.list(data).stream()
                .filter(entry -> String.valueOf(entry.getFileName()).matches("remnant-\\d+(-\\d+)?")).toList();
    }

    /** Leaves a folder with instances to the operator. */
    static void setAside(Path data, Path folder, String why) throws IOException {
        Path aside = StoreFiles.unused(Kind.SET_ASIDE.in(data, String.valueOf(folder.getFileName())));
        StoreFiles.move(folder, aside);
        logger.warn("A former state of the store stays in {}, since {}. No erasure reaches it, so delete it when nobody"
                + " needs it", aside, why);
    }

    /** Opens the remnants that are not open yet, and sets aside those that this learner cannot use. */
    public synchronized void openRemnants(CopyReader.Opener opener) throws IOException {
        for (Path remnant : remnantsIn(data)) {
            if (!remnants.containsKey(remnant)) {
                try {
                    remnants.put(remnant, opener.open(remnant));
                } catch (IOException e) {
                    if (HostErrors.isOfTheHost(e)) {
                        throw e;
                    }
                    setAside(data, remnant, String.valueOf(e.getMessage()));
                }
                onChange.run();
            }
        }
    }

    /** Returns the open remnants, without waiting for the disk. */
    public List<CopyReader> remnants() {
        return List.copyOf(remnants.values());
    }

    /** Returns the instances that the remnants have, as far as they were read. */
    public InstanceRanges inRemnants() {
        return remnants.values().stream().map(remnant -> remnant.holding().sound())
                .reduce(InstanceRanges.NONE, InstanceRanges::union);
    }

    /** Ends a remnant from which the store needs nothing more. */
    public synchronized void retire(CopyReader remnant) throws IOException {
        remnant.close();
        if (remnant.hasOtherInstances()) {
            setAside(data, remnant.directory(),
                    "it may have instances of a former log that this log did not take over");
        } else {
            if (StoreFiles.exists(remnant.directory())) {
                StoreFiles.deleteTree(data.resolve(PARTIAL));
                StoreFiles.move(remnant.directory(), data.resolve(PARTIAL));
            }
            StoreFiles.deleteTree(data.resolve(PARTIAL));
            logger.info("The store has all that {} had, which is deleted now", remnant.directory());
        }
        remnants.remove(remnant.directory());
        onChange.run();
    }

    /** Returns the copy of a name, which need not exist, and waits while another thread has it. */
    public StoreCopy acquire(Kind kind, String name) throws InterruptedException {
        Path path = kind.in(data, name);
        while (true) {
            CompletableFuture<Boolean> released;
            synchronized (this) {
                StoreCopy copy = entries.computeIfAbsent(path, any -> new StoreCopy(this, kind, path));
                released = copy.released;
                if (released.isDone()) {
                    copy.released = new CompletableFuture<>();
                    return copy;
                }
            }
            var unused = scheduler.awaitDone(released, Long.MAX_VALUE);
        }
    }

    synchronized void release(StoreCopy copy) {
        entries.remove(copy.path());
        copy.usedNanos = scheduler.nanoTime();
        if (copy.exists) {
            entries.put(copy.path(), copy);
            wakeExpiry();
        }
        copy.released.complete(true);
    }

    synchronized void begin(StoreCopy copy, LongSupplier erasedThrough) throws IOException {
        delete(copy);
        List<StoreCopy> idle =
                entries.values().stream().filter(other -> other.kind == copy.kind && other.released.isDone()).toList();
        if (idle.size() >= BACKUPS_MAX) {
            delete(idle.getFirst());
        }
        copy.exists = true;
        copy.erasedThrough = erasedThrough.getAsLong();
    }

    synchronized void delete(StoreCopy copy) throws IOException {
        StoreFiles.deleteTree(copy.path());
        if (copy.erasedThrough < awaitedErasure) {
            onChange.run();
        }
        copy.exists = false;
        copy.erasedThrough = Long.MAX_VALUE;
        if (copy.released.isDone()) {
            entries.remove(copy.path());
        }
    }

    /**
     * Returns the instance up to which all erasures are carried out in the copies.
     *
     * @param erasure the last erasure that the store has carried out. Copies from before it now expire sooner
     * @param whenChanged runs when the result may have changed, and must not wait
     */
    public synchronized long erasedThrough(long erasure, Runnable whenChanged) throws IOException {
        awaitedErasure = erasure;
        onChange = whenChanged;
        long through = entries.values().stream().mapToLong(copy -> copy.erasedThrough).filter(at -> at < erasure)
                .min().orElse(Long.MAX_VALUE);
        if (through < erasure) {
            wakeExpiry();
        }
        // A purge makes a remnant of a file that has come back, and nobody may have opened that remnant yet.
        return isOpen && !remnants.keySet().containsAll(remnantsIn(data)) ? 0
                : remnants.values().stream().mapToLong(CopyReader::erasedThrough).reduce(through, Math::min);
    }

    @GuardedBy("this")
    private void wakeExpiry() {
        if (expiry == null) {
            expiry = scheduler.newTask("paxos-store-copies", this::expire);
            expiry.start();
        }
        expiry.unpark();
    }

    /** Deletes the copies that were unused for too long, and returns the nanoseconds until the next one is. */
    synchronized long expire() {
        long nextNanos = Long.MAX_VALUE;
        for (StoreCopy copy : List.copyOf(entries.values())) {
            long idleNanosMax = copy.erasedThrough < awaitedErasure ? copy.kind.idleNanosMaxDuringErasure
                    : copy.kind.idleNanosMax;
            if (!copy.released.isDone() || idleNanosMax == Long.MAX_VALUE) {
                continue;
            }
            long leftNanos = copy.usedNanos + idleNanosMax - scheduler.nanoTime();
            try {
                if (leftNanos <= 0 || !isOpen) {
                    delete(copy);
                } else {
                    nextNanos = Math.min(nextNanos, leftNanos);
                }
            } catch (IOException e) {
                logger.error("Delete {}, which may have erased values. The learner cannot: {}", copy.path(), e);
                nextNanos = Math.min(nextNanos, idleNanosMax);
            }
        }
        if (nextNanos < Long.MAX_VALUE && isOpen) {
            return nextNanos;
        }
        expiry = null;
        return Scheduler.END;
    }

    /** Closes the remnants, and deletes the copies that expire, at once or after the call that is under way. */
    @Override
    public void close() {
        ScheduledThread last;
        synchronized (this) {
            isOpen = false;
            last = expiry;
        }
        remnants.values().forEach(CopyReader::close);
        if (last != null) {
            last.unpark();
            var unused = last.join(CLOSE_MAX);
        }
    }
}
