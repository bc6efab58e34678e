package io.synod.cli;

import io.synod.cli.shared.Subcommand;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/** {@code synod completion}: what makes shells complete commands and options. */
@Command(name = "completion", description = {
        "Prints a bash and zsh script that completes commands and options.",
        "To enable it in the current shell: source <(synod completion)"
})
public final class CompletionCommand extends Subcommand {

    /** Returns the script. */
    public static String script() {
        return AutoComplete.bash("synod", SynodCommand.commandLine());
    }

    @Override
    protected void execute() {
        out().print(script());
        out().flush();
    }
}
