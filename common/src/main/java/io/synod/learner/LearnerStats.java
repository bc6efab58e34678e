package io.synod.learner;

/**
 * The values of a learner's counters at one moment. The counters start at 0 when the learner starts.
 *
 * @param instancesDelivered instances delivered
 * @param valuesDelivered values delivered
 * @param duplicates values decided again after they were delivered or buffered, and so not delivered again
 * @param refused decided values that are never delivered. A value is refused if its session is unknown or has ended, if
 *     its number lies beyond the session's window, or if its idempotency key is remembered with another value
 * @param malformed batches, or blocks of values, that do not fit the layout
 * @param keysForgotten idempotency keys that were forgotten before they expired, because the key table was full
 * @param repeats resend requests sent
 * @param readQuestions read questions asked of the acceptors; one question serves all reads that wait for it
 * @param droppedVotes votes that were not counted. A vote is dropped if its acceptor has not named this log, if its
 *     instance is too far ahead of the next instance, or if its batch is damaged
 */
public record LearnerStats(
        long instancesDelivered,
        long valuesDelivered,
        long duplicates,
        long refused,
        long malformed,
        long keysForgotten,
        long repeats,
        long readQuestions,
        long droppedVotes) {}
