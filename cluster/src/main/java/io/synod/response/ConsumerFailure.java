package io.synod.response;

import org.jspecify.annotations.Nullable;

/** The last failure of a consumer, as it is told. */
@JsonDoc(name = "ConsumerFailure", value = "The last failure that an owner of the consumer has reported")
@OmitsNull
public record ConsumerFailure(
        @JsonDoc("Whether the consumer has not gone on since") boolean stuck,
        @JsonDoc("Whether the handler does not return, as opposed to having failed") boolean hung,
        @JsonDoc("The value's position; absent if the failure concerns no value") @Nullable String position,
        @JsonDoc("A stream of the value") @Nullable String stream,
        @JsonDoc("The type of the error") @Nullable String error,
        @JsonDoc("The error's message. Learners hold it only in memory, so it may be absent") @Nullable String message,
        int attempts,
        @JsonDoc(value = "The log's time at the first report",
                keywords = "'format':'date-time'") @Nullable String since) {

    /** Returns this failure with other texts in the two places that not every caller may see. */
    public ConsumerFailure with(@Nullable String shownStream, @Nullable String shownMessage) {
        return new ConsumerFailure(stuck, hung, position, shownStream, error, shownMessage, attempts, since);
    }
}
