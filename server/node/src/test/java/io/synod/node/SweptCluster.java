package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.acceptor.view.AcceptorView;
import io.synod.file.StoreFiles;
import io.synod.learner.output.Delivered;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.repair.Scrubber;
import io.synod.node.learner.storage.FileSearch;
import io.synod.node.learner.storage.OriginsFile;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.ReaderBudget;
import io.synod.node.reading.StreamErasures;
import io.synod.node.reading.ValuePages;
import io.synod.protocol.Bytes;
import io.synod.protocol.NodeType;
import io.synod.protocol.entry.QuotedKey;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.protocol.stream.KeyFindings;
import io.synod.protocol.stream.Labels;
import io.synod.response.DeliveredValue;
import io.synod.submission.outcome.ValueOutcome;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that starts again and again from the files that a kill has left. Its log has events before and after a
 * trim, an erasure, a checkpoint and idempotency keys. One node is the victim, of which a test damages a file.
 *
 * <p>The victim must start, serve nothing wrong, and have the erased value in no file. It must serve everything again
 * but the instances whose only records are damaged, and must not delete what the damage has left of those. If such an
 * instance lies after the newest snapshot, no learner can compute the state after it, so later events must only stay in
 * the victim's files.
 */
final class SweptCluster implements AutoCloseable {

