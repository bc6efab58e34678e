package io.synod.proposer;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Enforces a minimum interval between a leader's batches while many clients are submitting values. For each instance,
 * every acceptor sends a vote to every client. If each client's values got an instance of their own, the number of
 * votes would grow with the square of the number of clients. So the interval grows with the number of clients, and each
 * batch collects the values of more clients.
 */
final class BatchSpacing {

    /** With up to this many clients, votes are so few that no batch waits. */
    static final int CLIENTS_FREE = 16;
    /**
     * The upper limit of the interval between two batches. The limit is well below 50 ms, which is the shortest time
     * after which a client resends its values over a link.
     */
    static final long INTERVAL_NANOS_MAX = 20_000_000;
    /**
     * The clients that submit are counted in periods of this length. The period is short, so a client that seldom
     * submits soon drops out of the count, and does not lengthen the interval for a busy client.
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

    /** Records that a client has submitted. The client is identified by its incarnation. */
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
     * Returns the minimum interval between the previous batch and a batch that is not full. The interval is 0 once
     * there are at least as many waiting entries as clients. Each acceptor sends one vote per client for the batch,
     * which is then at most one vote per entry.
     */
    long intervalNanos(int entriesWaiting) {
        int count = Math.max(clientsBefore, clients.size());
        return entriesWaiting >= count ? 0 : Math.clamp((count - CLIENTS_FREE) * nanosPerClient, 0, INTERVAL_NANOS_MAX);
    }
}
