package io.synod.node.policy.exchange;

import io.synod.node.policy.exchange.CheckpointExchange.Offer;
import org.jspecify.annotations.Nullable;

/** Something that a {@link CheckpointExchange} wants done. A peer is named by its address. */
public sealed interface ExchangeEffect {

    /** Asks a peer for its newest checkpoints. The exchange must be told the outcome. */
    record Ask(String peer) implements ExchangeEffect {}

    /**
     * Takes a checkpoint from a peer. The exchange must be told the outcome.
     *
     * @param extendsOwn false to copy the peer's checkpoint. True to keep this learner's newest checkpoint of the name,
     *     and to append the object's later values from the peer's log, because the own log begins too late
     */
    record Fetch(String peer, Offer offer, boolean extendsOwn) implements ExchangeEffect {}

    /** Says that the learner has the checkpoints that the other learners of a membership have (rule M22). */
    record Settled(int membership) implements ExchangeEffect {}

    /**
     * Ends a {@linkplain CheckpointExchange#demand demand}.
     *
     * @param doubt why a copy must not begin with what this learner has; null if it may
     */
    record Answer(long demand, @Nullable String doubt) implements ExchangeEffect {}

    /** Tells the operator of a problem. */
    record Warn(String text) implements ExchangeEffect {}
}
