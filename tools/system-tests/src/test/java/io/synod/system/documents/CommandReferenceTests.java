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
 * {@code docs/reference/commands.md}, from which the script answers {@code --help}, has the help of every command as it
 * is. With {@code -Dsynod.commands.rewrite=true} it is written again.
 */
class CommandReferenceTests {

    private static final Path PAGE = Path.of("../..", "docs", "reference/commands.md");
    private static final String FIRST = "## synod\n";
    private static final String EXIT_STATUSES = "\n\nExit status:\n";
    private static final Duration SOON = Duration.ofSeconds(30);

    @Test
    void thePageHasTheHelpOfEveryCommand() throws IOException {
        String page = Files.readString(PAGE);
        String expected = page.substring(0, page.indexOf(FIRST)) + sections();
        if (Boolean.getBoolean("synod.commands.rewrite")) {
            Files.writeString(PAGE, expected);
            return;
        }
        assertThat(page).as("the help of a command has changed; CONTRIBUTING.md says how to write the page again")
                .isEqualTo(expected);
    }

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
    void theScriptPrintsTheHelpOfEveryCommand() {
        helpOfAll().forEach((command, help) -> {
            Commands.Ended ended = Commands.run(SOON, List.of("./synod", "help", command));
            assertThat(ended.output()).as(command).isEqualTo(help + "\n");
        });
    }

    /** The exit statuses that most commands share are in the first section alone. */
    private static String sections() {
        List<String> sections = new ArrayList<>();
        String shared = "";
        for (Map.Entry<String, String> command : helpOfAll().entrySet()) {
            String help = command.getValue();
            String text = shared.isEmpty() ? help : help.replace(shared, "");
            shared = shared.isEmpty() ? help.substring(help.indexOf(EXIT_STATUSES)) : shared;
            sections.add("## " + ("synod " + command.getKey()).strip() + "\n```text\n" + text + "\n```\n");
        }
        return String.join("\n", sections);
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
