package io.synod.cli;

import io.synod.cli.shared.Subcommand;
import picocli.CommandLine.Command;

/** {@code synod version}: the same as {@code --version}. */
@Command(name = "version", description = "Prints which build this is, and the version of Java that runs it.")
public final class VersionCommand extends Subcommand {

    @Override
    protected void execute() {
        spec().commandLine().printVersionHelp(out());
    }
}
