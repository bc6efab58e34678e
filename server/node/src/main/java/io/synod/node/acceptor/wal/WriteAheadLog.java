package io.synod.node.acceptor.wal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.acceptor.state.AcceptorProgress;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.file.StoreFiles;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.storage.BlockFile;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/** Keeps an acceptor's state in a directory of numbered segments. {@link AcceptorTable} says which threads use it. */
public final class WriteAheadLog implements AcceptorTable {

    /** The end of a segment's commits at some moment. */
    private record Extent(long segment, int end, long acceptBytes) {}

    private final LogDirectory directory;
    private final SegmentSizes sizes;
    private final Loaded loaded;
    private final SegmentPool pool;
    private final AcceptReader reader;
    private final CommitWriter writer;
    /** The lock is fair, so that a commit waits for one step of a purge at most. */
    private final ReentrantLock writing = new ReentrantLock(true);
    /** Only the committing thread uses this field and the next. */
    private final SmallState states;
    private final AcceptorProgress progress;
    @GuardedBy("this")
    private final ByteBuffer markBlock;
    @GuardedBy("this")
    private long marked;
    private volatile boolean hasPurgeMetDamage;

    private WriteAheadLog(LogDirectory directory, StoreIdentity identity, SegmentSizes sizes) throws IOException {
        this.directory = directory;
        this.sizes = sizes;
        states = new SmallState(identity);
        ByteBuffer window = directory.newWindow();
        Recovery recovered = new Recovery(directory, states, window);
        loaded = new Loaded(recovered.state, recovered.pages);
        progress = new AcceptorProgress(recovered.state);
        marked = recovered.marked;
        markBlock = BlockFile.newBuffer(directory.path(), BlockFile.BLOCK_BYTES);
        pool = new SegmentPool(directory, sizes, recovered.segments.getLast().number + 1);
        reader = new AcceptReader(directory, recovered.index, window);
        writer = new CommitWriter(directory, recovered, pool, reader);
    }

    /**
     * Makes a log without batches in a directory that does not exist. Its files are durable on return; the directory's
     * own name is not.
     */
    public static void create(Path path, StoreIdentity identity, AcceptorRecovery state, SegmentSizes sizes)
            throws IOException {
        LogDirectory directory = new LogDirectory(StoreFiles.createUnsyncedDirectory(path), identity.tag(), false);
        byte[] encoded = new SmallState(identity).encode(new AcceptorProgress(state));
        ByteBuffer segment = ByteBuffer.allocate(sizes.first());
        new Commit(new Place(1, 0), sizes.first(), 1, 1, 0, encoded, List.of()).encode(identity.tag(), segment);
        StoreFiles.write(directory.segment(1), segment.array());
        directory.makeMark(1);
    }

    /**
     * Reads and checks the whole log, and cuts a torn last commit.
     *
     * @throws DamagedLogException if the log may lack a commit that was reported; no file is changed then
     * @throws IOException if the host keeps the log from being opened; a later call may succeed
     */
    public static WriteAheadLog open(Path path, StoreIdentity identity, SegmentSizes sizes) throws IOException {
        return new WriteAheadLog(LogDirectory.of(path, identity.tag()), identity, sizes);
    }

    /** Returns whether commits are direct, synchronous writes. Otherwise a sync follows each write. */
    public boolean isDirect() {
        return directory.isDirect();
    }

    @Override
    public Loaded loaded() {
        return loaded;
    }

    @Override
    public void commit(List<AcceptorWrite> writes) throws IOException {
        boolean isDurable = false;
        writing.lock();
        try {
            for (int next = 0; next < writes.size();) {
                next = commitSome(writes, next);
            }
            isDurable = true;
        } finally {
            if (!isDurable) {
                // The progress is ahead of the disk, and a later commit would store it without its accepts.
                writer.fail();
            }
            writing.unlock();
        }
    }

    /** Commits the writes from an index on as far as one commit takes them, and returns the index of the next. */
    private int commitSome(List<AcceptorWrite> writes, int from) throws IOException {
        List<AcceptedEntry> accepts = new ArrayList<>();
        int bytes = 0;
        int next = from;
        for (; next < writes.size(); next++) {
            if (writes.get(next) instanceof AcceptorWrite.BatchAccepted(long instance, var ballot, var batch)) {
                bytes += Commit.bytesOf(batch);
                if (bytes > sizes.commit() && !accepts.isEmpty()) {
                    break;
                }
                accepts.add(new AcceptedEntry(instance, ballot, batch));
            }
            progress.apply(writes.get(next));
        }
        writer.append(states.encode(progress), progress.trimPoint(), accepts);
        return next;
    }

    /**
     * Makes accepts of another store durable in one commit, whatever their ballots are.
     *
     * @param accepts above the trim point, and not above the promise
     */
    public void copy(List<AcceptedEntry> accepts) throws IOException {
        writing.lock();
        try {
            writer.copy(accepts);
        } finally {
            writing.unlock();
        }
    }

