package io.synod.system.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.file.StoreFiles;
import io.synod.protocol.NodeType;
import io.synod.system.members.Release;
import io.synod.system.support.FreePorts;
import io.synod.system.support.Http;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the applications in {@code tools/system-tests/samples} on Java 21, each among the libraries that Maven has
 * chosen for it. The class {@code sample.Main} of each takes a directory and an address. It runs a member there, adds
 * 500 to a replicated total, prints {@code total N}, and closes the member when its input ends.
 *
 * <p>A new sample needs a row below, and an entry in the profile {@code long} of the root POM and of this module's POM.
 */
@Tag(Tags.LIBRARY)
class SamplesIT {

    private static final String MAIN = "sample.Main";

    @TempDir
    private Path directory;

    /** The jar in each row is what makes the sample differ from a plain application. */
    @ParameterizedTest
    @CsvSource({
            "boot-3.5, jackson-annotations-2.19.4.jar",
            "kafka-streams, rocksdbjni-7.9.2.jar",
            "kotlin, kotlin-stdlib-2.4.21.jar",
            "module-path, synod-embedded-*.jar",
    })
    void aSampleWritesRestartsAndReads(String sample, String jar) throws Exception {
        Path target = target(sample);
        assertThat(target.resolve("lib")).isDirectoryContaining("glob:**/" + jar);
        Path classes = target.resolve("classes");
        String path = classes + File.pathSeparator + target.resolve("lib");
        List<String> launch = Files.exists(classes.resolve("module-info.class"))
                ? List.of("--module-path", path, "--module", "sample/" + MAIN)
                : List.of("--class-path", path + "/*", MAIN);

        run(launch, 500);
        run(launch, 1000);
    }

    /** RocksDB reads the release's store for its conversion, and keeps the index of streams from then on. */
    @Test
    void otherVersionsOfRocksDbConvertAStoreAndShareItsIndex() throws Exception {
        Path own = jars().stream().filter(SamplesIT::isEngine).findAny().orElseThrow();
        Path released = Release.last(getClass()).root().resolve("examples/ledger/target/lib");
        int total = 500;
        run(launchOn(own, StoreFiles.list(released)), total);
        for (Path engine : List.of(otherEngine("7.9.2"), own, otherEngine("9.7.3"))) {
            total += 500;
            run(launchOn(engine, jars()), total);
        }
    }

    private static Path target(String sample) {
        Path target = Synod.root().resolve("tools/system-tests/samples").resolve(sample).resolve("target");
        assertThat(target).as("the sample %s, which -Plong builds", sample).isDirectory();
        return target;
    }

    private static List<Path> jars() throws IOException {
        try (Stream<Path> jars = Files.list(target("module-path").resolve("lib"))) {
            return jars.toList();
        }
    }

    private static boolean isEngine(Path jar) {
        return jar.getFileName().toString().startsWith("rocksdbjni");
    }

    private static Path otherEngine(String version) {
        return target("module-path").resolve("other-engines/rocksdbjni-" + version + ".jar");
    }

    private static List<String> launchOn(Path engine, List<Path> libraries) {
        Stream<Path> path = Stream.concat(Stream.of(target("module-path").resolve("classes"), engine),
                libraries.stream().filter(jar -> !isEngine(jar)));
        return List.of("--class-path", path.map(Path::toString).collect(Collectors.joining(File.pathSeparator)), MAIN);
    }

    private Program start(List<String> launch, int port) throws IOException {
        List<String> command = new ArrayList<>(List.of(Program.java21(getClass()), "-XX:TieredStopAtLevel=1"));
        command.addAll(launch);
        command.addAll(List.of("data", "127.0.0.1:" + port));
        return new Program(directory, command);
    }

    /** Runs a sample once, and makes calls that write and read JSON at its HTTP port. */
    private void run(List<String> launch, int total) throws Exception {
        int port = FreePorts.ofMember();
        try (Program sample = start(launch, port); HttpClient http = HttpClient.newHttpClient()) {
            assertThat(sample.awaitLine("total ")).isEqualTo(Integer.toString(total));
            assertThat(Http.call(http, request(port, "/actuator/paxos").build()).requireStatus(200).json()
                    .at("/roles/acceptor/status").asString()).isEqualTo("VOTING");
            assertThat(Http.call(http, request(port, "/api/values").build()).requireStatus(200).json().path("values"))
                    .isNotEmpty();
            assertThat(Http.call(http, request(port, "/actuator/trim")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"instance\":[]}")).build()).requireStatus(400).text())
                    .contains("instance must be a text or a number");
            assertThat(sample.end(0)).doesNotContain("Exception", "damaged");
        }
    }

    private static HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + (port + NodeType.HTTP_ABOVE_UDP) + path));
    }
}
