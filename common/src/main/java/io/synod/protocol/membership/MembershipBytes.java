package io.synod.protocol.membership;

import io.synod.protocol.LogId;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes memberships. Messages, log entries and stores all use this format, which
 * {@code docs/internals/wire-format.md} specifies. All integers are big-endian.
 */
public final class MembershipBytes {

    /** The maximum size of encoded memberships, in bytes. */
    public static final int BYTES_MAX = 1 << 16;

    private static final int MEMBERS_MAX = Membership.ID_MAX + 1;

    private MembershipBytes() {}

    /** Encodes the newest two memberships of a log, with the first instance that each of them governs. */
    public static byte[] of(Memberships memberships) {
        byte[] newest = of(memberships.newest());
        byte[] previous = memberships.previous() == null ? new byte[0] : of(memberships.previous());
        int bytes = 2 * Long.BYTES + Long.BYTES + Integer.BYTES + newest.length + Long.BYTES + previous.length;
        return ByteBuffer.allocate(bytes)
                .putLong(memberships.logId().value())
                .putLong(memberships.continues().value())
                .putLong(memberships.start())
                .putInt(newest.length)
                .put(newest)
                .putLong(memberships.previousStart())
                .put(previous)
                .array();
    }

    /** Returns the bytes of a membership. */
    public static byte[] of(Membership membership) {
        ByteBuffer out = ByteBuffer.allocate(BYTES_MAX);
        out.putInt(membership.number())
                .put((byte) membership.level())
                .put((byte) (membership.replicas() ? 1 : 0))
                .put((byte) membership.quorums().phase1())
                .put((byte) membership.quorums().phase2())
                .put((byte) membership.trimQuorum());
        members(membership.acceptors(), true, false, out);
        members(membership.proposers(), false, false, out);
        members(membership.learners(), false, true, out);
        byte[] bytes = new byte[out.position()];
        out.get(0, bytes);
        return bytes;
    }

    private static void members(List<Member> members, boolean stores, boolean http, ByteBuffer out) {
        out.put((byte) members.size());
        for (Member member : members) {
            out.put((byte) member.id());
            if (stores) {
                out.putLong(member.storageId().generation()).putLong(member.storageId().random());
            }
            text(member.address(), out);
            if (http) {
                text(member.http(), out);
            }
        }
    }

    private static void text(String text, ByteBuffer out) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.putShort((short) bytes.length).put(bytes);
    }

    /**
     * Decodes the output of {@link #of(Memberships)}, from the buffer's position to its limit. Returns null if the
     * bytes are malformed.
     */
    public static @Nullable Memberships readMemberships(ByteBuffer in) {
        try {
            LogId logId = new LogId(in.getLong());
            LogId continues = new LogId(in.getLong());
            long start = in.getLong();
            int length = in.getInt();
            if (length < 0 || length > in.remaining()) {
                return null;
            }
            Membership newest = read(in.slice(in.position(), length));
            in.position(in.position() + length);
            long previousStart = in.getLong();
            boolean hasPrevious = in.hasRemaining();
            Membership previous = hasPrevious ? read(in.slice()) : null;
            if (newest == null || (previous == null) == hasPrevious
                    || (previous != null && previous.number() != newest.number() - 1)
                    || start > ProtocolLimits.INSTANCE_MAX || previousStart < 1 || previousStart > start) {
                return null;
            }
            return new Memberships(logId, continues, newest, start, previous, previousStart);
        } catch (BufferUnderflowException e) {
            return null;
        }
    }

    /**
     * Decodes the output of {@link #of(Membership)}, from the buffer's position to its limit. Returns null if the bytes
     * are malformed.
     */
    public static @Nullable Membership read(ByteBuffer in) {
        try {
            int number = in.getInt();
            int level = in.get();
            int replicas = in.get();
            int phase1 = in.get();
            int phase2 = in.get();
            int trimQuorum = in.get();
            List<Member> acceptors = members(in, true, false);
            List<Member> proposers = members(in, false, false);
            List<Member> learners = members(in, false, true);
            if (in.hasRemaining() || number < 0 || replicas >>> 1 != 0 || acceptors == null || proposers == null
                    || learners == null || trimQuorum < 0) {
                return null;
            }
            Membership read =
                    new Membership(number, level, replicas == 1, new Quorums(acceptors.size(), phase1, phase2),
                            trimQuorum, acceptors, proposers, learners);
            // Acceptor ids must be small enough for a set of acceptors to fit into the bits of an int. From membership
            // 2 on, there must also be a proposer and a learner, because nodes then take the proposers and learners
            // from the membership instead of their own configuration.
            boolean usable = read.layout().acceptors() <= Quorums.ACCEPTORS_MAX
                    && (number <= 1 || !proposers.isEmpty() && !learners.isEmpty());
            return usable ? read : null;
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            // The bytes are truncated, the quorums do not intersect, or a replica lacks one of its roles.
            return null;
        }
    }

    private static @Nullable List<Member> members(ByteBuffer in, boolean stores, boolean http) {
        int count = in.get();
        if (count < 0 || count > MEMBERS_MAX) {
            return null;
        }
        List<Member> members = new ArrayList<>(count);
        int above = -1;
        for (int i = 0; i < count; i++) {
            int id = in.get();
            if (id <= above || id > Membership.ID_MAX) {
                return null;
            }
            above = id;
            StorageId storageId = stores ? new StorageId(in.getLong(), in.getLong()) : StorageId.UNKNOWN;
            members.add(new Member(id, storageId, text(in), http ? text(in) : ""));
        }
        return members;
    }

    private static String text(ByteBuffer in) {
        byte[] bytes = new byte[in.getShort() & 0xFFFF];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
