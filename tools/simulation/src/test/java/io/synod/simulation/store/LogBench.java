package io.synod.simulation.store;

import static io.synod.storage.BlockFile.BLOCK_BYTES;

import io.synod.acceptor.state.AcceptorReplay;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.state.AcceptorWrite.BatchAccepted;
import io.synod.file.StoreFiles;
import io.synod.node.acceptor.wal.SegmentSizes;
import io.synod.node.acceptor.wal.WriteAheadLog;
import io.synod.protocol.Ballot;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.simulation.disk.SimulatedFileSystem;
import io.synod.simulation.node.CheckedAcceptorStore;
import io.synod.storage.CommitTag;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * The directory of one write-ahead log on a simulated disk. Its first segment has four blocks: the commit that has
 * made the log, two small commits, and a seal.
 */
final class LogBench {

    static final StoreIdentity IDENTITY =
            new StoreIdentity("test", RoleType.ACCEPTOR, 0, new StorageId(1, 5), new CommitTag(11, 12));
    static final SegmentSizes SIZES = new SegmentSizes(4 * BLOCK_BYTES, 8 * BLOCK_BYTES, 2 * BLOCK_BYTES);
    static final Ballot BALLOT = new Ballot(1, 0, 1);
    static final int ACCEPT_HEADER_BYTES = 36;

    private static final int NUMBER_AT = 40;

    final SimulatedFileSystem disk = new SimulatedFileSystem();
    final Path wal = disk.getPath("/volume/wal");
    final Path mark = wal.resolve("synced");

    LogBench() throws IOException {
        Path volume = disk.getPath("/volume");
        StoreFiles.createDirectories(volume);
        WriteAheadLog.create(wal, IDENTITY, new AcceptorReplay(IDENTITY.storageId()).recovery(), SIZES);
        StoreFiles.syncDirectory(volume);
    }

    WriteAheadLog open() throws IOException {
        return WriteAheadLog.open(wal, IDENTITY, SIZES);
    }

    /** Closes a log as a kill would leave it: the mark stays as it is. */
    void kill(WriteAheadLog log) throws IOException {
        byte[] marked = CheckedAcceptorStore.read(mark);
        log.close();
        Files.write(mark, marked);
    }

    static AcceptorWrite accepted(int instance, int bytes) {
        return new BatchAccepted(instance, BALLOT, MarkedBatches.of(instance, bytes));
    }

    /** Accepts each of some instances in a commit of one block. */
    static void accept(WriteAheadLog log, int first, int last) throws IOException {
        for (int instance = first; instance <= last; instance++) {
            log.commit(List.of(accepted(instance, 100)));
        }
    }

    static void trim(WriteAheadLog log, int instance) throws IOException {
        log.commit(List.of(new AcceptorWrite.TrimAdvanced(instance)));
    }

    static List<Long> instances(WriteAheadLog log) throws IOException {
        return log.read(1, Integer.MAX_VALUE).stream().map(AcceptedEntry::instance).toList();
    }

    Path segment(int number) {
        return wal.resolve(String.format(Locale.ROOT, "%010d.wal", number));
    }

    List<Path> segments() throws IOException {
        return StoreFiles.tree(wal).stream().filter(file -> file.toString().endsWith(".wal")).sorted().toList();
    }

    /** Returns the highest number that a commit in any segment has. */
    long lastCommit() throws IOException {
        long last = 0;
        for (Path segment : segments()) {
            ByteBuffer bytes = ByteBuffer.wrap(CheckedAcceptorStore.read(segment));
            for (int at = 0; at < bytes.limit(); at += BLOCK_BYTES) {
                if (bytes.getLong(at) == IDENTITY.tag().high()) {
                    last = Math.max(last, bytes.getLong(at + NUMBER_AT));
                }
            }
        }
        return last;
    }

    /** Returns the offset of the batch of instance 1 in the first segment. */
    int firstBatchOffset() throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(CheckedAcceptorStore.read(segment(1)));
        int at = 0;
        while (bytes.getInt(at) != MarkedBatches.of(1, Long.BYTES).intAt(0)) {
            at++;
        }
        return at;
    }
}
