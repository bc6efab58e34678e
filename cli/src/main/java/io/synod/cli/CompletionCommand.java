package io.synod.cli;

import io.synod.cli.shared.ExitStatus;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code synod completion}: what makes shells complete commands and options. */
@Command(name = "completion", description = {
        "Prints a bash and zsh script that completes commands and options.",
        "To enable it in the current shell: source <(synod completion)"
})
public final class CompletionCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private CommandSpec spec;

    /** Returns the script. */
    public static String script() {
        return AutoComplete.bash("synod", SynodCommand.commandLine());
    }

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        out.print(script());
        out.flush();
        return ExitStatus.OK.code();
    }
}
