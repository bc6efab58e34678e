package io.synod.protocol.entry;

/** The byte layout of entries. Each entry consists of a kind, the length of its body, and the body. All integers are big-endian. */
final class EntryLayout {

    static final int KIND_GENESIS = 1;
    static final int KIND_OPEN = 2;
    static final int KIND_RENEW = 3;
    static final int KIND_CLOSE = 4;
    static final int KIND_VALUES = 5;
    static final int KIND_KEYED_VALUE = 6;

    static final int KIND_MEMBERS = 7;

    /** Exists from protocol level {@link io.synod.protocol.Levels#LINKS} on, as the last entry of a batch. */
    static final int KIND_TIMESTAMP = 123;

    /** This kind and the next appear only in {@link Envelopes}, never in a batch. */
    static final int KIND_ENVELOPE = 124;

    static final int KIND_KEYED_ENVELOPE = 125;
    /** Exists from protocol level {@link io.synod.protocol.Levels#LINKS} on. */
    static final int KIND_LEVEL_MARK = 126;

    /** Kind (1 byte) and length of the body (4 bytes). */
    static final int HEADER_BYTES = 5;

    static final int GENESIS_BODY_BYTES = 4 + 4 + 8 + 4;
    static final int OPEN_BODY_BYTES = 8 + 8 + 4;
    static final int SESSION_BODY_BYTES = 8 + 4;

    /** Session, first number and count, before the values themselves. */
    static final int VALUES_PREFIX_BYTES = SESSION_BODY_BYTES + 8 + 4;

    /** Session, first number, count, and the length of the values that the envelope leaves out. */
    static final int ENVELOPE_BODY_BYTES = VALUES_PREFIX_BYTES + 4;

    /** Session, number and the key's length, before the key and the value. */
    static final int KEYED_PREFIX_BYTES = SESSION_BODY_BYTES + 8 + 1;

    /** The size of the length field before each value. */
    static final int VALUE_LENGTH_BYTES = 4;

    private EntryLayout() {}
}