    private static final String CLIENT = "client-0";
    private static final String ERASED = "erased";
    private static final String CHECKPOINT = "books";
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);
    /** The index of keys is asked only for a key that is halfway out of the log's table. */
    private static final int KEYS = 35_000;
    private static final int HEADER_BYTES = 56;
    private static final int HEAD_BYTES = 16;
    private static final int CHUNK_BYTES = 1_024;

    private final Path live;
    private final Path image;
    private final String victim;
    private final InProcessCluster nodes;
    private final List<String> members = new ArrayList<>();
    private final List<String> learners;
    /** The instance of the one event of each stream. */
    private final Map<String, Long> events = new LinkedHashMap<>();
    private final Map<Long, List<Bytes>> log = new TreeMap<>();
    private long snapshot;
    private long trimPoint;
    private @Nullable KeyFindings firstKey;
    private @Nullable AcceptorView acceptor;

    SweptCluster(Path directory, String victim, Map<NodeType, Integer> counts) throws IOException {
        this.live = directory.resolve("live");
        this.image = directory.resolve("image");
        this.victim = victim;
        this.nodes = new InProcessCluster(live, counts, "limits.keys-max=65536");
        new TreeMap<>(counts).forEach((type, count) -> {
            IntStream.range(0, count).forEach(id -> members.add(type + "-" + id));
        });
        this.learners = members.stream().filter(name -> name.matches("(learner|replica).*")).toList();
    }

    /** Writes the log, and returns one of the victim's files for each kind that it has. */
    Map<String, Path> prepare() throws Exception {
        write("old-1", ERASED, "old-2");
        nodes.endSegment(victim);
        writeKeys();
        nodes.endSegment(victim);
        StreamErasures erasures = new StreamErasures(learner());
        var _ = erasures.erase(ERASED, null, null, _ -> {});
        events.remove(ERASED);
        until(() -> erasures.latest().complete());
        write("middle-1", "middle-2");
        for (String name : learners) {
            writeSideFiles(name);
        }
        // A stop writes the files of the indexes.
        restart();
        write("trimmed-1", "trimmed-2");
        nodes.endSegment(victim);
        write("trimmed-3");
        trim();
        write("new-1", "new-2");
        long last = learner().log().last();
        for (long instance = 1; instance <= last; instance++) {
            log.put(instance, valuesOf(Objects.requireNonNull(learner().log().get(instance))));
        }
        until(() -> !findFirstKey().originals().isEmpty());
        firstKey = findFirstKey();
        until(() -> learners.stream().allMatch(name -> nodes.node(name).learner().store().stored() >= last));
        acceptor = learners.size() > 1 ? nodes.acceptor(victim) : null;
        snapshot = learner().store().snapshots().getLast();
        BitFlips.copy(live, image);
        trimPoint = nodes.acceptor(learners.size() > 1 ? victim : "acceptor-0").trimPoint();
        return filesByKind();
    }

    private void restart() {
        nodes.stopAll();
        members.forEach(nodes::start);
        nodes.start(CLIENT);
    }

    private LearnerPart learner() {
        return nodes.node(victim).learner();
    }

    /** No border between two chunks of a record can hide the marker of an event. */
    private static String eventOf(String stream) {
        return markerOf(stream).repeat(250);
    }

    private static String markerOf(String stream) {
        return "the event of " + stream + ".";
    }

    private void write(String... streams) throws InterruptedException {
        for (String stream : streams) {
            CompletableFuture<ValueOutcome> outcome = new CompletableFuture<>();
            nodes.node(CLIENT).client().submissions().submit(
                    List.of(new Labels(List.of(stream), Map.of()).attachTo(Bytes.ofUtf8(eventOf(stream)))), null,
                    (_, _, known) -> outcome.complete(known));
            events.put(stream, ((ValueOutcome.Decided) outcome.join()).instance());
        }
        var _ = learner().calls().readIndexes().await(WAIT_MAX.toMillis());
    }

    private void writeKeys() throws InterruptedException {
        Semaphore decided = new Semaphore(0);
        for (int first = 0; first < KEYS; first += 1_000) {
            List<Bytes> keys = IntStream.range(first, first + 1_000).mapToObj(at -> Bytes.ofUtf8("pay:" + at)).toList();
            nodes.node(CLIENT).client().submissions().submit(keys, keys, (_, count, _) -> decided.release(count));
            decided.acquire(keys.size());
        }
    }

    private void writeSideFiles(String name) throws Exception {
        LearnerPart learner = nodes.node(name).learner();
        long last = learner.calls().readIndexes().await(WAIT_MAX.toMillis()).instance();
        nodes.snapshot(name);
        var _ = learner.calls().checkpoints().put(CHECKPOINT, last, null,
                _ -> new ByteArrayInputStream(eventOf(CHECKPOINT).getBytes(StandardCharsets.UTF_8)));
        Objects.requireNonNull(learner.checkpoints()).delete("former", last);
        // Only a cut would make the learner write this file.
        new OriginsFile(learner.copies().directory()).write(learner.log().logId(), learner.log().origins().toBytes());
        nodes.endSegment(name);
        scrub(learner);
    }

    private static void scrub(LearnerPart learner) {
        Scrubber scrubber = Objects.requireNonNull(learner.repairs().scrubber());
        long pass = scrubber.request();
        eventually("the end of a scrub", () -> scrubber.progress().passes() >= pass);
    }

    private void trim() throws InterruptedException {
        long last = learner().log().last();
        try {
            learner().calls().trims().trim(Long.toString(last), null, _ -> {});
        } catch (ProblemException _) {
            // The request stands until the learners have stored the instances.
        }
        until(() -> members.stream().filter(name -> name.matches("(acceptor|replica).*"))
                .allMatch(name -> nodes.acceptor(name).trimPoint() >= last));
    }

    /** Files are of one kind if their names differ only in numbers, and the newest stands for them. */
    private Map<String, Path> filesByKind() throws IOException {
        Map<String, Path> kinds = new TreeMap<>();
        try (Stream<Path> files = Files.walk(image.resolve(victim))) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                String kind = victim + "/" + image.resolve(victim).relativize(file).toString()
                        .replaceAll("\\d+-\\d+-[0-9a-f]{16}|\\d+", "N");
                if (isSpare(file)) {
                    continue;
                }
                kinds.put(isSegment(file) ? kind + ":" + contentOf(file) : kind,
                        live.resolve(image.relativize(file)));
            }
        }
        return kinds;
    }

    /** An acceptor's segments are small here, and so a spare is never a used one. No start reads its zeros. */
    private static boolean isSpare(Path file) throws IOException {
        return file.toString().matches(".*(\\.wal|segment\\.forming)")
                && Arrays.equals(Files.readAllBytes(file), new byte[(int) Files.size(file)]);
    }

    private static boolean isSegment(Path file) {
        return file.toString().endsWith(".segment");
    }

    /** Names a segment by its last event. */
    private String contentOf(Path file) throws IOException {
        return eventsIn(file).reversed().stream().map(stream -> stream.substring(0, stream.indexOf('-'))).findFirst()
                .orElse("other");
    }

    private List<String> eventsIn(Path file) throws IOException {
        String bytes = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        return events.keySet().stream().filter(stream -> bytes.contains(markerOf(stream))).toList();
    }

    /** Stops all nodes, and gives them the files of the kill again. */
    void reset() throws IOException {
        nodes.stopAll();
        StoreFiles.deleteTree(live);
        BitFlips.copy(image, live);
    }

    /** Starts all nodes, demands what this class describes, and returns the outcome in words. */
    String startAndJudge(Path damaged) throws Exception {
        boolean isAlone = learners.size() == 1;
        Path whole = image.resolve(live.relativize(damaged));
        List<String> atRisk = isAlone ? eventsIn(whole) : List.of();
        NavigableSet<Long> lost = isAlone && isSegment(whole) ? damagedIn(whole, damaged).headSet(trimPoint, true)
                : new TreeSet<>();
        boolean mayLose = !lost.isEmpty();
        long unreplayable = Objects.requireNonNullElse(lost.higher(snapshot), Long.MAX_VALUE);
        List<Long> due = log.keySet().stream().filter(at -> at < unreplayable && !lost.contains(at)).toList();
        List<String> left = eventsIn(damaged);
        members.forEach(nodes::start);
        requireServed(due);
        scrub(learner());
        requireServed(due);
        eventually("the checkpoint", () -> servesCheckpoint() || isAlone && damaged.toString().endsWith(".checkpoint"));
        List<String> unserved = events.keySet().stream().filter(stream -> !serves(instanceOf(stream))).toList();
        String outcome = unserved.isEmpty() ? "serves all events" : "serves all events but " + unserved;
        if (!mayLose) {
            requireIndexes();
            nodes.start(CLIENT);
            nodes.submit(1);
            assertThat(nodes.read(victim).getLast()).isEqualTo(nodes.submitted().getLast());
        }
        if (acceptor != null && rejoinsIfOut(acceptor)) {
            assertThat(damaged).startsWithRaw(live.resolve(victim).resolve("acceptor"));
            outcome += ", and votes after a rejoin";
        }
        nodes.stopAll();
        assertThat(FileSearch.holding(live, markerOf(ERASED))).as("the files with the erased value").isEmpty();
        for (String stream : events.keySet()) {
            if (!atRisk.contains(stream) || !unserved.contains(stream) || left.contains(stream)) {
                assertThat(FileSearch.holding(live.resolve(victim), markerOf(stream))).as("the files with " + stream)
                        .isNotEmpty();
            }
        }
        return outcome;
    }

    /** Returns the instances whose records differ in two versions of a segment, by the layout in the protocol. */
    private static NavigableSet<Long> damagedIn(Path whole, Path damaged) throws IOException {
        ByteBuffer sound = ByteBuffer.wrap(Files.readAllBytes(whole));
        byte[] left = Files.exists(damaged) ? Files.readAllBytes(damaged) : new byte[0];
        NavigableSet<Long> instances = new TreeSet<>();
        for (int at = HEADER_BYTES, end; at < sound.limit() && sound.getLong(at) > 0; at = end) {
            int length = sound.getInt(at + Long.BYTES) & Integer.MAX_VALUE;
            end = at + HEAD_BYTES + length + Integer.BYTES * Math.ceilDiv(length, CHUNK_BYTES);
            if (end > left.length || !Arrays.equals(sound.array(), at, end, left, at, end)) {
                instances.add(sound.getLong(at));
            }
        }
        return instances;
    }

    private long instanceOf(String stream) {
        return Objects.requireNonNull(events.get(stream));
    }

    private void requireServed(Collection<Long> due) {
        eventually("the sound instances", () -> log.keySet().stream().filter(this::serves).toList().containsAll(due));
    }

    /** Returns whether the victim serves an instance, and fails if its values are wrong. */
    private boolean serves(long instance) {
        try {
            Delivered delivered = learner().log().get(instance);
            if (delivered != null) {
                assertThat(valuesOf(delivered)).as("instance " + instance).isEqualTo(log.get(instance));
            }
            return delivered != null;
        } catch (RecordDamagedException | PositionGoneException | ProblemException _) {
            return false;
        }
    }

    private static List<Bytes> valuesOf(Delivered delivered) {
        List<Bytes> values = new ArrayList<>();
        delivered.runs().forEach(run -> run.values().forEach(value -> values.add(Bytes.wrap(value.toByteArray()))));
        return values;
    }

    private boolean servesCheckpoint() throws IOException {
        CheckpointStore store = Objects.requireNonNull(learner().checkpoints());
        var newest = store.newest(CHECKPOINT);
        if (newest != null) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            store.writeTo(newest, bytes);
            assertThat(bytes.toString(StandardCharsets.UTF_8)).isEqualTo(eventOf(CHECKPOINT));
        }
        return newest != null;
    }

    private void requireIndexes() throws InterruptedException {
        var _ = learner().calls().readIndexes().await(WAIT_MAX.toMillis());
        events.keySet().forEach(stream -> requireStream(stream, List.of(eventOf(stream))));
        requireStream(ERASED, List.of());
        eventually("the first key", () -> {
            KeyFindings found = findFirstKey();
            if (found.state() != KeyFindings.State.BEHIND) {
                assertThat(found).isEqualTo(firstKey);
            }
            return found.equals(firstKey);
        });
    }

    private void requireStream(String stream, List<String> expected) {
        ValuePages pages =
                new ValuePages(learner().log(), new LogWatch(learner().log()), learner().calls().readIndexes()::await);
        eventually("the stream " + stream, () -> {
            Map<String, String[]> query =
                    Map.of("stream", new String[] {stream}, "linearizable", new String[] {"false"});
            assertThat(pages.page(query, ReaderBudget.ofService().open("test")).values()).as(stream)
                    .map(DeliveredValue::value).isEqualTo(expected);
            return true;
        });
    }

    private KeyFindings findFirstKey() throws InterruptedException {
        return learner().calls().keys().find(List.of(QuotedKey.digest(Bytes.ofUtf8("pay:0"))));
    }

    /** The victim's acceptor either has all that it had, or is out until an operator does what it says. */
    private boolean rejoinsIfOut(AcceptorView before) throws IOException {
        AcceptorView now = nodes.acceptor(victim);
        if (now.status() == Status.VOTING) {
            assertThat(now.storageId()).isEqualTo(before.storageId());
            assertThat(now.promised().isBelow(before.promised())).isFalse();
            assertThat(now.trimPoint()).isGreaterThanOrEqualTo(before.trimPoint());
            return false;
        }
        nodes.stop(victim);
        StoreFiles.deleteTree(live.resolve(victim).resolve("acceptor/store"));
        nodes.start(victim);
        nodes.rejoin(victim);
        return true;
    }

    /** A refusal may pass, but a wrong answer fails the test at once. */
    private static void eventually(String what, Callable<Boolean> condition) {
        await(what).atMost(WAIT_MAX).pollInSameThread().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(50))
                .ignoreException(ProblemException.class).until(condition);
    }

    @Override
    public void close() {
        nodes.close();
    }
}
