package io.synod.acceptor.storage;

import io.synod.acceptor.AcceptorProgress;
import io.synod.acceptor.AcceptorRecovery;
import io.synod.acceptor.AcceptorWrite;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.role.Write;
import io.synod.runtime.CommitReports;
import io.synod.runtime.StorageState;
import io.synod.runtime.StoreUnusableException;
import io.synod.storage.CommitMarks;
import io.synod.storage.DiskFullException;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreFiles;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreOpening;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers in a directory, group after group, each with one sync. While the disk is slow, a thread of its own commits: the loop
 * continues meanwhile, and what comes in until the report is the next group. While it is quick, the loop commits itself, unless it
 * leads: two changes of threads take longer than what it could do meanwhile.
 *
 * <p>After a commit that failed none is made again, and no later process opens the store (rule S2): what the system shows of
 * it may not be on the disk. A full disk is the exception, since it is found before anything is synced.
 *
 * <p>{@link #recover} and {@link #close} are called by one thread, {@link #commit} by the loop's, {@link #state} by any.
 */
public final class DurableAcceptorStore implements AcceptorStore {

    /** Opens an engine; tests put another in its place. */
    @FunctionalInterface
    interface TableOpener {
        AcceptorTable open(Path directory, StoreIdentity identity) throws IOException;
    }

    private record Group(long number, List<Write> writes) {}

    private static final Logger log = LoggerFactory.getLogger(DurableAcceptorStore.class);
    /** Ends the thread; commits are numbered from 1. */
    private static final Group END = new Group(0, List.of());
    private static final long CLOSE_SECONDS_MAX = 10;
    /** How long the loop may leave the network alone: a socket holds what comes meanwhile. */
    private static final long QUICK_NANOS_MAX = 2_000_000;

    private final Path path;
    private final StoreIdentity fresh;
    private final TableOpener opener;
    private final int proposerHere;
    private final LongSupplier nanoClock;
    /** One commit is in flight at most; the other place is for {@link #END}. */
    private final BlockingQueue<Group> handed = new ArrayBlockingQueue<>(2);
    private final Thread thread = new Thread(this::run, "paxos-storage");
    private @Nullable StoreDirectory directory;
    private @Nullable AcceptorTable table;
    private @Nullable TableBatches batches;
    private @Nullable AcceptorProgress progress;
    private volatile @Nullable CommitReports reports;
    private long lastCommit;
    private long lastCommitNanos;
    private long durableBatches;
    private boolean failed;
    /** What was handed over and waits for {@link #commitHere}. */
    private @Nullable Group left;
    /** Held during a commit on the loop. */
    private final ReentrantLock inUse = new ReentrantLock();
    private boolean closed;

    /**
     * @param path the store's directory; made when it is missing
     * @param cluster the cluster's name
     * @param acceptorId the acceptor's id
     * @param storageId the storage id of a new store; an existing one keeps its own
     * @param random draws what a new store is marked with
     * @param proposerHere the id of the proposer that the same loop drives, which must not wait for a disk while it leads; -1 for
     *        none
     */
    public DurableAcceptorStore(Path path, String cluster, int acceptorId, StorageId storageId,
            RandomGenerator random, int proposerHere) {
        this(path, StoreIdentity.draw(cluster, RoleType.ACCEPTOR, acceptorId, storageId, random), RocksTable::open,
                proposerHere, System::nanoTime);
    }

    DurableAcceptorStore(Path path, StoreIdentity fresh, TableOpener opener, int proposerHere,
            LongSupplier nanoClock) {
        this.path = path;
        this.fresh = fresh;
        this.opener = opener;
        this.proposerHere = proposerHere;
        this.nanoClock = nanoClock;
        thread.setDaemon(true);
    }

    @Override
    public AcceptorRecovery recover() {
        AcceptorRecovery recovery = StoreOpening.open(path, this::open);
        progress = new AcceptorProgress(recovery);
        thread.start();
        return recovery;
    }

    private AcceptorRecovery open() {
        StoreDirectory opened = StoreDirectory.open(path, fresh, RocksTable::make);
        directory = opened;
        try {
            return load(opened);
        } catch (IOException | IllegalStateException e) {
            release();
            throw opened.damaged(String.valueOf(e.getMessage()), e);
        } catch (StoreUnusableException e) {
            release();
            throw e;
        }
    }

    private AcceptorRecovery load(StoreDirectory opened) throws IOException {
        CommitMarks marks = CommitMarks.below(opened.engine(), opened.identity().tag());
        long reached = opened.reached(marks);
        AcceptorTable engine = opener.open(opened.engine(), opened.identity());
        table = engine;
        AcceptorTable.Loaded loaded = engine.load();
        opened.requireAllRecovered(loaded.commit(), reached, marks);
        if (loaded.inEarlierRejoin()) {
            // To the others that is the same store lost once more, which their quorums bear.
            log.info("An earlier version left the store in {} in the middle of a rejoin: it rejoins anew, as {}", path,
                    fresh.storageId());
            engine.rejoinAnew(loaded.commit() + 1, fresh.storageId());
            loaded = engine.load();
        }
        lastCommit = loaded.commit();
        TableBatches stored = new TableBatches(engine, loaded.accepted());
        batches = stored;
        return loaded.recovery().withStored(stored);
    }

    @Override
    public void attach(CommitReports newReports) {
        reports = newReports;
    }

    @Override
    public void commit(long number, List<Write> writes) {
        Group group = new Group(number, writes);
        if (left == null && isQuick(writes)) {
            left = group;
        } else if (left != null || !handed.offer(group)) {
            throw new IllegalStateException("commit " + number + " is handed over while another is in flight");
        }
    }

    private boolean isQuick(List<Write> writes) {
        if (lastCommitNanos > QUICK_NANOS_MAX) {
            return false;
        }
        for (int i = 0; i < writes.size(); i++) {
            boolean quick = switch (writes.get(i)) {
                case AcceptorWrite.TrimAdvanced _ -> false; // files are deleted after it
                case AcceptorWrite.BatchAccepted accepted -> accepted.ballot().proposerId() != proposerHere;
                default -> true;
            };
            if (!quick) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean leavesCommit() {
        return left != null;
    }

    @Override
    public void commitHere() {
        inUse.lock();
        try {
            Group group = left;
            left = null;
            if (group != null && !closed) {
                carryOut(group);
            }
        } finally {
            inUse.unlock();
        }
    }

    private void run() {
        try {
            for (Group group = handed.take(); group.number() != END.number(); group = handed.take()) {
                carryOut(group);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void carryOut(Group group) {
        CommitReports loop = Objects.requireNonNull(reports, "the store is not attached");
        AcceptorProgress reachedSoFar = Objects.requireNonNull(progress);
        AcceptorTable engine = Objects.requireNonNull(table);
        if (failed) {
            loop.commitFailed(group.number(), new IllegalStateException("an earlier commit failed"));
            return;
        }
        long before = reachedSoFar.trimPoint();
        try {
            List<AcceptorWrite> writes = own(group.writes(), reachedSoFar);
            if (!writes.isEmpty()) {
                long begunNanos = nanoClock.getAsLong();
                engine.commit(lastCommit + 1, writes);
                lastCommitNanos = nanoClock.getAsLong() - begunNanos;
                lastCommit++;
                durableBatches += writes.stream().filter(AcceptorWrite.BatchAccepted.class::isInstance).count();
                Objects.requireNonNull(batches).durable(durableBatches);
            }
        } catch (IOException | RuntimeException | Error e) {
            // Whatever it is: the loop must be told, and the commit is not known to be durable.
            fail(e);
            loop.commitFailed(group.number(), e);
            return;
        }
        boolean trimmed = reachedSoFar.trimPoint() > before;
        if (trimmed) {
            lastCommitNanos = Long.MAX_VALUE; // has the next group wait until files are deleted
        }
        loop.committed(group.number());
        if (trimmed) {
            engine.reclaim(reachedSoFar.trimPoint());
        }
    }

    /** Returns the acceptor's writes of a group, checked: what is monotone must be so before it is on the disk. */
    private static List<AcceptorWrite> own(List<Write> writes, AcceptorProgress progress) {
        List<AcceptorWrite> own = new ArrayList<>(writes.size());
        for (int i = 0; i < writes.size(); i++) {
            if (writes.get(i) instanceof AcceptorWrite write) {
                progress.apply(write);
                own.add(write);
            }
        }
        return own;
    }

    private void fail(Throwable cause) {
        failed = true;
        if (cause instanceof DiskFullException) {
            log.error("The store in {} failed, and the acceptor votes no more until it is restarted: {}", path,
                    cause.toString());
            return;
        }
        log.error("The store in {} failed, and the acceptor votes no more: {}", path, cause.toString());
        try {
            Objects.requireNonNull(directory).markFailed(cause);
        } catch (IOException e) {
            log.error(
                    "That could not be noted in {} either ({}): see to it that this acceptor is not started on it again",
                    path, e.toString());
        }
    }

    @Override
    public StorageState state() {
        return new StorageState("rocksdb", path, StoreFiles.bytesBelow(path), freeBytes());
    }

    @Override
    public long freeBytes() {
        try {
            return StoreDirectory.freeBytes(path);
        } catch (IOException e) {
            // Nothing can be written there.
            return 0;
        }
    }

    @Override
    public void close() {
        if (!endCommits()) {
            // A disk that does not answer: the process ends without it.
            return;
        }
        if (table != null && !failed) {
            table.settle();
        }
        release();
    }

    private void release() {
        if (batches != null) {
            batches.close();
        }
        if (table != null) {
            table.close();
            table = null;
        }
        if (directory != null) {
            directory.close();
        }
    }

    /** Returns whether nothing is committed any more. */
    private boolean endCommits() {
        try {
            if (!inUse.tryLock(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) {
                return false;
            }
            Group last = left;
            closed = true;
            inUse.unlock();
            return !thread.isAlive() || ((last == null || handed.offer(last))
                    && handed.offer(END, CLOSE_SECONDS_MAX, TimeUnit.SECONDS)
                    && thread.join(Duration.ofSeconds(CLOSE_SECONDS_MAX)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
