package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConflictException;
import io.synod.Entry;
import io.synod.History;
import io.synod.Log;
import io.synod.LogConsumer;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.RefusedException;
import io.synod.StreamEntry;
import io.synod.Synod;
import io.synod.SynodException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@SynodTest(members = 3)
class StreamsTests {

    private static Instant timeOfNextValue(Log<String> log) {
        return log.stream().read(log.append("plain").join()).entries().getFirst().time();
    }

    private static Throwable failureOf(CompletableFuture<Position> append) {
        return Objects.requireNonNull(catchThrowable(append::join).getCause());
    }

    @Test
    void aStreamHasItsOwnValuesWithTheirHeadersAndTheLogsTime(Synod synod) throws InterruptedException {
        Log<String> log = synod.log(Codec.TEXT);
        Instant before = Instant.now().minusSeconds(1);
        assertThat(timeOfNextValue(log)).as("the time of a log's first value").isAfter(before);
        Position first = log.append(Append.of("booked").to("booking-17", "show-3").header("type", "Booked ü")).join();
        log.append(Append.of("other").to("booking-170")).join();
        log.append(Append.of("paid").to("booking-17")).join();

        History<String> history = log.stream("booking-17").read();
        assertThat(history.values()).containsExactly("booked", "paid");
        assertThat(history.isComplete()).isTrue();
        StreamEntry<String> booked = history.entries().getFirst();
        assertThat(booked.position()).isEqualTo(first);
        assertThat(booked.streams()).containsExactly("booking-17", "show-3");
        assertThat(booked.headers()).isEqualTo(Map.of("type", "Booked ü"));
        assertThat(booked.time()).isBetween(before, Instant.now());

        assertThat(log.streamsWithPrefix("booking-").read().values()).containsExactly("booked", "other", "paid");
        assertThat(log.stream("show-3", "booking-170").read().values()).containsExactly("booked", "other");
        assertThat(log.stream().read().values()).endsWith("plain", "booked", "other", "paid");
        assertThat(log.streamsWithPrefix("booking-").readLast(2)).extracting(StreamEntry::value)
                .containsExactly("paid", "other");
        assertThat(log.stream("booking-17").read(history.next()).values()).isEmpty();
        try (LogReader<String> reader = log.follow(first)) {
            assertThat(reader.poll(Duration.ofSeconds(30))).isEqualTo(new Entry<>(first, "booked"));
        }
    }

    @Test
    @SuppressWarnings("deprecation") // The former name has to refuse the same.
    void aNameIsNeverTakenAsAPrefix(Synod synod) {
        Log<String> log = synod.log(Codec.TEXT);

        assertThatIllegalArgumentException().isThrownBy(() -> log.stream("customer-1", "customer-*"))
                .withMessageContaining("streamsWithPrefix");
        assertThatIllegalArgumentException().isThrownBy(() -> log.streamNamed("customer-*"));
        assertThatIllegalArgumentException().isThrownBy(() -> log.stream(new String[0]))
                .withMessageContaining("whole log");
        assertThatIllegalArgumentException().isThrownBy(log::streamsWithPrefix);
        assertThatIllegalArgumentException().isThrownBy(() -> log.streamsWithPrefix("customer-*"))
                .withMessageContaining("without the asterisk");
        assertThatIllegalArgumentException().isThrownBy(() -> log.stream("a").and(synod.log(Codec.TEXT).stream("b")));
    }

    @Test
    void aViewOfNamesAndPrefixesHasEachOfTheirValuesOnce(Synod synod) {
        Log<String> log = synod.log(Codec.TEXT);
        log.append(Append.of("both").to("price", "order-1").and("order").to("order-2").and("longer").to("prices")
                .and("star").to("a*b")).join();
        log.append("loose").join();

        assertThat(log.stream("price", "a*b").and(log.streamsWithPrefix("order-")).read().values())
                .containsExactly("both", "order", "star");
        assertThat(log.streamsWithPrefix("").read().values()).endsWith("both", "order", "longer", "star");
        assertThat(log.stream("price").and(log.stream()).read().values()).endsWith("star", "loose");
    }

