package io.synod.system.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Append;
import io.synod.Codec;
import io.synod.embedded.EmbeddedSynod;
import io.synod.system.support.Commands;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A lone member cannot be spared, so a member of the last release replaces it, as in {@code docs/operate/upgrading.md}.
 * {@link LastReleaseIT} takes a larger cluster back.
 */
@Tag(Tags.MEMBERS)
class GoingBackIT {

    /** Opens a single node in a directory, appends a value, and prints the stream. */
    private static final String SINGLE_NODE = """
            import io.synod.*;

            public class Application {
                public static void main(String[] args) {
                    var node = io.synod.embedded.EmbeddedSynod.single().directory(java.nio.file.Path.of(args[0]));
                    try (var synod = node.start()) {
                        synod.log(Codec.TEXT).append(Append.of("former").to("kept")).join();
                        System.out.println(synod.log(Codec.TEXT).stream("kept").read().values());
                    }
                }
            }
            """;

    @TempDir
    private Path directory;

    @Test
    void aReplicaOfTheReleaseReplacesALoneReplica() throws IOException {
        Map<String, String> environment =
                Map.of("SYNOD_DATA", directory.resolve("data").toString(), "SYNOD_JAVA_OPTS", Synod.QUICK_START);
        Synod released = Synod.asShipped(Release.last(getClass()).script(),
                Files.createDirectory(directory.resolve("old")), environment);
        Synod present = Synod.asShipped(directory, environment);
        // This version would form a new log at a level that the release does not speak.
        try (ProcessCluster _ = ProcessCluster.up(released, "--replicas", "1")) {
            present.run("restart", "replica-0").requireOk();
            assertThat(directory.resolve("data/store/replica-0-learner/store/engine")).doesNotExist();
            present.run("submit", "--stream", "kept", "present").requireOk();

            released.run("members", "replace", "replica", "0").requireOk();

            released.run("submit", "--stream", "kept", "former").requireOk();
            assertThat(released.run("tail", "--from", "earliest", "--stream", "kept").requireOk().out())
                    .hasLineCount(2).containsSubsequence("present", "former");
            assertThat(directory.resolve("data/store/replica-1-learner/store/engine")).isDirectory();
        }
    }

    @Test
    void theReleaseRefusesAnEmbeddedSingleNodeThatWasConverted() throws IOException {
        Release release = Release.last(getClass());
        assertThat(runSingleNode(release, "data").output()).contains("[former]");
        try (var synod = EmbeddedSynod.open(directory.resolve("data"))) {
            synod.log(Codec.TEXT).append(Append.of("present").to("kept")).join();
        }

        assertThat(runSingleNode(release, "data").output()).contains("its format is 3");

        try (var synod = EmbeddedSynod.open(directory.resolve("data"))) {
            assertThat(synod.log(Codec.TEXT).stream("kept").read().values()).containsExactly("former", "present");
        }
    }

    private Commands.Ended runSingleNode(Release release, String data) throws IOException {
        List<String> command = new ArrayList<>(Synod.quickJava());
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp", release.libraries() + "/*",
                Files.writeString(directory.resolve("Application.java"), SINGLE_NODE).toString()));
        command.add(data);
        return Commands.run(directory, Duration.ofSeconds(90), command);
    }
}
