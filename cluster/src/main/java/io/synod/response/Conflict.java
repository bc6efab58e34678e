package io.synod.response;

import org.jspecify.annotations.Nullable;

/**
 * Says why an append is not in the log. The two kinds share one shape, because generated clients ignore unknown
 * members, and so could not tell two shapes apart.
 */
@JsonDoc(name = "Conflict", value = "A condition that failed: either of a stream, or of a consumer",
        keywords = "'dependentRequired':{'stream':['unchangedSince'],'unchangedSince':['stream'],"
                + "'consumer':['from'],'from':['consumer']},'minProperties':3,'maxProperties':3")
public record Conflict(
        @JsonDoc("The stream that has changed") @OmitsNull @Nullable String stream,
        @OmitsNull @Nullable String unchangedSince,
        @JsonDoc("The consumer that is elsewhere") @OmitsNull @Nullable String consumer,
        @JsonDoc(value = "Where the consumer had to be; null if it was not to exist",
                optional = true) @Nullable String from,
        @JsonDoc("The stream's first value at or after unchangedSince; or where the consumer is, null if it does"
                + " not exist") @Nullable String actual) {}
