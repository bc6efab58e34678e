package io.synod.proposer;

/**
 * A snapshot of a proposer's counters, which count from its start.
 *
 * @param instancesDecided instances decided while this proposer led
 * @param valuesProposed clients' values proposed
 * @param retransmissions accepts repeated
 * @param rejections refused submits, whether they came directly or through another proposer
 * @param forwarded submits forwarded to the leader
 * @param refusedNotVoting accepts refused by acceptors that do not vote
 * @param refusedStorageFull accepts refused by acceptors without room
 * @param checksumMismatches votes that had this proposer's ballot but the checksum of another batch; such a vote shows
 *     that rule S5 was broken
 * @param implausible pages of promises that were dropped because they could not have come from a correct acceptor
 */
public record ProposerStats(
        long instancesDecided,
        long valuesProposed,
        long retransmissions,
        long rejections,
        long forwarded,
        long refusedNotVoting,
        long refusedStorageFull,
        long checksumMismatches,
        long implausible) {}
