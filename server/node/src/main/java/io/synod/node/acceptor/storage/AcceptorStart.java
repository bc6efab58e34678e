package io.synod.node.acceptor.storage;

import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.logging.ProgressLog;
import io.synod.node.acceptor.wal.DamagedLogException;
import io.synod.node.acceptor.wal.SegmentSizes;
import io.synod.node.acceptor.wal.WriteAheadLog;
import io.synod.node.oldstore.OldFiles;
import io.synod.node.oldstore.OldVotes;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * Opens the write-ahead log in an acceptor's directory, and first converts a store of an earlier format (rule A8).
 * Wherever a crash ends this, the directory has one whole store.
 *
 * @param old opens the store of an earlier format
 */
public record AcceptorStart(StoreDirectory directory, SegmentSizes sizes, Opening old) {

    /** Opens and checks a store of an earlier format. */
    @FunctionalInterface
    public interface Opening {
        OldVotes open() throws IOException;
    }

    private static final Logger log = Logger.of(AcceptorStart.class);

    /**
     * @param freeBytes the room on the directory's disk
     * @throws StoreUnusableException if the store is damaged, or if the host keeps it from being opened or converted
     */
    public WriteAheadLog open(long freeBytes) {
        try {
            if (!StoreFiles.exists(directory.wal())) {
                convert(freeBytes);
            } else if (oldFiles().isNamedByIdentity() && oldFiles().exist()) {
                throw directory.damaged("it has both " + directory.wal() + " and the files of an earlier format, and"
                        + " either may lack votes", null);
            }
            directory.useFormat();
            // A start that was killed may have left names that are not durable.
            StoreFiles.syncParent(directory.wal());
            StoreFiles.syncParent(StoreFiles.parentOf(directory.wal()));
            return openAndDeleteOld();
        } catch (DamagedLogException e) {
            throw directory.damaged(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw directory.unusable(e);
        }
    }

    private OldFiles oldFiles() {
        return new OldFiles(directory.file(""));
    }

    private WriteAheadLog openAndDeleteOld() throws IOException {
        WriteAheadLog opened = WriteAheadLog.open(directory.wal(), directory.identity(), sizes);
        try {
            oldFiles().delete();
            return opened;
        } catch (IOException e) {
            opened.close();
            throw e;
        }
    }

    private void convert(long freeBytes) throws IOException {
        if (!oldFiles().exist()) {
            throw directory.damaged((oldFiles().isNamedByIdentity() ? oldFiles().engine() : directory.wal())
                    + " is missing", null);
        }
        Path forming = directory.file("wal.forming");
        long leftBytes = StoreFiles.bytesBelow(forming);
        StoreFiles.deleteTree(forming);
        try (OldVotes votes = old.open()) {
            requireRoom(votes.bytes(), freeBytes + leftBytes);
            log.info("{} is converted to a write-ahead log: {} bytes", oldFiles().engine(), votes.bytes());
            String identity = StoreFiles.read(directory.file(StoreDirectory.IDENTITY));
            try {
                // An earlier version must not run beside a copy, which its erasures would miss.
                directory.useFormat();
                StoreFiles.syncParent(forming);
                copy(votes, forming);
                compare(votes, forming);
            } catch (IOException e) {
                StoreFiles.deleteTree(forming);
                StoreFiles.write(directory.file(StoreDirectory.IDENTITY), identity.getBytes(StandardCharsets.UTF_8));
                throw new StoreUnusableException(oldFiles().engine() + " cannot be converted, and is unchanged: " + e,
                        e);
            }
        }
        StoreFiles.move(forming, directory.wal());
    }

    /** The ends of segments stay empty, and the log keeps a spare segment. */
    private void requireRoom(long bytes, long freeBytes) {
        long needed = bytes + bytes / 2 + 2L * Math.clamp(2 * bytes, sizes.first(), sizes.largest());
        if (freeBytes < needed) {
            throw new StoreUnusableException(oldFiles().engine() + " must be converted, which needs " + needed
                    + " free bytes, and its disk has " + freeBytes + ": make room, and start again. The store is"
                    + " unchanged");
        }
    }

    private void copy(OldVotes votes, Path forming) throws IOException {
        WriteAheadLog.create(forming, directory.identity(), votes.state(), sizes);
        try (WriteAheadLog copy = WriteAheadLog.open(forming, directory.identity(), sizes)) {
            forEachPart(votes, "written", part -> {
                copy.maintain();
                copy.copy(part);
            });
        }
    }

    private void compare(OldVotes votes, Path forming) throws IOException {
        try (WriteAheadLog copy = WriteAheadLog.open(forming, directory.identity(), sizes)) {
            long batches = forEachPart(votes, "compared", part -> {
                for (int next = 0; next < part.size();) {
                    List<AcceptedEntry> read = copy.read(part.get(next).instance(), sizes.commit());
                    int count = Math.min(read.size(), part.size() - next);
                    requireSame(count > 0 && read.subList(0, count).equals(part.subList(next, next + count)));
                    next += count;
                }
            });
            requireSame(copy.loaded().recovery().equals(votes.state()) && copy.loaded().accepted().stored() == batches);
        }
    }

    private static void requireSame(boolean isSame) throws IOException {
        if (!isSame) {
            throw new IOException("the disk does not give back what was written");
        }
    }

    @FunctionalInterface
    private interface PartAction {
        void take(List<AcceptedEntry> part) throws IOException;
    }

    /** Returns how many batches there are. */
    private long forEachPart(OldVotes votes, String done, PartAction action) throws IOException {
        ProgressLog progress = new ProgressLog(log, System::nanoTime);
        long batches = 0;
        long bytes = 0;
        for (var part = votes.readAfter(votes.state().trimPoint(), sizes.commit()); !part.isEmpty(); part =
                votes.readAfter(part.getLast().instance(), sizes.commit())) {
            action.take(part);
            batches += part.size();
            bytes += part.stream().mapToLong(batch -> batch.value().length()).sum();
            progress.report("The conversion of {} has {} {} of {} bytes", oldFiles().engine(), done, bytes,
                    votes.bytes());
        }
        return batches;
    }
}
