package io.synod.response;

import java.util.List;

/** What an erasure would remove. */
@JsonDoc(name = "ErasurePreview")
public record ErasurePreview(
        @JsonDoc("How many retained values the erasure would remove") long values,
        @JsonDoc("The other streams that have some of those values, by name; at most 1,000") List<Loss> otherStreams,
        @JsonDoc("False if there may be more values or streams, since the search has met a limit or a damaged"
                + " instance") boolean complete) {

    /** How many values a stream would lose. */
    @JsonDoc(name = "StreamLoss")
    public record Loss(String stream, long values) {}
}
