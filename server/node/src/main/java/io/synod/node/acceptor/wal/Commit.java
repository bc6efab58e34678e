package io.synod.node.acceptor.wal;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.storage.BlockFile;
import io.synod.storage.CommitTag;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One write to a segment, and its bytes. A commit begins with its address: the store's tag and its own place. So
 * neither a value nor a former use of the file can pass for a commit, even if the value is a copy of a segment (rule
 * A2).
 *
 * @param place where the commit begins
 * @param segmentBytes the size of its segment's file
 * @param number one above the number of the commit before, in whichever segment
 * @param oldestSegment the oldest segment that a start needs once this commit is durable
 * @param nextBytes the size of the next segment if this commit is a seal, after which the log continues there; else 0
 * @param state the {@link SmallState} after this commit
 * @param accepts the batches, in the order in which they were accepted
 */
@SuppressWarnings("ArrayRecordComponent") // nobody compares commits or changes their state
record Commit(Place place, int segmentBytes, long number, long oldestSegment, int nextBytes, byte[] state,
        List<AcceptedEntry> accepts) {

    /** The state begins after this many bytes. */
    static final int HEADER_BYTES = 64;

    /** An accept begins with its checksum, the length of its batch, its instance and its ballot. */
    static final int ACCEPT_HEADER_BYTES = 2 * Integer.BYTES + Long.BYTES + SmallState.BALLOT_BYTES;

    private static final int SEGMENT_AT = 16;
    private static final int OFFSET_AT = 24;
    private static final int CHECKSUM_AT = 28;
    /** The checksum covers the bytes from here on. The address is compared as it is. */
    private static final int LENGTH_AT = 32;
    private static final byte[] ZEROS = new byte[BlockFile.BLOCK_BYTES];

    static int bytesOf(Bytes batch) {
        return ACCEPT_HEADER_BYTES + batch.length();
    }

    /** Returns the bytes that a commit takes in its segment, with its padding. */
    static int bytesOf(byte[] state, List<AcceptedEntry> accepts) {
        int bytes = HEADER_BYTES + state.length;
        for (AcceptedEntry accept : accepts) {
            bytes += bytesOf(accept.value());
        }
        return BlockFile.padded(bytes);
    }

    boolean isSeal() {
        return nextBytes != 0;
    }

    int bytes() {
        return bytesOf(state, accepts);
    }

    /** Returns the offset of the first accept in the segment. The others follow without a gap. */
    int acceptsOffset() {
        return place.offset() + HEADER_BYTES + state.length;
    }

    /** Writes the commit to the beginning of a buffer, whose limit is then at the commit's end. */
    void encode(CommitTag tag, ByteBuffer out) {
        out.clear().putLong(tag.high()).putLong(tag.low()).putLong(place.segment()).putInt(place.offset());
        out.position(LENGTH_AT + Integer.BYTES).putInt(segmentBytes).putLong(number).putLong(oldestSegment)
                .putInt(nextBytes).putInt(state.length).put(state);
        for (AcceptedEntry accept : accepts) {
            int start = out.position();
            out.position(start + Integer.BYTES).putInt(accept.value().length()).putLong(accept.instance());
            accept.value().writeTo(SmallState.put(out, accept.ballot()));
            out.putInt(start, checksum(place.segment(), out, start + Integer.BYTES, out.position()));
        }
        int length = out.position();
        out.putInt(LENGTH_AT, length).putInt(CHECKSUM_AT, checksum(place.segment(), out, LENGTH_AT, length));
        // The buffer has bytes of earlier commits, which may have been erased since (rule A6).
        out.put(ZEROS, 0, BlockFile.padded(length) - length).flip();
    }

    /** The segment's number is included, so that a stale block with an accept of the file's former use fails. */
    private static int checksum(long segment, ByteBuffer bytes, int from, int to) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.slice(from, to - from));
        return (int) checksum.getValue() ^ Long.hashCode(segment);
    }

    /** Returns whether a commit was begun at a place, however much of it has reached the disk. */
    static boolean beginsAt(CommitTag tag, Place place, ByteBuffer header) {
        return header.getLong(0) == tag.high() && header.getLong(Long.BYTES) == tag.low()
                && header.getLong(SEGMENT_AT) == place.segment() && header.getInt(OFFSET_AT) == place.offset();
    }

    /** Returns the length without padding that a header claims, which may be any number. */
    static int lengthIn(ByteBuffer header) {
        return header.getInt(LENGTH_AT);
    }

    /**
     * Decodes bytes of the length that their header claims.
     *
     * @return null if the checksum is wrong
     * @throws RuntimeException if the checksum is right, but no build has written such a commit
     */
    static @Nullable Commit decode(Place place, byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (in.getInt(CHECKSUM_AT) != checksum(place.segment(), in, LENGTH_AT, bytes.length)) {
            return null;
        }
        int segmentBytes = in.position(LENGTH_AT + Integer.BYTES).getInt();
        long number = in.getLong();
        long oldestSegment = in.getLong();
        if (oldestSegment > place.segment()) {
            throw new IllegalArgumentException("it does not need its own segment");
        }
        int nextBytes = in.getInt();
        byte[] state = take(in, in.getInt()).toByteArray();
        List<AcceptedEntry> accepts = new ArrayList<>();
        while (in.hasRemaining()) {
            accepts.add(takeAccept(in));
        }
        return new Commit(place, segmentBytes, number, oldestSegment, nextBytes, state, accepts);
    }

    /** Returns the length with its header that the header of an accept claims, which may be any number. */
    static int acceptLengthIn(ByteBuffer header) {
        return ACCEPT_HEADER_BYTES + header.getInt(Integer.BYTES);
    }

    /** Decodes one accept without its commit; null if its checksum is wrong. */
    static @Nullable AcceptedEntry decodeAccept(Place place, byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return in.getInt(0) == checksum(place.segment(), in, Integer.BYTES, bytes.length) ? takeAccept(in) : null;
    }

    private static AcceptedEntry takeAccept(ByteBuffer in) {
        int length = in.position(in.position() + Integer.BYTES).getInt();
        long instance = in.getLong();
        Ballot ballot = SmallState.readBallot(in);
        return new AcceptedEntry(instance, ballot, take(in, length));
    }

    private static Bytes take(ByteBuffer in, int length) {
        Bytes taken = Bytes.wrap(in.array(), in.arrayOffset() + in.position(), length);
        in.position(in.position() + length);
        return taken;
    }
}
