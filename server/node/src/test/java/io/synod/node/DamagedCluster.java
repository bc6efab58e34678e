package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.repair.MissingInstances;
import io.synod.node.learner.repair.Scrubber;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.StreamErasures;
import io.synod.protocol.Bytes;
import io.synod.protocol.NodeType;
import io.synod.protocol.stream.Labels;
import io.synod.retention.Holding;
import io.synod.submission.outcome.ValueOutcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A cluster that keeps everything, with one acceptor and some learners whose files a test damages. */
final class DamagedCluster implements AutoCloseable {

    /** Each value has an instance of its own, so these give a learner a snapshot. */
    static final int VALUES_OF_A_SNAPSHOT = 8_400;
    /** So many values push an event out of memory. */
    private static final int SPACING = 300;

    final InProcessCluster nodes;
    private final Path directory;

    DamagedCluster(Path directory, int learners) throws IOException {
        this.directory = directory;
        this.nodes = new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, learners),
                "proposer.max-values-per-instance=1", "learner.memory-instances=256", "learner.retention.age=unlimited",
                "learner.retention.bytes=unlimited", "learner.retention.instances=unlimited");
    }

    LearnerPart learner(int id) {
        return nodes.node("learner-" + id).learner();
    }

    Holding holding(int id) {
        return learner(id).held().holding();
    }

    Path data(int id) {
        return directory.resolve("learner-" + id).resolve("learner");
    }

    void start(int id, String... pairs) {
        nodes.start("learner-" + id, pairs);
    }

    void stop(int id) {
        nodes.stop("learner-" + id);
    }

    /** Stops a learner that has all values. */
    void settle(int id) throws InterruptedException {
        var _ = learner(id).calls().readIndexes().await(60_000);
        stop(id);
    }

    void snapshot(int id) throws InterruptedException {
        nodes.snapshot("learner-" + id);
    }

    void endSegment(int id) throws InterruptedException {
        nodes.endSegment("learner-" + id);
    }

    /** Waits until a learner has deleted its remnants. */
    void awaitNoRemnant(int id) {
        until(() -> StoreCopies.remnantsIn(data(id)).isEmpty());
    }

    List<String> read(int id) throws InterruptedException {
        return nodes.read("learner-" + id);
    }

    static String eventOf(String stream) {
        return "the event of " + stream;
    }

    /** Writes one event to each stream, with plain values after each. */
    void write(String... streams) {
        for (String stream : streams) {
            CompletableFuture<ValueOutcome> outcome = new CompletableFuture<>();
            nodes.node("client-0").client().submissions().submit(
                    List.of(new Labels(List.of(stream), Map.of()).attachTo(Bytes.ofUtf8(eventOf(stream)))), null,
                    (_, _, known) -> outcome.complete(known));
            assertThat(outcome.join()).isInstanceOf(ValueOutcome.Decided.class);
            nodes.submit(SPACING);
        }
    }

    /** Has the acceptor drop all instances, so that only learners have them. */
    void trim() throws InterruptedException {
        long last = learner(0).calls().readIndexes().await(60_000).instance();
        try {
            learner(0).calls().trims().trim(Long.toString(last), null, _ -> {});
        } catch (ProblemException _) {
            // The request stands until the learners have stored the instances.
        }
        until(() -> nodes.acceptor("acceptor-0").trimPoint() >= last);
    }

    /** Erases a stream, and waits until all members have confirmed that. */
    void erase(String stream) throws InterruptedException {
        StreamErasures erasures = new StreamErasures(learner(0));
        var _ = erasures.erase(stream, null, null, _ -> {});
        until(() -> erasures.latest().complete());
    }

    /** Returns the files of a learner that have a text. */
    List<Path> filesWith(int id, String text) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(data(id))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    /** Flips a bit right after the event of a stream at a stopped learner. The event's bytes stay in the file. */
    void flip(int id, String stream) throws IOException {
        Path file = filesWith(id, eventOf(stream)).getFirst();
        byte[] bytes = Files.readAllBytes(file);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(eventOf(stream)) + eventOf(stream).length()] ^= 1;
        Files.write(file, bytes);
    }

    Scrubber scrubber(int id) {
        return Objects.requireNonNull(learner(id).repairs().scrubber());
    }

    void scrub(int id) {
        Scrubber scrubber = scrubber(id);
        long awaited = scrubber.request();
        until(() -> scrubber.progress().passes() >= awaited);
    }

    MissingInstances healing(int id) {
        return Objects.requireNonNull(learner(id).repairs().instances());
    }

    /** Waits until a learner has got instances back, and lacks none. */
    void awaitHealed(int id) {
        until(() -> healing(id).repairedInstances() > 0 && holding(id).first() == 1 && holding(id).holes().isEmpty());
    }

    @Override
    public void close() {
        nodes.close();
    }
}
