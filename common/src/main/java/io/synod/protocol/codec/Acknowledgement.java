package io.synod.protocol.codec;

import java.util.BitSet;

/**
 * Tells the sending side of a {@linkplain LinkFrames link} which fragments have arrived, so that the sender repeats the
 * missing ones.
 *
 * @param next the lowest fragment number that is missing
 * @param later one bit for each fragment number from {@code next} on, set if that fragment has arrived; must not be
 *     modified
 * @param sending the {@linkplain LinkFragment#sending number of the newest transmission} that has arrived
 * @param lossy whether a transmission was missing or late since the last acknowledgement
 * @param bufferBytes the size of the receiver's buffer for datagrams, in bytes, 1 or more
 */
public record Acknowledgement(long next, BitSet later, int sending, boolean lossy, int bufferBytes) {}
