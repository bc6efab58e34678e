package io.synod.protocol.codec;

/**
 * The header that goes with a fragment each time the fragment is sent over a {@linkplain LinkFrames link}. A message is
 * identified by its sender and the number of its first fragment.
 *
 * @param number the fragment's sequence number on the link, from 1; a retransmitted fragment keeps its number
 * @param oldest the lowest fragment number that the sender still retransmits; {@code number - oldest} is less than
 *     {@link #SPAN_MAX}
 * @param sending the sequence number of this transmission. A retransmission gets a new number, and the numbers may wrap
 *     around
 * @param urgent whether the receiver is to acknowledge the fragment at once
 * @param messageBytes the length of the message, including its type byte
 * @param chunkBytes the length of each fragment of the message except the last
 * @param index the index of the fragment within its message, from 0
 */
public record LinkFragment(long number, long oldest, int sending, boolean urgent, int messageBytes, int chunkBytes,
        int index) {

    /**
     * How many consecutive fragment numbers a link may have outstanding. An acknowledgement with one bit for each of
     * these numbers still fits into the smallest datagram.
     */
    public static final int SPAN_MAX = 3_584;

    /** Returns how many fragments are needed to carry a message. */
    public static int count(int messageBytes, int chunkBytes) {
        return DatagramLayout.chunkCount(messageBytes, chunkBytes);
    }

    /** The number of the first fragment of the message that this fragment belongs to. */
    public long first() {
        return number - index;
    }

    /** The offset in the message at which this fragment's bytes begin. */
    public int offset() {
        return index * chunkBytes;
    }

    /** How many bytes of the message this fragment carries. */
    public int length() {
        return Math.min(chunkBytes, messageBytes - offset());
    }
}
