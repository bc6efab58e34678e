package io.synod.cli.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.SynodCommand;
import io.synod.cli.remote.StubMember;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.RetentionLimits;
import io.synod.cluster.key.KeyFile;
import io.synod.cluster.property.PaxosProperties;
import io.synod.file.StoreFiles;
import io.synod.protocol.LogId;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class InitCommandTests {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private Path site() {
        return directory.resolve("orders");
    }

    private int init(String... arguments) {
        CommandLine commandLine = SynodCommand.commandLine();
        commandLine.setOut(new PrintWriter(out, true));
        commandLine.setErr(new PrintWriter(err, true));
        return commandLine
                .execute(Stream.concat(Stream.of("init", site().toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private List<String> replicas(String folder) {
        return ClusterFile.read(site().resolve(folder).resolve("cluster.yml")).values().get(PaxosProperties.REPLICAS);
    }

    @Test
    void eachHostGetsWhatItNeedsAndNotTheOperatorsToken() throws IOException {
        assertThat(init("a.example", "b.example:7000", "fd00::3")).isZero();

        assertThat(replicas("")).containsExactly("a.example:7500", "b.example:7000", "[fd00::3]:7502")
                .isEqualTo(replicas("fd00__3"));
        assertThat(site().resolve("b.example").toFile().list()).containsExactlyInAnyOrder("cluster.yml", "replica.yml",
                "replica-1.yml", "cluster.keys", "tokens", "cluster.token", "install");
        assertThat(site().resolve("b.example/cluster.yml")).content().contains("server.port: '8000'");
        assertThat(site().resolve("b.example/install")).content().contains("enable --now synod@replica-1\n");
        assertThat(Objects.requireNonNull(ClusterFile.read(site().resolve("cluster.yml")).keys()).ring())
                .isEqualTo(KeyFile.read("a host's", site().resolve("a.example/cluster.keys")).forClients());
        for (Path file : StoreFiles.tree(site()).stream().filter(Files::isRegularFile).toList()) {
            assertThat(Files.getPosixFilePermissions(file)).as("%s", file)
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void everyHostIsToldTheRetention() {
        assertThat(init("a.example", "b.example", "--retention", "age=unlimited,bytes=20gb")).isZero();
        for (String folder : List.of("", "a.example", "b.example")) {
            assertThat(RetentionLimits.of(ClusterFile.read(site().resolve(folder).resolve("replica.yml")).values()))
                    .hasToString("age=unlimited,bytes=20GB");
        }
        assertThat(init("--refresh", "--retention", "unlimited")).isEqualTo(ExitStatus.USAGE.code());
        assertThat(err.toString()).contains("--retention is for a new cluster");
    }

    @Test
    void mistakesWriteNothingAndKeysAreNeverOverwritten() throws IOException {
        for (List<String> wrong : List.of(List.<String>of(), List.of("../up"), List.of("a:1", "a:1"),
                List.of("a:65000"), List.of("a", "--retention", "30d"), List.of("a", "--retention", "bytes=1KB"),
                List.of("a", "--refresh"), List.of("a", "--name", "a b"), List.of("--add", "a"))) {
            assertThat(init(wrong.toArray(String[]::new))).as("%s", wrong).isEqualTo(ExitStatus.USAGE.code());
        }
        assertThat(site()).doesNotExist();
        assertThat(init("a.example")).isZero();
        String keys = Files.readString(site().resolve("cluster.keys"));
        assertThat(init("b.example")).isEqualTo(ExitStatus.REFUSED.code());
        assertThat(site().resolve("cluster.keys")).hasContent(keys);
    }

    @Test
    void laterFoldersNameThePresentMembersAndWhatTheirLogContinues() throws IOException {
        try (StubMember first = new StubMember(0); StubMember present = new StubMember(2)) {
            assertThat(init(first.udp())).isZero();
            String continues = new LogId(7) + ":40";
            first.knows(3, present);
            present.knows(3, present).at("/cluster").put("continues", continues);

            assertThat(init("--add", "c.example")).isZero();
            assertThat(init("--add", "c.example")).isZero();
            assertThat(replicas("")).containsExactly("-", "-", present.udp());
            assertThat(replicas("c.example")).containsExactly("-", "-", present.udp(), "c.example:7503");
            assertThat(ClusterFile.read(site().resolve("c.example/cluster.yml")).continuation()).hasToString(continues);
            assertThat(Site.in(site()).addressOf("c.example")).hasToString("c.example:7503");
            assertThat(init("--add", present.udp())).isEqualTo(ExitStatus.REFUSED.code());

            Files.writeString(site().resolve("replica.yml"), "paxos.log.verbosity: debug\n");
            assertThat(init("--refresh")).isZero();
            assertThat(site().resolve("127.0.0.1/replica.yml")).content().contains("debug");
        }
    }

    @Test
    void theSettingsOfAReplicaFollowItToAnotherHost() throws IOException {
        try (StubMember first = new StubMember(0); StubMember moved = new StubMember(1)) {
            assertThat(init(first.udp(), moved.udp().replace("127.0.0.1", "127.0.0.2"))).isZero();
            Files.writeString(site().resolve("127.0.0.2/replica-1.yml"), "paxos.log.verbosity: debug\n");
            first.knows(2, first, moved).at("/cluster/members").putArray("placed").add("replica-1");

            assertThat(init("--refresh")).as("%s", err).isZero();

            assertThat(site().resolve("127.0.0.1-1/replica-1.yml")).content().contains("debug");
        }
    }
}
