package io.synod.node.acceptor.storage;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.role.Write;
import io.synod.runtime.storage.CommitReports;
import io.synod.runtime.storage.StorageState;
import io.synod.storage.CommitMarks;
import io.synod.storage.ResourceExhaustedException;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreOpening;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Stores an acceptor's state in a directory, with one sync for each group of writes. While the disk is slow, the
 * store's own thread commits: the loop continues, and the writes that arrive before the report form the next group.
 * While the disk is quick, the loop commits, unless its proposer leads: two thread switches cost more time than the
 * loop would gain.
 *
 * <p>After a failed commit the store commits nothing more, and no later process opens it (rule S2), because the file
 * contents that the system shows may not be on the disk. A store that failed on a full disk or on too many open
 * files may be opened again, since both are found before anything is synced.
 *
 * <p>One thread calls {@link #recover} and {@link #close}, the loop's thread calls {@link #commit}, and any thread may
 * call {@link #state}, {@link #scrub} and {@link #purge}.
 */
public final class DurableAcceptorStore implements AcceptorStore {

    /** Opens an engine. Tests substitute their own engine. */
    @FunctionalInterface
    interface TableOpener {
        AcceptorTable open(Path directory, StoreIdentity identity) throws IOException;
    }

    private record Group(long number, List<Write> writes) {}

    private static final Logger log = Logger.of(DurableAcceptorStore.class);
    /** This group ends the store's thread. Real commits are numbered from 1. */
    private static final Group END = new Group(0, List.of());
    private static final long CLOSE_SECONDS_MAX = 10;
    /** The loop may leave the network alone for this long, because the socket buffers the arriving datagrams. */
    private static final long QUICK_NANOS_MAX = 2_000_000;
    /**
     * All acceptors trim at the same moment, and freeing the space slows an acceptor's syncs. So they take turns of
     * this length by their ids. If the ids are consecutive, a quorum stays quick.
     */
    static final long RECLAIM_TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(60);
    /** More turns would delay the last acceptor's flush until its memtable is full under a heavy load. */
    private static final int RECLAIM_TURNS = 3;

    private final Path path;
    private final StoreIdentity fresh;
    private final TableOpener opener;
    private final int proposerHere;
    private final LongSupplier nanoClock;
    /** At most one commit is in flight; the queue's other place is for {@link #END}. */
    private final BlockingQueue<Group> handed = new ArrayBlockingQueue<>(2);
    private final Thread thread = new Thread(this::run, "paxos-storage");
    private @Nullable StoreDirectory directory;
    private @Nullable AcceptorTable table;
    private @Nullable AcceptorRecords records;
    private volatile @Nullable CommitReports reports;
    private long lastCommitNanos;
    private volatile boolean failed;
    /** The group that was handed over and waits for {@link #commitHere}. */
    private @Nullable Group left;
    /** The loop's thread holds this lock while it commits. */
    private final ReentrantLock inUse = new ReentrantLock();
    private boolean closed;
    /** A purge or a scrub holds this lock, so that the engine is not closed under it. */
    private final ReentrantLock purging = new ReentrantLock();

    /**
     * @param path the store's directory, which is created if it is missing
     * @param cluster the cluster's name
     * @param acceptorId the acceptor's id
     * @param storageId the storage id of a new store; an existing store keeps its id
     * @param random draws the commit tag of a new store
     * @param proposerHere the id of the proposer on the same loop, which must not wait for a disk while it leads; -1 if
     *     there is none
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
        AcceptorTable.Loaded loaded;
        try (AcceptorTable unchanged = RocksTable.openToRead(opened.engine(), opened.identity())) {
            loaded = unchanged.load();
        }
        opened.requireAllRecovered(loaded.commit(), reached, marks);
        opened.requireNoGap(loaded.commit(), marks);
        opened.useFormat();
        AcceptorTable engine = opener.open(opened.engine(), opened.identity());
        table = engine;
        if (engine.lastCommit() != loaded.commit()) {
            throw new IOException(
                    "its last commit was read as " + loaded.commit() + ", then as " + engine.lastCommit());
        }
        if (loaded.inEarlierRejoin()) {
            // The other acceptors see the same store lost once more, which their quorums tolerate.
            log.info("An earlier version left the store in {} in the middle of a rejoin: it rejoins anew, as {}", path,
                    fresh.storageId());
            engine.rejoinAnew(loaded.commit() + 1, fresh.storageId());
            loaded = engine.load();
        }
        records = new AcceptorRecords(engine, loaded);
        return records.recovery();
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
                case AcceptorWrite.TrimAdvanced unused -> false; // The store's thread frees the space later.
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
            // The trim point whose space is still to be freed; 0 if there is none.
            long trimmed = 0;
            long turnNanos = 0;
            while (true) {
                Group group = trimmed == 0 ? handed.take()
                        : handed.poll(turnNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (group != null && group.number() == END.number()) {
                    reclaim(trimmed);
                    return;
                }
                if (group != null) {
                    if (trimmed == 0) {
                        turnNanos = System.nanoTime() + fresh.id() % RECLAIM_TURNS * RECLAIM_TURN_NANOS;
                    }
                    // The writes are read before the commit is reported, because the loop may then reuse their list.
                    trimmed = Math.max(trimmed, trimPointOf(group));
                    carryOut(group);
                }
                if (System.nanoTime() - turnNanos >= 0) {
                    reclaim(trimmed);
                    trimmed = 0;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the highest trim point that a group sets; 0 if it sets none. */
    private static long trimPointOf(Group group) {
        long highest = 0;
        for (Write write : group.writes()) {
            if (write instanceof AcceptorWrite.TrimAdvanced(long trimPoint)) {
                highest = trimPoint;
            }
        }
        return highest;
    }

    private void reclaim(long trimPoint) {
        if (trimPoint > 0 && !failed) {
            Objects.requireNonNull(table).reclaim(trimPoint);
        }
    }

    private void carryOut(Group group) {
        CommitReports loop = Objects.requireNonNull(reports, "the store is not attached");
        if (failed) {
            loop.commitFailed(group.number(), new IllegalStateException("an earlier commit failed"));
            return;
        }
        try {
            long begunNanos = nanoClock.getAsLong();
            if (Objects.requireNonNull(records).commit(group.writes())) {
                lastCommitNanos = nanoClock.getAsLong() - begunNanos;
            }
        } catch (IOException | RuntimeException | Error e) {
            // After any failure the commit is not known to be durable, and the loop must be told.
            fail(e);
            loop.commitFailed(group.number(), e);
            return;
        }
        loop.committed(group.number());
    }

    private void fail(Throwable cause) {
        failed = true;
        if (cause instanceof ResourceExhaustedException) {
            log.error("The store in {} failed, and the acceptor votes no more until it is restarted: {}", path,
                    cause.toString());
            return;
        }
        log.error("The store in {} failed, and the acceptor votes no more: {}", path, cause.toString());
        Objects.requireNonNull(directory).markFailed(cause);
    }

    @Override
    public void purge(long trimPoint) throws IOException, InterruptedException {
        purging.lockInterruptibly();
        try {
            if (records == null || table == null || failed) {
                throw new IOException("the store in " + path + " is closed or has failed");
            }
            records.purge(trimPoint);
        } finally {
            purging.unlock();
        }
    }

    @Override
    public void scrub() throws IOException, InterruptedException {
        purging.lockInterruptibly();
        try {
            // A store that has failed must not be flushed, and has said so.
            if (table != null && !failed) {
                table.scrub();
            }
        } finally {
            purging.unlock();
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
            // Nothing can be written to a disk whose free space cannot be read.
            return 0;
        }
    }

    @Override
    public void close() {
        if (!endCommits()) {
            // The disk does not answer, so the process ends without closing the engine.
            return;
        }
        if (table != null) {
            table.stopPurging();
        }
        purging.lock();
        try {
            if (table != null && !failed) {
                table.settle();
            }
            release();
        } finally {
            purging.unlock();
        }
    }

    private void release() {
        if (records != null) {
            records.endReads();
        }
        if (table != null) {
            table.close();
            table = null;
        }
        if (directory != null) {
            directory.close();
        }
    }

    /** Stops committing, and returns whether all commits have ended. */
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
