package io.synod.storage;

import io.synod.logging.Logger;
import io.synod.storage.RocksEngine.Purpose;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * An engine that outlives damage of its SST files, because it can be closed, changed and opened again while its
 * users wait. That is the only way to replace a file that cannot be read, and to go on after a failed compaction.
 *
 * <p>Any thread may use it. One thread commits.
 */
public final class MendableEngine implements AutoCloseable {

    /** Work during which the engine stays open. It must keep nothing of the engine for later. */
    @FunctionalInterface
    public interface Work<T, E extends Exception> {
        T on(RocksEngine engine) throws RocksDBException, IOException, E;
    }

    /** {@link Work} without a result. */
    @FunctionalInterface
    public interface Task<E extends Exception> {
        void on(RocksEngine engine) throws RocksDBException, IOException, E;
    }

    private static final Logger logger = Logger.of(MendableEngine.class);

    /** New users queue behind a reopening, so it waits only this long at a time for a long use, such as a copy. */
    private static final long QUEUE_MILLIS = 200;

    private final TolerantOpening opening;
    private final Purpose purpose;
    private final StateCopy state;
    private final ReentrantReadWriteLock users = new ReentrantReadWriteLock();
    private final AtomicReference<String> failedCompaction = new AtomicReference<>("");
    /** The engine is null after an opening has failed. The next use tries again. */
    private volatile @Nullable RocksEngine current;
    private volatile boolean isStopped;
    /** After a failed commit, a reopening would hide that the disk's contents are unknown (rule S2). */
    private volatile boolean mayReopen;

    private MendableEngine(TolerantOpening opening, Purpose purpose) throws IOException {
        this.opening = opening;
        this.purpose = purpose;
        mayReopen = purpose == Purpose.USE;
        RocksEngine engine = opening.open(purpose);
        try {
            state = new StateCopy(engine);
        } catch (IOException e) {
            engine.close();
            throw e;
        }
        current = engine;
    }

    /** Opens an engine as {@link RocksEngine#open} does, although files of the named families may be damaged. */
    public static MendableEngine open(Path directory, StoreIdentity identity, byte[]... families) throws IOException {
        SortedFiles.deleteLeftovers(directory);
        return new MendableEngine(new TolerantOpening(directory, identity, List.of(families)), Purpose.USE);
    }

    /** Opens an engine that nobody uses, as {@link #open} does, but changes none of its files. */
    public static MendableEngine openToRead(Path directory, StoreIdentity identity, byte[]... families)
            throws IOException {
        return new MendableEngine(new TolerantOpening(directory, identity, List.of(families)), Purpose.READ);
    }

    public StateCopy state() {
        return state;
    }

    public boolean isReadOnly() {
        return purpose == Purpose.READ;
    }

    /**
     * Does work on the open engine.
     *
     * @param failure what the message says of RocksDB if the work fails, such as "cannot be read"
     */
    public <T, E extends Exception> T use(String failure, Work<T, E> work) throws IOException, E {
        while (true) {
            users.readLock().lock();
            try {
                RocksEngine engine = current;
                if (engine != null) {
                    return work.on(engine);
                }
            } catch (RocksDBException e) {
                throw RocksEngine.failed(failure, e);
            } finally {
                users.readLock().unlock();
            }
            openIfClosed();
        }
    }

    /** Does work without a result, as {@link #use} does. */
    public <E extends Exception> void run(String failure, Task<E> task) throws IOException, E {
        var unused = this.<Boolean, E>use(failure, engine -> {
            task.on(engine);
            return true;
        });
    }

    private void openIfClosed() throws IOException {
        users.writeLock().lock();
        try {
            if (current == null) {
                requireReopenable();
                adopt(opening.open(purpose));
            }
        } catch (ResourceExhaustedException e) {
            throw e;
        } catch (IOException e) {
            // A reader must not take this for damage of its record.
            throw new ResourceExhaustedException("RocksDB is not open: " + e.getMessage(), e);
        } finally {
            users.writeLock().unlock();
        }
    }

    /**
     * Makes a commit. If a compaction has met damage, RocksDB refuses the commit before it writes anything. Only then
     * is the commit made again, on an engine that puts up with the damage.
     */
    public void commit(Task<RuntimeException> commit) throws IOException {
        try {
            run("cannot commit", engine -> commitOn(engine, commit));
        } catch (IOException e) {
            if (!ReadFailures.suggestsDamage(e)) {
                throw e;
            }
            logger.warn("A compaction has met a damaged file, which the next check repairs: {}", e.getMessage());
            users.writeLock().lock();
            try {
                var unused = reopenLocked(List.of(), engine -> {}, true);
                failedCompaction.set(String.valueOf(e.getMessage()));
                run("cannot commit", engine -> commitOn(engine, commit));
            } finally {
                users.writeLock().unlock();
            }
        }
    }

