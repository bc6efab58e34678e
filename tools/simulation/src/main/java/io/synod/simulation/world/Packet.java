package io.synod.simulation.world;

/**
 * A datagram in transit. Its copies know of each other whether one was acted on.
 *
 * @param isGenuine whether a node sent exactly these bytes; nothing may follow from others
 */
public record Packet(SimAddress source, int to, byte[] bytes, boolean isGenuine, Fate fate) {

    /** What all copies of a datagram share. */
    public static final class Fate {
        /** The start of the receiver in which it acted on one of the copies; 0 if it has not. */
        private long actedOnInStart;
    }

    /** Creates a datagram that has no copies yet. */
    public Packet(SimAddress source, int to, byte[] bytes, boolean isGenuine) {
        this(source, to, bytes, isGenuine, new Fate());
    }

    /** Returns a copy of this datagram. */
    public Packet copy() {
        return new Packet(source, to, bytes, isGenuine, fate);
    }

    /** Returns this datagram with other bytes. */
    public Packet garbled(byte[] otherBytes) {
        return new Packet(source, to, otherBytes, false);
    }

    /** Whether the receiver has acted on this datagram, or on a copy of it, since the given start. */
    public boolean wasActedOnIn(long start) {
        return fate.actedOnInStart == start;
    }

    public void actedOnIn(long start) {
        fate.actedOnInStart = start;
    }
}
