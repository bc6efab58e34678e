package io.synod.protocol.codec;

import io.synod.protocol.seal.DatagramCipher;

/** The offsets and sizes of the fields of a datagram. All integers are big-endian. */
final class DatagramLayout {

    /** The first four bytes of every datagram: "SYND" in ASCII. */
    static final int MAGIC = 0x53594E44;

    /** The flags of a plain-text datagram: no flag is set. */
    static final int FLAGS_NONE = 0;

    /**
     * The flag of a sealed datagram. Such a datagram has encrypted frames, and ends with an authentication tag instead
     * of a CRC.
     */
    static final int FLAG_SEALED = 1;

    /** The key id of a datagram that is not sealed. */
    static final int KEY_NONE = 0;

    static final int MAGIC_AT = 0;
    static final int VERSION_AT = 4;
    static final int FLAGS_AT = 5;
    static final int KEY_ID_AT = 6;
    static final int SENDER_TYPE_AT = 7;
    static final int CLUSTER_ID_AT = 8;
    static final int INCARNATION_AT = 16;
    static final int SEQUENCE_AT = 24;
    static final int SENDER_ID_AT = 32;
    static final int MEMBERSHIP_AT = 36;
    static final int HEADER_BYTES = 40;

    /**
     * The size of the CRC-32C at the end of a plain-text datagram. The CRC covers all bytes before it. A sealed
     * datagram has its authentication tag in this place instead.
     */
    static final int CHECK_BYTES = 4;

    /**
     * The room that is reserved at the end of a datagram for the CRC or the authentication tag. The tag is the longer
     * of the two. Even a plain-text datagram reserves room for a tag, so that plain-text and encrypted datagrams have
     * the same capacity.
     */
    static final int CHECK_BYTES_MAX = DatagramCipher.TAG_BYTES;

    /** The size of a frame's header: the frame's type (1 byte) and the length of its body (2 bytes). */
    static final int FRAME_BYTES = 3;

    /** The type of the frame that names the datagram's log. That frame must be the first one. */
    static final int LOG_FRAME_CODE = 126;

    /**
     * The size of the frame that names the datagram's log. Room for it is reserved at every protocol level, because a
     * link may cut a message into fragments before the level rises and send them afterwards.
     */
    static final int LOG_FRAME_BYTES = FRAME_BYTES + Long.BYTES;

    /**
     * The size of a fragment's header: the message's hash (8 bytes) and length (4), the chunk length (2) and the
     * chunk's index (4).
     */
    static final int FRAGMENT_HEADER_BYTES = 18;

    /**
     * The smallest chunk length (bytes of a message per fragment) that a receiver accepts. It bounds how many fragments
     * a message may have, whatever the sender claims.
     */
    static final int CHUNK_BYTES_MIN = 256;

    private DatagramLayout() {}

    /** How many bytes of frames fit into a datagram, beside the frame that names its log. */
    static int roomOf(int datagramBytesMax) {
        return datagramBytesMax - HEADER_BYTES - LOG_FRAME_BYTES - CHECK_BYTES_MAX;
    }

    /** How many bytes of a message fit into one fragment, given the size of a datagram. */
    static int chunkOf(int datagramBytesMax) {
        return roomOf(datagramBytesMax) - FRAME_BYTES - FRAGMENT_HEADER_BYTES;
    }

    static int chunkCount(int messageBytes, int chunkBytes) {
        return (messageBytes + chunkBytes - 1) / chunkBytes;
    }
}
