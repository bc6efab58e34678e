package io.synod.node.acceptor.storage;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.node.acceptor.wal.AcceptorTable;
import io.synod.node.acceptor.wal.DamagedLogException;
import io.synod.node.acceptor.wal.SegmentSizes;
import io.synod.node.acceptor.wal.WriteAheadLog;
import io.synod.node.oldstore.OldAcceptorStore;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.role.Write;
import io.synod.runtime.storage.CommitReports;
import io.synod.runtime.storage.StorageState;
import io.synod.runtime.thread.Threads;
import io.synod.storage.DamagedStoreException;
import io.synod.storage.HostErrors;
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
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Stores an acceptor's state in a directory, with one commit for each group of writes. While the disk is slow, the
 * store's own thread commits: the loop continues, and the writes that arrive before the report form the next group.
 * While the disk is quick, the loop commits, unless its proposer leads: two thread switches cost more time than the
 * loop would gain.
 *
 * <p>After a failed commit the store commits nothing more (rule S2). The next process may open it again (rule A5).
 *
 * <p>One thread calls {@link #recover} and {@link #close}, the loop's thread calls {@link #commit}, and any thread may
 * call {@link #state}, {@link #scrub} and {@link #purge}.
 */
public final class DurableAcceptorStore implements AcceptorStore {

    private record Group(long number, List<Write> writes) {}

    private static final Logger log = Logger.of(DurableAcceptorStore.class);
    /** This group ends the store's thread. Real commits are numbered from 1. */
    private static final Group END = new Group(0, List.of());
    private static final long CLOSE_SECONDS_MAX = 10;
    /** The loop may leave the network alone for this long, because the socket buffers the arriving datagrams. */
    private static final long QUICK_NANOS_MAX = 2_000_000;

    private final Path path;
    private final StoreIdentity fresh;
    private final UnaryOperator<AcceptorTable> decorator;
    private final int proposerHere;
    private final LongSupplier nanoClock;
    /** At most one commit is in flight; the queue's other place is for {@link #END}. */
    private final BlockingQueue<Group> handed = new ArrayBlockingQueue<>(2);
    private final Thread thread = new Thread(this::run, "paxos-storage");
    private @Nullable StoreDirectory directory;
    private @Nullable AcceptorTable table;
    private @Nullable AcceptorRecords records;
    private @Nullable TableMaintenance maintenance;
    private volatile @Nullable CommitReports reports;
    private long lastCommitNanos;
    private volatile boolean failed;
    /** The group that was handed over and waits for {@link #commitHere}. */
    private @Nullable Group left;
    /** The loop's thread holds this lock while it commits. */
    private final ReentrantLock inUse = new ReentrantLock();
    private volatile boolean closed;
    /** A purge or a scrub holds this lock, so that the table is not closed under it. */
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
        this(path, StoreIdentity.draw(cluster, RoleType.ACCEPTOR, acceptorId, storageId, random),
                UnaryOperator.identity(), proposerHere, System::nanoTime);
    }

    /** @param decorator lets tests slow the table down, or make it fail */
    DurableAcceptorStore(Path path, StoreIdentity fresh, UnaryOperator<AcceptorTable> decorator, int proposerHere,
            LongSupplier nanoClock) {
        this.path = path;
        this.fresh = fresh;
        this.decorator = decorator;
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
        StoreDirectory opened = StoreDirectory.open(path, fresh, (wal, identity) -> WriteAheadLog.create(wal, identity,
                AcceptorRecovery.empty(identity.storageId()), SegmentSizes.USUAL));
        directory = opened;
        try {
            WriteAheadLog wal = new AcceptorStart(opened, SegmentSizes.USUAL,
                    () -> OldAcceptorStore.open(opened, fresh.storageId())).open(freeBytes());
            log.debug("The acceptor commits by {}", wal.isDirect() ? "direct writes" : "writes and syncs");
            table = decorator.apply(wal);
        } catch (StoreUnusableException e) {
            release();
            throw e;
        }
        records = new AcceptorRecords(table);
        maintenance = new TableMaintenance(table);
        maintenance.start();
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
            if (writes.get(i) instanceof AcceptorWrite.BatchAccepted accepted
                    && accepted.ballot().proposerId() == proposerHere) {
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
        while (true) {
            try {
                Group group = handed.take();
                if (group.number() == END.number()) {
                    return;
                }
                carryOut(group);
            } catch (InterruptedException e) {
                // Only closing ends this thread, since the loop would wait for its next report for ever.
            }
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
            failed = true;
            log.error("The store in {} failed, and the acceptor votes no more until it is restarted: {}", path,
                    HostErrors.explain(path, e));
            loop.commitFailed(group.number(), e);
            return;
        }
        loop.committed(group.number());
        Objects.requireNonNull(maintenance).afterCommit();
    }

    @Override
    public void purge() throws IOException, InterruptedException {
        purging.lockInterruptibly();
        try {
            if (table == null || failed) {
                throw new IOException("the store in " + path + " is closed or has failed");
            }
            table.purge(this::requireGoingOn);
        } finally {
            purging.unlock();
        }
    }

    @Override
    public void scrub() throws IOException, InterruptedException {
        purging.lockInterruptibly();
        try {
            // A store that has failed commits no repair, and has said so.
            if (table != null && directory != null && !failed) {
                directory.identity().repair(directory.file(StoreDirectory.IDENTITY));
                String damage = table.scrub(this::requireGoingOn);
                if (!damage.isEmpty()) {
                    log.error("The acceptor's votes were copied to new segments, because {}", damage);
                }
            }
        } catch (DamagedLogException e) {
            throw new DamagedStoreException(fresh, String.valueOf(e.getMessage()));
        } finally {
            purging.unlock();
        }
    }

    private void requireGoingOn() throws IOException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (closed) {
            throw new IOException("the store in " + path + " is closed");
        }
    }

    @Override
    public StorageState state() {
        return new StorageState("wal", path, StoreFiles.bytesBelow(path), freeBytes());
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
        TableMaintenance running = maintenance;
        if (!endCommits() || running != null && !awaitForClosing(running::end)) {
            // The disk does not answer, so the process ends without closing the files.
            return;
        }
        purging.lock();
        try {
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
        if (!awaitForClosing(nanos -> inUse.tryLock(nanos, TimeUnit.NANOSECONDS))) {
            return false;
        }
        Group last = left;
        closed = true;
        inUse.unlock();
        return !thread.isAlive() || ((last == null || handed.offer(last))
                && awaitForClosing(nanos -> handed.offer(END, nanos, TimeUnit.NANOSECONDS))
                && awaitForClosing(nanos -> thread.join(Duration.ofNanos(nanos))));
    }

    /** An interrupt does not end the wait, because the directory would stay locked. */
    private static boolean awaitForClosing(Threads.Wait wait) {
        return Threads.awaitDespiteInterrupt(Duration.ofSeconds(CLOSE_SECONDS_MAX), wait);
    }
}
