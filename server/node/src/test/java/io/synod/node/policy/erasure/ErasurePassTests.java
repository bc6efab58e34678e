package io.synod.node.policy.erasure;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.ValueRun;
import io.synod.learner.state.BufferedValues;
import io.synod.learner.state.LogState;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Erases in random logs with duplicates, gaps, keys and failed appends, and replays those logs. */
class ErasurePassTests {

    private static final LogId LOG = new LogId(7);
    private static final SessionId SESSION = new SessionId(1, 3);
    private static final Pattern MARKER = Pattern.compile("<[ab]+\\d+>");
    private static final List<List<String>> STREAMS = List.of(List.of("a"), List.of("b"), List.of("b", "a"));

    private final List<Delivered> log = new ArrayList<>();
    private final List<LearnerSnapshot> snapshots = new ArrayList<>();
    private LogState state = LogState.empty();
    private int markers;

    private void decide(Bytes batch) {
        long instance = log.size() + 1L;
        log.add(new Delivered(instance, batch, state.apply(instance, batch)));
        snapshots.add(state.snapshot(LOG));
    }

    private void begin() {
        log.clear();
        snapshots.clear();
        state = LogState.empty();
        decide(new EntryWriter(0).genesis(new LogEntry.Genesis(SessionLimits.DEFAULT)).levelMark().levelMark()
                .open(new LogEntry.OpenSession(1, 2, 100)).take());
    }

    /** The marker names the value's streams, and is both in its bytes and in a header. */
    private AtomicAppend.Value value(Random random) {
        List<String> streams = STREAMS.get(random.nextInt(STREAMS.size()));
        String marker = "<" + String.join("", streams) + markers++ + ">";
        return new AtomicAppend.Value(new Labels(streams, Map.of("h", marker)), Bytes.ofUtf8(marker));
    }

    private Bytes entry(long number, Random random) {
        AtomicAppend.Value value = value(random);
        Bytes labeled = value.labels().attachTo(value.bytes());
        Bytes key = Bytes.ofUtf8("k" + random.nextInt(20));
        EntryWriter writer = new EntryWriter(0);
        return (switch (random.nextInt(3)) {
            case 0 -> writer.beginValues(SESSION, number).value(labeled).endValues();
            case 1 -> writer.keyedValue(SESSION, number, key, labeled);
            default -> writer.keyedValue(SESSION, number, key,
                    AtomicAppend.of(random.nextBoolean(), List.of(value, value(random)), List.of(),
                            List.of(new AtomicAppend.Condition("a", new LogPosition(1 + random.nextInt(30), 0))))
                            .toBytes());
        }).take();
    }

    private void decideAtRandom(Random random) {
        List<Bytes> entries = new ArrayList<>(IntStream.rangeClosed(1, 30).mapToObj(n -> entry(n, random)).toList());
        for (int i = 0; i < 8; i++) {
            entries.add(random.nextInt(entries.size()), entries.get(random.nextInt(entries.size())));
            int at = random.nextInt(entries.size() - 4);
            Collections.swap(entries, at, at + 1 + random.nextInt(4));
        }
        for (int at = 0; at < entries.size(); at += 2) {
            decide(new EntryWriter(0).encoded(entries.get(at)).encoded(entries.get(at + 1)).timestamp(at + 1).take());
        }
    }

    private static Erasures erasure(String stream, LogPosition before, long instance) {
        Erasures erasures = new Erasures(new HashMap<>());
        erasures.add(instance, new EntryWriter(0).erasure(new LogEntry.Erasure(Bytes.ofUtf8(stream), before)).take());
        return erasures;
    }

    private void pass(Erasures erasures, int horizon) {
        ErasurePass pass = new ErasurePass(erasures, horizon, LogState.of(snapshots.get(horizon - 1)).bufferedValues());
        for (int i = horizon - 1; i >= 0; i--) {
            log.set(i, Objects.requireNonNullElse(pass.visit(log.get(i)), log.get(i)));
        }
        for (int i = 0; i < horizon; i++) {
            snapshots.set(i, Objects.requireNonNullElse(pass.visit(snapshots.get(i)), snapshots.get(i)));
        }
    }

    private static Map<LogPosition, String> read(List<Delivered> instances) {
        Map<LogPosition, String> values = new TreeMap<>();
        for (Delivered delivered : instances) {
            for (ValueRun run : delivered.runs()) {
                LabeledValue value = Objects.requireNonNull(LabeledValue.of(run.values().iterator().next()));
                values.put(new LogPosition(delivered.instance(), run.firstIndex()),
                        value.labels() + " " + value.hasMore() + (value.isErased() ? " erased" : "")
                                + value.value().utf8());
            }
        }
        return values;
    }

    private static void erase(Map<LogPosition, String> values, String stream, LogPosition before) {
        values.replaceAll((position, text) -> position.isBefore(before) && text.matches(".*<[ab]*" + stream + ".*")
                ? text.replaceAll("h=<\\w+>", "").replaceAll("<\\w+>", " erased")
                : text);
    }

    private static Set<String> markersIn(Bytes bytes) {
        return new TreeSet<>(MARKER.matcher(new String(bytes.toByteArray(), ISO_8859_1)).results()
                .map(MatchResult::group).toList());
    }

    private Set<String> storedMarkers() {
        Set<String> found = new TreeSet<>();
        for (Delivered delivered : log) {
            found.addAll(markersIn(delivered.batch()));
            delivered.runs().forEach(run -> found.addAll(markersIn(run.body())));
        }
        snapshots.forEach(snapshot -> found.addAll(markersIn(snapshot.state())));
        return found;
    }

