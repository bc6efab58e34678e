package io.synod.protocol.codec;

import java.util.Locale;

/**
 * Why a datagram, or a message in it, was not acted on. The reasons are listed roughly in the order in which they are
 * checked.
 */
public enum RejectReason {
    /** The datagram is too short to hold a header, one frame, and a checksum or authentication tag. */
    TOO_SHORT,
    /** The input is longer than the largest UDP datagram. */
    TOO_LONG,
    /** The datagram does not begin with this protocol's magic number. */
    MAGIC,
    /** The datagram has a protocol level that is too old or too new for this node. */
    VERSION,
    /** The header has a flag that this build does not know. */
    FLAGS,
    /** The datagram is in plain text, but this node accepts only sealed (encrypted) datagrams. */
    UNSEALED,
    /** The datagram is sealed (encrypted), but this node has no key. */
    SEALED,
    /** The datagram belongs to another cluster. */
    CLUSTER,
    /** The header names a key that this node does not have. */
    KEY_ID,
    /** The checksum does not match, so the datagram is corrupt or truncated. */
    CHECKSUM,
    /** The sender's type is unknown, or this node does not accept datagrams from nodes of that type. */
    SENDER_TYPE,
    /** No node with the sender's type and id is configured. */
    SENDER_ID,
    /** The header has an incarnation, sequence number or membership number that no sender would use. */
    HEADER_FIELD,
    /** The node's own datagram came back, or another process uses this node's type and id. */
    OWN,
    /**
     * This node did not try to decrypt the sealed datagram. Decrypting it requires deriving a new key, and this node
     * has reached its rate limit on key derivations.
     */
    NOT_TRIED,
    /**
     * The authentication tag is wrong. The datagram is forged, corrupt, truncated, meant for another node, or sealed
     * with a different key that has the same id.
     */
    SEAL,
    /** The datagram is from an earlier incarnation of the sender, which has since restarted (rule S11). */
    LEFT_INCARNATION,
    /** The sequence number was seen before, or is too old to be checked (rule S11). */
    REPLAYED,
    /** The datagram has a message of an unknown type. */
    MESSAGE_TYPE,
    /** A message, list or value does not end where its length field says. */
    MESSAGE_LENGTH,
    /** A field of a message is outside its allowed range. */
    MESSAGE_FIELD,
    /** The sender has not answered a challenge from this node since the sender's process started. */
    NOT_ADMITTED,
    /** The sender knows a newer membership than this node. This node asks the sender for that membership first. */
    OLD_MEMBERSHIP,
    /** The sender belongs to a former log. That log has ended, and the cluster's present log has taken over from it. */
    ENDED_LOG,
    /** The sender belongs to another log than this node, and neither log is known to have taken over from the other. */
    OTHER_LOG,
    /**
     * The datagram names no log, although the protocol level of this node's log requires that. The sender has just
     * started, or has not learned of that level yet.
     */
    UNNAMED_LOG,
    /** A challenge response has a token that this node did not issue, or issued too long ago. */
    TOKEN,
    /** A node of the sender's type may not send this message. */
    NO_RIGHT,
    /** This node hosts no role that handles this type of message. */
    NO_RECEIVER,
    /** A fragment has an invalid header, or cannot be part of a message of the stated length. */
    FRAGMENT,
    /** The fragment's message cannot be reassembled, because other incomplete messages take up too much room. */
    FRAGMENT_ROOM,
    /** A reassembled message does not have the hash that its fragments name. */
    FRAGMENT_HASH;

    private final String tag = name().toLowerCase(Locale.ROOT);

    /** The reason as a metric's tag value, such as {@code left_incarnation}. */
    public String tag() {
        return tag;
    }
}
