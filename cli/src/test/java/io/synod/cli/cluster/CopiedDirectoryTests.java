package io.synod.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.SynodCommand;
import io.synod.cli.shared.ExitStatus;
import io.synod.protocol.NodeType;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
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
    private ServerSocket port;
    private DataDirectory original;
    private ServiceProcess process;
    private Process shell;
    private final StringWriter said = new StringWriter();

    @BeforeEach
    void start() throws IOException {
        port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        original = DataDirectory.of(folder.resolve("the data"));
        int offset = port.getLocalPort() - NodeType.REPLICA.httpPort(0);
        original.write(new ClusterPlan("x", 0, 0, 0, 1, offset, null, false));
        shell = new ProcessBuilder("sh", "-c", "echo; read line", "sh", "-Dsynod.service=replica-0",
                "-Dsynod.token=0123abcd", "--spring.config.additional-location=" + original.planFile().toUri(),
                "--server.port=" + port.getLocalPort()).directory(original.path().toFile()).start();
        assertThat(shell.getInputStream().read()).isEqualTo('\n');
        process = new ServiceProcess(shell.pid(), "0123abcd", shell.info().startInstant().orElseThrow());
        process.write(original.pidFile(REPLICA));
    }

    @AfterEach
    void end() throws IOException {
        shell.destroyForcibly();
        port.close();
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
