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
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code synod backup}: copies a learner's log and checkpoints while the cluster runs. */
@Command(
        name = "backup",
        description = {
                "Backs up a learner's data while the cluster runs.",
                "An existing backup in DIR is brought up to date. The command refuses to replace a backup of another "
                        + "log. It also refuses if the new backup would lack instances of the existing one, unless the "
                        + "cluster's policy of retention has dropped them.",
                "A backup that may lack acknowledged values is kept, and the command ends with status 1."
        })
public final class BackupCommand extends Subcommand {

    private static final Duration SILENCE_MAX = Duration.ofSeconds(4);

    /** A backup that is gathered, and what would be lost if it replaced the former backup. */
    private record Gathered(BackupNote note, BackupOverwrite overwrite, Cut cut) {}

    /**
     * A backup that is on the disk.
     *
     * @param lacks a sentence for each way in which it may lack acknowledged values
     */
    private record Made(String summary, List<String> lacks) {}

    @Mixin
    private ClusterOption cluster = new ClusterOption();

    @Parameters(index = "0", paramLabel = "DIR", description = "The directory that holds, or will hold, the backup.")
    private Path target = Path.of("backup");

    @Option(names = {"-l", "--learner"}, paramLabel = "ID",
            description = "The learner (or replica) to copy. Default: one that holds all that the cluster keeps, "
                    + "preferably the learner of the former backup.")
    private @Nullable Integer learner;

    @Option(names = "--keep-former",
            description = "Make the new backup even if it lacks data of the former backup, and keep the former backup "
                    + "in DIR/kept-*.")
    private boolean keepFormer;

    @Option(names = "--verify", description = "Only check that the backup in DIR is intact. Needs no cluster.")
    private boolean verify;

    @SuppressWarnings("NullAway.Init") // set at the start of the call
    private Progress progress;
    /** The copy of the latest attempt. */
    private @Nullable LearnerCopy tried;

    @Override
    protected void execute() throws IOException {
        progress = newProgress();
        if (verify && keepFormer) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--verify makes no backup, so --keep-former does not go with it");
        }
        BackupDirectory directory = new BackupDirectory(target.toAbsolutePath().normalize(), progress::line);
        if (verify) {
            out().println(verify(directory));
            return;
        }
        Made made = backUp(directory);
        out().println(made.summary());
        if (!made.lacks().isEmpty()) {
            throw new CommandFailure(ExitStatus.FAILED, "the backup in " + target
                    + " is kept, but may lack acknowledged values. " + String.join(". ", made.lacks()));
        }
    }

    private String verify(BackupDirectory directory) throws IOException {
        try (CommandLock _ = directory.lockToRead()) {
            Backup backup = directory.read();
            BackupNote note = BackupCheck.requireWhole(backup, "the backup in " + target, progress);
            backup.foreignFiles()
                    .forEach(file -> progress.line(backup.path().resolve(file) + " is no part of the backup"));
            return target + " is whole, and holds " + note.extent();
        }
    }

    private Made backUp(BackupDirectory directory) throws IOException {
        try {
            return attempt(directory, false);
        } catch (CommandFailure e) {
            if (tried == null || !tried.hasMetDamage()) {
                throw e;
            }
            // The learner knows of its damage now, so it has repaired it, or says that it holds less than another.
            progress.line("the backup begins again, since " + e.getMessage());
            return attempt(directory, true);
        }
    }

    private Made attempt(BackupDirectory directory, boolean isLast) throws IOException {
        ClusterFile file = cluster.read();
        ServiceCalls calls = cluster.calls(file);
        // The slowest learner may be the only one with the whole log, so each is waited for.
        Roster roster = Roster.survey(file, calls, SILENCE_MAX).requireReached();
        ReportedLogs holdings = new ReportedLogs(roster, calls);
        BackupSource source = BackupSource.among(
                learner == null ? holdings.candidates(formerNote(directory)) : List.of(roster.learner(learner)), calls,
                progress::line);
        JsonCalls rest = source.learner();
        Topology shape = roster.isTold()
                ? new Topology(roster.members().stream().map(NodeResponse::node).toList(), roster.quorums())
                : null;
        try (CommandLock _ = directory.lockToWrite();
                LearnerCopy copy = new LearnerCopy(rest, progress);
                OnSignal _ = OnSignal.undo(copy::close)) {
            directory.prepare();
            tried = copy;
            BackupNote offered = copy.take(isLast || holdings.hasHoles(rest));
            Gathered gathered = gather(directory, copy, offered, holdings);
            BackupNote note = gathered.note().withTopology(shape);
            BackupOverwrite overwrite = gathered.overwrite();
            if (overwrite.loss() != Loss.NOTHING) {
                progress.line(overwrite.words());
            }
            boolean keeps = switch (overwrite.loss()) {
                case NOTHING -> false;
                case EXPIRED -> keepFormer;
                case CHECKPOINTS, UNKNOWN, INSTANCES -> true;
            };
            try (var _ = progress.during(() -> "syncing the backup")) {
                directory.replace(note, keeps, copy.durable());
            }
            long last = note.continues().instance();
            List<String> lacks = new ArrayList<>(holdings.lackOf(note, gathered.cut()));
            Optional.ofNullable(source.doubtAboutEnd(last)).ifPresent(lacks::add);
            return new Made(target + " holds log " + note.continues().log() + " up to instance " + last
                    + note.exceptHoles() + "; " + copy.travelled() + " bytes travelled", lacks);
        }
    }

    private static @Nullable BackupNote formerNote(BackupDirectory directory) {
        try {
            return directory.formerNote();
        } catch (IOException _) {
            // Another command is replacing the backup. Any other problem is reported once this command has the lock.
            return null;
        }
    }

    /** Gathers a new backup. If the backup may not replace the former one, its files are deleted. */
    private Gathered gather(BackupDirectory directory, LearnerCopy copy, BackupNote offered, ReportedLogs holdings)
            throws IOException {
        Cut cut = requireAllowed(directory, offered, holdings);
        try {
            BackupNote note = copy.gather(offered, directory.learner(), directory.beginGathering()).note();
            return new Gathered(note, directory.replacementBy(note, cut), cut);
        } catch (IOException | RuntimeException e) {
            try {
                directory.dropGathered();
            } catch (IOException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    /** Refuses a copy that lacks too much, and otherwise returns why the copy begins where it does. */
    private Cut requireAllowed(BackupDirectory directory, BackupNote next, ReportedLogs holdings) throws IOException {
        Cut cut = holdings.cutOf(next);
        List<String> others = holdings.mayBeginBefore(next);
        if (cut == Cut.NOT_POLICY || cut == Cut.DOUBTFUL) {
            progress.line(
                    "warning: the copy of learner " + next.learner() + " lacks the instances before " + next.first()
                            + ", which the cluster's present policy does not explain; "
                            + (others.isEmpty() ? "no other learner has them" : String.join(", and ", others)));
        }
        if (!next.holes().isEmpty()) {
            progress.line("warning: the copy of learner " + next.learner() + " lacks " + next.holes().inWords()
                    + ", which that learner has lost and no other has given back; 'synod status' says more");
        }
        if (keepFormer) {
            return cut;
        }
        BackupOverwrite overwrite = directory.replacementBy(next, cut);
        if (overwrite.loss() == Loss.INSTANCES) {
            throw new CommandFailure(ExitStatus.REFUSED, target + " is unchanged: " + overwrite.words()
                    + ". If the cluster has lost its data, synod restore brings it back; otherwise name"
                    + " another learner or directory, or give --keep-former");
        }
        return cut;
    }
}
