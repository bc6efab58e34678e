package io.synod.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.SynodCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class TortureCommandsTests {

    @Test
    void theCommandsFollowTheSimulationInTheCommandLine() {
        assertThat(SynodCommand.commandLine().getSubcommands().keySet())
                .containsSequence("simulate", "torture", "failover", "reconfigure");
    }

    @ParameterizedTest
    @ValueSource(strings = {"torture", "failover", "reconfigure"})
    void everyCommandHasHelp(String name) {
        StringWriter out = new StringWriter();
        CommandLine commandLine = SynodCommand.commandLine().setOut(new PrintWriter(out, true));
        assertThat(commandLine.execute(name, "--help")).isZero();
        assertThat(out.toString()).contains("synod " + name, "Exit status:");
    }
}
