package io.synod.response;

import org.jspecify.annotations.Nullable;

/** A change that the leader has proposed. */
@JsonDoc(name = "Proposed")
@OmitsNull
public record ProposedChange(
        @JsonDoc("The number of the new membership") int number,
        @JsonDoc(value = "What the leader could not check", optional = true) @Nullable String warning) {}
