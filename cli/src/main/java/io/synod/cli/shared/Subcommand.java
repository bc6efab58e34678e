package io.synod.cli.shared;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command below {@code synod}. It returns the code of an {@link ExitStatus}, or throws {@link CommandFailure}. */
public abstract class Subcommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private CommandSpec spec;

    protected final CommandSpec spec() {
        return spec;
    }

    /** Returns where results go. */
    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** Returns where everything but results goes. */
    protected final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Prints a line of the result at once. */
    protected final void printOut(String line) {
        out().println(line);
        out().flush();
    }

    /** Prints a line on the standard error at once. */
    protected final void printErr(String line) {
        err().println(line);
        err().flush();
    }

    protected final Progress newProgress() {
        return new Progress(err(), Progress.isTerminal());
    }

    /** Returns whether the user has typed an option. */
    protected final boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }
}