    @Test
    void allToAssignsEveryValueAndToOnlyTheLast(Synod synod) {
        Log<String> log = synod.log(Codec.TEXT);
        log.append(Append.of("a").to("first").and("b").allTo("all").and("c").to("last")).join();
        log.append(Append.of("d").to("other").and("e").to("last")).join();

        assertThat(log.stream("all").read().values()).containsExactly("a", "b", "c");
        assertThat(log.stream("first").read().values()).containsExactly("a");
        assertThat(log.stream("last").read().values()).containsExactly("c", "e");
    }

    @Test
    void aConflictListsEachFailedConditionAndWritesNothing(Synod synod) {
        Log<String> log = synod.log(Codec.TEXT);
        History<String> empty = log.stream("a", "b", "c").read();
        Position first = log.append(Append.of("one").to("a").and("two").to("b").ifUnchanged(empty)).join();

        assertThat(failureOf(log.append(Append.of("late").to("c").ifUnchanged(empty).moving("reader", null, first))))
                .isInstanceOfSatisfying(ConflictException.class,
                        failure -> assertThat(failure.conflicts()).containsExactly(
                                new ConflictException.Conflict(ConflictException.Kind.STREAM, "a", empty.next(), first),
                                new ConflictException.Conflict(ConflictException.Kind.STREAM, "b", empty.next(),
                                        first.next())));
        assertThat(log.stream().read().values()).containsExactly("one", "two");
        assertThat(log.consumer("reader").position()).isNull();
    }

    @Test
    void aConditionSeesValuesFromBeforeTheFirstAppend(Synod synod) {
        Log<String> log = synod.log(Codec.TEXT);
        History<String> empty = log.stream("a").read();
        History<String> untouched = log.stream("b").read();
        log.append(Append.of("one").to("a")).join();

        assertThat(failureOf(log.append(Append.of("late").to("a").ifUnchanged(empty))))
                .isInstanceOf(ConflictException.class);
        log.append(Append.of("two").to("b").ifUnchanged(untouched)).join();
        assertThat(log.stream().read().values()).containsExactly("one", "two");
    }

    @Test
    void aConditionOrAMoveBeyondTheEndOfTheLogIsRefused(TestCluster cluster, Synod synod) {
        Log<String> log = synod.log(Codec.TEXT);
        Position offered = log.append(Append.of("offered").to("seat")).join();
        Position beyond = new Position(offered.log(), offered.instance() + 5_000, 0);

        for (Append<String> append : List.of(Append.of("sold").to("seat").ifUnchanged("seat", beyond),
                Append.of("billed").moving("billing", null, beyond))) {
            assertThat(failureOf(log.append(append))).isInstanceOf(SynodException.class)
                    .hasMessageContaining("beyond the end of the log");
        }
        History<String> history = log.stream("seat").read();
        cluster.connect().log(Codec.TEXT).append(Append.of("sold").to("seat").ifUnchanged(history)).join();
        assertThat(log.stream().read().values()).containsExactly("offered", "sold");
    }

    @Test
    void aRepeatUnderItsKeyGetsTheFirstPosition(TestCluster cluster, Synod synod) {
        Log<String> log = synod.log(Codec.TEXT);
        Append<String> append = Append.of("sold").to("seat").ifUnchanged(log.stream("seat").read()).withKey("order-1");
        Position first = log.append(append).join();

        assertThat(cluster.connect().log(Codec.TEXT).append(append).join()).isEqualTo(first);
        assertThat(log.stream("seat").read().values()).containsExactly("sold");
    }

