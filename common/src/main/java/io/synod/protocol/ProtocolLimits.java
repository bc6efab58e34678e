package io.synod.protocol;

/** The limits of the protocol itself. A decoder rejects input that exceeds them. */
public final class ProtocolLimits {

    /** The largest payload of a UDP datagram over IPv4, in bytes. */
    public static final int DATAGRAM_BYTES_MAX = 65_507;

    /**
     * The smallest datagram size that can be configured, in bytes. Every IPv4 host must accept packets of 576 bytes,
     * and the IP and UDP headers take 28 of them.
     */
    public static final int DATAGRAM_BYTES_MIN = 548;

    /** The payload of an Ethernet frame minus the IPv4 and UDP headers, in bytes. */
    public static final int ETHERNET_DATAGRAM_BYTES = 1_472;

    /** The default limit on the size of a value, in bytes. */
    public static final int VALUE_BYTES_USUAL = 1 << 20;

    /** The highest configurable limit on the size of a value, in bytes. */
    public static final int VALUE_BYTES_MAX = 16 << 20;

    /**
     * The size of the largest message, in bytes. It has room for one value of the largest size and the fields around
     * that value.
     */
    public static final int MESSAGE_BYTES_MAX = VALUE_BYTES_MAX + 4_096;

    /**
     * The maximum total size of the entries in a Submit message or a batch, in bytes. Nodes pass the entries on in
     * other messages: Forward, Accept, Accepted and PromisePage. The limit leaves room for the other fields of those
     * messages, so that none of them exceeds {@link #MESSAGE_BYTES_MAX}.
     */
    public static final int BATCH_BYTES_MAX = MESSAGE_BYTES_MAX - 2_048;

    /**
     * How many entries one instance may hold. The limit also applies to the ordinal in a {@link SessionId}, because
     * that ordinal is the index of the entry that opened the session.
     */
    public static final int ENTRIES_MAX = 65_536;

    /** How many values one instance may hold. */
    public static final int VALUES_MAX = 1 << 20;

    /** The maximum length of an idempotency key, in bytes. A key has at least one byte. */
    public static final int KEY_BYTES_MAX = 64;

    /** Learners record the rolling hash of the delivered log at each instance that is a multiple of this number. */
    public static final int HASH_INTERVAL_INSTANCES = 1_024;

    /** The maximum number of rolling hashes that one report of a learner may carry. */
    public static final int HASHES_MAX = 64;

    /**
     * The highest instance that a decoder accepts. The limit ensures that adding a window size to an instance cannot
     * overflow.
     */
    public static final long INSTANCE_MAX = Long.MAX_VALUE >> 1;

    /** The highest ballot round that a decoder accepts. The limit ensures that the next round cannot overflow. */
    public static final long ROUND_MAX = Long.MAX_VALUE >> 1;

    private ProtocolLimits() {}
}
