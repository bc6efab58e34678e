package io.synod.system.documents;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.SynodCommand;
import io.synod.simulation.SimulateCommand;
import io.synod.system.support.Commands;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * The script answers {@code --help} from {@code help.txt}, so that help needs no build. With
 * {@code -Dsynod.commands.rewrite=true} that file is written again.
 */
class CommandReferenceTests {

    private static final Path HELP = Path.of("../../deploy/distribution/help.txt");
    private static final Duration SOON = Duration.ofSeconds(30);

    @Test
    void theHelpListsEveryCommandUnderOneTask() {
        CommandLine all = SynodCommand.commandLine();
        List<String> visible = all.getSubcommands().values().stream()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden()).map(CommandLine::getCommandName)
                .toList();
        assertThat(help(all).lines().filter(line -> line.matches("  [a-z].*")))
                .map(line -> line.strip().split(" ", 2)[0]).as("the commands in SynodCommand.TASKS")
                .containsExactlyInAnyOrderElementsOf(visible);
    }

    @Test
    void theScriptPrintsTheHelpOfEveryCommand() throws IOException {
        Map<String, String> helps = helpOfAll();
        if (Boolean.getBoolean("synod.commands.rewrite")) {
            List<String> sections = new ArrayList<>();
            helps.forEach((command, help) -> sections.add(("## synod " + command).strip() + "\n" + help + "\n"));
            Files.writeString(HELP, String.join("\n", sections));
        }
        helps.forEach((command, help) -> {
            Commands.Ended ended = Commands.run(SOON, List.of("./synod", "help", command));
            assertThat(ended.output()).as("help %s; CONTRIBUTING.md says how to write help.txt again", command)
                    .isEqualTo(help + "\n");
        });
    }

    /** What each command prints as its help, by its name; first, by an empty name, that of all. */
    private static Map<String, String> helpOfAll() {
        CommandLine all = SynodCommand.commandLine();
        Map<String, String> helps = new LinkedHashMap<>();
        helps.put("", help(all));
        all.getSubcommands().forEach((name, command) -> helps.put(name,
                help(name.equals("simulate") ? SimulateCommand.commandLine() : command)));
        return helps;
    }

    private static String help(CommandLine command) {
        command.setUsageHelpAutoWidth(false);
        StringWriter usage = new StringWriter();
        command.usage(new PrintWriter(usage, true), CommandLine.Help.Ansi.OFF);
        return usage.toString().stripTrailing();
    }
}
