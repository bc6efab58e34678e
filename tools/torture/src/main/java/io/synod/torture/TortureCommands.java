package io.synod.torture;

import io.synod.cli.ToolCommands;
import io.synod.torture.pause.FailoverCommand;
import io.synod.torture.pause.ReconfigureCommand;
import java.util.List;

/** Adds the commands of this jar to the command line. */
public final class TortureCommands implements ToolCommands {

    @Override
    public List<Class<?>> commands() {
        return List.of(TortureCommand.class, FailoverCommand.class, ReconfigureCommand.class);
    }
}