    @Test
    void aRetryWithANewTraceAndReorderedHeadersIsARepeat(Synod synod) {
        Log<String> log = synod.log(Codec.TEXT);
        for (Append<String> values : List.of(Append.of("alone"), Append.of("one").and("two"))) {
            Append<String> keyed = values.withKey(UUID.randomUUID().toString());
            Position first = log.append(keyed.header("b", "2").header("a", "1").header("traceparent", "1")).join();

            assertThat(log.append(keyed.header("traceparent", "2").header("a", "1").header("b", "2")).join())
                    .isEqualTo(first);
            assertThat(failureOf(log.append(keyed.header("a", "1")))).isInstanceOfSatisfying(RefusedException.class,
                    refused -> assertThat(refused.reason()).isEqualTo(RefusedException.Reason.KEY_OF_ANOTHER_VALUE));
        }
        assertThat(log.stream().read().entries().getFirst().headers()).containsExactly(Map.entry("b", "2"),
                Map.entry("a", "1"), Map.entry("traceparent", "1"));
    }

    @Test
    void writersThatCompeteLoseNoUpdateWhileTheLeaderFails(TestCluster cluster, Synod synod) throws Exception {
        Log<String> log = synod.log(Codec.TEXT);
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> all = IntStream.range(0, 6)
                    .<Future<?>>mapToObj(writer -> writers.submit(() -> countTo(60, log))).toList();
            await().until(() -> log.stream("count").read().values().size() > 10);
            cluster.kill(cluster.leader());
            for (Future<?> writer : all) {
                writer.get();
            }
        }
        assertThat(log.stream("count").read().values())
                .isEqualTo(IntStream.range(0, 60).mapToObj(String::valueOf).toList());
    }

    @Test
    void aReadThatWaitsAtAKilledMemberGoesOnAtTheNext(TestCluster cluster, Synod synod) throws Exception {
        Log<String> log = synod.log(Codec.TEXT);
        log.append(Append.of("one").to("a")).join();
        // Without a quorum, the read waits at the first client's member, which is member 0.
        cluster.pause(1);
        cluster.pause(2);
        FutureTask<History<String>> read = new FutureTask<>(() -> log.stream("a").read());
        Thread reader = Thread.ofPlatform().start(read);
        await().until(() -> reader.getState() == Thread.State.TIMED_WAITING);

        cluster.partition(0);
        cluster.resume(1);
        cluster.resume(2);
        cluster.kill(0);

        assertThat(read.get().values()).containsExactly("one");
    }

    @Test
    void aReaderFromAFutureTimeGetsNothingEarlierAlsoFromTheNextMember(TestCluster cluster, Synod synod)
            throws InterruptedException {
        Log<String> log = synod.log(Codec.TEXT);
        try (LogReader<String> reader = log.stream().follow(Instant.now().plusSeconds(3_600))) {
            passes(reader, log.append("early").join());
            cluster.kill(0);
            passes(reader, cluster.connect().log(Codec.TEXT).append("still early").join());
        }
    }

    private static void passes(LogReader<String> reader, Position value) throws InterruptedException {
        for (Position at = null; at == null || at.instance() <= value.instance(); at = reader.position()) {
            assertThat(reader.poll(Duration.ofMillis(50))).isNull();
        }
    }

    private static void countTo(int end, Log<String> log) {
        for (History<String> seen = log.stream("count").read(); seen.values().size() < end; seen =
                log.stream("count").read()) {
            try {
                log.append(Append.of(String.valueOf(seen.values().size())).to("count").ifUnchanged(seen)).join();
            } catch (CompletionException e) {
                assertThat(e).hasCauseInstanceOf(ConflictException.class);
            }
        }
    }

    @Test
    void aConsumerGoesOnWhereItLeftOffAfterAllMembersRestarted(TestCluster cluster, Synod synod) {
        Log<String> log = synod.log(Codec.TEXT);
        List.of("a", "b", "c").forEach(value -> log.append(Append.of(value).to("orders")).join());
        billUpTo("b", log);
        IntStream.range(0, 3).forEach(cluster::kill);
        IntStream.range(0, 3).forEach(cluster::restart);

        Log<String> again = cluster.connect().log(Codec.TEXT);
        billUpTo("c", again);
        assertThat(again.stream("bills").read().values()).containsExactly("bill a", "bill b", "bill c");
    }

    private static void billUpTo(String last, Log<String> log) {
        LogConsumer<String> billing = log.consumer("billing").streams("orders");
        billing.process(entry -> {
            if (entry.value().equals(last)) {
                billing.close();
            }
            return Append.of("bill " + entry.value()).to("bills");
        });
    }

    @Test
    void theResultOfAnOwnerWhoseEpochHasEndedIsRefused(Synod synod) {
        Log<String> log = synod.log(Codec.TEXT);
        Position order = log.append(Append.of("a").to("orders")).join();
        try (LogConsumer<String> slow = log.consumer("billing").streams("orders")) {
            slow.reset(order);
            assertThatThrownBy(() -> slow.process(entry -> {
                slow.reset(order);
                return Append.of("twice").to("bills");
            })).isInstanceOf(ConflictException.class).hasMessageContaining("billing");
        }
        billUpTo("a", log);
        assertThat(log.stream("bills").read().values()).containsExactly("bill a");
    }

    @Test
    void aConsumerWhoseStepAlwaysConflictsCanBeClosed(Synod synod) {
        Log<String> log = synod.log(Codec.TEXT);
        Position order = log.append(Append.of("a").to("orders")).join();
        LogConsumer<String> billing = log.consumer("billing");
        billing.process(entry -> {
            billing.close();
            return Append.of("never").ifUnchanged("orders", order);
        });
        assertThat(billing.position()).isNull();
    }

    @Test
    void aFilteredReaderKeepsUpWithValuesOfOtherStreams(Synod synod) throws InterruptedException {
        Log<String> log = synod.log(Codec.TEXT);

        log.append(Append.of("old").to("quiet")).join();
        Instant since = log.stream("quiet").readLast(1).getFirst().time().plusMillis(1);
        await().until(() -> timeOfNextValue(log).isAfter(since));
        try (LogReader<String> reader = log.stream("quiet").follow(since)) {
            Position last = log.append(Append.of("noise").to("loud")).join();
            while (!last.isBefore(Objects.requireNonNullElse(reader.position(), last))) {
                assertThat(reader.pollEntry(Duration.ofMillis(20))).isNull();
            }
            log.append(Append.of("new").to("quiet")).join();
            assertThat(Objects.requireNonNull(reader.pollEntry(Duration.ofSeconds(30))).value()).isEqualTo("new");
        }
    }

    @Test
    void whatExceedsALimitIsRefusedWithThatLimit(Synod synod) {
        Log<String> log = synod.log(Codec.TEXT);
        Append<String> many =
                IntStream.range(0, 999).boxed().reduce(Append.of("v"), (append, i) -> append.and("v"), (a, b) -> a);
        assertThatThrownBy(() -> log.append(many.and("v"))).hasMessageContaining("1000");
        assertThatThrownBy(() -> log.append(Append.of("v").to("ü".repeat(128)))).hasMessageContaining("255");
        assertThatThrownBy(() -> log.append(Append.of("v").to("1", "2", "3", "4", "5", "6", "7", "8", "9")))
                .hasMessageContaining("8");
        assertThatThrownBy(() -> log.append(Append.of("v").header("h", "x".repeat(4096)))).hasMessageContaining("4096");
        assertThatThrownBy(() -> log.append(Append.of("v").to("a\nb"))).hasMessageContaining("control");
        assertThat(failureOf(log.append(Append.of("x".repeat(600_000)).and("x".repeat(600_000)))))
                .isInstanceOf(RefusedException.class);
        assertThat(log.stream().read().values()).isEmpty();

        log.append(many).join();
        assertThat(log.stream().readLast(1)).hasSize(1_000);
    }
}
