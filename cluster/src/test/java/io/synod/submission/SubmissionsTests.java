package io.synod.submission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.client.Client;
import io.synod.client.ClientSettings;
import io.synod.client.ValueKey;
import io.synod.client.output.Admission;
import io.synod.client.output.ClientOutput;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.runtime.Node;
import io.synod.runtime.OutputSink;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.setup.NodeSettings;
import io.synod.runtime.transport.DatagramHandler;
import io.synod.runtime.transport.Transport;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class SubmissionsTests {

    private static final ClusterLayout LAYOUT = new ClusterLayout(1, 1, 1, false);

    /** A network on which nobody answers. */
    private static final class Silence implements Transport {
        private final Semaphore wakeups = new Semaphore(0);

        @Override
        public void open() {}

        @Override
        public int receive(DatagramHandler handler) {
            return 0;
        }

        @Override
        public void send(NodeId to, @Nullable SocketAddress learned, ByteBuffer datagram) {}

        @Override
        public void flush() {}

        @Override
        public void await(long nanosMax) {
            try {
                var _ = wakeups.tryAcquire(nanosMax, TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void wakeup() {
            wakeups.release();
        }

        @Override
        public void close() {}
    }

    private final Client client = new Client(ClientSettings.of(LAYOUT, Quorums.majority(1)), new SplittableRandom(1));
    private final Silence network = new Silence();
    private final List<OutputSink> sinks = new ArrayList<>();
    private final EventLoop loop = new EventLoop(new Node(NodeSettings.of(NodeType.CLIENT, 0, 7, 1, LAYOUT, 1_472),
            List.of(client), (_, _) -> {}, OutputSink.toAll(sinks), network, new SplittableRandom(2)), network);
    private final HeldLearner learner = new HeldLearner();
    private final Submissions submissions = new Submissions(new Relayed(Producer.of(client, 0)),
            SubmissionLoop.of(loop), 0, () -> LogId.UNKNOWN, () -> List.of(learner), _ -> Thread::startVirtualThread);

    /** Takes keys without a lookup, so that a test knows which values the client has. */
    private record Relayed(Producer producer) implements Producer {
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

        @Override
        public boolean isRelayed() {
            return true;
        }
    }

    /** A learner that answers only when the test lets it. A check that names no log throws. */
    private static final class HeldLearner implements StreamCalls {
        private final Semaphore asked = new Semaphore(0);
        private final Semaphore answers = new Semaphore(0);

        @Override
        public AppendFindings check(LogId log, AtomicAppend append) throws InterruptedException {
            if (!log.isKnown()) {
                throw new IllegalArgumentException("not understood");
            }
            asked.release();
            answers.acquire();
            return new AppendFindings(log, List.of(), List.of(), 0);
        }
    }

    @BeforeEach
    void start() throws IOException {
        sinks.add(submissions);
        loop.start("test-loop");
    }

    @AfterEach
    void stop() {
        loop.stop();
        learner.answers.release();
    }

    private static List<Bytes> values(String... texts) {
        return Arrays.stream(texts).map(Bytes::ofUtf8).toList();
    }

    @Test
    void valuesThatAreSubmittedTogetherGetTheirOutcomesInRanges() throws Exception {
        List<String> told = new CopyOnWriteArrayList<>();
        submissions.submit(values("a", "b", "c"), null, (first, count, outcome) -> told.add(
                "abc " + first + "+" + count + " " + outcome));
        submissions.submit(values("d", "e"), null, (first, count, outcome) -> told.add(
                "de " + first + "+" + count + " " + outcome));
        loop.call((_, _) -> {
            submissions.accept(new ClientOutput.Decided(0, 1, 2, LogId.UNKNOWN, 42, 7, 0));
            submissions.accept(new ClientOutput.Decided(0, 3, 2, LogId.UNKNOWN, 43, 0, 0));
            submissions.accept(new ClientOutput.Unknown(0, 5, 1, new SessionId(5, 1), 12));
            return 0;
        }).get(10, TimeUnit.SECONDS);
        LogId log = client.logId();
        assertThat(told).containsExactly(
                "abc 0+2 " + new ValueOutcome.Decided(log, 42, 7),
                "abc 2+1 " + new ValueOutcome.Decided(log, 43, 0),
                "de 0+1 " + new ValueOutcome.Decided(log, 43, 1),
                "de 1+1 " + new ValueOutcome.Unknown(new SessionId(5, 1), 12));
    }

    @Test
    void aValueThatIsTooLargeIsRefusedAlone() throws Exception {
        List<String> told = new CopyOnWriteArrayList<>();
        submissions.submit(values("a", "x".repeat(ProtocolLimits.VALUE_BYTES_USUAL + 1), "b"), null,
                (first, count, outcome) -> told.add(first + "+" + count + " " + outcome));
        loop.call((_, _) -> {
            submissions.accept(new ClientOutput.Decided(0, 1, 2, LogId.UNKNOWN, 42, 7, 0));
            return 0;
        }).get(10, TimeUnit.SECONDS);
        assertThat(told).containsExactly(
                "1+1 " + new ValueOutcome.Refused(RefusalReason.TOO_LARGE),
                "0+1 " + new ValueOutcome.Decided(client.logId(), 42, 7),
                "2+1 " + new ValueOutcome.Decided(client.logId(), 42, 8));
    }

    @Test
    void appendsWithoutAKeyGetOneOutcomeEach() throws Exception {
        learner.answers.release(2);
        CompletableFuture<AppendOutcome> alice = append("alice");
        CompletableFuture<AppendOutcome> bob = append("bob");
        decide(1, 2);
        assertThat(List.of(alice.get(), bob.get())).containsExactly(
                new AppendOutcome.Submitted(decided(1)), new AppendOutcome.Submitted(decided(2)));
    }

    @Test
    void onlyTheThreadWhoseAppendNeedsALearnerWaitsAndItsOrderIsKept() throws Exception {
        FutureTask<List<CompletableFuture<?>>> waiter =
                new FutureTask<>(() -> List.of(append("first"), submit(Bytes.ofUtf8("second"), null)));
        Thread.startVirtualThread(waiter);
        learner.asked.acquire();
        CompletableFuture<ValueOutcome> other = submit(Bytes.ofUtf8("of another thread"), null);
        learner.answers.release();
        List<CompletableFuture<?>> own = waiter.get();
        decide(1, 2, 3);
        assertThat(List.<Object>of(other.get(), own.get(0).get(), own.get(1).get()))
                .containsExactly(decided(1), new AppendOutcome.Submitted(decided(2)), decided(3));
    }

    @Test
    void anAppendThatWaitsForALearnerIsRefusedWhenTheNodeStopsAndLaterOnesToo() throws Exception {
        FutureTask<AppendOutcome> waiter = new FutureTask<>(() -> append("first").get());
        Thread.startVirtualThread(waiter);
        learner.asked.acquire();
        loop.stop();
        assertThat(List.of(waiter.get(), append("later").get())).containsOnly(new AppendOutcome.Submitted(
                new ValueOutcome.Refused(RefusalReason.NOT_RUNNING, "the node has stopped")));
    }

    @Test
    void anExceptionOfACheckReachesItsCallerAndTheNodeGoesOn() throws Exception {
        assertThatThrownBy(() -> submissions.check(LogId.UNKNOWN, appendOf("a"))).hasMessage("not understood");
        CompletableFuture<ValueOutcome> value = submit(Bytes.ofUtf8("a"), null);
        decide(1);
        assertThat(value.get()).isEqualTo(decided(1));
    }

    /** Decides each value in the instance whose number is the value's serial. */
    private void decide(int... serials) throws Exception {
        loop.call((_, _) -> {
            for (int serial : serials) {
                submissions.accept(new ClientOutput.Decided(0, serial, 1, LogId.UNKNOWN, serial, 0, 0));
            }
            return 0;
        }).get();
    }

    private ValueOutcome decided(long instance) {
        return new ValueOutcome.Decided(client.logId(), instance, 0);
    }

    private static AtomicAppend appendOf(String value) {
        return AtomicAppend.of(false, List.of(new AtomicAppend.Value(Labels.NONE, Bytes.ofUtf8(value))), List.of(),
                List.of());
    }

    private CompletableFuture<AppendOutcome> append(String value) throws InterruptedException {
        CompletableFuture<AppendOutcome> outcome = new CompletableFuture<>();
        // An append that names its log needs a learner, until an append has been decided in that log.
        submissions.submit(appendOf(value), null, new LogId(7), outcome::complete);
        return outcome;
    }

    private CompletableFuture<ValueOutcome> submit(Bytes value, @Nullable Bytes key) {
        CompletableFuture<ValueOutcome> outcome = new CompletableFuture<>();
        submissions.submit(List.of(value), key == null ? null : List.of(key), (_, _, known) -> outcome.complete(known));
        return outcome;
    }

    /** Nobody would ever say what became of them. */
    @Test
    void valuesThatMakeTheNodeFailGetAnOutcomeAndLaterOnesToo() throws Exception {
        CompletableFuture<ValueOutcome> first = new CompletableFuture<>();
        submissions.submit(Arrays.asList((Bytes) null), null, (_, _, outcome) -> first.complete(outcome));
        assertThat(first.get(10, TimeUnit.SECONDS)).isInstanceOf(ValueOutcome.NodeFailed.class);
        for (int i = 0; i < 3; i++) {
            assertThat(submit(Bytes.ofUtf8("later"), null).get(10, TimeUnit.SECONDS))
                    .isInstanceOfAny(ValueOutcome.NodeFailed.class, ValueOutcome.Refused.class);
        }
    }

    @Test
    void valuesUnderWayGetAnOutcomeWhenTheNodeFails() throws Exception {
        CompletableFuture<ValueOutcome> value = submit(Bytes.ofUtf8("a"), null);
        CompletableFuture<ValueOutcome> keyed = submit(Bytes.ofUtf8("b"), Bytes.ofUtf8("key"));
        // After these, since tasks run in their order.
        assertThat(loop.execute((_, _) -> {
            throw new IllegalStateException("a rule is broken");
        })).isTrue();
        String why = "java.lang.IllegalStateException: a rule is broken";
        ValueOutcome failed = new ValueOutcome.NodeFailed(why);
        assertThat(value.get(10, TimeUnit.SECONDS)).isEqualTo(failed);
        assertThat(keyed.get(10, TimeUnit.SECONDS)).isEqualTo(failed);
        assertThat(submit(Bytes.ofUtf8("c"), null).get(10, TimeUnit.SECONDS))
                .isEqualTo(new ValueOutcome.Refused(RefusalReason.NOT_RUNNING, why));
    }

    /** Keeps the loop busy while {@code calls} runs, so that it takes them together, and waits until it has failed. */
    private void failOn(Runnable calls) throws Exception {
        Semaphore submitted = new Semaphore(0);
        assertThat(loop.execute((_, _) -> submitted.acquireUninterruptibly())).isTrue();
        calls.run();
        submitted.release();
        assertThat(loop.awaitEnd(TimeUnit.SECONDS.toNanos(10))).isTrue();
        loop.awaitThreads();
        assertThat(loop.failure()).isInstanceOf(NullPointerException.class);
    }

    /**
     * Submits values, and notes the kind of each outcome after the value's name. The client throws on the value "!".
     */
    private void submitNoting(List<String> told, boolean hasKeys, String... names) {
        List<Bytes> values = new ArrayList<>(values(names));
        if (List.of(names).contains("large")) {
            values.set(List.of(names).indexOf("large"), Bytes.wrap(new byte[ProtocolLimits.VALUE_BYTES_USUAL + 1]));
        }
        submissions.submit(values, hasKeys ? values(names) : null, (first, count, outcome) -> {
            for (int i = first; i < first + count; i++) {
                told.add(names[i] + " " + outcome.getClass().getSimpleName());
            }
        });
        if (List.of(names).contains("!")) {
            values.set(List.of(names).indexOf("!"), null);
        }
    }

    @Test
    void eachValueGetsOneOutcomeIfTheClientThrowsOnAValueWithAKey() throws Exception {
        List<String> told = new CopyOnWriteArrayList<>();
        failOn(() -> {
            submitNoting(told, false, "a");
            submitNoting(told, true, "b", "large", "b", "!", "c");
            submitNoting(told, false, "d");
        });
        assertThat(told).containsExactlyInAnyOrder("a NodeFailed", "b NodeFailed", "large Refused", "b NodeFailed",
                "! NodeFailed", "c NodeFailed", "d Refused");
    }

    @Test
    void eachValueGetsOneOutcomeIfTheClientThrowsOnAValueThatIsSubmittedAlone() throws Exception {
        List<String> told = new CopyOnWriteArrayList<>();
        failOn(() -> {
            submitNoting(told, false, "a");
            submitNoting(told, false, "large", "b", "!", "c");
            submitNoting(told, false, "d");
        });
        assertThat(told).containsExactlyInAnyOrder("a NodeFailed", "large Refused", "b NodeFailed", "! NodeFailed",
                "c NodeFailed", "d NodeFailed");
    }

    @Test
    void aValueWithAKeyGetsOneOutcomeIfTheClientThrowsOnTheValuesBeforeIt() throws Exception {
        List<String> told = new CopyOnWriteArrayList<>();
        failOn(() -> {
            submitNoting(told, false, "a", "!");
            submitNoting(told, true, "b");
        });
        assertThat(told).containsExactlyInAnyOrder("a NodeFailed", "! NodeFailed", "b NodeFailed");
    }
}
