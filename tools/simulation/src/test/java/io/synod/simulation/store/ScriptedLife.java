package io.synod.simulation.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorReplay;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.state.AcceptorWrite.BatchAccepted;
import io.synod.file.StoreFiles;
import io.synod.node.acceptor.storage.AcceptorRecords;
import io.synod.node.acceptor.storage.AcceptorStart;
import io.synod.node.acceptor.wal.SegmentSizes;
import io.synod.node.acceptor.wal.WriteAheadLog;
import io.synod.node.oldstore.OldVotes;
import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.simulation.disk.SimulatedFileSystem;
import io.synod.simulation.node.CheckedAcceptorStore;
import io.synod.storage.CommitTag;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * One life of an acceptor's data directory, from a store of format 2 on. RocksDB cannot run on the simulated disk, so
 * files of text stand in for its files, and its votes come from memory for as long as those files are whole.
 */
final class ScriptedLife {

    private static final StoreIdentity IDENTITY =
            new StoreIdentity("test", RoleType.ACCEPTOR, 0, new StorageId(1, 5), new CommitTag(11, 12));
    private static final SegmentSizes SIZES = new SegmentSizes(16 << 10, 32 << 10, 8 << 10);
    private static final Ballot OLD = new Ballot(1, 0, 1);
    private static final Ballot NEW = new Ballot(2, 1, 1);
    private static final List<String> OLD_FILES = List.of("engine/000007.sst", "engine/000009.log", "synced");

    /** A sweep converts a thousand times. The field keeps the logger, and so its level, alive. */
    private static final Logger CONVERSIONS = Logger.getLogger(AcceptorStart.class.getName());

    final SimulatedFileSystem disk = new SimulatedFileSystem();
    final Path volume = disk.getPath("/volume");
    private final Path store = volume.resolve("store");
    private final AcceptorReplay reported = new AcceptorReplay(IDENTITY.storageId());
    private final AcceptorRecovery old;
    private List<AcceptorWrite> inDoubt = List.of();
    /** What happens between the copy and the comparison of the conversion. */
    Runnable afterCopy = () -> {};

    ScriptedLife(boolean isDirect) throws IOException {
        CONVERSIONS.setLevel(Level.WARNING);
        disk.setTakesDirect(isDirect);
        StoreFiles.createDirectories(store.resolve("engine"));
        StoreFiles.write(store.resolve(StoreDirectory.IDENTITY),
                IDENTITY.toLines().stream().map(line -> line.replace("format=3", "format=2")).toList());
        for (String name : OLD_FILES) {
            StoreFiles.write(store.resolve(name), List.of(name));
        }
        List.of(new AcceptorWrite.StorageNoted(1, new StorageId(1, 6)), new AcceptorWrite.LogFormed(new LogId(-7)),
                new AcceptorWrite.MembershipsKnown(RandomWrites.memberships(2, 3)), new AcceptorWrite.TrimAdvanced(2),
                accept(3, OLD, 5_000), accept(4, OLD, 9_000), accept(6, OLD, 40), new AcceptorWrite.WatermarkKnown(4))
                .forEach(reported::apply);
        old = reported.recovery();
    }

    private static BatchAccepted accept(int instance, Ballot ballot, int bytes) {
        return new BatchAccepted(instance, ballot, MarkedBatches.of(instance, bytes));
    }

    /** Converts, votes through several segments, uses one again, purges, scrubs, and starts again. */
    WriteAheadLog live() throws IOException, InterruptedException {
        WriteAheadLog log = start();
        commit(log, new AcceptorWrite.Promised(NEW));
        commit(log, accept(4, NEW, 300), accept(5, NEW, 6_000), accept(7, NEW, 7_000));
        for (int instance = 8; instance <= 15; instance++) {
            log.maintain();
            commit(log, accept(instance, NEW, 9_000), new AcceptorWrite.TrimAdvanced(instance - 3));
        }
        log.purge(() -> {});
        assertThat(MarkedBatches.below(volume)).containsExactly(13, 14, 15);
        var _ = log.scrub(() -> {});
        log.close();
        log = start();
        commit(log, accept(16, NEW, 20_000));
        commit(log, accept(17, NEW, 10));
        return log;
    }

    private void commit(WriteAheadLog log, AcceptorWrite... writes) throws IOException {
        inDoubt = List.of(writes);
        log.commit(inDoubt);
        inDoubt.forEach(reported::apply);
        inDoubt = List.of();
    }

    WriteAheadLog start() {
        try (StoreDirectory directory = StoreDirectory.open(volume, IDENTITY, (_, _) -> {
            throw new AssertionError("the store is taken for a new one");
        })) {
            return new AcceptorStart(directory, SIZES, this::openOld).open(Long.MAX_VALUE / 2);
        }
    }

    private OldVotes openOld() throws IOException {
        requireOldFiles();
        return new OldVotes() {
            @Override
            public AcceptorRecovery state() {
                return new AcceptorRecovery(old.storageId(), old.noted(), old.logId(), old.promised(), old.trimPoint(),
                        List.of(), old.rejoins(), old.watermark(), old.memberships());
            }

            @Override
            public long bytes() {
                return old.accepted().stream().mapToLong(accept -> accept.value().length()).sum();
            }

            @Override
            public List<AcceptedEntry> readAfter(long instance, int bytesMax) {
                if (instance == old.highest()) {
                    Runnable once = afterCopy;
                    afterCopy = () -> {};
                    once.run();
                }
                return old.accepted().stream().filter(accept -> accept.instance() > instance).limit(2).toList();
            }

            @Override
            public void close() {}
        };
    }

    private void requireOldFiles() throws IOException {
        for (String name : OLD_FILES) {
            assertThat(text(store.resolve(name))).isEqualTo(name + "\n");
        }
    }

    private static String text(Path file) throws IOException {
        return new String(CheckedAcceptorStore.read(file), StandardCharsets.UTF_8);
    }

    /** Returns whether an earlier version would open the store, which must then be whole and have no copy. */
    boolean isOpenToEarlierVersions() throws IOException {
        boolean isOpen = text(store.resolve(StoreDirectory.IDENTITY)).contains("format=2");
        if (isOpen) {
            requireOldFiles();
            assertThat(MarkedBatches.below(volume)).as("batches that an erasure would miss").isEmpty();
        }
        return isOpen;
    }

    /** Starts, and requires all that was reported, with at most a prefix of the commit that was under way. */
    WriteAheadLog startWhole() throws IOException {
        var _ = isOpenToEarlierVersions();
        WriteAheadLog log = start();
        AcceptorRecovery found = new AcceptorRecords(log).recovery().inMemory();
        for (List<AcceptorWrite> left = new ArrayList<>(inDoubt); !left.isEmpty()
                && !found.equals(reported.recovery());) {
            reported.apply(left.removeFirst());
        }
        inDoubt = List.of();
        assertThat(found).isEqualTo(reported.recovery());
        assertThat(isOpenToEarlierVersions()).isFalse();
        assertThat(Files.exists(store.resolve("engine")) || Files.exists(store.resolve("wal.forming"))).isFalse();
        return log;
    }

    /** Starts, votes once more, and leaves the store open. */
    void goOn() throws IOException {
        commit(startWhole(), accept(100, new Ballot(3, 0, 1), 100));
    }

    List<Path> logFiles() throws IOException {
        return StoreFiles.tree(store.resolve("wal")).stream().filter(Files::isRegularFile).toList();
    }
}
