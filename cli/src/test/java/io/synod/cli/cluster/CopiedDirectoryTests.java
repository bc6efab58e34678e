package io.synod.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.SynodCommand;
import io.synod.cli.remote.StubMember;
import io.synod.cli.shared.ExitStatus;
import io.synod.protocol.NodeType;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A shell stands for a replica. It has the arguments and the pid file that every release has given a replica. */
@Timeout(30)
class CopiedDirectoryTests {

    private static final ServiceName REPLICA = new ServiceName(NodeType.REPLICA, 0);

    @TempDir
    private Path folder;
    private StubMember member;
    private DataDirectory original;
    private ServiceProcess process;
    private Process shell;
    private final StringWriter said = new StringWriter();

    @BeforeEach
    void start() throws IOException {
        member = new StubMember(0);
        int port = PeerAddress.parse(member.http()).port();
        original = DataDirectory.of(folder.resolve("the data"));
        int offset = port - NodeType.REPLICA.httpPort(0);
        original.write(new ClusterPlan("orders", 0, 0, 0, 1, offset, null, false));
        shell = new ProcessBuilder("sh", "-c", "echo; read line", "sh", "-Dsynod.service=replica-0",
                "-Dsynod.token=0123abcd", "--spring.config.additional-location=" + original.planFile().toUri(),
                "--server.port=" + port).directory(original.path().toFile()).start();
        assertThat(shell.getInputStream().read()).isEqualTo('\n');
        process = new ServiceProcess(shell.pid(), "0123abcd", shell.info().startInstant().orElseThrow());
        process.write(original.pidFile(REPLICA));
    }

    @AfterEach
    void end() {
        shell.destroyForcibly();
        member.close();
    }

    private DataDirectory copy(DataDirectory from, String name) throws IOException {
        try (Stream<Path> files = Files.walk(from.path())) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(name).resolve(from.path().relativize(file)));
            }
        }
        return DataDirectory.of(folder.resolve(name));
    }

    private int run(String line) {
        String[] words = line.replace("COPY", folder.resolve("copy").toString()).split(" ");
        PrintWriter text = new PrintWriter(said, true);
        return SynodCommand.commandLineFor(words).setOut(text).setErr(text).execute(words);
    }

    @Test
    void aCopyHasNoProcessToShowOrToStop() throws IOException {
        DataDirectory copy = copy(original, "copy");
        assertThat(copy.living()).isEmpty();
        assertThat(run("status --data COPY")).isEqualTo(ExitStatus.UNREACHABLE.code());
        assertThat(run("stop --data COPY")).isZero();
        assertThat(said.toString()).contains("nothing to stop", "belongs to the cluster in " + folder.toRealPath());
        assertThat(original.living()).containsExactly(REPLICA);
    }

    /** The copy has no pid file, as if it had been made while the original was stopped. */
    @ParameterizedTest
    @ValueSource(strings = {"erase ann --yes --data COPY", "submit a --data COPY", "restart --data COPY",
            "start replica 1 --data COPY", "recover --yes --data COPY", "members --data COPY",
            "retention --cluster COPY/cluster.properties"})
    void noCommandOfACopyCallsTheOriginal(String line) throws IOException {
        Files.delete(copy(original, "copy").pidFile(REPLICA));
        assertThat(run(line)).as("%s", said).isEqualTo(ExitStatus.UNREACHABLE.code());
        assertThat(said.toString()).contains("the data (process " + shell.pid() + "). Nothing was done");
    }

    @Test
    void aCopyDoesNotStartIfItsLogHasTheAddressesOfTheOriginal() throws IOException {
        // Without stores, the command would begin a new cluster at the default ports.
        Files.createDirectory(copy(original, "copy").stores());
        assertThat(run("up --data COPY")).as("%s", said).isEqualTo(ExitStatus.FAILED.code());
        assertThat(said.toString()).contains("use other ports with --port-offset");

        member.knows(2, member).at("/cluster/members").withArrayProperty("placed").add("replica-0");
        assertThat(run("up --data COPY")).as("%s", said).isEqualTo(ExitStatus.REFUSED.code());
        assertThat(said.toString()).contains("its log has their addresses");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/proc", "/no-proc"})
    void aLinkAndARenamedDirectoryAreNoCopies(String proc) throws IOException {
        ProcessHome homes = new ProcessHome(Path.of(proc));
        DataDirectory link = DataDirectory.of(Files.createSymbolicLink(folder.resolve("link"), original.path()));
        assertThat(homes.isElsewhere(process, REPLICA, copy(original, "copy"))).isTrue();
        assertThat(homes.isElsewhere(process, REPLICA, original)).isFalse();
        assertThat(homes.isElsewhere(process, REPLICA, link)).isFalse();

        DataDirectory renamed = DataDirectory.of(Files.move(original.path(), folder.resolve("renamed")));
        assertThat(homes.isElsewhere(process, REPLICA, renamed)).isFalse();

        // Another cluster begins under the former name.
        original.write(renamed.requirePlan());
        new ServiceProcess(1, "another", process.startedAt()).write(original.pidFile(REPLICA));
        assertThat(homes.isElsewhere(process, REPLICA, renamed)).isFalse();
    }

    @Test
    void aCopyOfARenamedDirectoryIsACopy() throws IOException {
        DataDirectory renamed = DataDirectory.of(Files.move(original.path(), folder.resolve("renamed")));
        assertThat(copy(renamed, "the data").living()).isEmpty();
        assertThat(Objects.requireNonNull(renamed.living(REPLICA)).pid()).isEqualTo(shell.pid());
    }

    /** A move to another file system is a copy, after which the original is deleted. */
    @Test
    void aDirectoryThatWasMovedFarAwayStopsItsProcesses() throws IOException {
        DataDirectory moved = copy(original, "copy");
        original.deleteAll();
        assertThat(LocalCluster.stop(moved, List.of(REPLICA))).isEmpty();
        assertThat(process.isAlive()).isFalse();
    }
}
