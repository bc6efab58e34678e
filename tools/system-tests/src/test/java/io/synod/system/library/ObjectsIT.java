package io.synod.system.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Codec;
import io.synod.Command;
import io.synod.LogReader;
import io.synod.Replicated;
import io.synod.UnknownOutcomeException;
import io.synod.Version;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.system.support.http.Guarded;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What operators do to replicated objects, in a cluster whose application has only a submitter's token. */
@Timeout(120)
@Tag(Tags.LIBRARY)
class ObjectsIT {

    private static final Duration SOON = Duration.ofSeconds(30);

    interface Job {
        @Command
        int run(boolean isPoison);
    }

    static class InMemory implements Job {
        private int runs;

        @Override
        public int run(boolean isPoison) {
            if (isPoison) {
                throw new OutOfMemoryError("at every copy");
            }
            return ++runs;
        }
    }

    @Version(value = 2, automatic = false)
    static final class Newer extends InMemory {}

    @TempDir
    private static Path directory;

    private static Guarded guarded;
    private static ProcessCluster cluster;

    @BeforeAll
    static void start() {
        guarded = Guarded.make(directory, null);
        cluster = ProcessCluster.up(new Synod(directory, guarded.environment()), "--replicas", "1");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private io.synod.Synod connect() {
        return connectTo(cluster, guarded);
    }

    io.synod.Synod connectTo(ProcessCluster running, Guarded tokens) {
        return io.synod.Synod.connect(running.synod().data().resolve("cluster.properties"),
                Map.of("synod.token-file", tokens.tokenFile("submitter").toString()));
    }

    @Test
    void anotherObjectIsNotListedAsLocks() {
        try (io.synod.Synod application = connect();
                Replicated<Job> job = application.replicate("no-locks", Job.class, new InMemory())) {
            assertThat(job.call().run(false)).isEqualTo(1);
            var _ = job.snapshot();

            assertThat(cluster.synod().run("locks", "no-locks").err())
                    .isEqualToIgnoringNewLines("synod: the object 'no-locks' is not a set of locks");
            assertThat(job.call().run(false)).isEqualTo(2);
        }
    }

    private static Synod.Result objects(String... arguments) {
        return cluster.synod().run(Stream.concat(Stream.of("objects"), Stream.of(arguments)).toArray(String[]::new));
    }

    @Test
    void anObjectIsListedSnapshottedAndDeleted() {
        try (var synod = connect()) {
            Job job = synod.replicate("ann's\u001b job", Job.class, new InMemory()).call();
            assertThat(job.run(false)).isOne();

            assertThat(objects("snapshot", "ann's\u001b job").out()).contains("has a snapshot at instance");
            assertThat(objects().out()).contains("ann's\\x1b job");
            assertThat(objects("delete", "ann's\u001b job").exit()).isEqualTo(2);
            assertThat(objects("delete", "ann's\u001b job", "--yes", "--token-file",
                    guarded.tokenFile("submitter").toString()).err()).contains("403");
            assertThat(job.run(false)).isEqualTo(2);
            objects("delete", "ann's\u001b job", "--yes").requireOk();

            assertThatThrownBy(() -> job.run(false)).hasMessageContaining("deleted");
            assertThat(objects().out()).doesNotContain("ann's");
            assertThat(synod.replicate("ann's\u001b job", Job.class, new InMemory()).call().run(false)).isOne();
        }
    }

    @Test
    void aCommandThatStopsEveryCopyIsSkippedByThePositionThatTheyName() {
        try (var synod = connect()) {
            Job job = synod.replicate("poisoned", Job.class, new InMemory()).call();
            job.run(false);
            assertThatThrownBy(() -> job.run(true)).isInstanceOf(UnknownOutcomeException.class);
            assertThatThrownBy(() -> synod.replicate("poisoned", Job.class, new InMemory()).call().run(false))
                    .hasMessageContaining("OutOfMemoryError");

            objects("skip", "poisoned",
                    synod.stoppedCopies().getLast().replaceAll(".*skip 'poisoned' ([\\d:]+),.*", "$1")).requireOk();

            assertThat(synod.replicate("poisoned", Job.class, new InMemory()).call().run(false)).isEqualTo(2);
        }
    }

    @Test
    void aVersionIsActivatedOnceTheProcessThatPreventsItHasGone() {
        assertThat(objects("activate").exit()).isEqualTo(2);
        try (var synod = connect()) {
            Replicated<Job> older = synod.replicate("versions", Job.class, new InMemory());
            older.call().run(false);
            assertThat(objects("activate", "versions").out()).contains("version 1 of 'versions' was active already");
            Replicated<Job> newer = synod.replicate("versions", Job.class, new Newer());
            assertThat(newer.activeVersion()).isOne();

            Synod.Result prevented = objects("activate", "versions");
            assertThat(prevented.exit()).isNotZero();
            assertThat(prevented.err()).contains("older version", "process " + ProcessHandle.current().pid() + " on ");
            older.close();

            assertThat(objects("activate", "versions").out()).contains("version 2 of 'versions' is active now");
            assertThat(newer.activeVersion()).isEqualTo(2);
        }
    }

    @Test
    void aLogFromBeforeLevel4TakesNewObjectsAfterOneConfirmation(@TempDir Path other) {
        // A build that does not speak level 7 leaves the raise to the operator, so the object begins at level 3.
        Synod commands = new Synod(other, Map.of("SYNOD_JAVA_OPTS",
                "-Dsynod.level-highest=6 -Dpaxos.cluster.forming-level=3 -Dpaxos.learner.retention.bytes=20MB"));
        try (ProcessCluster old = ProcessCluster.up(commands, "--replicas", "1");
                var synod = io.synod.Synod.connect(commands.data().resolve("cluster.properties"))) {
            try (Replicated<Job> kept = synod.replicate("kept", Job.class, new InMemory())) {
                kept.call().run(false);
                var _ = kept.snapshot();
            }
            assertThat(commands.run("objects", "confirm", "--yes").err()).contains("synod upgrade");
            commands.run("upgrade").requireOk();
            while (old.get("replica-0", "/api/values?limit=1").json().path("firstInstance").asLong() == 1) {
                IntStream.range(0, 100).mapToObj(_ -> synod.log(Codec.BYTES).append(new byte[100_000])).toList()
                        .forEach(CompletableFuture::join);
            }
            assertThatThrownBy(() -> synod.replicate("new", Job.class, new InMemory()).call().run(false))
                    .hasMessageContaining("synod objects confirm --yes");
            assertThat(commands.run("objects", "confirm").exit()).isEqualTo(2);

            commands.run("objects", "confirm", "--yes").requireOk();

            assertThat(synod.replicate("new", Job.class, new InMemory()).call().run(false)).isOne();
            assertThat(synod.replicate("kept", Job.class, new InMemory()).call().run(false)).isEqualTo(2);
        }
    }

    @Test
    void aSubmitterStoresNoOtherCheckpoint() {
        int port = cluster.httpPort("replica-0");

        assertThat(guarded.call(port, "PUT", "/api/checkpoints/1?name=books", "submitter").status()).isEqualTo(403);
        assertThat(guarded.call(port, "PUT", "/api/checkpoints/1?name=synod-object/a&name=books", "submitter").status())
                .isEqualTo(403);
        assertThat(guarded.call(port, "PUT", "/api/checkpoints/1?name=synod-object/a", "reader").status())
                .isEqualTo(403);
    }

    @Test
    void readersAndSnapshotsFollowTheMembers(@TempDir Path other) throws InterruptedException {
        try (ProcessCluster moving = ProcessCluster.up(other, "--replicas", "1");
                var synod = io.synod.Synod.connect(moving.synod().data().resolve("cluster.properties"));
                LogReader<String> reader = synod.log(Codec.TEXT).followAll()) {
            Job job = synod.replicate("job", Job.class, new InMemory()).call();
            job.run(false);
            synod.log(Codec.TEXT).append("before").join();
            assertThat(Objects.requireNonNull(reader.poll(SOON)).value()).isEqualTo("before");

            moving.synod().run("members", "add", "replica", "1").requireOk();
            moving.synod().run("members", "remove", "replica", "0").requireOk();

            synod.log(Codec.TEXT).append("after").join();
            assertThat(Objects.requireNonNull(reader.poll(SOON)).value()).isEqualTo("after");
            moving.synod().run("objects", "snapshot", "job").requireOk();
            assertThat(synod.replicate("job", Job.class, new InMemory()).call().run(false)).isEqualTo(2);
        }
    }
}
