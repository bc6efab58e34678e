package io.synod.cli;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * Stands for {@code synod simulate} in the help. The script starts the simulation itself, because the simulation needs
 * other options of the JVM. This class runs only where the word {@code simulate} is not the first argument.
 */
@Command(
        name = "simulate",
        description = {
                "Runs simulated clusters under faults and checks every rule.",
                "A failure prints the command that replays it. See ./synod simulate --help for its options."
        },
        exitCodeList = {
                "0:all seeds passed",
                "2:wrong command line",
                "20:a role failed",
                "21:a rule that must always hold was broken",
                "22:a healed cluster made no progress"
        })
public final class SimulatePlaceholder implements Callable<Integer> {

    @Override
    public Integer call() {
        throw new CommandFailure(ExitStatus.USAGE,
                "start this command as './synod simulate', with the word simulate before all other arguments");
    }
}
