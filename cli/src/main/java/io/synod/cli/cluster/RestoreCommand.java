package io.synod.cli.cluster;

import io.synod.cli.backup.BackupDirectory;
import io.synod.cli.backup.BackupNote;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.CommandLock;
import io.synod.cli.shared.Disk;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.cluster.Ranges;
import io.synod.protocol.membership.Continuation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod restore}: starts a new cluster whose log continues from a backup. */
@Command(name = "restore", description = {
        "Starts a new cluster whose log continues from a backup.",
        "Instances, values, idempotency keys, checkpoints and the positions of applications stay."
})
public final class RestoreCommand implements Callable<Integer> {

    private static final int START_SECONDS_MAX = 60;

    @Parameters(index = "0", paramLabel = "DIR", description = "what synod backup made")
    private Path backup = Path.of("backup");

    @Option(names = "--at", paramLabel = "INSTANCE",
            description = "leave out what was decided after it (default: nothing)")
    private @Nullable Long at;

    @Mixin
    private final DataOption data = new DataOption();

    @Option(names = "--acceptors", paramLabel = "N", defaultValue = "3",
            description = "how many acceptors (default: 3)")
    private int acceptors;

    @Option(names = "--port-offset", paramLabel = "N", description = "added to every port (default: 0)")
    private int portOffset;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        Progress progress = new Progress(spec.commandLine().getErr(), Progress.isTerminal());
        BackupDirectory directory = new BackupDirectory(backup, new Disk(), progress::line);
        DataDirectory target = data.directory();
        try (CommandLock _ = directory.lockToRead()) {
            ClusterPlan plan = plan(directory.read().note());
            requireNoCluster(target);
            PortOwners.requireFree(plan, plan.services());
        }
        new Disk().createDirectories(target.path());
        try (CommandLock _ = CommandLock.toWrite(target.path().resolve("restore.lock"), progress::line)) {
            // Another restore may have had the lock.
            requireNoCluster(target);
            restore(directory, target, progress);
        }
        return ExitStatus.OK.code();
    }

    private void restore(BackupDirectory directory, DataDirectory target, Progress progress) throws IOException {
        try (Restoration restoration = new Restoration(target, progress::line);
                OnSignal _ = OnSignal.undo(restoration::close)) {
            ClusterPlan plan;
            try (CommandLock _ = directory.lockToRead()) {
                plan = plan(restoration.copy(directory.read(), "the backup in " + backup));
            }
            restoration.place(plan);
            StartUp.prepare(target, plan, progress, START_SECONDS_MAX).startAll();
            restoration.succeed();
            UpCommand.print(target, plan, spec.commandLine().getOut());
            Continuation continuation = Objects.requireNonNull(plan.continuation());
            progress.line("The log continues after instance " + continuation.instance() + " (paxos.cluster.continues="
                    + continuation + ").");
            progress.line("It begins at the oldest protocol level, for older clients; 'synod upgrade' raises that.");
        }
    }

    private ClusterPlan plan(BackupNote note) {
        Continuation all = note.continues();
        long last = at == null ? all.instance()
                : Ranges.within("--at", at, Math.max(1, note.first() - 1), all.instance());
        return new ClusterPlan(note.cluster(), acceptors, 1, note.learner() + 1, 0, portOffset, null, false)
                .continuing(note.cluster(), new Continuation(all.log(), last, all.earlier()));
    }

    private static void requireNoCluster(DataDirectory target) {
        if (Files.exists(target.stores()) || !target.living().isEmpty()) {
            throw new CommandFailure(ExitStatus.USAGE, "there is a cluster in " + target.path()
                    + ", and a backup is restored into a new one: give another --data");
        }
    }
}
