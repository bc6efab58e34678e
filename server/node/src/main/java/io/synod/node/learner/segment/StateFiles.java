package io.synod.node.learner.segment;

import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.protocol.BitMixer;
import io.synod.storage.BlockFile;
import io.synod.storage.ResourceExhaustedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link StoreState} in two files, and overwrites them in turn. So a crash leaves one whole state, and no
 * single damaged file takes it (rule G4). One thread at a time uses it.
 */
final class StateFiles {

    private static final Logger logger = Logger.of(SegmentedLog.class);

    /** A file begins with the checksum (4) and the length (4) of its state. */
    private static final int HEAD_BYTES = 2 * Integer.BYTES;
    private static final int MARK_BYTES = 3 * Long.BYTES;

    /** The file that is written first comes first. It is never the only one with the newest state. */
    private final List<Path> copies = new ArrayList<>();
    private final Path mark;

    StateFiles(Path directory) {
        copies.add(directory.resolve("state-a"));
        copies.add(directory.resolve("state-b"));
        mark = directory.resolve("synced");
    }

    /**
     * Returns the newest state; null if both files are missing or damaged.
     *
     * @throws IOException if the host keeps a file from being opened, or the disk gives neither state
     */
    @Nullable
    StoreState read() throws IOException {
        List<IOException> failures = new ArrayList<>();
        StoreState first = read(copies.getFirst(), failures);
        StoreState second = read(copies.getLast(), failures);
        if (first != null && (second == null || first.number > second.number)) {
            Collections.reverse(copies);
            return first;
        }
        if (second == null && !failures.isEmpty()) {
            throw failures.getFirst();
        }
        return second;
    }

    private static @Nullable StoreState read(Path file, List<IOException> failures) throws IOException {
        ByteBuffer in;
        try {
            in = ByteBuffer.wrap(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            return null;
        } catch (FileSystemException | ClosedChannelException e) {
            throw e;
        } catch (IOException e) {
            failures.add(new IOException(file + " cannot be read: " + e.getMessage(), e));
            return null;
        }
        int length = in.remaining() < HEAD_BYTES ? -1 : in.getInt(Integer.BYTES);
        boolean isSound = length >= 0 && length <= in.remaining() - HEAD_BYTES && in.getInt(0) == checksum(in, length);
        try {
            return isSound ? StoreState.of(in.slice(HEAD_BYTES, length)) : null;
        } catch (IOException | RuntimeException e) {
            throw new IOException(file + " matches its checksum, but cannot be used: "
                    + (e instanceof IOException ? e.getMessage() : e), e);
        }
    }

    private static int checksum(ByteBuffer file, int length) {
        CRC32C crc = new CRC32C();
        crc.update(file.slice(Integer.BYTES, Integer.BYTES + length));
        return (int) crc.getValue();
    }

    private static ByteBuffer blocksOf(StoreState state) throws IOException {
        byte[] bytes = state.toBytes();
        ByteBuffer blocks = ByteBuffer.allocate(BlockFile.padded(HEAD_BYTES + bytes.length));
        blocks.putInt(Integer.BYTES, bytes.length).put(HEAD_BYTES, bytes);
        return blocks.putInt(0, checksum(blocks, bytes.length));
    }

    /** Returns whether both files have a state. */
    boolean have(StoreState state) throws IOException {
        for (Path file : copies) {
            StoreState found = read(file, new ArrayList<>());
            if (found == null || found.number != state.number) {
                logger.error("{} is damaged, and is written anew from memory", file);
                if (file.equals(copies.getLast())) {
                    Collections.reverse(copies);
                }
                return false;
            }
        }
        return true;
    }

    /**
     * Makes a state durable.
     *
     * @throws ResourceExhaustedException if a file cannot be opened, so that nothing was written
     */
    void write(StoreState state) throws IOException {
        ByteBuffer blocks = blocksOf(state);
        try (BlockFile first = open(copies.getFirst()); BlockFile second = open(copies.getLast())) {
            overwrite(first, blocks);
            overwrite(second, blocks);
        }
    }

    /** The end of a longer state may have the note of an erasure, with values that are erased now (rule E3). */
    private static void overwrite(BlockFile file, ByteBuffer blocks) throws IOException {
        int bytes = Math.toIntExact(file.size());
        file.write(bytes > blocks.limit() ? ByteBuffer.allocate(bytes).put(0, blocks, 0, blocks.limit()) : blocks, 0);
        if (bytes > blocks.limit()) {
            file.truncate(blocks.limit());
        }
    }

    /**
     * Makes the state that {@link #read} has returned durable. After a failed sync, the disk may lack either copy
     * though the system shows it. Writing the bytes that a copy already has cannot tear it (rule G6).
     */
    void writeNewestAnew() throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(copies.getLast()));
        try (BlockFile file = open(copies.getLast())) {
            file.write(bytes, 0);
        }
    }

    private static BlockFile open(Path file) throws IOException {
        try {
            if (!StoreFiles.exists(file)) {
                StoreFiles.syncParent(Files.createFile(file));
            }
            return BlockFile.open(file, false);
        } catch (FileSystemException e) {
            throw new ResourceExhaustedException(file + " cannot be opened: " + e, e);
        }
    }

    /** Writes a state into a new directory, and does not sync it. */
    void create(StoreState state) throws IOException {
        for (Path file : copies) {
            Files.write(file, blocksOf(state).array());
        }
    }

    /**
     * Notes that the log has become durable up to an instance since a state. The mark is not synced, so it costs next
     * to nothing, and survives a power cut once the system has written it back.
     */
    void mark(StoreState state, long last) {
        try (FileChannel file = FileChannel.open(mark, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(MARK_BYTES).putLong(state.number).putLong(last).putLong(check(state, last))
                    .flip(), 0);
        } catch (IOException e) {
            // The commit is durable all the same, and an older mark is not wrong.
        }
    }

    /** Returns the instance up to which a state and its mark prove that the log was durable. */
    long marked(StoreState state) throws IOException {
        try {
            ByteBuffer in = ByteBuffer.wrap(Arrays.copyOf(Files.readAllBytes(mark), MARK_BYTES));
            long last = in.getLong(Long.BYTES);
            boolean isOfState = in.getLong(0) == state.number && in.getLong(2 * Long.BYTES) == check(state, last);
            return isOfState ? last : state.last;
        } catch (AccessDeniedException e) {
            throw e;
        } catch (IOException missingOrUnreadable) {
            return state.last;
        }
    }

    private static long check(StoreState state, long last) {
        return BitMixer.mix(BitMixer.mix(state.identity.tag().low() + state.number) ^ last);
    }
}
