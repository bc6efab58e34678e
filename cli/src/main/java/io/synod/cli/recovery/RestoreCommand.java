package io.synod.cli.recovery;

import io.synod.backup.BackupNote;
import io.synod.cli.backup.Backup;
import io.synod.cli.backup.BackupCheck;
import io.synod.cli.backup.BackupDirectory;
import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.DataOption;
import io.synod.cli.cluster.PortOwners;
import io.synod.cli.local.ProtectionOptions;
import io.synod.cli.local.UpCommand;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.CommandLock;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Subcommand;
import io.synod.cli.startup.StartUp;
import io.synod.cli.status.ClusterState;
import io.synod.cli.status.ServiceState;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.RetentionLimits;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.Ranges;
import io.synod.file.StoreFiles;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code synod restore}: starts a new cluster whose log continues from a backup. */
@Command(name = "restore", description = {
        "Starts a new cluster whose log continues from a backup.",
        "Instances, values, idempotency keys, checkpoints and the positions of applications are preserved.",
        "The new cluster has the members and quorums that the original had at the time of the backup.",
        "Later erasures are applied if the backup or the replaced cluster has them on record.",
        "With --cluster, that cluster's running services load the backup and restart in a new log. Their previous data "
                + "is kept under another name."
})
public final class RestoreCommand extends Subcommand {

    @Parameters(index = "0", paramLabel = "DIR", description = "the directory that synod backup wrote")
    private Path backup = Path.of("backup");

    @Option(names = "--at", paramLabel = "INSTANCE",
            description = "leave out everything decided after this instance (default: restore everything)")
    private @Nullable Long at;

    @Mixin
    private final DataOption data = new DataOption();

    @Mixin
    private final RemoteOptions remote = new RemoteOptions();

    @Option(names = "--yes", description = "with --cluster: restore even if the cluster already holds values")
    private boolean yes;

    @Option(names = "--acceptors", paramLabel = "N",
            description = "start N acceptors, each as a separate process (default: the members at the time of the "
                    + "backup)")
    private @Nullable Integer acceptors;

    @Option(names = "--port-offset", paramLabel = "N", description = "a number to add to every port (default: 0)")
    private int portOffset;

    @Mixin
    private final ProtectionOptions protection = new ProtectionOptions();

    @Override
    protected void execute() throws IOException {
        Progress progress = newProgress();
        BackupDirectory directory = new BackupDirectory(backup, progress::line);
        if (remote.isGiven(spec(), List.of("--data", "--acceptors", "--port-offset", "--tokens", "--tls"),
                List.of("--token-file", "--yes"))) {
            restoreRemotely(directory, progress);
            return;
        }
        DataDirectory target = data.directory();
        try (CommandLock _ = directory.lockToRead()) {
            BackupNote note = directory.read().note();
            var _ = continuation(note);
            ClusterPlan plan = plan(note);
            requireNoCluster(target);
            PortOwners.requireFree(plan, plan.services());
        }
        StoreFiles.createDirectories(target.path());
        try (CommandLock _ = CommandLock.toWrite(target.path().resolve("restore.lock"), progress::line)) {
            // Another restore may have created a cluster while it held the lock.
            requireNoCluster(target);
            restore(directory, target, progress);
        }
    }

    private void restore(BackupDirectory directory, DataDirectory target, Progress progress) throws IOException {
        try (Restoration restoration = new Restoration(target, progress::line);
                OnSignal _ = OnSignal.undo(restoration::close)) {
            Continuation whole;
            ClusterPlan plan;
            RetentionLimits retention;
            try (CommandLock _ = directory.lockToRead()) {
                Backup source = directory.read();
                NodeType type = plan(source.note()).replicas() > 0 ? NodeType.REPLICA : NodeType.LEARNER;
                String called = "the backup in " + backup;
                BackupNote note = restoration.copy(source, type, called, progress);
                whole = note.continues();
                Continuation continuation = continuation(note);
                plan = plan(note).continuing(note.cluster(), continuation,
                        BackupCheck.levelAfter(source.path(), continuation, called, progress::line));
                warnOfLosses(source, note, continuation, progress);
                retention = retention(source, progress);
            }
            target.protect(protection.choose(target), progress::line);
            restoration.place(plan);
            StartUp.prepare(target, plan, retention, progress, RecoverCommand.START_SECONDS_MAX).startAll();
            restoration.succeed();
            UpCommand.print(target, plan, out());
            if (target.namedFile(ServiceCalls.TOKEN_FILE, ClusterFile.TOKEN_FILE) == null) {
                progress.line("A backup has no tokens. If the original had any, set them up before applications connect"
                        + " (stop, copy its keys/http here, up --tokens), or retries of limited tokens are written"
                        + " again.");
            }
            Continuation taken = Objects.requireNonNull(plan.continuation());
            new RestoredErasures(whole, target.calls(), progress::line)
                    .report(Roster.find(ClusterFile.read(target.planFile()), target.calls()), taken.instance(), false);
            RecoverCommand.sayContinued(taken, progress);
        }
    }