    @Override
    public List<AcceptedEntry> read(long first, int bytesMax) throws IOException {
        return reader.read(first, Long.MAX_VALUE, Long.MAX_VALUE, bytesMax);
    }

    @Override
    public boolean isMaintenanceDue() {
        return pool.isBehind(writer.oldestSegment(), writer.written());
    }

    @Override
    public void maintain() throws IOException {
        try {
            keepSpares();
        } finally {
            mark();
        }
    }

    /** Only an attempt to make a spare tells whether the store is full, so no failure before it may skip it. */
    private void keepSpares() throws IOException {
        try {
            pool.release(writer.oldestSegment());
        } finally {
            pool.reserve(writer.written());
        }
    }

    private synchronized void mark() throws IOException {
        long durable = writer.lastCommit();
        if (durable != marked) {
            directory.writeMark(durable, markBlock);
            marked = durable;
        }
    }

    @Override
    public boolean isFull() {
        return pool.isExhausted();
    }

    /** Leaves all present files behind, the spares too, since they were segments before (rule A6). */
    @Override
    public void purge(Pause pause) throws IOException, InterruptedException {
        if (hasPurgeMetDamage) {
            requireCopyable();
        }
        long clean = pool.beginClean(writer.written());
        while (rollToward(clean)) {
            pause.take();
        }
        while (writer.oldestSegment() < clean) {
            pause.take();
            copyForward(clean);
            pool.release(writer.oldestSegment());
        }
        pool.release(writer.oldestSegment());
    }

    /** Goes one segment further, and returns true, unless commits have reached the clean segment. */
    private boolean rollToward(long clean) throws IOException {
        writing.lock();
        try {
            if (writer.newest().number >= clean) {
                // Each purge deletes all segments, so frequent purges must not make large ones.
                writer.forgetWritten();
                return false;
            }
            writer.roll(0);
            return true;
        } finally {
            writing.unlock();
        }
    }

    /** Copies some accepts of the oldest segment. The commit after the last of them frees that segment. */
    private void copyForward(long clean) throws IOException {
        writing.lock();
        try {
            Segment oldest = writer.oldest();
            if (oldest.number >= clean) {
                return;
            }
            List<AcceptedEntry> live = nextToCopy(oldest);
            if (live.isEmpty()) {
                oldest.highest = 0;
                writer.copy(live);
            } else {
                writer.copy(live);
                oldest.lowest = live.getLast().instance() + 1;
            }
        } finally {
            writing.unlock();
        }
    }

    /** Each attempt at a purge adds segments, and a damaged accept would keep them all until it is trimmed. */
    private void requireCopyable() throws IOException {
        writing.lock();
        try {
            var unused = nextToCopy(writer.oldest());
            hasPurgeMetDamage = false;
        } finally {
            writing.unlock();
        }
    }

    private List<AcceptedEntry> nextToCopy(Segment oldest) throws IOException {
        try {
            return reader.read(oldest.lowest, oldest.highest, oldest.number + 1, sizes.commit());
        } catch (DamagedLogException e) {
            hasPurgeMetDamage = true;
            throw e;
        }
    }

    @Override
    public String scrub(Pause pause) throws IOException, InterruptedException {
        ByteBuffer window = directory.newWindow();
        checkMark(window);
        String damage = "";
        long deadBytes = 0;
        for (Extent extent : extents()) {
            pause.take();
            deadBytes += extent.end() - 2 * extent.acceptBytes();
            try {
                check(extent, window);
            } catch (DamagedLogException e) {
                // A segment that was freed meanwhile has another name or other bytes.
                damage = extent.segment() < writer.oldestSegment() ? damage : String.valueOf(e.getMessage());
            }
        }
        // One old accept keeps all later segments, and promises alone can fill those.
        if (!damage.isEmpty() || deadBytes > 2L * sizes.largest()) {
            purge(pause);
        }
        return damage;
    }

    private synchronized void checkMark(ByteBuffer window) throws IOException {
        try {
            marked = directory.readMark(window);
        } catch (DamagedLogException e) {
            // A disk replaces a sector that it cannot read when that sector is written.
            marked = 0;
        }
        mark();
    }

    private void check(Extent extent, ByteBuffer window) throws IOException {
        try (SegmentReader segment = directory.read(extent.segment(), window)) {
            for (int offset = 0; offset < extent.end();) {
                Commit commit = segment.commitAt(offset);
                if (commit == null) {
                    throw segment.damage("has lost the commit at offset " + offset);
                }
                offset += commit.bytes();
            }
        }
    }

    private List<Extent> extents() {
        writing.lock();
        try {
            return writer.segments().stream()
                    .map(segment -> new Extent(segment.number, segment.end, segment.acceptBytes)).toList();
        } finally {
            writing.unlock();
        }
    }

    @Override
    public void close() {
        try {
            mark();
        } catch (IOException e) {
            // The commits are durable all the same, and an older mark is not wrong.
        }
        reader.close();
        writer.close();
        pool.close();
    }
}
