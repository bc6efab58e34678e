package io.synod.cli.load;

import io.synod.cli.load.generator.LoadGenerator;
import io.synod.cli.load.generator.LoadValues;
import io.synod.client.Client;
import io.synod.client.output.ClientOutput;
import io.synod.role.Effects;
import io.synod.role.Output;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** A client under a fixed rate. Its producers take turns at submitting the values that the generator offers. */
final class OpenLoopLoad extends ClientLoad {

    private final LoadGenerator load;
    private final int outstanding;
    private final Queue<long[]> offered = new ConcurrentLinkedQueue<>();
    /** For each producer, when each of its values without an outcome was due, in the order of their serials. */
    private final List<ArrayDeque<Long>> dueNanosByProducer;
    private int lastProducer;

    /**
     * Makes the load.
     *
     * @param outstanding how many values each producer may have without an outcome; the generator's window must not be
     *     larger than those of all producers together
     */
    OpenLoopLoad(Client client, LoadGenerator load, int outstanding, LoadValues values) {
        super(client, values);
        this.load = load;
        this.outstanding = outstanding;
        this.dueNanosByProducer = Stream.generate(ArrayDeque<Long>::new).limit(client.producers()).toList();
    }

    /** Takes values for the loop's next round, by the times at which they were due. Any thread may call this. */
    void offer(long[] dueNanos) {
        offered.add(dueNanos);
    }

    @Override
    public void onRound(long nowNanos, Effects effects) {
        for (long[] batch = offered.poll(); batch != null; batch = offered.poll()) {
            for (long dueNanos : batch) {
                do {
                    lastProducer = (lastProducer + 1) % dueNanosByProducer.size();
                } while (dueNanosByProducer.get(lastProducer).size() == outstanding);
                dueNanosByProducer.get(lastProducer).add(dueNanos);
                addDue(lastProducer, 1);
            }
        }
        var _ = submitDue(nowNanos);
        client.onRound(nowNanos, effects);
        for (Output output : effects.outputs()) {
            if (output instanceof ClientOutput outcome) {
                onOutcome(outcome);
            }
        }
    }

    private void onOutcome(ClientOutput outcome) {
        ArrayDeque<Long> dueNanos = dueNanosByProducer.get(outcome.producer());
        switch (outcome) {
            case ClientOutput.Decided decided -> {
                int fresh = load.statistics().check(decided.producer(), decided.firstSerial(), decided.count());
                noteEnded(fresh);
                for (int i = 0; i < fresh; i++) {
                    load.done(1, dueNanos.remove());
                }
            }
            case ClientOutput.Refused refused -> undelivered(dueNanos, load.statistics().refused(refused));
            case ClientOutput.Unknown unknown -> undelivered(dueNanos, load.statistics().unknown(unknown));
            case ClientOutput.SessionOpened session -> noteOpened(session.producer());
            case ClientOutput.SessionLost _ -> {}
        }
    }

    private void undelivered(ArrayDeque<Long> dueNanos, int count) {
        for (int i = 0; i < count; i++) {
            dueNanos.remove();
        }
        noteEnded(count);
        load.undelivered(count);
    }
}
