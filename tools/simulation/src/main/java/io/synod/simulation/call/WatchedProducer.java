package io.synod.simulation.call;

import io.synod.client.ValueKey;
import io.synod.client.output.Admission;
import io.synod.client.output.ClientOutput;
import io.synod.client.output.EnvelopesNeeded;
import io.synod.client.output.RefusalReason;
import io.synod.internal.remote.RemoteProducer;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.reference.LogMirror;
import io.synod.simulation.reference.SubmittedAppends;
import io.synod.simulation.reference.SubmittedAppends.Attempt;
import io.synod.simulation.reference.SubmittedValues;
import io.synod.simulation.reference.SubmittedValues.Position;
import io.synod.simulation.reference.SubmittedValues.Submission;
import io.synod.submission.Producer;
import io.synod.submission.outcome.ValueOutcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Notes what one producer of a running client takes, and checks each of the producer's outcomes against the decided
 * log.
 */
final class WatchedProducer implements Producer {

    private final Producer producer;
    private final int client;
    private final SubmittedValues submitted;
    private final SubmittedAppends appends;
    private final Map<LogId, LogPosition> lastDecided = new HashMap<>();
    /** These three hold what has no outcome yet, by its serial. */
    private final TreeMap<Long, Submission> withoutKey = new TreeMap<>();
    private final Map<Long, Submission> withKey = new HashMap<>();
    private final Map<Long, Attempt> attempts = new HashMap<>();

    WatchedProducer(Producer producer, int client, LogMirror log) {
        this.producer = producer;
        this.client = client;
        this.submitted = log.submitted();
        this.appends = log.appends();
    }

    @Override
    public Admission submit(List<Bytes> values, long nowNanos) {
        Admission admission = producer.submit(values, nowNanos);
        for (int i = 0; admission.isTaken() && i < values.size(); i++) {
            withoutKey.put(admission.firstSerial() + i, submitted.submit(client, values.get(i), null));
        }
        return admission;
    }

    @Override
    public Admission submit(ValueKey key, Bytes value, long nowNanos) {
        AtomicAppend append = AtomicAppend.read(value);
        Attempt attempt = append == null ? null : appends.submit(key.key(), append);
        Admission admission = producer.submit(key, attempt == null ? value : attempt.bytes(), nowNanos);
        if (admission.isTaken() && attempt != null) {
            attempts.put(admission.firstSerial(), attempt);
        } else if (admission.isTaken()) {
            withKey.put(admission.firstSerial(), submitted.submit(client, value, key.key()));
        }
        return admission;
    }

    @Override
    public boolean expectLog(LogId log) {
        return producer.expectLog(log);
    }

    @Override
    public long nextIn(LogId log) {
        return producer.nextIn(log);
    }

    @Override
    public boolean isRelayed() {
        return producer.isRelayed();
    }

    @Override
    public void expectValues() {
        producer.expectValues();
    }

    @Override
    public void enableCatchUp() {
        producer.enableCatchUp();
    }

    @Override
    public void onEnvelopes(EnvelopesNeeded request, EnvelopePage page) {
        producer.onEnvelopes(request, page);
    }

    @Override
    public void onNoEnvelopes(EnvelopesNeeded request, String why) {
        producer.onNoEnvelopes(request, why);
    }

    /** Takes an output of this producer. */
    void output(ClientOutput output) {
        switch (output) {
            case ClientOutput.Decided it ->
                    settle(it.firstSerial(), it.count(),
                            new ValueOutcome.Decided(it.log(), it.instance(), it.firstIndex()));
            case ClientOutput.Refused it -> settle(it.firstSerial(), it.count(), new ValueOutcome.Refused(it.reason()));
            case ClientOutput.Unknown it ->
                    settle(it.firstSerial(), it.count(), new ValueOutcome.Unknown(it.session(), it.firstNumber()));
            case ClientOutput.SessionOpened _, ClientOutput.SessionLost _ -> {}
        }
    }

    /**
     * Takes an outcome of a producer that is connected by URL. Such a producer keeps its order from session to session.
     */
    void outcome(RemoteProducer.Outcome told) {
        if (told.outcome() instanceof ValueOutcome.Decided decided && withoutKey.containsKey(told.firstSerial())) {
            LogPosition at = new LogPosition(decided.instance(), decided.index());
            LogPosition before = lastDecided.put(decided.log(), at);
            if (before != null && before.compareTo(at) >= 0) {
                throw RunFailure.safety("U4", "client %d has %s, but an earlier value at %s", client, told, before);
            }
        }
        settle(told.firstSerial(), told.count(), told.outcome());
    }

    private void settle(long firstSerial, int count, ValueOutcome first) {
        for (int i = 0; i < count; i++) {
            switch (first.further(i)) {
                case ValueOutcome.Decided(_, long instance, int index) -> {
                    int at = index < 0 ? Position.INDEX_UNKNOWN : index;
                    settle(firstSerial + i, value -> submitted.decided(value, new Position(instance, at)),
                            append -> appends.decided(append, new LogPosition(instance, at)));
                }
                case ValueOutcome.Refused(RefusalReason reason, _, _) -> settle(firstSerial + i,
                        reason == RefusalReason.KEY_OF_ANOTHER_VALUE ? submitted::refusedForItsKey : submitted::refused,
                        append -> appends.refused(append, reason));
                case ValueOutcome.Unknown _, ValueOutcome.NodeFailed _ -> settle(firstSerial + i, _ -> {}, _ -> {});
            }
        }
    }

    /** Each serial has one outcome. Values without a key have theirs in the order of their serials. */
    private void settle(long serial, Consumer<Submission> ofValue, Consumer<Attempt> ofAppend) {
        Attempt attempt = attempts.remove(serial);
        Submission keyed = withKey.remove(serial);
        if (attempt != null) {
            ofAppend.accept(attempt);
        } else if (keyed != null) {
            ofValue.accept(keyed);
        } else if (!withoutKey.containsKey(serial)) {
            throw RunFailure.safety("S9", "client %d gives an outcome of serial %d, which is not open", client, serial);
        } else if (withoutKey.firstKey() != serial) {
            throw RunFailure.safety("S9", "client %d gives an outcome of serial %d before %d", client, serial,
                    withoutKey.firstKey());
        } else {
            ofValue.accept(withoutKey.pollFirstEntry().getValue());
        }
    }
}
