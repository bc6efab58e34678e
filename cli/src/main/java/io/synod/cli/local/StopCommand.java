package io.synod.cli.local;

import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.DataOption;
import io.synod.cli.cluster.LocalCluster;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.shared.Subcommand;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code synod stop}: ends the processes of a local cluster. */
@Command(name = "stop", description = {
        "Stops the local cluster, all processes of one role, or one process.",
        "Each process gets SIGTERM, and is killed if it still runs after 15 seconds."
})
public final class StopCommand extends Subcommand {

    @Mixin
    private final DataOption data = new DataOption();

    @Mixin
    private final ServiceSelection selection = new ServiceSelection();

    @Override
    protected void execute() {
        DataDirectory directory = data.directory();
        List<ServiceName> services = directory.started().stream().filter(selection::has).toList();
        List<ServiceName> living = services.stream().filter(service -> directory.living(service) != null).toList();
        List<ServiceName> killed = LocalCluster.stop(directory, services);
        if (living.isEmpty()) {
            out().println("nothing to stop: " + selection.nothing(directory));
        }
        for (ServiceName service : living) {
            out().println(service + (killed.contains(service) ? " was killed: it did not end by itself" : " stopped"));
        }
    }
}
