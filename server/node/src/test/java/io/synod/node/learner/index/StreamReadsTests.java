package io.synod.node.learner.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.log.Selection;
import io.synod.node.learner.record.ValuePlaces;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamFilter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDB;

/** The cache of streams and both indexes change nothing about what a read returns. */
@Timeout(60)
class StreamReadsTests {

    private final Random random = new Random(1);
    private @Nullable StreamIndex opened;

    private static void append(DeliveredLog log, List<String> streams) {
        long instance = log.last() + 1;
        Bytes[] values = streams.stream().map(stream -> new Labels(List.of(stream), Map.of())
                .attachTo(Bytes.ofUtf8(("of " + instance).repeat(1 + (int) (instance % 50))))).toArray(Bytes[]::new);
        log.append(Deliveries.timed(
                Deliveries.of(instance, Deliveries.run(Deliveries.SESSION, 100 * instance, 0, values)), instance));
    }

    /** Returns each value with all that a consumer learns about it, and checks the size of each page. */
    private static List<Object> read(DeliveredLog log, long from, int limit, Supplier<Selection> selection) {
        List<Object> found = new ArrayList<>();
        for (LogPosition next = LogPosition.atStartOf(from); next.instance() <= log.last();) {
            int before = found.size();
            next = log.read(next, limit, Long.MAX_VALUE, selection.get(), new DeliveredLog.ValueConsumer() {
                private long time;

                @Override
                public void time(long stamp) {
                    time = stamp;
                }

                @Override
                public void accept(long instance, int index, SessionId session, long number, Bytes value) {
                    found.add(List.of(instance, index, session, number, time, value));
                }
            });
            assertThat(found.size() - before).isLessThanOrEqualTo(limit);
        }
        return found;
    }

    private static void requireAsAScan(DeliveredLog log, long from, int limit, String... names) {
        StreamFilter filter = StreamFilter.of(List.of(names));
        assertThat(read(log, from, limit, () -> log.select(filter))).as("%s from %d", List.of(names), from)
                .isEqualTo(read(log, from, limit, () -> filter::matches));
    }

    private StreamIndex indexOf(DeliveredLog log, Path directory) {
        RocksDB.loadLibrary();
        log.nameLog(new LogId(7));
        StreamIndex index = IndexRig.index(log, directory);
        opened = index;
        index.start();
        return index;
    }

    private static void awaitIndexed(DeliveredLog log, StreamIndex index) {
        await().pollInterval(Duration.ofMillis(2)).until(() -> index.lastIndexed() == log.last());
    }

    private String anyStream() {
        return random.nextInt(3) == 0 ? "hot" : "s-" + random.nextInt(1 + random.nextInt(400));
    }

    /** The log drops instances, the ring wraps, the cache displaces streams, and one chain is too long to follow. */
    @Test
    void readsOfAGrowingLogReturnWhatAScanReturns(@TempDir Path directory) {
        DeliveredLog log = Logs.selectingBy(1_024, filter -> Objects.requireNonNull(opened).select(filter));
        try (StreamIndex index = indexOf(log, directory)) {
            for (int step = 0; step < 2_000; step++) {
                append(log, Stream.generate(this::anyStream).limit(1 + random.nextInt(5)).toList());
                if (step % 300 == 0) {
                    awaitIndexed(log, index);
                }
                long from = random.nextInt(4) > 0 ? log.first() : random.nextLong(log.first(), log.last() + 1);
                int limit = random.nextInt(4) > 0 ? 10_000 : 5 + random.nextInt(20);
                switch (random.nextInt(10)) {
                    case 0 -> requireAsAScan(log, from, limit, anyStream(), anyStream());
                    case 1 -> requireAsAScan(log, from, limit, anyStream() + "*", anyStream());
                    default -> requireAsAScan(log, from, limit, anyStream());
                }
            }
        }
    }

    @Test
    void aPrefixWithTooManyEntriesForTheIndexIsFoundInTheLog(@TempDir Path directory) {
        DeliveredLog log = Logs.selectingBy(1_024, filter -> Objects.requireNonNull(opened).select(filter));
        List<String> many = IntStream.range(0, 7_000).mapToObj(number -> "s-" + number).toList();
        for (int instance = 1; instance < 400; instance++) {
            append(log, instance % 100 == 0 ? many : List.of("other"));
        }
        try (StreamIndex index = indexOf(log, directory)) {
            awaitIndexed(log, index);
            requireAsAScan(log, 1, 100_000, "s-*");
        }
    }

