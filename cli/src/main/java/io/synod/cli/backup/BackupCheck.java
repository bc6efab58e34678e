package io.synod.cli.backup;

import io.synod.backup.BackupNote;
import io.synod.backup.FileSum;
import io.synod.cli.cluster.Installation;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ContainerMemory;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Progress;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeType;
import io.synod.protocol.membership.Continuation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks without a cluster whether a backup is whole. The check compares the checksums in the backup's note. If the
 * note has none, the learner's program reads the whole backup, since the command line has no storage engine.
 */
public final class BackupCheck {

    /** Explains why a restored log begins at a higher protocol level than the backup's log had there. */
    public static final String LEVEL_RAISED = "The restored log begins at protocol level 4, since it has erased values,"
            + " which a lower level cannot express.";

    private static final String READER = "io.synod.node.learner.storage.CopyCheck";
    private static final int DAMAGED = 3;
    private static final int OUT_OF_REACH = 4;
    private static final Pattern HELD = Pattern.compile("^(\\w+) (\\d+) (\\d+) ?([\\d,-]*)$", Pattern.MULTILINE);
    private static final Pattern LEVEL = Pattern.compile("^level (\\d+) (true|false)$", Pattern.MULTILINE);
    private static final int FAULTS_NAMED_MAX = 5;

    private BackupCheck() {}

    /**
     * Reads and checks all files of a backup.
     *
     * @param called how messages refer to the backup
     * @return the backup's note, with the first instance
     * @throws CommandFailure if the backup is damaged
     */
    public static BackupNote requireWhole(Backup backup, String called, Progress progress) throws IOException {
        if (!backup.hasChecksums()) {
            return requireReadable(backup, called, progress);
        }
        List<String> faults;
        AtomicLong done = new AtomicLong();
        try (var _ = progress.during("checking the backup", done, backup.note().bytes())) {
            faults = backup.faults(done::addAndGet);
        }
        if (!faults.isEmpty()) {
            int named = Math.min(faults.size(), FAULTS_NAMED_MAX);
            throw damaged(called, String.join("; ", faults.subList(0, named))
                    + (named < faults.size() ? "; and " + (faults.size() - named) + " more" : ""));
        }
        return backup.note();
    }

    /** Copies a backup into a learner's data directory, and checks it on the way as {@link #requireWhole} does. */
    public static BackupNote copyWhole(Backup backup, Path target, String called, Progress progress)
            throws IOException {
        Map<String, FileSum> copied;
        AtomicLong done = new AtomicLong();
        try (var _ = backup.hasChecksums() ? progress.during("copying the backup", done, backup.note().bytes())
                : progress.during(() -> "copying the backup")) {
            copied = backup.copyTo(target, done::addAndGet);
        }
        if (!backup.hasChecksums()) {
            return requireReadable(new Backup(target, backup.note()), called, progress);
        }
        if (!copied.equals(backup.note().files())) {
            // The check names the damaged files.
            var _ = requireWhole(backup, called, progress);
            throw damaged(called, "two reads of its files gave different bytes");
        }
        return backup.note();
    }

    private static String classPath() {
        return Installation.current().classPath(NodeType.LEARNER, null);
    }

    /** Has the learner's program read a backup whose note has no checksums. */
    private static BackupNote requireReadable(Backup backup, String called, Progress progress) throws IOException {
        try {
            var _ = classPath();
        } catch (CommandFailure e) {
            throw new CommandFailure(ExitStatus.FAILED, called + " lists no checksums, so only the learner's program"
                    + " can check it, and that program is not installed here", e);
        }
        Matcher held;
        try (var _ = progress.during(() -> "reading the backup")) {
            held = read(backup.path(), called, HELD);
        }
        Continuation noted = backup.note().continues();
        if (!noted.ends(LogId.parse(held.group(1))) || Long.parseLong(held.group(3)) < noted.instance()) {
            throw damaged(called, "it should hold " + backup.note().extent() + ", and holds log " + held.group(1)
                    + " up to instance " + held.group(3));
        }
        return backup.note().beginningAt(Long.parseLong(held.group(2))).withHoles(InstanceRanges.parse(held.group(4)));
    }

    /**
     * Returns the protocol level at which a log begins that continues from a backup.
     *
     * @param say is told if erasures raise the level
     */
    public static int levelAfter(Path backup, Continuation next, String called, Consumer<String> say)
            throws IOException {
        Matcher line = read(backup, called, LEVEL, next.toString());
        if (Boolean.parseBoolean(line.group(2))) {
            say.accept(LEVEL_RAISED);
        }
        return Integer.parseInt(line.group(1));
    }

    /** Runs the learner's program on a backup, and returns the line of its output that has the expected form. */
    private static Matcher read(Path backup, String called, Pattern expected, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(Installation.java().toString(), "-XX:+UseSerialGC"));
        command.addAll(ContainerMemory.jvmOptions());
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp", classPath(), READER, backup.toString()));
        command.addAll(List.of(arguments));
        Process reader = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(reader.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        int status = reader.onExit().join().exitValue();
        Matcher line = expected.matcher(said);
        if (status == DAMAGED) {
            throw damaged(called, said);
        }
        if (status == OUT_OF_REACH) {
            throw new CommandFailure(ExitStatus.USAGE, "from " + called + ", " + said);
        }
        if (status != 0 || !line.find()) {
            throw new CommandFailure(ExitStatus.FAILED,
                    called + " could not be checked: its reader ended with status " + status + ": " + said);
        }
        return line;
    }

    private static CommandFailure damaged(String called, String what) {
        return new CommandFailure(ExitStatus.FAILED, called + " is damaged: " + what);
    }
}
