package io.synod.client;

/**
 * A snapshot of a client's counters, which count from its start.
 *
 * @param submitted values taken
 * @param decided values whose outcome is decided
 * @param refused values whose outcome is refused
 * @param unknown values whose outcome is unknown
 * @param late values that were delivered after their outcome had been reported as unknown
 * @param repeated values that the client's learner delivered a second time, which breaks rule S8
 * @param resent values sent again, once for each time
 * @param timeouts resend timeouts
 * @param refusals submits that were refused
 * @param proposerMoves how often another proposer was chosen after silence, or a change of leader
 * @param sessionsLost sessions that ended, or were given up, while the client still wanted them
 */
public record ClientStats(
        long submitted,
        long decided,
        long refused,
        long unknown,
        long late,
        long repeated,
        long resent,
        long timeouts,
        long refusals,
        long proposerMoves,
        long sessionsLost) {}
