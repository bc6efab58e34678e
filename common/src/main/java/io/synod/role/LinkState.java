package io.synod.role;

/** The state of one of the {@link Links}. Times are in nanoseconds, on the node's monotonic clock. */
public interface LinkState {

    /** The state of a link that does not exist. It carries no message and does not limit the size of batches. */
    LinkState NONE = new LinkState() {
        @Override
        public long timeoutNanos() {
            return 0;
        }

        @Override
        public int batchBytes() {
            return Integer.MAX_VALUE;
        }

        @Override
        public int backlogBytes() {
            return Integer.MAX_VALUE;
        }

        @Override
        public long nanosFor(long bytes, long nowNanos) {
            return 0;
        }

        @Override
        public boolean carries(long sentNanos, long nowNanos) {
            return false;
        }

        @Override
        public boolean isStalled(long nowNanos) {
            return false;
        }

        @Override
        public boolean isReceiving(long nowNanos) {
            return false;
        }
    };

    /** An upper estimate of the round trip, based on measurements; 0 before the first measurement. */
    long timeoutNanos();

    /** How many bytes the link's window lets through in a few milliseconds. A batch should be no larger. */
    int batchBytes();

    /** How many bytes keep the link busy for a good while. To queue more bytes than that only adds delay. */
    int backlogBytes();

    /**
     * Returns roughly how long it takes to send {@code bytes} bytes to the peer; 0 before a round trip was measured, or
     * if the peer is silent.
     */
    long nanosFor(long bytes, long nowNanos);

    /**
     * Returns whether a message that was sent at {@code sentNanos} may still be on its way. The result is false if the
     * peer has stopped acknowledging.
     */
    boolean carries(long sentNanos, long nowNanos);

    /** Returns whether messages are queued for the peer, but the peer has acknowledged nothing for some time. */
    boolean isStalled(long nowNanos);

    /** Returns whether a message from the peer has partly arrived, and a fragment has arrived recently. */
    boolean isReceiving(long nowNanos);
}
