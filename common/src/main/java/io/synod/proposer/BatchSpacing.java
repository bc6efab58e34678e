package io.synod.proposer;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Keeps a leader's batches apart while many clients submit. For each instance, every acceptor sends a vote to every
 * client. If each client's values got an instance of their own, the number of votes would grow with the square of the
 * number of clients. So the time between two batches grows with the number of clients.
 */
final class BatchSpacing {

    /** With up to this many clients, votes are so few that no batch waits. */
    static final int CLIENTS_FREE = 16;
    /** The longest time between two batches. A client with a link repeats its values only after 50 ms. */
    static final long INTERVAL_NANOS_MAX = 20_000_000;
    /**
     * Clients are counted in periods of this length. A period is short, so that clients that seldom submit do not slow
     * down a busy client.
     */
    static final long PERIOD_NANOS = 200_000_000;
    private static final int CLIENTS_MAX = 4_096;

    private final long nanosPerClient;
    private final Set<Long> clients = new LinkedHashSet<>();
    private int clientsBefore;
    private long period;

    /** @param nanosPerClient how much each client beyond {@link #CLIENTS_FREE} adds to the time between two batches */
    BatchSpacing(long nanosPerClient) {
        this.nanosPerClient = Math.min(nanosPerClient, INTERVAL_NANOS_MAX);
    }

    /** Records that a client has submitted. The client is named by its incarnation. */
    void onSubmit(long client, long nowNanos) {
        long present = Math.floorDiv(nowNanos, PERIOD_NANOS);
        if (present != period) {
            clientsBefore = present == period + 1 ? clients.size() : 0;
            clients.clear();
            period = present;
        }
        if (clients.size() < CLIENTS_MAX) {
            clients.add(client);
        }
    }

    /**
     * Returns how long after the previous batch the leader may propose a batch that is not full. A batch need not wait
     * once it has as many entries as there are clients, because it then costs each acceptor only one vote for each entry.
     */
    long intervalNanos(int entriesWaiting) {
        int count = Math.max(clientsBefore, clients.size());
        return entriesWaiting >= count ? 0 : Math.clamp((count - CLIENTS_FREE) * nanosPerClient, 0, INTERVAL_NANOS_MAX);
    }
}
