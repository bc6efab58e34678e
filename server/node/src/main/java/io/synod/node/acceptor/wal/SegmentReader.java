package io.synod.node.acceptor.wal;

import static io.synod.storage.BlockFile.BLOCK_BYTES;

import io.synod.protocol.message.AcceptedEntry;
import io.synod.storage.BlockFile;
import io.synod.storage.CommitTag;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads commits and accepts from the file of one segment, whatever bytes it has. For one thread at a time. */
final class SegmentReader implements AutoCloseable {

    /** A disk reads this many bytes about as quickly as one block. */
    static final int WINDOW_BYTES = 128 << 10;

    private final BlockFile file;
    private final CommitTag tag;
    private final long segment;
    /** The size of the file, in which a block that is cut short does not count. */
    private final int size;
    /** Has the bytes from {@link #windowStart} to {@link #windowEnd}. */
    private final ByteBuffer window;
    private int windowStart;
    private int windowEnd;

    /** Takes the file over. Readers that are not used at the same time may share the window. */
    SegmentReader(BlockFile file, CommitTag tag, long segment, ByteBuffer window) throws IOException {
        this.file = file;
        this.tag = tag;
        this.segment = segment;
        this.window = window;
        try {
            size = (int) Math.min(file.size(), Integer.MAX_VALUE) & -BLOCK_BYTES;
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    long segment() {
        return segment;
    }

    /** Forgets what was read ahead, since commits may have been written there. */
    void refresh() {
        windowEnd = 0;
    }

    /** Returns the commit at an offset of whole blocks; null if there is none, or a torn or damaged one. */
    @Nullable
    Commit commitAt(int offset) throws DamagedLogException {
        ByteBuffer header = headerAt(offset);
        int length = header == null ? 0 : Commit.lengthIn(header);
        if (length < Commit.HEADER_BYTES || length > size - offset) {
            return null;
        }
        Commit commit;
        try {
            commit = Commit.decode(new Place(segment, offset), bytesAt(offset, length));
        } catch (RuntimeException e) {
            throw damage("has a commit at offset " + offset + " that cannot be understood", e);
        }
        if (commit != null) {
            requireSize(commit.segmentBytes());
        }
        return commit;
    }

    void requireSize(int bytes) throws DamagedLogException {
        if (size != bytes) {
            throw damage("does not have its " + bytes + " bytes");
        }
    }

    /** Returns the offset of the first commit that was begun behind an offset of whole blocks; 0 if there is none. */
    int begunBehind(int offset) throws DamagedLogException {
        for (int at = offset + BLOCK_BYTES; at < size; at += BLOCK_BYTES) {
            if (headerAt(at) != null) {
                return at;
            }
        }
        return 0;
    }

    private @Nullable ByteBuffer headerAt(int offset) throws DamagedLogException {
        if (offset >= size) {
            return null;
        }
        ByteBuffer header = ByteBuffer.wrap(bytesAt(offset, Commit.HEADER_BYTES));
        return Commit.beginsAt(tag, new Place(segment, offset), header) ? header : null;
    }

    /** Reads the accept of an instance, which a durable commit has at this offset. */
    AcceptedEntry acceptAt(int offset, long instance) throws DamagedLogException {
        int length = offset > size - Commit.ACCEPT_HEADER_BYTES ? 0
                : Commit.acceptLengthIn(ByteBuffer.wrap(bytesAt(offset, Commit.ACCEPT_HEADER_BYTES)));
        AcceptedEntry accept = length < Commit.ACCEPT_HEADER_BYTES || length > size - offset ? null
                : Commit.decodeAccept(new Place(segment, offset), bytesAt(offset, length));
        if (accept == null || accept.instance() != instance) {
            throw damage("has lost the batch of instance " + instance + " at offset " + offset);
        }
        return accept;
    }

    private byte[] bytesAt(int offset, int length) throws DamagedLogException {
        byte[] bytes = new byte[length];
        for (int done = 0; done < length;) {
            int at = offset + done;
            if (at < windowStart || at >= windowEnd) {
                fill(at & -BLOCK_BYTES);
            }
            int count = Math.min(length - done, windowEnd - at);
            window.get(at - windowStart, bytes, done, count);
            done += count;
        }
        return bytes;
    }

    /** A failed read is never taken for a torn commit, since the next read might give that commit. */
    private void fill(int start) throws DamagedLogException {
        refresh();
        try {
            file.read(window.clear().limit(Math.min(window.capacity(), size - start)), start);
        } catch (IOException e) {
            throw damage("cannot be read behind offset " + start, e);
        }
        windowStart = start;
        windowEnd = start + window.limit();
    }

    DamagedLogException damage(String what) {
        return new DamagedLogException(file.path() + " " + what);
    }

    DamagedLogException damage(String what, Exception cause) {
        return new DamagedLogException(file.path() + " " + what + ": "
                + (cause.getMessage() == null ? cause : cause.getMessage()), cause);
    }

    @Override
    public void close() {
        file.close();
    }
}