    private void assertReplays(Map<LogPosition, String> expected, LearnerSnapshot end) {
        for (int from = 0; from < log.size(); from++) {
            LogState replay = from == 0 ? LogState.empty() : LogState.of(snapshots.get(from - 1));
            List<Delivered> again = new ArrayList<>(log.subList(0, from));
            for (Delivered stored : log.subList(from, log.size())) {
                again.add(new Delivered(stored.instance(), stored.batch(),
                        replay.apply(stored.instance(), stored.batch())));
            }
            assertThat(read(again)).isEqualTo(expected);
            assertThat(replay.snapshot(LOG)).isEqualTo(end);
        }
    }

    @Test
    @Tag("slow")
    void e3OnlyTheCopiesOfValuesThatStayAreLeftAndAReplayGivesTheSameState() {
        int erasedWhileBuffered = 0;
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            begin();
            decideAtRandom(random);
            Map<LogPosition, String> expected = read(log);
            LearnerSnapshot end = snapshots.getLast();
            for (String stream : List.of("a", "b", "a")) {
                LogPosition before = new LogPosition(1 + random.nextInt(log.size()), random.nextInt(4));
                Erasures erasures = erasure(stream, before, log.size() + 1L);
                erase(expected, stream, before);
                assertThat(read(log.stream().map(erasures::mask).toList())).as("seed %d", seed).isEqualTo(expected);
                pass(erasures, log.size());
                assertThat(read(log)).as("seed %d", seed).isEqualTo(expected);
                assertReplays(expected, end);
            }
            assertThat(storedMarkers()).as("seed %d", seed).isEqualTo(markersIn(Bytes.ofUtf8(expected.toString())));
            erasedWhileBuffered += snapshots.stream().anyMatch(BufferedValues::areErasedIn) ? 1 : 0;
        }
        assertThat(erasedWhileBuffered).isGreaterThan(50);
    }

    @Test
    void e3ALostInstanceThatReturnsGetsItsEarlierCopiesBack() {
        int putBack = 0;
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            begin();
            decideAtRandom(random);
            Map<LogPosition, String> expected = read(log);
            LearnerSnapshot end = snapshots.getLast();
            int lost = 1 + random.nextInt(log.size() - 1);
            LogPosition before = new LogPosition(1 + random.nextInt(lost + 1), 0);
            Erasures erasures = erasure("a", before, log.size() + 1L);
            erase(expected, "a", before);
            ErasurePass blind = new ErasurePass(erasures, log.size(), LogState.of(end).bufferedValues());
            for (int i = log.size() - 1; i >= 0; i--) {
                log.set(i, i == lost ? erasures.mask(log.get(i))
                        : Objects.requireNonNullElse(blind.visit(log.get(i)), log.get(i)));
            }
            snapshots.replaceAll(snapshot -> Objects.requireNonNullElse(blind.visit(snapshot), snapshot));

            WaitedCopies copies = new WaitedCopies();
            copies.add(log.get(lost));
            for (int i = lost - 1; !copies.isEmpty(); i--) {
                snapshots.set(i, Objects.requireNonNullElse(copies.visit(snapshots.get(i)), snapshots.get(i)));
                Delivered whole = copies.visit(log.get(i));
                putBack += whole == null ? 0 : 1;
                log.set(i, Objects.requireNonNullElse(whole, log.get(i)));
            }
            assertReplays(expected, end);
        }
        assertThat(putBack).isGreaterThan(10);
    }

    @Test
    void e2AnErasureSparesWhatIsDeliveredAfterItAlsoIfThatWasDecidedBefore() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            begin();
            decideAtRandom(random);
            Map<LogPosition, String> expected = read(log);
            LearnerSnapshot end = snapshots.getLast();
            int horizon = 1 + random.nextInt(log.size() - 1);
            pass(erasure("a", new LogPosition(1_000, 0), horizon + 1L), horizon);
            erase(expected, "a", new LogPosition(horizon + 1L, 0));
            assertReplays(expected, end);
        }
    }

    @Test
    void e4ARewrittenBatchKeepsItsChecksumAndItsTime() {
        begin();
        decideAtRandom(new Random(1));
        Bytes decided = log.get(1).batch();
        Bytes rewritten = Objects.requireNonNull(RewrittenBatch.erase(decided, _ -> true));
        assertThat(RewrittenBatch.checksumOf(rewritten)).isEqualTo(decided.checksum());
        assertThat(RewrittenBatch.entriesOf(rewritten).length()).isEqualTo(decided.length());
        assertThat(LogEntry.Timestamp.of(rewritten)).isEqualTo(1);
        assertThat(RewrittenBatch.erase(rewritten, _ -> true)).isNull();
    }

    @Test
    void theLastErasureIsInSnapshots() {
        begin();
        decide(new EntryWriter(0).erasure(new LogEntry.Erasure(Bytes.ofUtf8("a"), new LogPosition(1, 0))).take());
        decide(Bytes.EMPTY);
        assertThat(LogState.of(snapshots.getFirst()).lastErasure()).isZero();
        assertThat(LogState.of(snapshots.getLast()).lastErasure()).isEqualTo(2);
    }

    @Test
    void aPassRefusesToGoUpwards() {
        begin();
        decide(Bytes.EMPTY);
        ErasurePass pass = new ErasurePass(erasure("a", new LogPosition(2, 0), 2), 2, List.of());
        assertThat(pass.visit(log.getFirst())).isNull();
        assertThatThrownBy(() -> pass.visit(log.getLast())).hasMessage("instance 2 is not below 1");
    }
}
