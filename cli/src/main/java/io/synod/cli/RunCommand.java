package io.synod.cli;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * {@code synod run}, as help lists it. The script runs the service itself, so that no other process stands between it
 * and who started it; so this one is reached only past the script.
 */
@Command(
        name = "run",
        customSynopsis = "synod run ROLE-ID [--PROPERTY=VALUE]...",
        description = {
                "Runs one service, such as acceptor-0, in the foreground until it is stopped. Service managers use "
                        + "this command.",
                "The service reads cluster.yml, ROLE.yml and ROLE-ID.yml, where they exist, from the directory that "
                        + "SYNOD_CONF names. A later file overrides an earlier one. Without SYNOD_CONF, it reads them "
                        + "from the directory conf of an unpacked archive. Properties on the command line and in the "
                        + "environment override the files."
        },
        exitCodeList = {
                "2:wrong command line",
                "78:wrong configuration; the last line says which",
                "143:ended by SIGTERM, as it should"
        })
public final class RunCommand implements Callable<Integer> {

    @Override
    public Integer call() {
        throw new CommandFailure(ExitStatus.USAGE,
                "start this command as 'synod run', with the word run before all other arguments");
    }
}
