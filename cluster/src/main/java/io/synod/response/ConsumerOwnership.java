package io.synod.response;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response to every call about one consumer. */
@JsonDoc(name = "ConsumerOwnership", value = "One consumer, after all that was acknowledged before the call")
@OmitsNull
public record ConsumerOwnership(
        String logId,
        String name,
        @JsonDoc("Where it reads on; absent if it has stored no position") @Nullable String position,
        @JsonDoc("Who holds its lease; absent if nobody does") @Nullable String owner,
        @JsonDoc("The length of that lease") @Nullable Integer leaseMillis,
        @JsonDoc("Rises with each claim, reset and skip; 0 before the first. It is below 2^53") long epoch,
        @JsonDoc("Changes when anyone but an owner sets or deletes the position") long generation,
        @JsonDoc("Where the generation began; absent for the earliest value") @Nullable String origin,
        @JsonDoc("The last value that an operator has skipped in this generation") @Nullable String skipped,
        @Nullable ConsumerFailure failure,
        @JsonDoc("Oldest first. The response to renew, park or unpark lists only those that are"
                + " due") List<ParkedValue> parked) {

    /** A reference to a value that a consumer has passed without handling it. */
    @JsonDoc(name = "ParkedValue", value = "A value that the consumer has passed without handling it")
    @OmitsNull
    public record ParkedValue(
            String position,
            @Nullable String stream,
            @JsonDoc("The type of the error") @Nullable String error,
            @JsonDoc("The error's message, while learners hold it") @Nullable String message,
            int attempts,
            @JsonDoc(keywords = "'format':'date-time'") @Nullable String parkedAt,
            @JsonDoc("Whether an operator has asked for another attempt") boolean due) {

        /** As {@link ConsumerFailure#with}. */
        public ParkedValue with(@Nullable String shownStream, @Nullable String shownMessage) {
            return new ParkedValue(position, shownStream, error, shownMessage, attempts, parkedAt, due);
        }
    }

    /** Returns this answer without the parked values that are not due. */
    public ConsumerOwnership withOnlyDue() {
        return with(failure, parked.stream().filter(ParkedValue::due).toList());
    }

    /** Returns this answer with another account of its failure and its parked values. */
    public ConsumerOwnership with(@Nullable ConsumerFailure shownFailure, List<ParkedValue> shownParked) {
        return new ConsumerOwnership(logId, name, position, owner, leaseMillis, epoch, generation, origin, skipped,
                shownFailure, shownParked);
    }
}
