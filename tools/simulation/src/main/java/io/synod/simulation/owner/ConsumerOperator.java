package io.synod.simulation.owner;

import io.synod.learner.session.ConsumerState;
import io.synod.node.policy.ownership.ConsumerCall;
import io.synod.node.policy.ownership.OperatorCalls;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.simulation.call.Application;
import io.synod.simulation.call.ClientHost;
import io.synod.simulation.call.Position;
import io.synod.simulation.call.Writes;
import io.synod.simulation.learner.HostedLearner;
import io.synod.simulation.random.SeededRandom;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.util.List;

/** Resets and deletes the owned consumer at random moments, skips its values, and has parked values tried again. */
final class ConsumerOperator implements Application {

    private final OwnedConsumer consumer;
    private final ClientHost host;
    private final SeededRandom random;
    private final long nanosMean;

    ConsumerOperator(OwnedConsumer consumer, ClientHost host, SeededRandom random) {
        this.consumer = consumer;
        this.host = host;
        this.random = random;
        this.nanosMean = random.logBetween(OwnedConsumer.SECOND / 4, 2 * OwnedConsumer.SECOND);
    }

    @Override
    public void started() {
        host.repeat(nanosMean, random, this::act);
    }

    private void act() {
        switch (random.between(0, 15)) {
            case 0 -> consumer.operate(host, random, "deleted", _ -> OperatorCalls.reset(LogPosition.NOWHERE),
                    consumer.history.reset());
            case 1, 2 -> consumer.reset(host, random, random.logBetween(1, 500));
            case 3, 4, 5, 6 ->
                    consumer.operate(host, random, "retried", _ -> OperatorCalls.retry(LogPosition.NOWHERE), () -> {});
            case 7, 8 -> setBack();
            case 9, 10 -> moveOn();
            default -> consumer.operate(host, random, "skipped", this::skip, () -> {});
        }
    }

    /** Sets the consumer back or deletes it by a move without an epoch. */
    private void setBack() {
        LogPosition from = consumer.check.position();
        if (from.instance() <= 1) {
            return;
        }
        AtomicAppend.Move move = new AtomicAppend.Move(OwnedConsumer.CONSUMER.name(), from,
                random.pick(LogPosition.NOWHERE, LogPosition.atStartOf(from.instance() - 1)));
        Runnable succeeded = consumer.history.reset();
        consumer.writes.append(host.calls(), "a script", new Writes.Append(
                AtomicAppend.of(false, List.of(), List.of(move), List.of()), null, LogId.UNKNOWN, null), outcome -> {
                    if (outcome instanceof AppendOutcome.Submitted(ValueOutcome.Decided _)) {
                        consumer.count("a script", "set back");
                        succeeded.run();
                    } else if (outcome instanceof AppendOutcome.Conflicting refused) {
                        refused.conflicts().forEach(consumer.check::notSetBack);
                    }
                });
    }

    /** Moves the consumer past the value at which it is stuck, by a move without an epoch. */
    private void moveOn() {
        LogPosition from = consumer.check.position();
        LogPosition value = consumer.check.stuckAt();
        if (value == null || value.isNowhere() || value.isBefore(from)) {
            return;
        }
        AtomicAppend.Move move = new AtomicAppend.Move(OwnedConsumer.CONSUMER.name(), from,
                new LogPosition(value.instance(), value.index() + 1));
        Runnable succeeded = consumer.history.reset();
        consumer.writes.append(host.calls(), "a script", new Writes.Append(
                AtomicAppend.of(false, List.of(), List.of(move), List.of()), null, LogId.UNKNOWN, null), outcome -> {
                    if (outcome instanceof AppendOutcome.Submitted(ValueOutcome.Decided _)) {
                        consumer.count("a script", "moved on");
                        succeeded.run();
                    }
                });
    }

    /** If the consumer is not stuck, the operator names a parked value, or one that must not be skipped. */
    private ConsumerCall skip(HostedLearner service) {
        ConsumerState state = service.learner().logState().consumer(OwnedConsumer.CONSUMER.name());
        ConsumerFault fault = state.fault();
        if (fault != null) {
            consumer.history.skip(Position.inHistory(fault.position()));
            return OperatorCalls.skip(fault.position());
        }
        return OperatorCalls.skip(state.parked().size() > 1 ? state.parked().getFirst().fault().position()
                : new LogPosition(service.log().last(), Short.MAX_VALUE));
    }
}
