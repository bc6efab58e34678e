package io.synod.protocol.codec;

/**
 * The header of one sending of a part of a message over a link. A message is named by its sender and the number of its
 * first fragment.
 *
 * @param number counts the fragments of the link, 1 or more; a repeat has the same
 * @param oldest the lowest number that the sender still repeats, less than {@link #SPAN_MAX} below {@code number}
 * @param sending counts the sendings of the link, repeats too, and may wrap around
 * @param urgent whether the receiver is to acknowledge it at once
 * @param messageBytes the length of the message, its type included
 * @param chunkBytes the length of each fragment of the message but the last
 * @param index which fragment of its message it is, from 0
 */
public record LinkFragment(long number, long oldest, int sending, boolean urgent, int messageBytes, int chunkBytes,
        int index) {

    /** How many numbers a link has open at a time: an acknowledgement with a bit for each fits the smallest datagram. */
    public static final int SPAN_MAX = 3_584;

    /** Returns how many fragments carry a message. */
    public static int count(int messageBytes, int chunkBytes) {
        return DatagramLayout.chunkCount(messageBytes, chunkBytes);
    }

    /** The number of the first fragment of its message. */
    public long first() {
        return number - index;
    }

    /** Where its bytes begin in the message. */
    public int offset() {
        return index * chunkBytes;
    }

    /** How many bytes of the message it carries. */
    public int length() {
        return Math.min(chunkBytes, messageBytes - offset());
    }
}
