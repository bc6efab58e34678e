package io.synod.cli.backup;

import io.synod.backup.BackupNote;
import io.synod.backup.Topology;
import io.synod.cli.backup.BackupOverwrite.Loss;
import io.synod.cli.remote.ClusterOption;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.CommandLock;
import io.synod.cli.shared.Disk;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.Progress;
import io.synod.cluster.ClusterFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod backup}: copies a learner's log and checkpoints while the cluster runs. */
@Command(
        name = "backup",
        description = {
                "Backs up a learner's data while the cluster runs.",
                "An existing backup in DIR is brought up to date. The command refuses to replace a backup of another "
                        + "log. It also refuses if the new backup would lack instances of the existing one, unless the "
                        + "learner's retention has dropped them."
        })
public final class BackupCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private CommandSpec spec;

    @Mixin
    private ClusterOption cluster = new ClusterOption();

    @Parameters(index = "0", paramLabel = "DIR", description = "The directory that holds, or will hold, the backup.")
    private Path target = Path.of("backup");

    @Option(names = {"-l", "--learner"}, paramLabel = "ID",
            description = "The learner (or replica) to copy. Default: the learner of the former backup, or else any "
                    + "available one.")
    private @Nullable Integer learner;

    @Option(names = "--keep-former",
            description = "Make the new backup even if it lacks data of the former backup, and keep the former backup "
                    + "in DIR/kept-*.")
    private boolean keepFormer;

    @Option(names = "--verify", description = "Only check that the backup in DIR is intact. Needs no cluster.")
    private boolean verify;

    @SuppressWarnings("NullAway.Init") // set at the start of the call
    private Progress progress;

    @Override
    public Integer call() throws IOException {
        progress = new Progress(spec.commandLine().getErr(), Progress.isTerminal());
        if (verify && keepFormer) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--verify makes no backup, so --keep-former does not go with it");
        }
        BackupDirectory directory = new BackupDirectory(target.toAbsolutePath().normalize(), new Disk(), this::say);
        spec.commandLine().getOut().println(verify ? verify(directory) : backUp(directory));
        spec.commandLine().getOut().flush();
        return ExitStatus.OK.code();
    }

    private String verify(BackupDirectory directory) throws IOException {
        try (CommandLock _ = directory.lockToRead()) {
            Backup backup = directory.read();
            BackupNote note = BackupCheck.requireWhole(backup, "the backup in " + target, progress);
            backup.foreignFiles().forEach(file -> say(backup.path().resolve(file) + " is no part of the backup"));
            return target + " is whole, and holds " + note.extent();
        }
    }

    private String backUp(BackupDirectory directory) throws IOException {
        ClusterFile file = cluster.read();
        Roster roster = cluster.roster(file);
        JsonCalls rest = BackupSource.among(candidates(roster, directory), cluster.calls(file), this::say);
        Topology shape = roster.isTold()
                ? new Topology(roster.members().stream().map(NodeResponse::node).toList(), roster.quorums())
                : null;
        try (CommandLock _ = directory.lockToWrite();
                LearnerCopy copy = new LearnerCopy(rest, progress);
                OnSignal _ = OnSignal.undo(copy::close)) {
            directory.prepare();
            BackupNote note = gather(directory, copy, rest).withTopology(shape);
            BackupOverwrite overwrite = directory.replacementBy(note);
            if (overwrite.loss() != Loss.NOTHING) {
                say(overwrite.words());
            }
            boolean keeps = switch (overwrite.loss()) {
                case NOTHING -> false;
                case EXPIRED -> keepFormer;
                case CHECKPOINTS, UNKNOWN, INSTANCES -> true;
            };
            try (var _ = progress.during(() -> "syncing the backup")) {
                directory.replace(note, keeps, copy.durable());
            }
            return target + " holds log " + note.continues().log() + " up to instance " + note.continues().instance()
                    + "; " + copy.travelled() + " bytes travelled";
        }
    }

    private List<NodeResponse> candidates(Roster roster, BackupDirectory directory) {
        NodeResponse preferred = preferred(roster, directory);
        Stream<NodeResponse> others = roster.learners().stream()
                .filter(one -> learner == null && !one.equals(preferred) && roster.serves(one));
        return Stream.concat(Stream.of(preferred), others).toList();
    }

    /** Chooses the learner to copy. The former backup's learner comes first, because its files can be used again. */
    private NodeResponse preferred(Roster roster, BackupDirectory directory) {
        Integer former;
        try {
            former = learner == null ? directory.formerLearner() : null;
        } catch (IOException _) {
            // Another command is replacing the backup. Any other problem is reported once this command has the lock.
            former = null;
        }
        for (NodeResponse one : roster.learners()) {
            if (former != null && one.node().id() == former && roster.serves(one)) {
                return one;
            }
        }
        return roster.learner(learner);
    }

    /**
     * Gathers a new backup and returns its note. If the backup may not replace the former one, its files are deleted.
     */
    private BackupNote gather(BackupDirectory directory, LearnerCopy copy, JsonCalls rest) throws IOException {
        BackupNote offered = copy.take();
        requireAllowed(directory, offered);
        try {
            Backup gathered = copy.gather(offered, directory.learner(), directory.beginGathering());
            if (LearnerCopy.isChecked(offered)) {
                return gathered.note();
            }
            if (!BackupCheck.canRead()) {
                say(rest.name() + " runs an earlier version, which does not check its copy, and the learner's program"
                        + " is not installed here to do that: upgrade the learner");
                return gathered.note().withoutFiles();
            }
            BackupNote note = BackupCheck.requireReadable(gathered, "the copy of " + rest.name(), progress);
            // An earlier build does not say where its log begins, so that is known only now.
            requireAllowed(directory, note);
            return note;
        } catch (IOException | RuntimeException e) {
            try {
                directory.dropGathered();
            } catch (IOException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    private void requireAllowed(BackupDirectory directory, BackupNote next) throws IOException {
        BackupOverwrite overwrite = directory.replacementBy(next);
        if (overwrite.loss() == Loss.INSTANCES && !keepFormer) {
            throw new CommandFailure(ExitStatus.REFUSED, target + " is unchanged: " + overwrite.words()
                    + ". If the cluster has lost its data, synod restore brings it back; otherwise name"
                    + " another learner or"
                    + " directory, or give --keep-former");
        }
    }

    private void say(String line) {
        progress.line(line);
    }
}