    @Test
    void aSecondReadLooksOnlyAtWhatIsNew() {
        AtomicInteger lookedAt = new AtomicInteger();
        DeliveredLog log =
                Logs.selectingBy(64, filter -> value -> lookedAt.incrementAndGet() > 0 && filter.matches(value));
        for (int events = 1; events <= 10; events++) {
            append(log, List.of("ann"));
            requireAsAScan(log, 1, 100, "ann");
            assertThat(lookedAt).hasValue(events);
        }
    }

    /** At a busy learner some read is always under way. */
    @Test
    void theCacheGivesWayToAFullHeapDuringARead() {
        long words = Runtime.getRuntime().maxMemory() / Long.BYTES;
        assumeTrue(words < Integer.MAX_VALUE / 2, "one array must be able to exceed the heap");
        AtomicInteger lookedAt = new AtomicInteger();
        DeliveredLog log =
                Logs.selectingBy(64, filter -> value -> lookedAt.incrementAndGet() > 0 && filter.matches(value));
        append(log, List.of("ann"));
        requireAsAScan(log, 1, 100, "ann");
        append(log, List.of("other"));

        var unused = log.read(LogPosition.atStartOf(1), 100, Long.MAX_VALUE,
                log.select(StreamFilter.of(List.of("ann"))),
                (instance, index, session, number, value) -> assertThatThrownBy(
                        () -> assertThat(new long[(int) words]).isNotEmpty()).isInstanceOf(OutOfMemoryError.class));

        lookedAt.set(0);
        requireAsAScan(log, 1, 100, "ann");
        assertThat(lookedAt).hasValue(2);
    }

    @Test
    void e2AnErasureReachesTheCacheOfEveryStreamOfAValueAndEachReaderIsTold() {
        DeliveredLog log = Logs.inMemory(64, Long.MAX_VALUE);
        StreamFilter shop = StreamFilter.of(List.of("shop"));
        log.append(Deliveries.of(1, Deliveries.run(Deliveries.SESSION, 1, 0,
                new Labels(List.of("ann", "shop"), Map.of()).attachTo(Bytes.ofUtf8("secret")))));
        assertThat(read(log, 1, 10, () -> log.select(shop))).hasSize(1);

        log.append(new Delivered(2,
                new EntryWriter(0).erasure(new LogEntry.Erasure(Bytes.ofUtf8("ann"), new LogPosition(2, 0))).take(),
                List.of()));

        for (int reader = 0; reader < 2; reader++) {
            Selection selection = log.select(shop);
            assertThat(read(log, 1, 10, () -> selection)).isEmpty();
            assertThat(selection.hasOmittedErased()).isTrue();
        }
    }

    @Test
    void theRingDoesNotAnswerForAnInstanceThatCouldNotBeRead() {
        RecentStreams recent = new RecentStreams(Logs.inMemory(64, Long.MAX_VALUE), 1);
        recent.add(1, List.of());
        recent.add(3, List.of());

        assertThat(recent.candidates(StreamFilter.of(List.of("ann")), 1).firstFrom(2)).isEqualTo(2);
    }

    /** The smaller ring wraps, and the larger one has a chain that is too long to follow. */
    @ParameterizedTest
    @CsvSource({"16, 585", "1024, 89"})
    void theRingCoversOnlyTheInstancesOfWhichItMissesNoEntry(int entries, long covered) {
        RecentStreams recent = new RecentStreams(Logs.inMemory(entries, Long.MAX_VALUE), 1);
        LongStream.rangeClosed(1, 600).forEach(at -> recent.add(at, List.of(Bytes.ofUtf8(at % 2 == 0 ? "a" : "b"))));

        var even = new TreeMap<Long, ValuePlaces>();
        LongStream.rangeClosed(covered, 600).filter(at -> at % 2 == 0)
                .forEach(at -> even.put(at, ValuePlaces.ANYWHERE));
        for (long from : List.of(1L, covered + 1)) {
            assertThat(recent.candidates(StreamFilter.of(List.of("a")), from))
                    .isEqualTo(new IndexTable.Candidates(Math.max(from, covered), 601, even));
        }
    }
}
