package io.synod.simulation.node;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorReplay;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.state.AcceptorWrite.BatchAccepted;
import io.synod.file.StoreFiles;
import io.synod.node.acceptor.storage.AcceptorRecords;
import io.synod.node.acceptor.wal.AcceptorTable;
import io.synod.node.acceptor.wal.DamagedLogException;
import io.synod.node.acceptor.wal.SegmentSizes;
import io.synod.node.acceptor.wal.WriteAheadLog;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.role.Write;
import io.synod.simulation.disk.SimulatedFileSystem;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.random.SeededRandom;
import io.synod.storage.BlockFile;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The product's write-ahead log on a simulated disk, beside a record of what it has reported. After any crash the log
 * must have all of that, and a prefix of the writes that were under way. It may refuse to open only after damage.
 */
public final class CheckedAcceptorStore {

    /** Names an accept in the raw files, where these fields stand before its batch. */
    private record Vote(long instance, Ballot ballot) {

        static Vote of(BatchAccepted accept) {
            return new Vote(accept.instance(), accept.ballot());
        }
    }

    private static final int VOTE_BYTES = 28;

    private final SimulatedFileSystem disk = new SimulatedFileSystem();
    private final Path directory = disk.getPath("/wal");
    private final StoreIdentity identity;
    private final SegmentSizes sizes;
    private final Checks checks;
    private final AcceptorReplay reported;
    /** The batches that were stored and that no purge has removed since. */
    private final List<BatchAccepted> inFiles = new ArrayList<>();
    private List<AcceptorWrite> inDoubt = List.of();
    private @Nullable WriteAheadLog table;
    private @Nullable AcceptorRecords records;

