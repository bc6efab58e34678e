package io.synod.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.system.library.ExampleLoad;
import io.synod.system.members.Release;
import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.Images;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Applications on the host use the clusters of the compose files, by the connection string that those files print. */
@Tag(Tags.CONTAINERS)
@Isolated("building images takes the processors")
class ComposeIT {

    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String REPLICAS = "docker-compose.replicas.yml";

    private final int portOffset = ProcessCluster.freeOffset();

    @TempDir
    private Path directory;

    @BeforeAll
    static void requireCompose() {
        Requirement.DOCKER.orSkip(ComposeIT.class, Images.arePossible() && Commands.exists("docker-compose"));
    }

    @AfterEach
    void remove() {
        if (Files.exists(directory.resolve("docker-compose.yml"))) {
            System.out.println(compose("logs --tail 20"));
            compose("down -v -t 0");
        }
    }

    @Test
    void theExamplesOutlastTheKillOfEachReplica() throws Exception {
        Images.build(List.of("replica", "client"));
        up(Synod.root().resolve(REPLICAS), "latest");

        runExamplesAndKill("replica-0", "replica-1", "replica-2");
    }

    @Test
    void theExamplesOutlastKillsAmongSeparateRoles() throws Exception {
        Images.build(List.of("acceptor", "proposer", "learner", "client"));
        up(Synod.root().resolve("docker-compose.yml"), "latest");
        // A new cluster needs no upgrade, but the command must find the cluster and be let in.
        compose("run --rm -T upgrade");

        runExamplesAndKill("learner-0 proposer-0", "learner-1 acceptor-1");
    }

    @Test
    void theVolumesOfTheLastReleaseKeepTheirValuesAndTheirConnectionString() throws Exception {
        Path release = Release.last(ComposeIT.class).root();
        Images.buildOf(release, "last-release", List.of("replica", "client"));
        Images.build(List.of("replica", "client"));
        up(release.resolve(REPLICAS), "last-release");
        String operator = compose("run --rm -T --entrypoint cat keys /etc/synod/operator/operator.token");
        Await.until("the release takes a value", SOON,
                () -> Commands.run(SOON, List.of("curl", "-fsS", "-H", "Authorization: Bearer " + operator, "-H",
                        "Idempotency-Key: first", "-d", "before",
                        "http://127.0.0.1:" + (8_500 + portOffset) + "/api/values?stream=kept")).exit() == 0);
        String url = compose("run --rm -T url");
        // An operator revokes a token, with an editor that saves the file without its last line break.
        compose("run --rm -T --entrypoint sed keys -i /^operator:/d /etc/synod/http/tokens");
        compose("run --rm -T --entrypoint truncate keys -s -1 /etc/synod/http/tokens");

        up(Synod.root().resolve(REPLICAS), "latest");

        assertThat(compose("run --rm -T url")).isEqualTo(url);
        try (var synod = io.synod.Synod.connect(url)) {
            Log<String> log = synod.log(Codec.TEXT);
            compose("run --rm -T upgrade");
            log.stream("kept").update(_ -> Append.of("after").to("kept"));
            assertThat(log.stream("kept").read().values()).containsExactly("before", "after");
        }
    }

    private void runExamplesAndKill(String... victims) throws Exception {
        try (ExampleLoad load = new ExampleLoad(directory, compose("run --rm -T url"), List.of())) {
            load.awaitProgress();
            for (String services : victims) {
                compose("kill " + services);
                load.awaitProgress();
                start();
            }
            load.requireEachOnce();
        }
    }

    /** Starts a copy of a file, which differs only in the host's ports and in the tag of the images. */
    private void up(Path file, String tag) throws IOException {
        Files.writeString(directory.resolve("docker-compose.yml"),
                Pattern.compile("(?<=127\\.0\\.0\\.1:)\\d+").matcher(Files.readString(file))
                        .replaceAll(port -> String.valueOf(Integer.parseInt(port.group()) + portOffset))
                        .replaceAll("image: synod-\\w+", "$0:" + tag));
        start();
    }

    /** The client-service depends on every member, so Compose starts those members and waits until they live. */
    private void start() {
        compose("up -d --no-build client-0");
    }

    /** Returns only the standard output, as a user's {@code $(...)} does. */
    private String compose(String arguments) {
        Commands.Ended ended = Commands.run(directory, SOON, List.of("sh", "-c",
                "docker-compose -p synod-test-" + portOffset + " " + arguments + " 2> err || { cat err; exit 1; }"));
        assertThat(ended.exit()).as("%s: %s", arguments, ended.output()).isZero();
        return ended.output().strip();
    }
}
