package io.synod.submission;

import io.synod.client.ValueKey;
import io.synod.client.output.Admission;
import io.synod.client.output.EnvelopesNeeded;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.entry.EnvelopePage.Instance;
import io.synod.simulation.node.Roles;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** Clients that are broken on purpose in how they catch up from a learner (rule S14). */
public final class CatchUpMutants {

    private CatchUpMutants() {}

    /** The client keeps its session across the gap, but does not see which of its values were delivered there. */
    public static Roles skipsWhatWasTrimmed() {
        return with(instance -> new Instance(instance.checksum(), Bytes.EMPTY, List.of()));
    }

    /** An append that was delivered in the gap has no place, and so is taken for refused. */
    public static Roles missesThePlacesOfAppends() {
        return with(instance -> new Instance(instance.checksum(), instance.envelopes(), List.of()));
    }

    private static Roles with(UnaryOperator<Instance> change) {
        return new Roles() {
            @Override
            public SubmissionMachine submissions(Producer producer, long deadlineNanos, Supplier<LogId> presentLog,
                    Supplier<List<StreamCalls>> learners, RandomGenerator random) {
                return new SubmissionMachine(new ChangingProducer(producer, change), deadlineNanos, presentLog,
                        learners, random);
            }
        };
    }

    private record ChangingProducer(Producer producer, UnaryOperator<Instance> change) implements Producer {

        @Override
        public void onEnvelopes(EnvelopesNeeded request, EnvelopePage page) {
            producer.onEnvelopes(request,
                    new EnvelopePage(page.log(), page.first(), page.instances().stream().map(change).toList()));
        }

        @Override
        public void onNoEnvelopes(EnvelopesNeeded request, String why) {
            producer.onNoEnvelopes(request, why);
        }

        @Override
        public boolean isRelayed() {
            return producer.isRelayed();
        }

        @Override
        public void enableCatchUp() {
            producer.enableCatchUp();
        }

        @Override
        public Admission submit(List<Bytes> values, long nowNanos) {
            return producer.submit(values, nowNanos);
        }

        @Override
        public Admission submit(ValueKey key, Bytes value, long nowNanos) {
            return producer.submit(key, value, nowNanos);
        }

        @Override
        public boolean expectLog(LogId log) {
            return producer.expectLog(log);
        }

        @Override
        public long nextIn(LogId log) {
            return producer.nextIn(log);
        }
    }
}
