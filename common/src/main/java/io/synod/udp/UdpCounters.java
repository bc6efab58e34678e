package io.synod.udp;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** The counters of an endpoint, since the process started. Readable from any thread. */
public final class UdpCounters {

    public enum Traffic {
        /** Datagrams received, not counting those that were too long. */
        RECEIVED,
        RECEIVED_BYTES,
        /** Batches received, not counting empty batches. */
        RECEIVED_BATCHES,
        /** Datagrams that were dropped because they were longer than the settings allow. */
        OVERSIZE,
        /** How often a receive call failed with an error. */
        RECEIVE_ERRORS,
        /** Datagrams that the operating system accepted for sending. */
        SENT,
        SENT_BYTES,
        SENT_BATCHES,
        /** Datagrams dropped because the send buffer stayed full. */
        SEND_DROPPED,
        /** Datagrams that the system refused to send. */
        SEND_ERRORS,
        /** How often a flood of refused datagrams began. */
        FLOODS,
        /**
         * How often the endpoint failed to give sources their own sockets during a flood. All datagrams then arrived at
         * one socket.
         */
        SOURCE_SOCKET_FAILURES,
        /** Datagrams dropped because the peer's name is not resolved. */
        UNRESOLVED
    }

    private final Map<Traffic, LongAdder> counters = new EnumMap<>(Traffic.class);

    UdpCounters() {
        for (Traffic kind : Traffic.values()) {
            counters.put(kind, new LongAdder());
        }
    }

    public long get(Traffic kind) {
        return Objects.requireNonNull(counters.get(kind)).sum();
    }

    void add(Traffic kind, long amount) {
        Objects.requireNonNull(counters.get(kind)).add(amount);
    }
}
