package io.synod.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.SynodCommand;
import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.shared.ExitStatus;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What {@code restart} and {@code stop} say where there is nothing that they could do. */
class RestartCommandTests {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void planAClusterInMemory() {
        DataDirectory.of(directory).write(new ClusterPlan("x", 3, 1, 2, 0, 0, null, true));
    }

    @Test
    void acceptorsThatWouldForgetTheLogAreNotRestartedOneAfterTheOther() {
        assertThat(run("restart")).isEqualTo(ExitStatus.REFUSED.code());
        assertThat(run("restart", "acceptor")).isEqualTo(ExitStatus.REFUSED.code());
        assertThat(err.toString()).contains("remember only in memory", "restart one by its ID");
    }

    @Test
    void anIdThatTheClusterHasNotIsToldWithThoseItHas() {
        assertThat(run("stop", "learner", "9")).isEqualTo(ExitStatus.OK.code());
        assertThat(out.toString()).contains("nothing to stop: there is no learner 9 here")
                .contains("the cluster has learners 0 to 1");
        assertThat(run("restart", "learner", "9")).isEqualTo(ExitStatus.USAGE.code());
        assertThat(err.toString()).contains("the cluster has learners 0 to 1");
        assertThat(run("stop", "learner", "1")).isEqualTo(ExitStatus.OK.code());
        assertThat(out.toString()).contains("learner 1 does not run here");
    }

    private int run(String... args) {
        CommandLine commandLine = SynodCommand.commandLine();
        commandLine.setOut(new PrintWriter(out, true));
        commandLine.setErr(new PrintWriter(err, true));
        String[] all = Arrays.copyOf(args, args.length + 2);
        all[args.length] = "--data";
        all[args.length + 1] = directory.toString();
        return commandLine.execute(all);
    }
}
