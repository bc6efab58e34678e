package io.synod.node.learner.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

import io.synod.learner.output.Delivered;
import io.synod.learner.setup.StoreDamage;
import io.synod.learner.state.LogState;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogSearch;
import io.synod.node.learner.log.LogSources;
import io.synod.node.learner.log.Selection;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.record.ValuePlaces;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.node.learner.storage.DurableLearnerStore;
import io.synod.node.learner.storage.StoreReports;
import io.synod.node.policy.erasure.ErasurePass;
import io.synod.node.policy.erasure.Erasures;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.RoleType;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamFilter;
import io.synod.retention.Retention;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.CommitTag;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDB;

/** A reader of streams loads only its own values, and gets what it would get from whole batches (rule T22). */
@Timeout(60)
@SuppressWarnings("NullAway.Init") // set before each test
class PartialReadsTests implements LogSources {

    private static final LogId LOG = new LogId(7);
    private static final List<SessionId> SESSIONS = List.of(new SessionId(1, 3), new SessionId(1, 4));
    private static final Retention ALL = new Retention(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    private record Value(LogPosition at, SessionId session, long number, long stamp, Bytes whole) {}

    private final LogState state = LogState.empty();
    private final Thread reader = Thread.currentThread();
    private final long[] numbers = {1, 1};

    /** How many bytes each of the test's own reads has taken from the table. */
    private final List<Integer> wholeReads = new ArrayList<>();
    private final List<Integer> partialReads = new ArrayList<>();

    @TempDir
    Path directory;
    private DurableLearnerStore store;
    private DeliveredLog log;
    private StreamIndex index;

    @BeforeEach
    void open() {
        RocksDB.loadLibrary();
        store = new DurableLearnerStore(directory,
                new StoreIdentity("test", RoleType.LEARNER, 0, new StorageId(1, 1), new CommitTag(1, 2)), () -> ALL,
                _ -> {}, null, (path, identity, owner) -> counting(SegmentedLog.open(path, identity, owner, 200_000)),
                Scheduler.SYSTEM);
        var _ = store.recover();
        store.attach(mock(StoreReports.class, call -> call.getMethod().getReturnType() == boolean.class ? true : null));
        log = new DeliveredLog(8, Long.MAX_VALUE, store, null, this, Erasures::new);
        log.nameLog(LOG);
        index = IndexRig.index(log, directory.resolve(StreamIndex.DIRECTORY));
        decide(new EntryWriter(0).genesis(new LogEntry.Genesis(SessionLimits.DEFAULT)).levelMark().levelMark()
                .open(new LogEntry.OpenSession(1, 1, 1_000)).open(new LogEntry.OpenSession(1, 2, 1_000)));
    }

    private LogTable counting(LogTable table) {
        return (LogTable) Proxy.newProxyInstance(LogTable.class.getClassLoader(), new Class<?>[] {LogTable.class},
                (_, method, arguments) -> {
                    try {
                        Object result = method.invoke(table, arguments);
                        if (result instanceof byte[] bytes && Thread.currentThread().equals(reader)) {
                            (method.getName().equals("readPart") ? partialReads : wholeReads).add(bytes.length);
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                });
    }

    @AfterEach
    void close() {
        index.close();
        store.close();
    }

    @Override
    public Selection select(StreamFilter filter) {
        return index.select(filter);
    }

    private void decide(EntryWriter entries) {
        // Memory keeps each instance that was not durable when the last one came.
        assertThatCode(() -> store.flush(Duration.ofSeconds(30))).doesNotThrowAnyException();
        long instance = log.last() + 1;
        Bytes batch = entries.timestamp(1_000 + instance).take();
        log.append(new Delivered(instance, batch, state.apply(instance, batch)));
    }

    private void settle() throws InterruptedException {
        assertThat(store.flush(Duration.ofSeconds(30))).isTrue();
        index.start();
        await().pollInterval(Duration.ofMillis(2)).until(() -> index.lastIndexed() == log.last());
        wholeReads.clear();
        partialReads.clear();
    }

    private static Labels to(String... streams) {
        return new Labels(List.of(streams), Map.of());
    }

    /** Each batch has 100 values of other streams, and some of ann among them. The last ones stay in memory. */
    private void writeAnn(int batches, int... indexes) throws InterruptedException {
        for (int batch = 0; batch < batches + 8; batch++) {
            EntryWriter entries = new EntryWriter(0).beginValues(SESSIONS.getFirst(), numbers[0]);
            for (int i = 0; i < 100; i++, numbers[0]++) {
                int at = i;
                boolean isOfAnn = batch < batches && IntStream.of(indexes).anyMatch(index -> index == at);
                entries.value(to(isOfAnn ? "ann" : "s-" + i)
                        .attachTo(Bytes.ofUtf8("<%d/%d>".formatted(log.last() + 1, i) + "x".repeat(200))));
            }
            decide(entries.endValues());
        }
        settle();
    }

    private static DeliveredLog.ValueConsumer into(List<Value> values) {
        return new DeliveredLog.ValueConsumer() {
            private long stamp;

            @Override
            public void time(long ofInstance) {
                stamp = ofInstance;
            }

            @Override
            public void accept(long instance, int at, SessionId session, long number, Bytes value) {
                values.add(new Value(new LogPosition(instance, at), session, number, stamp, value));
            }

            @Override
            public void acceptLabeled(long instance, int at, SessionId session, long number, LabeledValue value) {
                accept(instance, at, session, number, value.whole());
            }
        };
    }

    /** Returns the pages from a position to an end of the log, without the empty ones. No page may end in an append. */
    private List<List<Value>> pages(Selection selection, LogPosition from, boolean isBackwards, int limit, long bytes) {
        List<List<Value>> pages = new ArrayList<>();
        for (LogPosition next = from; isBackwards ? LogPosition.atStartOf(1).isBefore(next)
                : next.instance() <= log.last();) {
            List<Value> page = new ArrayList<>();
            next = isBackwards ? LogSearch.readBackwards(log, next, limit, bytes, selection, into(page))
                    : log.read(next, limit, bytes, selection, into(page));
            pages.add(page);
            if (next.index() > 0) {
                LabeledValue before = LabeledValue.of(Objects.requireNonNull(log.get(next.instance())).runs().stream()
                        .flatMap(run -> StreamSupport.stream(run.values().spliterator(), false)).toList()
                        .get(next.index() - 1));
                assertThat(before != null && before.hasMore()).as("%s lies in an append", next).isFalse();
            }
        }
        pages.removeIf(List::isEmpty);
        return pages;
    }

    private List<Value> read(boolean isBackwards, int limit, String... names) {
        return pages(log.select(StreamFilter.of(List.of(names))),
                LogPosition.atStartOf(isBackwards ? log.last() + 1 : 2), isBackwards, limit, Long.MAX_VALUE).stream()
                .flatMap(List::stream).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void t22AReaderLoadsOnlyItsOwnValues(boolean isBackwards) throws InterruptedException {
        // The index names 64 instances at a time.
        writeAnn(70, 50);

        for (String[] names : List.of(new String[] {"ann"}, new String[] {"ann", "none"}, new String[] {"an*"})) {
            for (int limit : names[0].equals("ann") ? List.of(1, 1_000) : List.of(1_000)) {
                settle();
                List<Value> values = read(isBackwards, limit, names);

                assertThat(values).hasSize(70);
                assertThat(partialReads).containsExactlyElementsOf(
                        values.stream().map(value -> Integer.BYTES + value.whole.length()).toList());
                // A reader of a prefix first looks whether the prefix is common.
                assertThat(wholeReads).hasSizeLessThanOrEqualTo(names[0].equals("an*") && !isBackwards ? 2 : 0);
            }
        }
    }

    @Test
    void t22NearValuesOfOneBatchShareARead() throws InterruptedException {
        writeAnn(1, 0, 1, 2, 10, 99);

        assertThat(read(false, 1_000, "ann")).hasSize(5);

        assertThat(wholeReads).isEmpty();
        assertThat(partialReads).map(bytes -> bytes / 220).containsExactly(11, 1);
    }

    @Test
    void t22TheValuesOfAnAppendHaveOnePlace() throws InterruptedException {
        // An entry of the index has room for fewer places than this append has values.
        List<AtomicAppend.Value> values = Collections.nCopies(50,
                new AtomicAppend.Value(new Labels(List.of("ann"), Map.of()), Bytes.wrap(new byte[100])));
        decide(new EntryWriter(0).keyedValue(SESSIONS.getFirst(), numbers[0]++, AtomicAppend.STAND_IN_KEY,
                AtomicAppend.of(false, values, List.of(), List.of()).toBytes()));
        writeAnn(0);

        assertThat(read(false, 1_000, "ann")).hasSize(50).extracting(Value::number).containsOnly(1L);

        assertThat(wholeReads).isEmpty();
        assertThat(partialReads).hasSize(1);
    }

    private void flipBitIn(String text) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("store/log"))) {
            for (Path file : files.filter(path -> path.toString().endsWith(".segment")).toList()) {
                byte[] bytes = Files.readAllBytes(file);
                int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
                if (at >= 0) {
                    bytes[at] ^= 1;
                    Files.write(file, bytes);
                    return;
                }
            }
        }
        throw new AssertionError("no segment has " + text);
    }

    @Test
    void damageOfAWantedValueIsAHole() throws Exception {
        writeAnn(3, 50);
        flipBitIn("<3/50>");

        for (boolean isBackwards : List.of(false, true)) {
            assertThatThrownBy(() -> read(isBackwards, 1_000, "ann")).isInstanceOfSatisfying(
                    RecordDamagedException.class, damage -> assertThat(damage.instance()).isEqualTo(3));
        }
        assertThat(StoreDamage.holesOf(store.damage())).isEqualTo(InstanceRanges.of(3, 3));
    }

    /** No erasure can rewrite such a record. */
    @Test
    void e2NoValueIsTakenFromARecordThatIsKnownToBeDamaged() throws Exception {
        writeAnn(3, 50);
        flipBitIn("<3/90>");
        assertThat(read(false, 1_000, "ann")).hasSize(3);

        assertThatThrownBy(() -> log.get(3)).isInstanceOf(RecordDamagedException.class);

        assertThatThrownBy(() -> read(false, 1_000, "ann")).isInstanceOf(RecordDamagedException.class);
    }

    /** The entries of instance 2 get each single bit flipped, the places of another instance, and none. */
    @Test
    void t22AWrongEntryOrOneOfAnEarlierVersionGivesNoWrongValue() throws Exception {
        writeAnn(2, 50, 51);
        List<Value> expected = read(false, 1_000, "ann");
        Bytes ann = Bytes.ofUtf8("ann");
        index.close();
        try (IndexEngine engine = RocksIndexEngine.open(directory.resolve(StreamIndex.DIRECTORY))) {
            byte[] key = IndexTable.entry(1, ann, 2);
            byte[] sound = Objects.requireNonNull(engine.get(key));
            List<byte[]> wrong = new ArrayList<>(List.of(new byte[0], Arrays.copyOf(sound, 12),
                    Objects.requireNonNull(engine.get(IndexTable.entry(1, ann, 3)))));
            // Only a list of streams uses the first four bytes.
            for (int bit = Integer.SIZE; bit < Byte.SIZE * sound.length; bit++) {
                wrong.add(sound.clone());
                wrong.getLast()[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            }
            IndexTable table = new IndexTable(engine);
            StreamFilter filter = StreamFilter.of(List.of("ann"));
            for (byte[] entry : wrong) {
                engine.put(key, entry);
                engine.commit();
                wholeReads.clear();

                Selection selection = selectionOf(filter, table.candidates(filter, 1, log.last() + 1));

                assertThat(pages(selection, LogPosition.atStartOf(1), false, 1_000, Long.MAX_VALUE))
                        .containsExactly(expected);
                assertThat(wholeReads).hasSize(1);
            }
        }
    }

    private static Selection selectionOf(StreamFilter filter, IndexTable.Candidates candidates) {
        return new Selection() {
            @Override
            public boolean matches(@Nullable LabeledValue value) {
                return filter.matches(value);
            }

            @Override
            public long firstFrom(long instance) {
                return candidates.firstFrom(instance);
            }

            @Override
            public ValuePlaces placesIn(long instance) {
                return candidates.placesIn(instance);
            }
        };
    }

    private static String anyStream(Random random) {
        return random.nextInt(10) == 0 ? "hot" : "s-" + random.nextInt(150);
    }

    private static AtomicAppend.Value anyValue(Random random, String usual) {
        Labels labels = new Labels(Stream.generate(() -> random.nextBoolean() ? usual : anyStream(random))
                .limit(random.nextInt(3)).toList(), random.nextBoolean() ? Map.of() : Map.of("type", "moved"));
        byte[] bytes = new byte[random.nextInt(random.nextInt(50) == 0 ? 20_000 : 200)];
        random.nextBytes(bytes);
        return new AtomicAppend.Value(labels, Bytes.wrap(bytes));
    }

    /** Returns a block, a keyed value or an append with the next numbers of a session. Keys repeat. */
    private Bytes anyEntry(Random random) {
        int session = random.nextInt(SESSIONS.size());
        String usual = anyStream(random);
        List<AtomicAppend.Value> values =
                Stream.generate(() -> anyValue(random, usual)).limit(1 + random.nextInt(5)).toList();
        List<Bytes> alone = values.stream().map(value -> value.labels().attachTo(value.bytes())).toList();
        EntryWriter entry = new EntryWriter(0);
        if (random.nextInt(3) == 0) {
            entry.beginValues(SESSIONS.get(session), numbers[session]);
            alone.forEach(entry::value);
            numbers[session] += alone.size();
            return entry.endValues().take();
        }
        return entry.keyedValue(SESSIONS.get(session), numbers[session]++, Bytes.ofUtf8("key " + random.nextInt(3_000)),
                random.nextInt(4) == 0 ? alone.getFirst()
                        : AtomicAppend.of(true, values, List.of(), List.of()).toBytes())
                .take();
    }

    /** Some entries come late, so that their successors are held, and some come twice. */
    private void writeAtRandom(Random random, int batches) throws InterruptedException {
        List<Bytes> late = new ArrayList<>();
        for (int batch = 0; batch < batches || !late.isEmpty(); batch++) {
            EntryWriter entries = new EntryWriter(0);
            late.forEach(entries::encoded);
            late.clear();
            for (int left = batch < batches ? 1 + random.nextInt(25) : 0; left > 0; left--) {
                Bytes entry = anyEntry(random);
                int fate = random.nextInt(40);
                if (fate < 2) {
                    late.add(entry);
                }
                if (fate > 0) {
                    entries.encoded(entry);
                }
            }
            decide(entries);
        }
        settle();
    }

    private void requireAsAScan(Random random) {
        for (int turn = 0; turn < 40; turn++) {
            List<String> names = Stream.generate(() -> anyStream(random) + (random.nextInt(4) == 0 ? "*" : ""))
                    .limit(1 + random.nextInt(3)).toList();
            StreamFilter filter = StreamFilter.of(names);
            boolean isBackwards = random.nextBoolean();
            LogPosition from = random.nextBoolean() ? LogPosition.atStartOf(isBackwards ? log.last() + 1 : 1)
                    : new LogPosition(random.nextLong(1, log.last()), random.nextInt(3));
            int limit = random.nextBoolean() ? 10_000 : 1 + random.nextInt(10);
            long bytes = random.nextInt(4) > 0 ? Long.MAX_VALUE : 1 + random.nextInt(2_000);
            List<LabeledValue> erased = new ArrayList<>();
            Selection scan = value -> value != null && filter.matches(value)
                    && !(value.isErased() && erased.add(value));
            Selection indexed = log.select(filter);

            assertThat(pages(indexed, from, isBackwards, limit, bytes))
                    .as("%s from %s, backwards: %s, %d values, %d bytes", names, from, isBackwards, limit, bytes)
                    .isEqualTo(pages(scan, from, isBackwards, limit, bytes));
            assertThat(indexed.hasOmittedErased()).isEqualTo(!erased.isEmpty());
        }
        assertThat(partialReads).hasSizeGreaterThan(100);
    }

    private void replace(List<Delivered> instances) throws Exception {
        store.rewrite(instances);
        instances.forEach(log::replaceInMemory);
    }

    /** The index is made before an erasure, while its values are only hidden, or after it. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void t22PartsGiveWhatWholeBatchesGiveBeforeDuringAndAfterAnErasure(int seed) throws Exception {
        Random random = new Random(seed);
        writeAtRandom(random, 60);
        requireAsAScan(random);

        EntryWriter erasures = new EntryWriter(0);
        for (int i = 0; i < 30; i++) {
            erasures.erasure(new LogEntry.Erasure(Bytes.ofUtf8(i == 0 ? "hot" : anyStream(random)),
                    new LogPosition(random.nextLong(40, log.last() + 2), 0)));
        }
        decide(erasures);
        indexAnewIf(seed == 1);
        requireAsAScan(random);

        long horizon = log.last();
        ErasurePass pass = new ErasurePass(log.erasures().upTo(horizon), horizon, List.of());
        List<Delivered> rewritten = new ArrayList<>();
        for (long instance = horizon; instance > 0; instance--) {
            rewritten.add(pass.visit(Objects.requireNonNull(log.unmasked(instance))));
        }
        rewritten.removeIf(Objects::isNull);
        replace(rewritten);
        log.erasures().finish(horizon);
        indexAnewIf(seed == 2);
        requireAsAScan(random);
    }

    private void indexAnewIf(boolean isWanted) throws InterruptedException {
        if (isWanted) {
            index.close();
            index = IndexRig.index(log, directory.resolve("another-index"));
        }
        settle();
    }

    @Test
    void t22ThePlacesOfOtherStreamsOutliveAnErasure() throws Exception {
        writeAnn(3, 50);
        decide(new EntryWriter(0).erasure(new LogEntry.Erasure(Bytes.ofUtf8("s-7"), new LogPosition(5, 0))));
        ErasurePass pass = new ErasurePass(log.erasures().upTo(log.last()), log.last(), List.of());
        replace(List.of(Objects.requireNonNull(pass.visit(Objects.requireNonNull(log.unmasked(3))))));
        settle();

        assertThat(read(false, 1_000, "ann")).hasSize(3);

        assertThat(wholeReads).isEmpty();
    }
}
