package io.synod.response;

import java.util.List;

/** What a member keeps that no erasure reaches. */
@JsonDoc(name = "ErasureRemains")
public record ErasureRemains(
        @JsonDoc("The folders in which the member has set data aside, as paths on its host") List<String> folders,
        @JsonDoc("The names under which its learner has checkpoints of applications") List<String> checkpoints) {}
