package io.synod.protocol.entry;

import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.MembershipBytes;
import io.synod.protocol.membership.Memberships;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** One entry of a batch. {@code docs/wire-format.md} draws the bytes. */
public sealed interface LogEntry {

    /** The first entry of instance 1: the bounds that hold for the whole log. */
    record Genesis(SessionLimits limits) implements LogEntry {}

    /**
     * Opens a session, whose id is the place of this entry. An entry with a nonce seen before in a session that is still
     * alive opens nothing: it answers that session.
     *
     * @param nonceHigh the high half of the nonce
     * @param nonceLow the low half of the nonce
     * @param window how many values the session may have outstanding; held to the genesis entry's bound
     */
    record OpenSession(long nonceHigh, long nonceLow, int window) implements LogEntry {}

    /** Keeps an idle session alive. */
    record RenewSession(SessionId session) implements LogEntry {}

    /** Ends a session: its id is refused from here on. */
    record CloseSession(SessionId session) implements LogEntry {}

    /**
     * Values of one session, numbered without a gap.
     *
     * @param session the session
     * @param firstNumber the number of the first value, from 1
     * @param count how many values there are, 1 or more
     * @param body the values, each as a 32-bit length and its bytes
     */
    record Values(SessionId session, long firstNumber, int count, Bytes body) implements LogEntry {

        /** The number after the last value's. */
        public long endNumber() {
            return firstNumber + count;
        }
    }

    /**
     * Who belongs to the cluster from a later instance on (rule M1). It is the only entry of its batch, so that builds which do not know it
     * deliver the same.
     *
     * @param distance how many instances later, at least as many as any leader has undecided; {@link Memberships#ALPHA}, fewer in tests
     * @param next the members
     */
    record Members(int distance, Membership next) implements LogEntry {

        /** Returns what holds once this was decided in an instance, all below it being decided and counted. */
        public Memberships after(Memberships before, long instance) {
            return before.decided(next, distance, instance);
        }

        /** Returns the entry of a batch that holds one of these, and nothing else; null for any other batch. */
        public static @Nullable Members in(Bytes batch) {
            if (batch.length() <= EntryLayout.HEADER_BYTES || batch.at(0) != EntryLayout.KIND_MEMBERS
                    || batch.intAt(1) != batch.length() - EntryLayout.HEADER_BYTES) {
                return null;
            }
            return read(batch.slice(EntryLayout.HEADER_BYTES, batch.length() - EntryLayout.HEADER_BYTES).buffer());
        }

        /** Reads the body of an entry, from position to limit; null if it is something else. */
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

    /** Follows the genesis entry in a log that was formed at protocol level 3, where no change of members names that level. */
    record LevelMark() implements LogEntry {}

    /**
     * The log's time when the batch was first proposed (rule C1). It is the last entry of its batch, so builds that do not know it
     * deliver the same.
     *
     * @param millis milliseconds since 1970
     */
    record Timestamp(long millis) implements LogEntry {

        /** Stands for the time of a batch that has none. */
        public static final long NONE = 0;

        /** How many bytes the entry has. */
        public static final int BYTES = EntryLayout.HEADER_BYTES + Long.BYTES;

        /** Returns the time of a batch in milliseconds since 1970, or {@link #NONE}. */
        public static long of(Bytes batch) {
            int last = batch.length() - BYTES;
            if (last < 0 || batch.at(last) != EntryLayout.KIND_TIMESTAMP || batch.intAt(last + 1) != Long.BYTES) {
                return NONE;
            }
            // A value may end in the same bytes, so an entry must begin there.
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
     * One value of a session that has an idempotency key: where the key is remembered, the value is not delivered.
     *
     * @param key the key, 1 to {@link io.synod.protocol.ProtocolLimits#KEY_BYTES_MAX} bytes
     * @param value the value: a block of one, whose length fits
     */
    record KeyedValue(Bytes key, Values value) implements LogEntry {}
}
