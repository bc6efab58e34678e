package io.synod.node.learner.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.Answers.RETURNS_DEFAULTS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

import io.synod.learner.output.Delivered;
import io.synod.learner.setup.StoreDamage;
import io.synod.node.BitFlips;
import io.synod.node.FileKind;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.LogSearch;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.log.Selection;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.FileSearch;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.policy.erasure.Erasures;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.invocation.InvocationOnMock;
import org.rocksdb.RocksDB;

/** Excerpts spare readers the batches, and keep nothing that the log has lost. */
@Timeout(60)
@Tag("slow")
class StreamExcerptsTests {

    private static final String LARGE = "x".repeat(ExcerptRecords.COPIES_BYTES_MAX);

    private final NavigableMap<Long, Delivered> stored = new ConcurrentSkipListMap<>();
    private final AtomicInteger loads = new AtomicInteger();
    private volatile long first = 1;
    private volatile long hole;
    private volatile long freeBytes = Long.MAX_VALUE;

    private final DeliveredLog log = new DeliveredLog(2, Long.MAX_VALUE,
            mock(LearnerStore.class, withSettings().stubOnly().defaultAnswer(this::asStore)), Checkpoints.NONE,
            Erasures::new);
    private final Path data;
    private final StreamIndex index;
    private StreamExcerpts excerpts;

    StreamExcerptsTests(@TempDir Path directory) {
        RocksDB.loadLibrary();
        data = directory.resolve("data");
        log.nameLog(new LogId(7));
        index = IndexRig.index(log, directory.resolve("index"));
        log.selectBy(index::select);
        excerpts = IndexRig.excerpts(log, index, data, () -> freeBytes);
    }

    @AfterEach
    void close() {
        excerpts.close();
        index.close();
    }

    private @Nullable Object asStore(InvocationOnMock call) throws Throwable {
        return switch (call.getMethod().getName()) {
            case "first" -> first;
            case "stored" -> (long) stored.size();
            case "damage" -> hole == 0 ? null : new StoreDamage(InstanceRanges.of(hole, hole), "a flipped bit");
            case "read" -> load(call.<Long>getArgument(0));
            default -> RETURNS_DEFAULTS.answer(call);
        };
    }

    private @Nullable Delivered load(long instance) {
        loads.incrementAndGet();
        if (instance == hole) {
            throw new RecordDamagedException(instance, "a flipped bit", new IOException());
        }
        return instance < first ? null : stored.get(instance);
    }

    private static Bytes value(String text, String... streams) {
        return new Labels(List.of(streams), Map.of()).attachTo(Bytes.ofUtf8(text));
    }

    /** Marks a value as one that its append goes on after. */
    private static Bytes followed(Bytes value) {
        byte[] bytes = value.toByteArray();
        bytes[Long.BYTES - 1] = 2;
        return Bytes.wrap(bytes);
    }

    private void deliver(Delivered delivered) {
        log.append(delivered);
        stored.put(delivered.instance(), delivered);
    }

