package io.synod.storage;

import io.synod.file.StoreFiles;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file that is read and written in whole blocks, and whose writes are durable on return. With direct I/O a write is
 * one system call; otherwise a sync follows it. An interrupt neither closes the file nor ends a call, since an
 * application may interrupt any thread. One thread at a time uses it.
 */
public final class BlockFile implements AutoCloseable {

    /** Positions and lengths are multiples of this many bytes. Disks write no larger unit at once. */
    public static final int BLOCK_BYTES = 4 << 10;

    private static final boolean IS_LINUX = System.getProperty("os.name", "").equals("Linux");

    @FunctionalInterface
    private interface Operation {
        long run() throws IOException;
    }

    private final Path path;
    private final boolean isDirect;
    private FileChannel channel;

    private BlockFile(Path path, boolean isDirect) throws IOException {
        this.path = path;
        this.isDirect = isDirect;
        channel = openChannel();
    }

    /**
     * Opens an existing file. It must not be renamed while it is open.
     *
     * @param isDirect what {@link #takesDirect} says of its file system
     */
    public static BlockFile open(Path path, boolean isDirect) throws IOException {
        return new BlockFile(path, isDirect);
    }

    /**
     * Returns whether the file system of an existing file takes direct I/O of these blocks. Only Linux is asked: on
     * macOS a synchronous write leaves the bytes in the drive's cache.
     */
    public static boolean takesDirect(Path path) {
        if (!IS_LINUX && StoreFiles.isOfTheSystem(path)) {
            return false;
        }
        try (BlockFile file = new BlockFile(path, true)) {
            ByteBuffer block = newBuffer(path, BLOCK_BYTES);
            file.uninterrupted(() -> file.channel.read(block.clear(), 0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns an aligned buffer of zeros for the files of a path's file system; {@code bytes} are whole blocks. */
    public static ByteBuffer newBuffer(Path path, int bytes) {
        return StoreFiles.isOfTheSystem(path)
                ? ByteBuffer.allocateDirect(bytes + BLOCK_BYTES).alignedSlice(BLOCK_BYTES).slice(0, bytes)
                : ByteBuffer.allocate(bytes);
    }

    /** Rounds a number of bytes up to whole blocks. */
    public static int padded(int bytes) {
        return (bytes + BLOCK_BYTES - 1) & -BLOCK_BYTES;
    }

    private FileChannel openChannel() throws IOException {
        return isDirect ? StoreFiles.openDirect(path)
                : FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    public Path path() {
        return path;
    }

    public long size() throws IOException {
        return uninterrupted(() -> channel.size());
    }

    /**
     * Fills a buffer of {@link #newBuffer} from its beginning to its limit.
     *
     * @throws EOFException if the file ends before
     */
    public void read(ByteBuffer blocks, long position) throws IOException {
        uninterrupted(() -> {
            for (blocks.rewind(); blocks.hasRemaining();) {
                if (channel.read(blocks, position + blocks.position()) < 0) {
                    throw new EOFException("the file is cut short");
                }
            }
            return 0;
        });
    }

    /**
     * Writes a buffer of {@link #newBuffer} from its beginning to its limit.
     *
     * @throws IOException if the bytes are not known to be durable, whatever a later read shows
     */
    public void write(ByteBuffer blocks, long position) throws IOException {
        uninterrupted(() -> {
            for (blocks.rewind(); blocks.hasRemaining();) {
                channel.write(blocks, position + blocks.position());
            }
            if (!isDirect) {
                StoreFiles.syncData(channel);
            }
            return 0;
        });
    }

    /** Shortens the file. A power cut may bring the former end back. */
    public void truncate(long bytes) throws IOException {
        uninterrupted(() -> channel.truncate(bytes).size());
    }

    /** An interrupt may hide a failed sync, so the whole operation is repeated, and writes all its bytes anew. */
    private long uninterrupted(Operation operation) throws IOException {
        boolean wasInterrupted = Thread.interrupted();
        try {
            while (true) {
                try {
                    return operation.run();
                } catch (ClosedByInterruptException e) {
                    wasInterrupted |= Thread.interrupted();
                    channel = openChannel();
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            // Each write was durable when it returned, so a failed close loses nothing.
        }
    }
}
