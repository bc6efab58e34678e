package io.synod.system.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.synod.Codec;
import io.synod.Entry;
import io.synod.LogGoneException;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.Replicated;
import io.synod.system.support.Await;
import io.synod.system.support.Counter;
import io.synod.system.support.Feed;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The library where learner 0 has dropped the beginning of the log, and learner 1 has all of it. */
@Timeout(120)
@Tag(Tags.LIBRARY)
class LibraryRetentionIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    /** Several, since a copy begins at a learner that it draws. */
    private static final List<String> NAMES = IntStream.range(0, 10).mapToObj(i -> "early-" + i).toList();

    @TempDir
    private static Path directory;
    private static ProcessCluster cluster;
    private static Position beginning;

    @BeforeAll
    static void start() throws IOException {
        cluster = ProcessCluster.up(new Synod(directory, Map.of("PAXOS_PROPOSER_MAXVALUESPERINSTANCE", "1")),
                "--acceptors", "1", "--learners", "2");
        try (var synod = connect()) {
            beginning = synod.log(Codec.TEXT).append("first").join();
            counter(synod, "ann's count").call().increment();
            NAMES.forEach(name -> counter(synod, name).call().increment());
            for (String learner : List.of("learner-0", "learner-1")) {
                Await.until(learner + " has the commands", SOON, () -> cluster.valuesDelivered(learner) > NAMES.size());
            }
        }
        cluster.kill("learner-0", "learner-1");
        deleteCheckpoints();
        new Synod(directory, Map.of("PAXOS_LEARNER_LOCALBYTESMAX", "1MB")).run("start", "learner", "1").requireOk();
        cluster.synod().run("start", "learner", "2").requireOk();
        Feed feed = Feed.start(cluster.synod(), "-o", "256");
        Await.until("learner-0 drops the beginning", SOON, () -> {
            feed.write(1_000);
            return cluster.get("learner-0", "/api/values?from=" + beginning.instance()).status() == 410;
        });
        feed.end().requireOk();
    }

    private static void deleteCheckpoints() throws IOException {
        try (Stream<Path> files = Files.walk(cluster.synod().data())) {
            for (Path file : files.filter(file -> file.toString().endsWith(".checkpoint")).toList()) {
                Files.delete(file);
            }
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static io.synod.Synod connect() {
        return io.synod.Synod.connect(cluster.synod().data().resolve("cluster.properties"));
    }

    private static io.synod.Synod connectWithoutLearner1() throws IOException {
        Path file = cluster.synod().data().resolve("cluster.properties");
        return io.synod.Synod.connect(Files.writeString(file.resolveSibling("one-learner.properties"),
                Files.readString(file).replace(",127.0.0.1:" + cluster.udpPort("learner-1"), "")));
    }

    private static Replicated<Counter> counter(io.synod.Synod synod, String name) {
        return synod.replicate(name, Counter.class, new Counter.InMemory());
    }

    @Test
    void aCopyWithoutASnapshotMissesNoCommand() {
        try (var synod = connect()) {
            assertThat(NAMES.stream().map(name -> counter(synod, name).read().count()).toList()).containsOnly(1L);
        }
    }

    @Test
    void aReaderWaitsForTheLearnerThatHasItsPosition() throws Exception {
        try (var synod = connect(); LogReader<String> reader = synod.log(Codec.TEXT).follow(beginning)) {
            cluster.kill("learner-1");
            try {
                assertThat(reader.poll(Duration.ofSeconds(2))).isNull();
            } finally {
                cluster.synod().run("start", "learner", "2").requireOk();
            }
            assertThat(reader.poll(SOON)).isEqualTo(new Entry<>(beginning, "first"));
        }
    }

    @Test
    void theCommandsBeginWhereTheClustersLogBegins() {
        Synod.Result tail = cluster.synod().run("tail", "--limit", "1").requireOk();
        assertThat(tail.out()).contains("first");
        assertThat(tail.err()).doesNotContain("may be missing");
        assertThat(cluster.synod().run("consumers", "set", "rebuilt", "earliest").requireOk().out())
                .contains("reads on at " + beginning.instance() + ":0");
        cluster.synod().run("consumers", "delete", "rebuilt").requireOk();
    }

    @Test
    void aReaderIsToldOfWhatNoLearnerHas() throws IOException {
        try (var synod = connectWithoutLearner1(); LogReader<String> reader = synod.log(Codec.TEXT).follow(beginning)) {
            assertThatThrownBy(() -> reader.poll(Duration.ofSeconds(15))).isInstanceOf(LogGoneException.class);
        }
    }

    @Test
    void aNewObjectBeginsInALogWithoutABeginning() throws IOException {
        try (var synod = connectWithoutLearner1()) {
            assertThat(counter(synod, "late").call().increment()).isEqualTo(1);
            assertThat(counter(synod, "late").call().increment()).isEqualTo(2);
        }
    }

    @Test
    void anObjectWhoseStateIsLostBeginsAnewOnlyByTheCallThatItsErrorNames() throws Exception {
        try (var synod = connectWithoutLearner1()) {
            String error = catchThrowable(() -> counter(synod, "ann's count").read().count()).toString();
            assertThat(error).contains("there is no snapshot of 'ann's count'", "echo ");

            Process call = new ProcessBuilder("sh", "-c", error.substring(error.indexOf("echo "))).start();
            assertThat(call.waitFor()).as(error).isZero();

            assertThat(counter(synod, "ann's count").call().increment()).isEqualTo(1);
            assertThat(counter(synod, "ann's count").call().increment()).isEqualTo(2);
        }
    }
}