    /** Makes an empty store. Its segments are small, so that short runs fill many. */
    public CheckedAcceptorStore(StorageId storageId, SeededRandom random, Checks checks) {
        this.checks = checks;
        identity = StoreIdentity.draw("simulated", RoleType.ACCEPTOR, 0, storageId, random);
        sizes = new SegmentSizes(16 << 10, random.pick(32 << 10, 64 << 10, 256 << 10), random.pick(4 << 10, 16 << 10));
        reported = new AcceptorReplay(storageId);
        disk.setTakesDirect(random.chance(0.7));
        try {
            WriteAheadLog.create(directory, identity, AcceptorRecovery.empty(storageId), sizes);
            StoreFiles.syncParent(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public SimulatedFileSystem disk() {
        return disk;
    }

    public Path directory() {
        return directory;
    }

    /** Returns the log of the last {@link #start}. */
    public WriteAheadLog table() {
        return Objects.requireNonNull(table);
    }

    /** Opens the log as a new process does, and returns what its acceptor starts with. */
    public AcceptorRecovery start() {
        table = openUndamaged();
        records = new AcceptorRecords(table);
        var _ = requireReported(table);
        return records.recovery();
    }

    /**
     * Opens the log beside the process that has it, after a commit that has thrown.
     *
     * @return the writes of that commit which have survived, and count as reported from now on
     */
    public List<AcceptorWrite> resolve() {
        return requireReported(openUndamaged());
    }

    /** Opens the log under whatever faults the disk has, and gives it up. */
    public void attemptStart() {
        try {
            var _ = WriteAheadLog.open(directory, identity, sizes);
        } catch (IOException e) {
            // The next start shows whether this one has done harm.
        }
    }

    private WriteAheadLog openUndamaged() {
        try {
            return WriteAheadLog.open(directory, identity, sizes);
        } catch (IOException e) {
            throw RunFailure.safety("A4", "an undamaged store is refused: %s", e.getMessage());
        }
    }

    /** Opens the log after damage, and returns whether it has refused. Otherwise it must have lost nothing. */
    public boolean refusesOrIsWhole() throws IOException {
        WriteAheadLog opened;
        try {
            opened = WriteAheadLog.open(directory, identity, sizes);
        } catch (DamagedLogException e) {
            return true;
        } finally {
            disk.heal();
        }
        var _ = requireReported(opened);
        return false;
    }

    private List<AcceptorWrite> requireReported(AcceptorTable opened) {
        AcceptorRecovery found = new AcceptorRecords(opened).recovery().inMemory();
        checks.that(opened.loaded().accepted().stored() == found.accepted().size(), "A3",
                "a store counts %d of its %d batches", opened.loaded().accepted().stored(), found.accepted().size());
        int survived = 0;
        for (; !found.equals(reported.recovery()); survived++) {
            checks.that(survived < inDoubt.size(), "A1", "a store does not have what it has reported, nor that with a"
                    + " prefix of %d writes in doubt", inDoubt.size());
            report(inDoubt.get(survived));
        }
        List<AcceptorWrite> prefix = inDoubt.subList(0, survived);
        inDoubt = List.of();
        return prefix;
    }

    /** Commits the acceptor's writes of a group. If that throws, {@link #resolve} or {@link #start} must come next. */
    public void commit(List<Write> writes) throws IOException {
        inDoubt = writes.stream().filter(AcceptorWrite.class::isInstance).map(AcceptorWrite.class::cast).toList();
        var _ = Objects.requireNonNull(records).commit(writes);
        inDoubt.forEach(this::report);
        inDoubt = List.of();
    }

    private void report(AcceptorWrite write) {
        reported.apply(write);
        if (write instanceof BatchAccepted accept) {
            inFiles.add(accept);
        }
    }

    /** Returns what the log must have. */
    public AcceptorRecovery reported() {
        return reported.recovery();
    }

    /** Returns the live and the dead batches that the files may have, in the order in which they were written. */
    public List<BatchAccepted> inFiles() {
        return List.copyOf(inFiles);
    }

    /** Purges, and searches the raw files for each batch that was dead before. */
    public void purge(AcceptorTable.Pause pause) throws IOException, InterruptedException {
        Map<Vote, Bytes> dead = new HashMap<>();
        inFiles.forEach(accept -> dead.put(Vote.of(accept), accept.batch()));
        reported.recovery().accepted().forEach(live -> dead.remove(new Vote(live.instance(), live.ballot())));
        table().purge(pause);
        for (Path file : files()) {
            requireNoneOf(dead, file);
        }
        inFiles.removeIf(accept -> dead.containsKey(Vote.of(accept)));
    }

    /** A watermark and a promise look like a vote too, so the length before it and the batch behind it must fit. */
    private static void requireNoneOf(Map<Vote, Bytes> dead, Path file) throws IOException {
        long highest = dead.keySet().stream().mapToLong(Vote::instance).max().orElse(0);
        ByteBuffer bytes = ByteBuffer.wrap(read(file));
        for (int at = Integer.BYTES; at < bytes.limit() - VOTE_BYTES; at++) {
            long instance = bytes.getLong(at);
            Bytes batch = instance <= 0 || instance > highest ? null : dead.get(new Vote(instance,
                    new Ballot(bytes.getLong(at + 8), bytes.getInt(at + 16), bytes.getLong(at + 20))));
            int count = batch == null ? 0 : Math.min(Math.min(batch.length(), 16), bytes.limit() - at - VOTE_BYTES);
            if (batch != null && count > 0 && bytes.getInt(at - Integer.BYTES) == batch.length()
                    && batch.slice(0, count).equals(Bytes.wrap(bytes.array(), at + VOTE_BYTES, count))) {
                throw RunFailure.safety("A6", "%s has the dead instance %d after a purge", file, instance);
            }
        }
    }

    /** Returns the files of the log, by name, without the empty ones that a crash has left. */
    public List<Path> files() throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path path : StoreFiles.tree(directory)) {
            if (Files.isRegularFile(path) && Files.size(path) >= BlockFile.BLOCK_BYTES) {
                files.add(path);
            }
        }
        return files;
    }

    /** Reads a file past the disk's faults. */
    public static byte[] read(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return in.readAllBytes();
        }
    }
}
