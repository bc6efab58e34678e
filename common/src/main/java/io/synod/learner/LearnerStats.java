package io.synod.learner;

/**
 * A snapshot of a learner's counters, which count from its start.
 *
 * @param instancesDelivered instances delivered
 * @param valuesDelivered values delivered
 * @param duplicates values decided again after they were delivered or buffered, and so not delivered again
 * @param refused decided values that are never delivered, because their session is unknown or has ended, they lie
 *     beyond its window, or their idempotency key is remembered with another value
 * @param malformed batches, or blocks of values, that do not fit the layout
 * @param keysForgotten idempotency keys that were forgotten before their time, because the key table was full
 * @param repeats resend requests sent
 * @param readQuestions read questions asked of the acceptors; one question serves all reads that wait for it
 * @param droppedVotes votes that were not counted because their acceptor had not named this log, they lay beyond the
 *     window, or they were damaged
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
