package io.synod.protocol.message;

import java.util.List;

/**
 * Acceptor to learner: the answer to a {@link TrimRequest}.
 *
 * @param asked the highest instance that a learner has asked to trim
 * @param trimPoint how far this acceptor has trimmed
 * @param excluded the ids of learners that this acceptor does not wait for
 * @param held the last instance that each learner has reported as stored, indexed by learner id; 0 for a learner that
 *     has not reported
 */
public record TrimState(long asked, long trimPoint, List<Integer> excluded, List<Long> held) implements LearnerMessage {
    public TrimState {
        excluded = List.copyOf(excluded);
        held = List.copyOf(held);
    }
}
