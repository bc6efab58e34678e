package io.synod.node.policy.ownership;

import io.synod.learner.session.ConsumerState;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.ConsumerCommand;
import io.synod.protocol.stream.PseudoConsumers;
import io.synod.protocol.stream.StreamLimits;
import java.util.List;

/**
 * Decides the steps of one call about a consumer. The learner shows the call the consumer, submits what the call asks
 * for, and shows it the consumer again after that append's turn. {@link OwnerCalls} and {@link OperatorCalls} make the
 * calls.
 */
@FunctionalInterface
public interface ConsumerCall {

    /**
     * What a learner knows about the consumer. It has all that was delivered anywhere before the call came.
     *
     * @param isLeased whether the consumer has an owner whose lease may still last
     * @param awaitsReset whether a failed move has just ended an epoch, and its next attempt has not come yet
     * @param consumerCount how many consumers the log has
     */
    record Seen(ConsumerState state, boolean isLeased, boolean awaitsReset, int consumerCount) {

        boolean lacksRoom() {
            return !state.exists() && consumerCount >= StreamLimits.CONSUMERS_MAX;
        }

        /** Returns a move from the present position and fence, which fails if either changes first. */
        AtomicAppend.Move moveTo(LogPosition position, long fence) {
            return new AtomicAppend.Move(state.name(), state.position(), position, state.fence(), fence);
        }

        Step fenceBy(long epoch) {
            return new Submit(new AtomicAppend(false, List.of(), List.of(moveTo(state.position(), epoch)), List.of()));
        }

        Step command(ConsumerCommand.Change change, AtomicAppend.Move... moves) {
            return new Submit(new ConsumerCommand(state.name(), change).toAppend(List.of(moves)));
        }

        /** The text continues the sentence "The consumer ...". */
        Step refusal(Refusal type, String text) {
            return new Refuse(type, "the consumer '" + state.name() + "' " + text);
        }

        Step noRoom() {
            return new Refuse(Refusal.TOO_MANY_CONSUMERS, PseudoConsumers.whyNoRoom(consumerCount));
        }
    }

    /** What the learner does next. */
    sealed interface Step {}

    /** Submits an append, and waits for its turn. The call ends as unknown if that turn does not come. */
    record Submit(AtomicAppend append) implements Step {}

    /** Answers with the state that the call has seen last. */
    record Done() implements Step {}

    /** Refuses the call. */
    record Refuse(Refusal type, String detail) implements Step {}

    /** @param hasWritten whether an append of this call has succeeded. Its command may have been void */
    Step next(Seen seen, boolean hasWritten);
}
