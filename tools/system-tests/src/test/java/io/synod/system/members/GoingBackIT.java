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
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A lone acceptor cannot rejoin, so its log goes back to the last release by a backup, as in
 * {@code docs/operate/upgrading.md}. {@link LastReleaseIT} takes a cluster back.
 */
@Tag(Tags.MEMBERS)
class GoingBackIT {

    /** Opens a single node with the properties that follow its directory, appends a value, and prints the stream. */
    private static final String SINGLE_NODE = """
            import io.synod.*;

            public class Application {
                public static void main(String[] args) {
                    var node = io.synod.embedded.EmbeddedSynod.single().directory(java.nio.file.Path.of(args[0]));
                    for (int i = 1; i < args.length; i += 2) {
                        node.property(args[i], args[i + 1]);
                    }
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
    void theReleaseRestoresTheBackupOfALoneReplica() throws IOException {
        Synod released = Synod.asShipped(Release.last(getClass()).script(),
                Files.createDirectory(directory.resolve("old")), Map.of("SYNOD_JAVA_OPTS", Synod.QUICK_START));
        String backup = directory.resolve("backup").toString();
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "1")) {
            cluster.synod().run("submit", "--stream", "kept", "present").requireOk();
            cluster.synod().run("backup", backup).requireOk();
        }
        try {
            released.run("restore", backup, "--data", "restored", "--port-offset",
                    String.valueOf(ProcessCluster.freeOffset())).requireOk();
            released.run("submit", "--data", "restored", "--stream", "kept", "former").requireOk();

            assertThat(released.run("tail", "--data", "restored", "--from", "earliest", "--stream", "kept").requireOk()
                    .out()).hasLineCount(2).containsSubsequence("present", "former");
        } finally {
            released.run("stop", "--data", "restored");
        }
    }

    @Test
    void anEmbeddedSingleNodeOpensAPortForItsBackup() throws IOException {
        Release release = Release.last(getClass());
        assertThat(runSingleNode(release, "data").output()).contains("[former]");
        String address = "127.0.0.1:" + (7_500 + ProcessCluster.freeOffset());
        Files.writeString(directory.resolve("cluster.properties"), "paxos.cluster.replicas=" + address);
        try (var synod = EmbeddedSynod.open(directory.resolve("data"))) {
            synod.log(Codec.TEXT).append(Append.of("present").to("kept")).join();
        }
        assertThat(runSingleNode(release, "data").output()).contains("its format is 3");

        try (var _ = EmbeddedSynod.member(0, address).directory(directory.resolve("data")).start()) {
            new Synod(directory).run("backup", "--cluster", "cluster.properties", "backup").requireOk();
        }
        Path learner = Files.move(directory.resolve("backup/learner"),
                Files.createDirectory(directory.resolve("restored")).resolve("learner"));
        Properties backup = new Properties();
        try (Reader in = Files.newBufferedReader(learner.resolve("backup.properties"))) {
            backup.load(in);
        }

        assertThat(runSingleNode(release, "restored", "paxos.cluster.continues",
                backup.getProperty("continues"), "paxos.cluster.forming-level", "7").output())
                .contains("[former, present, former]");
    }

    private Commands.Ended runSingleNode(Release release, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(Synod.quickJava());
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp", release.libraries() + "/*",
                Files.writeString(directory.resolve("Application.java"), SINGLE_NODE).toString()));
        command.addAll(List.of(arguments));
        return Commands.run(directory, Duration.ofSeconds(90), command);
    }
}
