package io.synod.torture.operator;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.status.ServiceState;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import io.synod.torture.cluster.Hosts;
import io.synod.torture.cluster.OwnCluster;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/**
 * Begins new logs on embedded members, by the steps of {@code docs/operate/recovery.md} and {@code
 * docs/operate/backup.md}.
 */
final class NewLogsByHand implements NewLogProcedures {

    private final Hosts hosts;
    private final OwnCluster cluster;
    private final Terminal terminal;
    private final ServiceName lasting;

    /** @param lasting a member that is never replaced. Only the learner that was backed up can start on a backup. */
    NewLogsByHand(Hosts hosts, Terminal terminal, ServiceName lasting) {
        this.hosts = hosts;
        this.cluster = hosts.cluster();
        this.terminal = terminal;
        this.lasting = lasting;
    }

    @Override
    public Backup backUp(Path directory) {
        terminal.insist("no backup is made",
                () -> terminal.onCluster("backup", directory, "--learner", lasting.id()).backupProblem());
        return Backup.read(directory);
    }

    @Override
    public Continuation recover(List<ServiceName> lost) {
        List<ServiceName> survivors = hosts.present().stream().filter(member -> !lost.contains(member)).toList();
        ServiceState furthest = terminal.await("no surviving learner answers",
                () -> cluster.survey().with(RoleType.LEARNER).stream().filter(learner -> learner.durable() > 0)
                        .max(Comparator.comparingLong(ServiceState::durable)));
        Continuation continuation =
                Continuation.of(LogId.parse(furthest.log()), furthest.durable(), cluster.file().continuation());
        hosts.stop(survivors).forEach(member -> hosts.empty(cluster.acceptorStore(member)));
        cluster.configure(continuation, furthest.logLevel());
        hosts.start(hosts.present());
        return continuation;
    }

    @Override
    public Continuation restore(Backup backup) {
        String problem = terminal.run("backup", "--verify", backup.directory()).problem();
        if (!problem.isEmpty()) {
            throw new Stall(backup + " cannot be restored: " + problem);
        }
        for (ServiceName member : hosts.stop(hosts.present())) {
            hosts.wipe(member);
        }
        backup.copyTo(cluster.learnerStore(lasting));
        // The applications write as soon as their members run, so no time is left for an upgrade.
        cluster.configure(backup.continues(), Levels.OWN.highest());
        hosts.start(hosts.present());
        return backup.continues();
    }
}
