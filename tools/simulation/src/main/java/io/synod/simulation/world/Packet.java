package io.synod.simulation.world;

/** A datagram in transit. Its copies know of each other whether one was acted on. */
public final class Packet {

    private static final class Fate {
        /** The start of the receiver in which it acted on one of the copies; 0 if it has not. */
        private long actedOnInStart;
    }

    private final SimAddress source;
    private final int to;
    private final byte[] bytes;
    private final boolean genuine;
    private final Fate fate;

    /**
     * Creates a datagram.
     *
     * @param genuine whether a node sent exactly these bytes
     */
    public Packet(SimAddress source, int to, byte[] bytes, boolean genuine) {
        this(source, to, bytes, genuine, new Fate());
    }

    private Packet(SimAddress source, int to, byte[] bytes, boolean genuine, Fate fate) {
        this.source = source;
        this.to = to;
        this.bytes = bytes;
        this.genuine = genuine;
        this.fate = fate;
    }

    /** Returns a copy of this datagram. */
    public Packet copy() {
        return new Packet(source, to, bytes, genuine, fate);
    }

    /** Returns this datagram with other bytes. */
    public Packet garbled(byte[] otherBytes) {
        return new Packet(source, to, otherBytes, false);
    }

    public SimAddress source() {
        return source;
    }

    public int to() {
        return to;
    }

    public byte[] bytes() {
        return bytes;
    }

    /** Whether a node sent exactly these bytes; nothing may follow from others. */
    public boolean isGenuine() {
        return genuine;
    }

    /** Whether the receiver has acted on this datagram, or on a copy of it, since the given start. */
    public boolean wasActedOnIn(long start) {
        return fate.actedOnInStart == start;
    }

    public void actedOnIn(long start) {
        fate.actedOnInStart = start;
    }
}
