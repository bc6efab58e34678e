package io.synod.protocol.entry;

import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterRetention;
import io.synod.protocol.Levels;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.MembershipBytes;
import io.synod.protocol.membership.Memberships;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One entry of a batch. {@code docs/internals/wire-format.md} specifies the bytes. */
public sealed interface LogEntry {

    /** The first entry of instance 1. It holds the limits on sessions and idempotency keys for the whole log. */
    record Genesis(SessionLimits limits) implements LogEntry {}

    /**
     * Opens a session, whose id is the position of this entry. If an open session already has the same nonce, the entry
     * opens nothing, and the client is given the existing session.
     *
     * @param nonceHigh the high half of the nonce
     * @param nonceLow the low half of the nonce
     * @param window how many values the session may have outstanding; capped at the limit in the genesis entry
     */
    record OpenSession(long nonceHigh, long nonceLow, int window) implements LogEntry {}

    /** Keeps an idle session alive. */
    record RenewSession(SessionId session) implements LogEntry {}

    /** Ends a session. Later entries of that session deliver nothing. */
    record CloseSession(SessionId session) implements LogEntry {}

    /**
     * A block of values, which belong to one session and have consecutive numbers.
     *
     * @param session the session
     * @param firstNumber the number of the first value, from 1
     * @param count how many values there are, 1 or more
     * @param body the values, each as a 32-bit length and its bytes
     */
    record Values(SessionId session, long firstNumber, int count, Bytes body) implements LogEntry {

        /** Returns the number of the last value plus one. */
        public long endNumber() {
            return firstNumber + count;
        }
    }

    /**
     * A new membership, which takes effect from a later instance on (rule M1). This entry is alone in its batch. A
     * build that does not know this kind of entry stops reading at it, and would miss any values that followed.
     *
     * @param distance how many instances after this entry the membership takes effect. It is {@link Memberships#ALPHA},
     *     or less in tests. It must be at least the leader's limit on undecided instances
     * @param next the new membership
     */
    record Members(int distance, Membership next) implements LogEntry {

        /** Returns a batch as clients get it (rule M26); null if they get the batch as it is. */
        public static @Nullable Bytes forClients(Bytes batch) {
            Members change = in(batch);
            return change == null || change.next.level() <= Levels.OF_CLIENTS ? null
                    : new Members(change.distance, change.next.forClients()).toBatch();
        }

        /**
         * Returns the memberships that apply after this entry is decided in {@code instance}. All lower instances must
         * be decided and already reflected in {@code before}.
         */
        public Memberships after(Memberships before, long instance) {
            return before.decided(next, distance, instance);
        }

        /** Returns the batch's membership entry if that is the batch's only entry, and otherwise null. */
        public static @Nullable Members in(Bytes batch) {
            if (batch.length() <= EntryLayout.HEADER_BYTES || batch.at(0) != EntryLayout.KIND_MEMBERS
                    || batch.intAt(1) != batch.length() - EntryLayout.HEADER_BYTES) {
                return null;
            }
            return read(batch.slice(EntryLayout.HEADER_BYTES, batch.length() - EntryLayout.HEADER_BYTES).buffer());
        }

        /** Reads the body of a membership entry, from position to limit. Returns null if the body is malformed. */
        static @Nullable Members read(ByteBuffer in) {
            int distance = in.remaining() < Integer.BYTES ? 0 : in.getInt();
            Membership next = distance < 1 ? null : MembershipBytes.read(in);
            return next == null ? null : new Members(distance, next);
        }

        /** Returns the batch that holds this entry, and nothing else. */
        public Bytes toBatch() {
            byte[] members = MembershipBytes.of(next);
            return Bytes.wrap(ByteBuffer.allocate(EntryLayout.HEADER_BYTES + Integer.BYTES + members.length)
                    .put((byte) EntryLayout.KIND_MEMBERS)
                    .putInt(Integer.BYTES + members.length)
                    .putInt(distance)
                    .put(members)
                    .array());
        }
    }

    /**
     * Erases the values of a stream that were delivered before a place and before this entry (rule E2). Only erasures
     * and a timestamp share a batch with this entry. Deciding it twice does no harm.
     *
     * @param stream the stream's name, 1 to 255 bytes of UTF-8
     */
    record Erasure(Bytes stream, LogPosition before) implements LogEntry {

        /** Returns the erasures of a batch. For a batch of any other kind, this method reads only one byte. */
        public static List<Erasure> allIn(Bytes batch) {
            if (batch.isEmpty() || batch.at(0) != EntryLayout.KIND_ERASURE) {
                return List.of();
            }
            List<Erasure> erasures = new ArrayList<>();
            EntryReader reader = new EntryReader(batch, Levels.BOUND);
            while (reader.next() instanceof Erasure erasure) {
                erasures.add(erasure);
            }
            return erasures;
        }
    }

    /**
     * Replaces the policy of retention, unless another change has come first (rule K1). So deciding it twice, or late,
     * does no harm. This entry is alone in its batch, because earlier libraries stop reading at it.
     *
     * @param follows the instance of the change that this one replaces; 0 if there was none
     */
    record RetentionChange(long follows, ClusterRetention policy) implements LogEntry {

