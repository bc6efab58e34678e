package io.synod.protocol.codec;

import java.util.BitSet;

/**
 * Tells the sender of a link which fragments have arrived, and so asks for the others.
 *
 * @param next the lowest number that is missing
 * @param later which of the numbers from {@code next} on have arrived; not to be changed
 * @param sending the newest sending that has arrived
 * @param lossy whether a sending was missing or late since the last acknowledgement
 * @param bufferBytes how many bytes of datagrams can wait for the receiver, 1 or more
 */
public record Acknowledgement(long next, BitSet later, int sending, boolean lossy, int bufferBytes) {}
