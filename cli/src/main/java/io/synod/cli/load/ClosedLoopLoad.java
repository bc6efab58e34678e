package io.synod.cli.load;

import io.synod.cli.load.generator.LoadStatistics;
import io.synod.cli.load.generator.LoadValues;
import io.synod.client.Client;
import io.synod.client.output.ClientOutput;
import io.synod.protocol.SessionId;
import io.synod.role.Effects;
import io.synod.role.Output;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.BiConsumer;

/**
 * A client under load: each of its producers always has a number of values without an outcome. What a round brought to
 * an end is submitted again in the same round, so the whole window is refilled at once and travels together.
 */
public final class ClosedLoopLoad extends ClientLoad {

    private final LoadStatistics statistics;
    private final int outstanding;
    private final LoadValues values;
    private final BiConsumer<Integer, SessionId> sessions;
    /** Stamped values that came back and were not replaced yet, by producer. */
    private final AtomicIntegerArray returned;

    /**
     * Makes the load.
     *
     * @param outstanding how many values each producer has without an outcome, up to what its window and queue hold
     * @param values what is submitted; stamped values are done when they {@link #cameBack}, others when the client's
     *     own learner delivers them
     * @param sessions told of each session that a producer opens, on the loop's thread
     */
    public ClosedLoopLoad(
            Client client,
            LoadStatistics statistics,
            int outstanding,
            LoadValues values,
            BiConsumer<Integer, SessionId> sessions) {
        super(client, values);
        this.statistics = statistics;
        this.outstanding = outstanding;
        this.values = values;
        this.sessions = sessions;
        this.returned = new AtomicIntegerArray(client.producers());
    }

    /** A stamped value of a producer came back; it is replaced in the loop's next round. By any thread. */
    void cameBack(int producer) {
        returned.incrementAndGet(producer);
    }

    @Override
    public void onRound(long nowNanos, Effects effects) {
        client.onRound(nowNanos, effects);
        for (int producer = 0; values.isStamped() && producer < client.producers(); producer++) {
            ended(producer, returned.getAndSet(producer, 0));
        }
        List<Output> outputs = effects.outputs();
        int seen = 0;
        boolean more = values.isStamped();
        while (more || seen < outputs.size()) {
            more = false;
            for (; seen < outputs.size(); seen++) {
                if (outputs.get(seen) instanceof ClientOutput outcome) {
                    onOutcome(outcome, nowNanos);
                }
            }
            if (submitDue(nowNanos)) {
                client.onRound(nowNanos, effects);
            }
        }
    }

    private void onOutcome(ClientOutput outcome, long roundNanos) {
        switch (outcome) {
            case ClientOutput.Decided decided -> {
                if (!values.isStamped()) {
                    statistics.decided(decided, roundNanos, System.nanoTime());
                    ended(decided.producer(), decided.count());
                }
            }
            case ClientOutput.Refused refused -> {
                statistics.refused(refused);
                ended(refused.producer(), refused.count());
            }
            case ClientOutput.Unknown unknown -> {
                // A stamped value that never comes back stays unfinished, and is counted as lost in the end.
                if (!values.isStamped()) {
                    statistics.unknown(unknown);
                    ended(unknown.producer(), unknown.count());
                }
            }
            case ClientOutput.SessionOpened session -> {
                sessions.accept(session.producer(), session.session());
                if (noteOpened(session.producer())) {
                    addDue(session.producer(), outstanding);
                }
            }
            case ClientOutput.SessionLost _ -> {}
        }
    }

    private void ended(int producer, int count) {
        addDue(producer, count);
        noteEnded(count);
    }
}