    private void commitOn(RocksEngine engine, Task<RuntimeException> commit) throws RocksDBException, IOException {
        try {
            engine.requireFlushing();
            commit.on(engine);
        } catch (RocksDBException | IOException e) {
            if (!ReadFailures.suggestsDamage(e)) {
                mayReopen = false;
            }
            engine.requireFlushing();
            throw e;
        }
    }

    /** Returns, once, the error of a compaction that a commit has got around; empty if there was none. */
    public String takeFailedCompaction() {
        return Objects.requireNonNull(failedCompaction.getAndSet(""));
    }

    /**
     * Checks the files of the state records and those of {@link StartCheck}, and writes those anew that are damaged.
     *
     * @return how many bytes were read
     */
    public long mendOwnFiles() throws IOException, InterruptedException {
        long bytes = use("cannot check its MANIFEST", StartCheck::repairManifest);
        if (!use("cannot check its state", engine -> damageOfState(engine)).isEmpty()) {
            reopen();
        }
        if (mayReopen) {
            run("cannot check its write-ahead logs", StartCheck::repairLogsAndNotes);
        }
        return bytes + use("cannot list its files", engine -> ListedFile.of(engine, 0)).stream()
                .mapToLong(ListedFile::bytes).sum();
    }

    private static String damageOfState(RocksEngine engine) throws IOException, RocksDBException {
        for (ListedFile file : ListedFile.of(engine, 0)) {
            String damage = file.damage();
            // A merge may have deleted the file meanwhile.
            if (!damage.isEmpty() && ListedFile.of(engine, 0).contains(file)) {
                return damage;
            }
        }
        return "";
    }

    /** Opens the engine anew, so that it forgets a failed compaction. The caller must not be using the engine. */
    public void reopen() throws IOException, InterruptedException {
        var unused = replace(List.of(), engine -> {});
    }

    /**
     * Replaces files, all or none. The caller must not be using the engine.
     *
     * @param beforeEdit runs while the engine is flushed and its files stand still. If it throws, no file is replaced
     * @return false if nothing was done, because one of the old files has been merged or deleted meanwhile
     */
    boolean replace(List<Replacement> replacements, Task<RuntimeException> beforeEdit)
            throws IOException, InterruptedException {
        requireReopenable();
        while (true) {
            run("cannot prepare to replace a file", engine -> {
                long bytes = StartCheck.rewriteManifestIfDamaged(engine);
                engine.purge().requireRoom(
                        2 * bytes + engine.db().getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables"));
            });
            if (users.writeLock().tryLock(QUEUE_MILLIS, TimeUnit.MILLISECONDS)) {
                try {
                    return reopenLocked(replacements, beforeEdit, false);
                } finally {
                    users.writeLock().unlock();
                }
            }
            Thread.sleep(QUEUE_MILLIS);
        }
    }

    private boolean reopenLocked(List<Replacement> replacements, Task<RuntimeException> beforeEdit, boolean isLenient)
            throws IOException {
        requireReopenable();
        return use("cannot replace a file", engine -> {
            engine.flushUnlessStoppedByDamage();
            engine.db().pauseBackgroundWork();
            boolean isClosed = false;
            try (Replacement ofState =
                    new Replacement(engine, 0, ListedFile.of(engine, 0).stream().map(ListedFile::name).toList())) {
                // An engine that could not be opened again is better left open.
                var unused = StartCheck.requireSoundManifest(engine);
                List<Replacement> all = new ArrayList<>(replacements);
                String damage = damageOfState(engine);
                if (!damage.isEmpty()) {
                    logger.warn("The store's state is written anew from memory: {}", damage);
                    state.writeTo(ofState);
                    all.add(ofState);
                }
                ManifestEdit edit = new ManifestEdit();
                if (!all.stream().allMatch(replacement -> replacement.addTo(edit, engine))) {
                    return false;
                }
                beforeEdit.on(engine);
                isClosed = true;
                current = null;
                engine.close();
                edit.apply(opening.directory());
                adopt(isLenient ? opening.openLenient(purpose) : opening.open(purpose));
                return true;
            } finally {
                if (!isClosed) {
                    engine.db().continueBackgroundWork();
                }
            }
        });
    }

    private void requireReopenable() throws IOException {
        if (!mayReopen) {
            throw new IOException("the store has failed, is closed, or is open only for reading");
        }
    }

    private void adopt(RocksEngine engine) throws IOException {
        try {
            state.requireSameIn(engine);
        } catch (IOException e) {
            engine.close();
            throw e;
        }
        current = engine;
        if (isStopped) {
            engine.purge().stop();
        }
    }

    /** Makes a running purge or repair, and each later one, fail soon. */
    public void stop() {
        isStopped = true;
        RocksEngine engine = current;
        if (engine != null) {
            engine.purge().stop();
        }
    }

    @Override
    public void close() {
        users.writeLock().lock();
        try {
            mayReopen = false;
            RocksEngine engine = current;
            current = null;
            if (engine != null) {
                engine.close();
            }
        } finally {
            users.writeLock().unlock();
        }
    }
}
