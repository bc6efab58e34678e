package io.synod.response;

import org.jspecify.annotations.Nullable;

/** A consumer as it is told. */
@JsonDoc(name = "Consumer")
public record ConsumerStatus(
        String name,
        @JsonDoc("Where it reads on") String position,
        @JsonDoc(value = "The log's time at its last move",
                keywords = "'format':'date-time'", optional = true) @Nullable String movedAt,
        long instancesBehind,
        @JsonDoc(value = "How many values of all streams follow its position; null if that is not retained here,"
                + " or not counted yet", optional = true) @Nullable Long valuesBehind,
        @JsonDoc("Whether this learner still has its position") boolean retained,
        @JsonDoc(value = "How much of this learner's retention lies after its position, by the nearest limit. At"
                + " 1 it is dropped", keywords = "'minimum':0,'maximum':1") double retentionUsed,
        @JsonDoc("Who holds its lease; absent if nobody does") @OmitsNull @Nullable String owner,
        @JsonDoc("Absent before the first claim or reset") @OmitsNull @Nullable Long epoch,
        @OmitsNull @Nullable ConsumerFailure failure,
        @JsonDoc("How many values it has parked; absent if none") @OmitsNull @Nullable Integer parked,
        @JsonDoc("ABANDONED: the owner's lease has run out without a release. UNOWNED: nobody runs it, or a client"
                + " without epochs does") @OmitsNull @Nullable State state) {

    /** How a consumer fares. A failure that stands counts before the lease. */
    public enum State {
        RUNNING, UNOWNED, ABANDONED, STUCK, HUNG
    }

    /** Returns this status with another account of its failure. */
    public ConsumerStatus with(@Nullable ConsumerFailure shownFailure) {
        return new ConsumerStatus(name, position, movedAt, instancesBehind, valuesBehind, retained, retentionUsed,
                owner, epoch, shownFailure, parked, state);
    }
}
