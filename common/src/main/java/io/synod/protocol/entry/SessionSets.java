package io.synod.protocol.entry;

import io.synod.protocol.Bytes;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.SessionId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a set of sessions by the differences between their ids, so that a session usually takes one to three bytes.
 * {@code docs/internals/wire-format.md} specifies the bytes, under "Envelopes".
 */
final class SessionSets {

    private static final int DIGIT_BITS = 7;
    /** This bit of a byte says that another byte of the same number follows. */
    private static final int MORE = 1 << DIGIT_BITS;
    private static final int NUMBER_BYTES_MAX = 9;
    private static final long MALFORMED = -1;

    private SessionSets() {}

    /**
     * Returns whether a session's id can be encoded. The check is needed because a client can submit an id that is out
     * of range.
     */
    static boolean canHold(SessionId session) {
        return session.instance() >= 1 && session.instance() <= ProtocolLimits.INSTANCE_MAX && session.ordinal() >= 0;
    }

    /** Encodes sessions, which must be sorted by their ids. */
    static Bytes encode(List<SessionId> sessions) {
        byte[] bytes = new byte[2 * NUMBER_BYTES_MAX * sessions.size()];
        ByteBuffer out = ByteBuffer.wrap(bytes);
        long instance = 0;
        for (SessionId session : sessions) {
            putNumber(2 * (session.instance() - instance) + Integer.signum(session.ordinal()), out);
            if (session.ordinal() > 0) {
                putNumber(session.ordinal(), out);
            }
            instance = session.instance();
        }
        return Bytes.wrap(bytes, 0, out.position());
    }

    /** Decodes 1 to {@code countMax} sessions. Returns null if the bytes hold anything else. */
    static @Nullable List<SessionId> decode(Bytes bytes, int countMax) {
        ByteBuffer in = bytes.buffer();
        List<SessionId> sessions = new ArrayList<>();
        long instance = 0;
        do {
            long step = getNumber(in);
            long ordinal = step % 2 == 1 ? getNumber(in) : 0;
            instance += step / 2;
            SessionId session = new SessionId(instance, (int) ordinal);
            if (step == MALFORMED || ordinal > Integer.MAX_VALUE || !canHold(session) || sessions.size() >= countMax) {
                return null;
            }
            sessions.add(session);
        } while (in.hasRemaining());
        return sessions;
    }

    private static void putNumber(long number, ByteBuffer out) {
        long rest = number;
        for (; rest >= MORE; rest >>>= DIGIT_BITS) {
            out.put((byte) (rest | MORE));
        }
        out.put((byte) rest);
    }

    private static long getNumber(ByteBuffer in) {
        long number = 0;
        for (int i = 0; i < NUMBER_BYTES_MAX && in.hasRemaining(); i++) {
            int digit = in.get();
            number |= (long) (digit & (MORE - 1)) << (DIGIT_BITS * i);
            if ((digit & MORE) == 0) {
                return number;
            }
        }
        return MALFORMED;
    }
}
