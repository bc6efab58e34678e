package io.synod.response;

import io.synod.learner.output.TrimOutcome;
import java.util.List;

/**
 * The result of a trim request.
 *
 * @param instance the instance asked for
 */
@JsonDoc(name = "Trimmed")
public record TrimResult(
        long instance,
        @JsonDoc("How far each acceptor has trimmed; -1 for no answer") List<Long> acceptors,
        @JsonDoc("What each learner holds") List<Long> learners,
        @JsonDoc("The learners that acceptors do not wait for") List<Integer> excluded,
        @JsonDoc("The learners that were to be excluded and have not been silent for long enough, with"
                + " the acceptors that say so") List<TrimOutcome.NotExcluded> notExcluded) {}
