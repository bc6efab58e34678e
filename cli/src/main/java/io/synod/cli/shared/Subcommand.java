package io.synod.cli.shared;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command below {@code synod}. It succeeds unless it throws {@link CommandFailure} or sets another status. */
public abstract class Subcommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private CommandSpec spec;

    private ExitStatus status = ExitStatus.OK;

    protected abstract void execute() throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        execute();
        return status.code();
    }

    /** Sets the status with which the command ends, without a message. */
    protected final void exitWith(ExitStatus outcome) {
        status = outcome;
    }

    protected final CommandSpec spec() {
        return spec;
    }

    /** Returns where results go. Picocli's writers flush after each {@code println}. */
    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** Returns where everything but results goes. */
    protected final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    protected final Progress newProgress() {
        return new Progress(err(), Progress.isTerminal());
    }

    /** Returns whether the user has typed an option. */
    protected final boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }
}
