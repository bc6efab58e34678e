package io.synod.node.learner.checkpoint;

import io.synod.checkpoint.CheckpointFiles;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.checkpoint.CheckpointRefusedException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Makes the temporary files in which checkpoints are written, as far as the disk has room. Thread-safe. */
final class CheckpointDrafts {

    static final int BUFFER_BYTES = 1 << 16;

    /** The room is checked before each stretch of this many bytes. */
    private static final int ROOM_BYTES = 1 << 20;

    /** A temporary file. Closing deletes it, unless it was moved into its place. */
    record Draft(Path file) implements AutoCloseable {

        @Override
        public void close() throws IOException {
            Files.deleteIfExists(file);
        }
    }

    private final Path directory;
    private final LongSupplier room;
    /** The clock keeps these numbers apart from those of an earlier node in this process. */
    private final AtomicLong numbers = new AtomicLong(System.nanoTime());

    /** @param room how many bytes may still be written to the disk */
    CheckpointDrafts(Path directory, LongSupplier room) {
        this.directory = directory;
        this.room = room;
    }

    /** @throws CheckpointRefusedException if the disk has no room for so many bytes */
    Draft begin(long bytes) throws CheckpointRefusedException {
        requireRoom(bytes);
        return new Draft(directory.resolve("forming-" + numbers.incrementAndGet()));
    }

    /** Writes a checkpoint of unknown length, and returns the number of the application's bytes. */
    long write(Draft draft, LearnerSnapshot state, long timeMillis, InputStream application) throws IOException {
        return CheckpointFiles.write(draft.file(), state, timeMillis, out -> copy(application, out));
    }

    private long copy(InputStream from, OutputStream to) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long bytes = 0;
        long fits = 0;
        for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
            requireNoInterrupt();
            if (bytes + read > fits) {
                requireRoom(ROOM_BYTES);
                fits = bytes + ROOM_BYTES;
            }
            to.write(buffer, 0, read);
            bytes += read;
        }
        return bytes;
    }

    /** A read from a socket outlasts an interrupt, and by then another node may have opened this directory. */
    static void requireNoInterrupt() throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the checkpoint is not stored, because its thread was interrupted");
        }
    }

    private void requireRoom(long bytes) throws CheckpointRefusedException {
        if (room.getAsLong() < bytes) {
            throw new CheckpointRefusedException(Reason.NO_ROOM,
                    "with this checkpoint less than paxos.learner.free-bytes-min would be left on the disk");
        }
    }
}