    /** Delivers one instance and pushes it out of memory, so the instances with streams are 1, 4, 7 and so on. */
    private void write(Bytes... values) {
        deliver(Deliveries.of(log.last() + 1, Deliveries.run(Deliveries.SESSION, 1, 0, values)));
        deliver(Deliveries.of(log.last() + 1, 1, "plain"));
        deliver(Deliveries.of(log.last() + 1, 1, "plain"));
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(2)).atMost(Duration.ofSeconds(20)).until(condition);
    }

    private void awaitCopied() {
        until(() -> excerpts.lastCopied() == log.last());
    }

    private void restart() {
        excerpts.close();
        excerpts = IndexRig.excerpts(log, index, data, () -> freeBytes);
        awaitCopied();
    }

    private Selection select(String stream) {
        return log.select(StreamFilter.of(List.of(stream)));
    }

    private List<String> read(Selection selection, LogPosition from, int limit) {
        List<String> found = new ArrayList<>();
        log.forgetCachedStreams();
        var _ = log.read(from, limit, Long.MAX_VALUE, selection, (_, _, _, _, value) -> found.add(value.utf8()));
        return found;
    }

    private List<String> read(String stream) {
        return read(select(stream), LogPosition.atStartOf(first), 100);
    }

    /** Returns the pages that have values. */
    private List<List<String>> pages(Selection selection, LogPosition from, int limit, long bytes, boolean isBack) {
        List<List<String>> pages = new ArrayList<>();
        for (LogPosition at = from; isBack ? LogPosition.atStartOf(first).isBefore(at) : at.instance() <= log.last();) {
            List<String> page = new ArrayList<>();
            DeliveredLog.ValueConsumer into = (_, _, _, _, value) -> page.add(value.utf8());
            log.forgetCachedStreams();
            at = isBack ? LogSearch.readBackwards(log, at, limit, bytes, selection, into)
                    : log.read(at, limit, bytes, selection, into);
            pages.add(page);
        }
        pages.removeIf(List::isEmpty);
        return pages;
    }

    private void beginErasure(String stream) {
        long instance = log.last() + 1;
        deliver(new Delivered(instance, new EntryWriter(0)
                .erasure(new LogEntry.Erasure(Bytes.ofUtf8(stream), LogPosition.atStartOf(instance))).take(),
                List.of()));
    }

    private Erasures rewriteLog() {
        Erasures erasures = log.erasures().upTo(log.last());
        stored.replaceAll((_, delivered) -> erasures.mask(delivered));
        return erasures;
    }

    private void finishErasures() throws IOException, InterruptedException {
        excerpts.erase(rewriteLog(), log.last());
        log.erasures().finish(log.last());
    }

    private List<Path> filesWithSecret() throws IOException {
        return FileSearch.holding(data, "secret");
    }

    private void writeSecretToAFile() throws IOException {
        write(value("secret", "ann", "shop"), value(LARGE, "ann"), value("open", "shop"));
        awaitCopied();
        restart();
        assertThat(filesWithSecret()).isNotEmpty();
    }

    @Test
    void neitherARestartNorAReadOfSmallValuesLoadsABatch() {
        Stream.of("a", "b", "c").forEach(text -> write(value(LARGE, "bob"), value(text, "ann")));
        awaitCopied();
        loads.set(0);
        restart();

        assertThat(read("ann")).containsExactly("a", "b", "c");
        assertThat(read(select("ann"), new LogPosition(1, 2), 1)).containsExactly("b");
        assertThat(pages(select("ann"), LogPosition.atStartOf(10), 2, Long.MAX_VALUE, true))
                .containsExactly(List.of("c", "b"), List.of("a"));
        assertThat(loads).hasValue(0);
        assertThat(read("bob")).containsExactly(LARGE, LARGE, LARGE);
    }

    @Test
    void plainValuesAreNotReadASecondTime() {
        excerpts.close();
        IntStream.range(0, 10).forEach(_ -> write(Bytes.ofUtf8("plain")));
        until(() -> index.lastIndexed() == log.last());
        loads.set(0);
        restart();
        assertThat(loads).hasValue(0);
    }

    @Test
    void t2PagesEndWhereThoseOfAScanEnd() {
        Random random = new Random(1);
        for (int instance = 0; instance < 20; instance++) {
            write(IntStream.range(0, 6).mapToObj(at -> {
                Bytes value = value(random.nextInt(20) == 0 ? LARGE : log.last() + ":" + at, "s" + random.nextInt(3));
                return at < 5 && random.nextBoolean() ? followed(value) : value;
            }).toArray(Bytes[]::new));
        }
        awaitCopied();
        for (int turn = 0; turn < 300; turn++) {
            LogPosition from = new LogPosition(random.nextLong(1, log.last()), random.nextInt(7));
            int limit = 1 + random.nextInt(8);
            long bytes = random.nextBoolean() ? Long.MAX_VALUE : 1 + random.nextInt(300);
            assertThat(pages(select("s1"), from, limit, bytes, turn % 2 == 0))
                    .isEqualTo(pages(StreamFilter.of(List.of("s1"))::matches, from, limit, bytes, turn % 2 == 0));
        }
    }

    @Test
    void e3AnErasureReachesEveryStreamOfAValueInPlaceAndEachReaderIsTold() throws Exception {
        writeSecretToAFile();
        write(value("secret", "ann", "shop"));
        beginErasure("ann");
        awaitCopied();
        loads.set(0);
        Runnable readsAsErased = () -> {
            Selection shop = select("shop");
            assertThat(read(shop, LogPosition.atStartOf(1), 100)).containsExactly("open");
            assertThat(shop.hasOmittedErased()).isTrue();
        };

        readsAsErased.run();
        finishErasures();
        assertThat(filesWithSecret()).isEmpty();
        restart();
        readsAsErased.run();
        assertThat(loads).hasValue(0);
    }

    @Test
    void e3AnErasureReachesThousandsOfOtherStreamsInSeveralLevels() throws Exception {
        for (int file = 0; file < 6; file++) {
            write(IntStream.range(0, 1_500).mapToObj(at -> value("secret", "all", "s" + at)).toArray(Bytes[]::new));
            awaitCopied();
            restart();
        }
        beginErasure("all");
        finishErasures();
        assertThat(filesWithSecret()).isEmpty();
    }

    @Test
    void e2AReaderDoesNotKeepItsPageOverErasures() {
        write(value("open", "shop"));
        write(value("secret", "shop", "ann"));
        awaitCopied();
        var _ = log.read(LogPosition.atStartOf(1), 100, Long.MAX_VALUE, select("shop"), (_, _, _, _, value) -> {
            assertThat(value.utf8()).isEqualTo("open");
            for (String stream : List.of("bob", "ann")) {
                beginErasure(stream);
                assertThatCode(this::finishErasures).doesNotThrowAnyException();
            }
        });
        assertThat(log.erasures().newest()).isPositive();
    }

    @Test
    void e3AnErasureReachesValuesThatOnlyTheExcerptsStillHave() throws Exception {
        writeSecretToAFile();
        first = 2;
        beginErasure("ann");
        finishErasures();
        assertThat(filesWithSecret()).isEmpty();
    }

    @Test
    void e6ACrashBetweenTheRewriteAndThePurgeLeavesNoBytes() throws Exception {
        writeSecretToAFile();
        excerpts.close();
        beginErasure("ann");
        var _ = rewriteLog();
        try (ExcerptTable table = new ExcerptTable(RocksIndexEngine.open(data.resolve(StreamExcerpts.DIRECTORY)))) {
            var _ = table.add(1, stored.firstEntry().getValue());
            table.commit(Objects.requireNonNull(table.extent()));
        }
        assertThat(filesWithSecret()).isNotEmpty();

        restart();
        finishErasures();
        assertThat(filesWithSecret()).isEmpty();
    }

    @Test
    void e2ExcerptsThatHaveMissedAnErasureAreMadeAgain() throws IOException {
        writeSecretToAFile();
        excerpts.close();
        beginErasure("ann");
        var _ = rewriteLog();
        log.erasures().finish(log.last());

        restart();
        assertThat(read("shop")).containsExactly("open");
        assertThat(filesWithSecret()).isEmpty();
    }

    @Test
    void retentionHidesValuesAtOnceAndDropsThemWithTheirSegment() throws IOException {
        writeSecretToAFile();
        first = 2;
        assertThatThrownBy(() -> read(select("shop"), LogPosition.atStartOf(1), 100))
                .isInstanceOf(PositionGoneException.class);
        assertThat(pages(select("shop"), LogPosition.atStartOf(4), 9, Long.MAX_VALUE, true)).isEmpty();
        write(value("later", "shop"));
        awaitCopied();

        loads.set(0);
        first = 4;
        until(() -> filesWithSecret().isEmpty());
        assertThat(read("shop")).containsExactly("later");
        assertThat(loads).hasValue(0);

        first = 1;
        assertThat(read("shop")).as("after healing").containsExactly("secret", "open", "later");
        until(() -> excerpts.page(Bytes.ofUtf8("shop"), 1, 1, false).covers(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHoleStopsReadersUntilItIsHealed(boolean isCopiedBefore) {
        excerpts.close();
        Stream.of("a", "b", "c").forEach(text -> write(value(text, "ann")));
        hole = isCopiedBefore ? 0 : 4;
        restart();
        hole = 4;

        assertThat(read("ann")).containsExactly("a");
        assertThatThrownBy(() -> read(select("ann"), LogPosition.atStartOf(2), 100))
                .isInstanceOf(RecordDamagedException.class);
        log.onHealing(new InstanceRanges.Range(4, 4));
        stored.put(4L, Deliveries.of(4, Deliveries.run(Deliveries.SESSION, 1, 0, value("the peer's", "ann"))));
        hole = 0;
        assertThat(read("ann")).containsExactly("a", "the peer's", "c");
    }

    @Test
    void aFlipInAnyKindOfFileHidesNoValueAndTheExcerptsAreMadeAgain() throws IOException {
        List<String> texts = IntStream.range(0, 50).mapToObj(at -> ("text " + at).repeat(50)).toList();
        texts.forEach(text -> write(value(text, "ann")));
        awaitCopied();
        excerpts.close();
        new BitFlips(data, flip -> {
            try (StreamExcerpts flipped = IndexRig.excerpts(log, index, flip.directory(), () -> freeBytes)) {
                until(() -> {
                    loads.set(0);
                    assertThat(read("ann")).isEqualTo(texts);
                    return loads.get() == 0 && flipped.lastCopied() == log.last();
                });
            }
        }).inEach(FileKind.OF_AN_INDEX);
    }

    @Test
    void theExcerptsGiveWayWhileTheDiskIsShort() throws Exception {
        writeSecretToAFile();
        freeBytes = 500 << 20;
        until(() -> Files.notExists(data.resolve(StreamExcerpts.DIRECTORY)));
        assertThat(read("shop")).containsExactly("secret", "open");
        beginErasure("ann");
        finishErasures();

        freeBytes = 600 << 20;
        await().during(Duration.ofMillis(500)).until(() -> excerpts.lastCopied() == 0);
        freeBytes = 2L << 30;
        awaitCopied();
        assertThat(read("shop")).containsExactly("open");
    }
}