        /** The body has eight bytes more once an operator has dropped a part of the log. */
        private static final int BODY_BYTES_MIN = Long.BYTES + ClusterRetention.LIMITS_BYTES;

        /** Returns the batch's change if that is the batch's only entry, and otherwise null. */
        public static @Nullable RetentionChange in(Bytes batch) {
            int length = batch.length() - EntryLayout.HEADER_BYTES;
            return length >= BODY_BYTES_MIN && batch.at(0) == EntryLayout.KIND_RETENTION && batch.intAt(1) == length
                    ? of(batch.slice(EntryLayout.HEADER_BYTES, length)) : null;
        }

        /** Reads an entry's body. Returns null if the body is malformed. */
        public static @Nullable RetentionChange of(Bytes body) {
            boolean drops = body.length() == BODY_BYTES_MIN + Long.BYTES;
            if (body.length() != BODY_BYTES_MIN && !drops) {
                return null;
            }
            ByteBuffer in = body.buffer();
            long follows = in.getLong();
            ClusterRetention limits = ClusterRetention.readLimits(in);
            long droppedThrough = drops ? in.getLong() : 0;
            return follows < 0 || limits == null || drops && droppedThrough < 1 ? null
                    : new RetentionChange(follows, limits.drop(droppedThrough));
        }

        public Bytes body() {
            Bytes batch = toBatch();
            return batch.slice(EntryLayout.HEADER_BYTES, batch.length() - EntryLayout.HEADER_BYTES);
        }

        /** Returns the batch that holds this entry, and nothing else. */
        public Bytes toBatch() {
            int length = BODY_BYTES_MIN + (policy.droppedThrough() == 0 ? 0 : Long.BYTES);
            ByteBuffer out = ByteBuffer.allocate(EntryLayout.HEADER_BYTES + length);
            policy.writeLimitsTo(out.put((byte) EntryLayout.KIND_RETENTION).putInt(length).putLong(follows));
            if (out.hasRemaining()) {
                out.putLong(policy.droppedThrough());
            }
            return Bytes.wrap(out.array());
        }
    }

    /**
     * Follows the genesis entry once for each protocol level above 2 at which the log began. Learners normally find out
     * the log's level from the membership entry that raised the level. A log that begins at a higher level has no such
     * entry, so it needs the marks.
     */
    record LevelMark() implements LogEntry {}

    /**
     * The time at which the batch was first proposed, read from the clock that the leader keeps for the log (rule C1).
     * This entry is the last in its batch. A build that does not know this kind of entry stops reading at it, and would
     * miss any values that followed.
     *
     * @param millis milliseconds since 1970, or {@link #UNKNOWN}
     */
    record Timestamp(long millis) implements LogEntry {

        /** The time that is reported for a batch without a timestamp. */
        public static final long NONE = 0;

        /**
         * Marks a batch whose leader did not know the log's time, from {@code Levels.BOUND} on. Replicated objects run
         * the commands of such a batch without a time. To all other readers, the batch has no timestamp.
         */
        public static final long UNKNOWN = -1;

        /** How many bytes the entry has. */
        public static final int BYTES = EntryLayout.HEADER_BYTES + Long.BYTES;

        /** Returns the time of a batch in milliseconds since 1970, or {@link #NONE}. */
        public static long of(Bytes batch) {
            return millisOf(stampOf(batch));
        }

        /** Returns the time that a {@linkplain #stampOf stamp} gives, in milliseconds since 1970, or {@link #NONE}. */
        public static long millisOf(long stamp) {
            return stamp == UNKNOWN ? NONE : stamp;
        }

        /** Returns the stamp of a batch: its time in milliseconds since 1970, {@link #UNKNOWN} or {@link #NONE}. */
        public static long stampOf(Bytes batch) {
            int last = batch.length() - BYTES;
            if (last < 0 || batch.at(last) != EntryLayout.KIND_TIMESTAMP || batch.intAt(last + 1) != Long.BYTES) {
                return NONE;
            }
            // A value may happen to end in bytes that look like a timestamp, so check that an entry really begins
            // there.
            long at = 0;
            while (at < last) {
                at += EntryLayout.HEADER_BYTES + Integer.toUnsignedLong(batch.intAt((int) at + 1));
            }
            int body = last + EntryLayout.HEADER_BYTES;
            return at == last ? (long) batch.intAt(body) << Integer.SIZE
                    | Integer.toUnsignedLong(batch.intAt(body + Integer.BYTES)) : NONE;
        }
    }

    /**
     * One value of a session, with an idempotency key. If learners remember the key from an earlier value, this value
     * is not delivered.
     *
     * @param key the key, 1 to {@link io.synod.protocol.ProtocolLimits#KEY_BYTES_MAX} bytes
     * @param value a well-formed block that holds the one value
     */
    record KeyedValue(Bytes key, Values value) implements LogEntry {}

    /**
     * A summary of the blocks that belong to other clients. It appears only in the
     * {@linkplain BatchOutline#envelopesFor envelopes for one client}, and never in a batch.
     *
     * @param sessions the sessions of the blocks, sorted by their ids; at least one
     * @param blocks how many blocks there are
     * @param bytes the total length of the blocks' values, including their length fields
     */
    record OtherSessions(List<SessionId> sessions, int blocks, int bytes) implements LogEntry {}
}
