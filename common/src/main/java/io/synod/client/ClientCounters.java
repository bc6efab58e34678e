package io.synod.client;

import io.synod.client.view.ClientStats;

/**
 * Counts a client's events. {@link ClientStats} says what each counter means. Only the event loop's thread may use this
 * class.
 */
final class ClientCounters {

    long submitted;
    long decided;
    long refused;
    long unknown;
    long late;
    long resent;
    long repeated;
    long timeouts;
    long refusals;
    long sessionsLost;

    ClientStats snapshot(long proposerMoves) {
        return new ClientStats(
                submitted, decided, refused, unknown, late, repeated, resent, timeouts, refusals, proposerMoves,
                sessionsLost);
    }
}
