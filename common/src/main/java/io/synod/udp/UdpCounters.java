package io.synod.udp;

import java.util.concurrent.atomic.LongAdder;

/** The counters of an endpoint, since the process started. Readable from any thread. */
public final class UdpCounters {

    final LongAdder received = new LongAdder();
    final LongAdder receivedBytes = new LongAdder();
    final LongAdder receivedBatches = new LongAdder();
    final LongAdder oversize = new LongAdder();
    final LongAdder receiveErrors = new LongAdder();
    final LongAdder sent = new LongAdder();
    final LongAdder sentBytes = new LongAdder();
    final LongAdder sentBatches = new LongAdder();
    final LongAdder sendDropped = new LongAdder();
    final LongAdder sendErrors = new LongAdder();
    final LongAdder unresolved = new LongAdder();
    final LongAdder sourceSocketDrops = new LongAdder();
    final LongAdder floods = new LongAdder();
    final LongAdder sourceSocketFailures = new LongAdder();

    /** Datagrams received, not counting those that were too long. */
    public long received() {
        return received.sum();
    }

    public long receivedBytes() {
        return receivedBytes.sum();
    }

    /** Batches received, not counting empty batches. */
    public long receivedBatches() {
        return receivedBatches.sum();
    }

    /** Datagrams that were dropped because they were longer than the settings allow. */
    public long oversize() {
        return oversize.sum();
    }

    /** How often a receive call failed with an error. */
    public long receiveErrors() {
        return receiveErrors.sum();
    }

    /** Datagrams that the operating system accepted for sending. */
    public long sent() {
        return sent.sum();
    }

    public long sentBytes() {
        return sentBytes.sum();
    }

    public long sentBatches() {
        return sentBatches.sum();
    }

    /** Datagrams dropped because the send buffer stayed full. */
    public long sendDropped() {
        return sendDropped.sum();
    }

    /** Datagrams that the system refused to send. */
    public long sendErrors() {
        return sendErrors.sum();
    }

    /** How often a flood of refused datagrams began. */
    public long floods() {
        return floods.sum();
    }

    /**
     * How often the endpoint failed to give sources their own sockets during a flood. All datagrams then arrived at one
     * socket.
     */
    public long sourceSocketFailures() {
        return sourceSocketFailures.sum();
    }

    /** Datagrams dropped because the peer's name is not resolved. */
    public long unresolved() {
        return unresolved.sum();
    }
}
