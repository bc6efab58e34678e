package io.synod.protocol.entry;

/**
 * The byte layout of entries. Each entry consists of a kind, the length of its body, and the body. All integers are
 * big-endian.
 */
final class EntryLayout {

    static final int KIND_GENESIS = 1;
    static final int KIND_OPEN = 2;
    static final int KIND_RENEW = 3;
    static final int KIND_CLOSE = 4;
    static final int KIND_VALUES = 5;
    static final int KIND_KEYED_VALUE = 6;

    static final int KIND_MEMBERS = 7;

    /** The code of an erasure. Levels below {@link io.synod.protocol.Levels#BOUND} do not have this kind. */
    static final int KIND_ERASURE = 8;

    /** The code of a change of retention. Levels below {@link io.synod.protocol.Levels#RETENTION} lack this kind. */
    static final int KIND_RETENTION = 9;

    /** The code of the head of a {@link RewrittenBatch}. It never appears in a decided batch. */
    static final int KIND_REWRITTEN = 121;
    /**
     * The code of a {@link LogEntry.OtherSessions} entry, which summarizes other clients' values in {@link Envelopes}.
     */
    static final int KIND_OTHER_SESSIONS = 122;

    /**
     * The code of a timestamp entry. From protocol level {@link io.synod.protocol.Levels#TIMESTAMPS} on, a batch ends
     * with this entry.
     */
    static final int KIND_TIMESTAMP = 123;

    /**
     * The code of an envelope, the entry that replaces a block of values in {@link Envelopes}. Like
     * {@link #KIND_KEYED_ENVELOPE}, it never appears in a batch.
     */
    static final int KIND_ENVELOPE = 124;

    static final int KIND_KEYED_ENVELOPE = 125;
    /**
     * The code of a {@link LogEntry.LevelMark} entry. Levels below {@link io.synod.protocol.Levels#LEVEL_MARKS} do not
     * have this kind.
     */
    static final int KIND_LEVEL_MARK = 126;

    /** The size of an entry's header: the kind (1 byte) and the length of the body (4 bytes). */
    static final int HEADER_BYTES = 5;

    static final int GENESIS_BODY_BYTES = 4 + 4 + 8 + 4;
    static final int OPEN_BODY_BYTES = 8 + 8 + 4;
    static final int SESSION_BODY_BYTES = 8 + 4;

    /**
     * The size of the fields before the values of a block: the session, the first value's number and the count of
     * values.
     */
    static final int VALUES_PREFIX_BYTES = SESSION_BODY_BYTES + 8 + 4;

    /**
     * The size of an envelope's body: the session, the first value's number, the count of values, and the total length
     * of the omitted values.
     */
    static final int ENVELOPE_BODY_BYTES = VALUES_PREFIX_BYTES + 4;

    /**
     * The size of the fields that precede the sessions in a {@link LogEntry.OtherSessions} entry: the count of blocks
     * and their total length.
     */
    static final int OTHERS_PREFIX_BYTES = 4 + 4;

    /** The size of the fields before the key of a keyed value: the session, the value's number and the key's length. */
    static final int KEYED_PREFIX_BYTES = SESSION_BODY_BYTES + 8 + 1;

    /** The size of the length field before each value. */
    static final int VALUE_LENGTH_BYTES = 4;

    private EntryLayout() {}
}
