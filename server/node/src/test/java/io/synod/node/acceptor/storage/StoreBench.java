package io.synod.node.acceptor.storage;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorReplay;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.state.StoredBatches;
import io.synod.file.StoreFiles;
import io.synod.node.acceptor.wal.AcceptorTable;
import io.synod.node.learner.storage.FileSearch;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.role.Write;
import io.synod.runtime.storage.CommitReports;
import io.synod.storage.CommitTag;
import io.synod.storage.EngineFiles;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A durable store and who waits for its reports. */
final class StoreBench implements CommitReports, AutoCloseable {

    static final StorageId STORAGE = new StorageId(1, 0xCAFE);
    static final StoreIdentity IDENTITY =
            new StoreIdentity("test", RoleType.ACCEPTOR, 0, STORAGE,
                    new CommitTag(0x1122334455667788L, 0x99AABBCCDDEEFF00L));
    static final Ballot BALLOT = new Ballot(3, 1, 0xBEEF);

    final AcceptorRecovery recovered;
    final StoredBatches stored;
    private final DurableAcceptorStore store;
    private final LinkedBlockingQueue<String> reported = new LinkedBlockingQueue<>();
    private long commits;

    private StoreBench(DurableAcceptorStore store) {
        this.store = store;
        try {
            AcceptorRecovery recovery = store.recover();
            stored = Objects.requireNonNull(recovery.stored());
            recovered = recovery.inMemory();
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
        store.attach(this);
    }

    static StoreBench open(Path directory) {
        return open(directory, UnaryOperator.identity());
    }

    static StoreBench open(Path directory, UnaryOperator<AcceptorTable> decorator) {
        return open(directory, decorator, -1, System::nanoTime);
    }

    static StoreBench openAs(Path directory, String cluster, int acceptorId) {
        return new StoreBench(
                new DurableAcceptorStore(directory, cluster, acceptorId, STORAGE, new SplittableRandom(1), -1));
    }

    static StoreBench open(Path directory, UnaryOperator<AcceptorTable> decorator, int proposerHere,
            LongSupplier nanoClock) {
        return new StoreBench(new DurableAcceptorStore(directory, IDENTITY, decorator, proposerHere, nanoClock));
    }

    /** Hands a commit over, and returns whether the store left it for the loop, which is this thread. */
    boolean commitHere(Write... writes) {
        handOver(writes);
        boolean left = store.leavesCommit();
        store.commitHere();
        return left;
    }

    void handOver(Write... writes) {
        store.commit(++commits, List.of(writes));
    }

    /** Commits, waits, and returns what was reported. */
    String commit(Write... writes) {
        return commit(List.of(writes));
    }

    String commit(List<Write> writes) {
        store.commit(++commits, writes);
        store.commitHere();
        return nextReport();
    }

    String nextReport() {
        try {
            @Nullable String report = reported.poll(10, TimeUnit.SECONDS);
            if (report == null) {
                throw new AssertionError("nothing was reported");
            }
            return report;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    @Override
    public void committed(long number) {
        reported.add("committed " + number);
    }

    @Override
    public void commitFailed(long number, Throwable cause) {
        reported.add("failed " + number + ": " + cause.getMessage());
    }

    void purge() throws IOException, InterruptedException {
        store.purge();
    }

    void scrub() throws IOException, InterruptedException {
        store.scrub();
    }

    long usedBytes() {
        return store.state().usedBytes();
    }

    @Override
    public void close() {
        store.close();
    }

    static AcceptorWrite accepted(long instance, int bytes) {
        byte[] value = new byte[bytes];
        new SplittableRandom(instance).nextBytes(value);
        return new AcceptorWrite.BatchAccepted(instance, BALLOT, Bytes.wrap(value));
    }

    /** Returns a vote whose batch repeats a text. */
    static AcceptorWrite marked(long instance, String marker, int bytes) {
        return new AcceptorWrite.BatchAccepted(instance, BALLOT, Bytes.wrap(FileSearch.filled(marker, bytes)));
    }

    /** Returns the state that a new store has after these writes. */
    static AcceptorRecovery after(List<AcceptorWrite> writes, AcceptorWrite... more) {
        AcceptorReplay replay = new AcceptorReplay(STORAGE);
        writes.forEach(replay::apply);
        List.of(more).forEach(replay::apply);
        return replay.recovery();
    }

    static Path segment(Path directory, int number) {
        return directory.resolve(String.format(Locale.ROOT, "store/wal/%010d.wal", number));
    }

    static List<Path> segments(Path directory) throws IOException {
        return EngineFiles.files(directory.resolve("store/wal"), ".wal");
    }

    /** Returns a checksum for each file of a store, and 0 for each folder. */
    static Map<Path, Integer> checksums(Path directory) throws IOException {
        Map<Path, Integer> checksums = new TreeMap<>();
        for (Path file : StoreFiles.tree(directory.resolve("store"))) {
            checksums.put(file, Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file)));
        }
        return checksums;
    }

    /** Has a store forget that its last commit was synced, as a crash does that came too soon. */
    static void forgetSync(Path directory) throws IOException {
        Files.delete(directory.resolve("store/wal/synced"));
    }

    /** Flips a bit in the first batch that has a text, and returns its segment. */
    static Path flipMarker(Path directory, String marker) throws IOException {
        Path segment = FileSearch.holding(directory, marker).getFirst();
        flipBit(segment, Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf(marker));
        return segment;
    }

    static void flipBit(Path file, long offset) throws IOException {
        overwrite(file, offset, (byte) (Files.readAllBytes(file)[(int) offset] ^ 0x10));
    }

    static void overwrite(Path file, long offset, byte... bytes) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(offset);
            open.write(bytes);
        }
    }
}