    private static void warnOfLosses(Backup source, BackupNote note, Continuation continuation, Progress progress)
            throws IOException {
        InstanceRanges holes = note.holes().intersection(InstanceRanges.of(1, continuation.instance()));
        if (!holes.isEmpty()) {
            progress.line("warning: the backup lacks " + holes.inWords() + "; " + SurvivingLog.HOLE_REMEDY);
        }
        RestoredObjects.warnings(source, note.first(), continuation).forEach(progress::line);
    }

    /** Only one learner starts on the backup, so all are told its retention, unless the environment sets another. */
    private static RetentionLimits retention(Backup source, Progress progress) throws IOException {
        RetentionLimits set = RetentionLimits.ofEnvironment(System.getenv());
        RetentionLimits recorded = source.retention();
        if (recorded == null && !set.isComplete()) {
            progress.line("The backup does not record its retention. 'synod retention' shows the limits that the"
                    + " learners begin with.");
        }
        // A backup may record a former default that nobody has chosen. If somebody has, then the log's policy says so.
        return recorded == null ? RetentionLimits.NONE
                : recorded.without(set).differingFrom(RetentionLimits.FORMER_DEFAULTS);
    }

    private void restoreRemotely(BackupDirectory directory, Progress progress) throws IOException {
        try (CommandLock _ = directory.lockToRead()) {
            Backup source = directory.read();
            BackupNote note = BackupCheck.requireWhole(source, "the backup in " + backup, progress);
            Continuation continuation = continuation(note);
            warnOfLosses(source, note, continuation, progress);
            Roster roster = remote.roster();
            requireRestorable(roster, note);
            RestoredErasures erasures = new RestoredErasures(note.continues(), remote.calls(), progress::line);
            boolean areErasuresKnown = erasures.areKnownTo(roster);
            Roster now = new RemoteNewLog(roster, roster.members(), continuation, remote.calls(), progress)
                    .fromBackup(source, () -> requireRestorable(remote.roster(), note));
            remote.follow(now, progress, out());
            erasures.report(now, continuation.instance(), areErasuresKnown);
            RecoverCommand.sayContinued(continuation, progress);
        }
    }

    private void requireRestorable(Roster roster, BackupNote note) {
        if (!note.cluster().equals(roster.name())) {
            throw new CommandFailure(ExitStatus.REFUSED, "nothing was done: the backup is of the cluster '"
                    + note.cluster() + "', and this one is called '" + roster.name() + "'");
        }
        for (NodeResponse member : roster.members()) {
            if (!member.hasView()) {
                throw new CommandFailure(ExitStatus.UNREACHABLE, "nothing was done: " + member.node() + " at "
                        + member.http() + " " + member.answer().problem()
                        + ". Start it, on an empty directory if need be, or restore into a new cluster of"
                        + " the same name");
            }
        }
        for (ServiceState learner : ClusterState.ofMembers(roster).with(RoleType.LEARNER)) {
            // A learner that does not report its log may still hold values.
            if (!yes && (learner.values() > 0 || learner.delivered() < 0)) {
                throw new CommandFailure(ExitStatus.REFUSED, "nothing was done: " + learner.name()
                        + " holds values, and the backup has " + note.extent()
                        + "; --yes puts the backup in their place");
            }
        }
    }

    private Continuation continuation(BackupNote note) {
        Continuation all = note.continues();
        long last = at == null ? all.instance()
                : Ranges.within("--at", at, Math.max(1, note.first() - 1), all.instance());
        return new Continuation(all.log(), last, all.earlier());
    }

    private ClusterPlan plan(BackupNote note) {
        return Restoration.plan(note, acceptors, portOffset);
    }

    private static void requireNoCluster(DataDirectory target) throws IOException {
        if (StoreFiles.exists(target.stores()) || !target.living().isEmpty()) {
            throw new CommandFailure(ExitStatus.USAGE, "there is a cluster in " + target.path()
                    + ", and a backup is restored into a new one: give another --data");
        }
    }
}
