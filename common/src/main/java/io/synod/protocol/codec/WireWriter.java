package io.synod.protocol.codec;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.StorageId;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the fields of a message, or only counts their bytes. The encoder's one description of a layout thus gives both
 * the bytes and the size. Not thread-safe.
 */
final class WireWriter {

    private final @Nullable ByteBuffer out;
    private long length;

    /** @param out the buffer, which must have room for all fields; null to write nothing */
    WireWriter(@Nullable ByteBuffer out) {
        this.out = out;
    }

    /** How many bytes the fields so far have. */
    int length() {
        return Math.toIntExact(length);
    }

    WireWriter put(byte value) {
        length += Byte.BYTES;
        if (out != null) {
            out.put(value);
        }
        return this;
    }

    WireWriter putShort(short value) {
        length += Short.BYTES;
        if (out != null) {
            out.putShort(value);
        }
        return this;
    }

    WireWriter putInt(int value) {
        length += Integer.BYTES;
        if (out != null) {
            out.putInt(value);
        }
        return this;
    }

    WireWriter putLong(long value) {
        length += Long.BYTES;
        if (out != null) {
            out.putLong(value);
        }
        return this;
    }

    WireWriter put(Bytes value) {
        length += value.length();
        if (out != null) {
            value.writeTo(out);
        }
        return this;
    }

    WireWriter put(Ballot ballot) {
        return putLong(ballot.round()).putInt(ballot.proposerId()).putLong(ballot.incarnation());
    }

    WireWriter put(LogId log) {
        return putLong(log.value());
    }

    WireWriter put(StorageId id) {
        return putLong(id.generation()).putLong(id.random());
    }

    WireWriter put(SessionId session) {
        return putLong(session.instance()).putInt(session.ordinal());
    }

    WireWriter put(Digest digest) {
        return putLong(digest.high()).putLong(digest.low());
    }
}
