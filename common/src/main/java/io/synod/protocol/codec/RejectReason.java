package io.synod.protocol.codec;

import java.util.Locale;

/** Why a datagram, or a message in it, was not acted on. The order is that of the checks. */
public enum RejectReason {
    /** Fewer bytes than a header, a message frame and a check need. */
    TOO_SHORT,
    /** More bytes than a datagram can have. */
    TOO_LONG,
    /** The datagram does not begin with this protocol's magic number. */
    MAGIC,
    /** The datagram has a protocol level that is too old or too new for this node. */
    VERSION,
    /** A flag that is not known here. */
    FLAGS,
    /** The datagram is in plain text, but this node accepts only sealed datagrams. */
    UNSEALED,
    /** The datagram is sealed, but this node has no key. */
    SEALED,
    /** The datagram belongs to another cluster. */
    CLUSTER,
    /** Sealed with a key that is not in the ring of this node. */
    KEY_ID,
    /** The checksum does not match, so the datagram is corrupt or truncated. */
    CHECKSUM,
    /** The sender's type is unknown, or this node does not accept datagrams from nodes of that type. */
    SENDER_TYPE,
    /** No node of that type and id is configured. */
    SENDER_ID,
    /** The header has an incarnation, sequence number or membership number that no sender would use. */
    HEADER_FIELD,
    /** The node's own datagram came back, or another process claims its name. */
    OWN,
    /** The datagram is sealed by an unknown sender, and was not opened because too many datagrams of unknown senders arrived. */
    NOT_TRIED,
    /**
     * The authentication tag is wrong. The datagram is forged, corrupt, truncated, meant for another node, or sealed with a different
     * key that has the same id.
     */
    SEAL,
    /** The sender's incarnation has been replaced by a newer one (rule S11). */
    LEFT_INCARNATION,
    /** The sequence number was seen before, or is too old to be checked (rule S11). */
    REPLAYED,
    /** A message type that is not known. */
    MESSAGE_TYPE,
    /** A message, list or value that does not end where its lengths say. */
    MESSAGE_LENGTH,
    /** A field outside its range. */
    MESSAGE_FIELD,
    /** The sender's incarnation has not yet answered a challenge of this node. */
    NOT_ADMITTED,
    /** The sender knows a newer membership than this node. This node asks the sender for that membership first. */
    OLD_MEMBERSHIP,
    /** The sender is an acceptor of a former log, which the cluster's present log continues. */
    ENDED_LOG,
    /** A token that this node did not issue, or issued too long ago. */
    TOKEN,
    /** A node of the sender's type may not send this message. */
    NO_RIGHT,
    /** No role of this node takes this message. */
    NO_RECEIVER,
    /** A fragment that does not fit its message. */
    FRAGMENT,
    /** There is no room to reassemble the fragment's message, because other incomplete messages fill the room. */
    FRAGMENT_ROOM,
    /** A reassembled message does not have the hash that its fragments name. */
    FRAGMENT_HASH;

    private final String tag = name().toLowerCase(Locale.ROOT);

    /** The reason as a metric's tag value, such as {@code left_incarnation}. */
    public String tag() {
        return tag;
    }
}
