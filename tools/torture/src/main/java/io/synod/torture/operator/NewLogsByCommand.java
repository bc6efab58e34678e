package io.synod.torture.operator;

import io.synod.cli.cluster.ServiceName;
import io.synod.file.StoreFiles;
import io.synod.protocol.membership.Continuation;
import io.synod.torture.cluster.Hosts;
import io.synod.torture.cluster.OwnCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Begins new logs on services, by the commands that the manual gives for several machines. */
final class NewLogsByCommand implements NewLogProcedures {

    private static final Pattern CONTINUES = Pattern.compile("\\(paxos\\.cluster\\.continues=([^)]+)\\)");
    /** After these failures a new log may have begun, and a second run would begin a log that nobody has counted. */
    private static final Pattern TOO_LATE = Pattern.compile("unless 'synod status' says|the new log takes");

    private final Hosts hosts;
    private final OwnCluster cluster;
    private final Terminal terminal;

    NewLogsByCommand(Hosts hosts, Terminal terminal) {
        this.hosts = hosts;
        this.cluster = hosts.cluster();
        this.terminal = terminal;
    }

    @Override
    public Backup backUp(Path directory) {
        terminal.insist("no backup is made", () -> terminal.onCluster("backup", directory).backupProblem());
        return Backup.read(directory);
    }

    @Override
    public Continuation recover(List<ServiceName> lost) {
        hosts.start(lost);
        terminal.insist("the hosts with new disks do not start", () -> {
            HealthSurvey health = new HealthSurvey(cluster.survey());
            return lost.stream().allMatch(health::answers) ? "" : "not all of " + lost + " answer";
        });
        return begin("the cluster is not recovered", () -> {
            Terminal.Ended account = terminal.onCluster("recover");
            return account.problem().contains("--give-up --yes") ? terminal.onCluster("recover", "--give-up", "--yes")
                    : account.problem().contains("--yes") ? terminal.onCluster("recover", "--yes") : account;
        });
    }

    @Override
    public Continuation restore(Backup backup) {
        return begin(backup + " is not restored", () -> terminal.onCluster("restore", backup.directory(), "--yes"));
    }

    private Continuation begin(String failure, Supplier<Terminal.Ended> command) {
        deleteFormerStores();
        AtomicReference<String> output = new AtomicReference<>("");
        terminal.insist(failure, () -> {
            Terminal.Ended ended = command.get();
            if (TOO_LATE.matcher(ended.problem()).find()) {
                throw new Stall(failure + ": " + ended.problem());
            }
            output.set(ended.output());
            return ended.problem();
        });
        Matcher told = CONTINUES.matcher(output.get());
        if (!told.find()) {
            throw new Stall(failure + ": the command does not say where the log continues");
        }
        Continuation continuation = Continuation.parse(told.group(1));
        // A host that loses its disk later knows the new log only from its configuration.
        cluster.configure(continuation,
                HealthSurvey.level(terminal.await("the new log has no leader",
                        () -> new HealthSurvey(cluster.survey()).leader())));
        return continuation;
    }

    /** Each new log sets the former stores aside, and a small disk has room for only a few of them. */
    private void deleteFormerStores() {
        try {
            for (ServiceName service : hosts.present()) {
                for (Path store : List.of(cluster.acceptorStore(service), cluster.learnerStore(service))) {
                    StoreFiles.deleteTree(store.resolve("former-1"));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
