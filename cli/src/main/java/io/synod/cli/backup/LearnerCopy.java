package io.synod.cli.backup;

import io.synod.backup.BackupLayout;
import io.synod.backup.BackupNote;
import io.synod.backup.FileSum;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import io.synod.cli.shared.Progress;
import io.synod.file.StoreFiles;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.membership.Continuation;
import io.synod.response.BackupFile;
import io.synod.response.BackupManifest;
import io.synod.response.Problem;
import io.synod.response.ProblemType;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The copy of its store that a learner makes for one backup, and whose files the learner serves over HTTP. Each copy
 * has a name of its own, so that several backups can run at once.
 */
final class LearnerCopy implements AutoCloseable {

    private static final String ENDPOINT = "/actuator/backup";
    private static final Duration ANSWER_MAX = Duration.ofMinutes(1);
    /** This limit is long because the learner may read its whole store before it lists the files. */
    private static final Duration COPY_MAX = Duration.ofHours(1);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(10);
    private static final List<Integer> REFUSED = List.of(401, 403, 409);
    /** A learner that is erasing values holds each request for some seconds before it refuses. */
    private static final int TRIES_MAX = 10;
    private static final long PAUSE_MILLIS = 100;

    private final JsonCalls rest;
    private final Progress progress;
    private final Set<Path> durable = new HashSet<>();
    private final String name = UUID.randomUUID().toString();
    private volatile boolean asked;
    private long travelled;
    private boolean hasMetDamage;

    /** @param rest calls the learner */
    LearnerCopy(JsonCalls rest, Progress progress) {
        this.rest = rest;
        this.progress = progress;
    }

    /**
     * Asks the learner to make the copy.
     *
     * @param withHoles whether a copy with holes will do
     * @return the learner's description of the copy
     */
    BackupNote take(boolean withHoles) {
        try (var _ = progress.during(() -> "the learner checks its new files")) {
            // This short call notices a halted learner long before the next call would time out.
            rest.get("/actuator/health/liveness", ANSWER_MAX);
            asked = true;
            JsonCalls.Response response = ask(withHoles);
            if (response.isOk()) {
                return note(response.as(BackupManifest.class));
            }
            asked = false;
            hasMetDamage = response.as(Problem.class).type() == ProblemType.DAMAGED;
            throw new CommandFailure(REFUSED.contains(response.status()) ? ExitStatus.REFUSED : ExitStatus.FAILED,
                    rest.name() + " makes no copy: " + response.problem());
        } catch (IOException e) {
            throw rest.unreachable(e);
        }
    }

    private ObjectNode request() {
        return JsonNodeFactory.instance.objectNode().put("copy", name);
    }

    /** Another learner would not help, since all learners carry out an erasure at the same time. */
    private JsonCalls.Response ask(boolean withHoles) throws IOException {
        String request = (withHoles ? request().put("holes", true) : request()).toString();
        String said = "";
        for (int tries = 1;; tries++) {
            JsonCalls.Response response = rest.post(ENDPOINT, request, COPY_MAX);
            if (response.status() != HttpURLConnection.HTTP_UNAVAILABLE || tries == TRIES_MAX) {
                return response;
            }
            if (!response.problem().equals(said)) {
                said = response.problem();
                progress.line(rest.name() + " makes no copy yet, and is asked again: " + said);
            }
            Pause.millis(PAUSE_MILLIS);
        }
    }

    private BackupNote note(BackupManifest copy) {
        Map<String, FileSum> files = new TreeMap<>();
        try {
            for (BackupFile file : copy.files()) {
                if (file.sha256() == null) {
                    throw new IllegalArgumentException("it lists no checksum of " + file.path());
                }
                files.put(file.path(), new FileSum(file.bytes(), file.sha256()));
            }
            if (!files.containsKey(BackupLayout.IDENTITY)) {
                throw new IllegalArgumentException("it lists no " + BackupLayout.IDENTITY);
            }
            Continuation continues = BackupNote.continuation(copy.continues().isEmpty() ? null : copy.continues(),
                    copy.log(), Long.toString(copy.instance()));
            return new BackupNote(copy.cluster(), copy.learner(), continues, copy.first(), files)
                    .withHoles(InstanceRanges.parse(Objects.toString(copy.holes(), "")));
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitStatus.FAILED,
                    "the response of " + rest.name() + " describes no backup: " + e.getMessage(), e);
        }
    }

    /**
     * Gathers all files of the copy. A file is downloaded only if the former backup has no identical file.
     *
     * @param offered the result of {@link #take}
     * @param former the directory of the former backup's files, which need not exist
     * @param target an empty directory
     * @return the backup in {@code target}, whose note is not written yet
     */
    Backup gather(BackupNote offered, Path former, Path target) throws IOException {
        Backup present = Backup.readIfSound(former);
        for (Path folder : offered.files().keySet().stream().map(file -> target.resolve(file).getParent()).distinct()
                .toList()) {
            StoreFiles.createUnsyncedDirectories(folder);
        }
        AtomicLong done = new AtomicLong();
        try (var _ = progress.during("copying", done, offered.bytes())) {
            for (Map.Entry<String, FileSum> file : new TreeMap<>(offered.files()).entrySet()) {
                Path to = target.resolve(file.getKey());
                Path before = former.resolve(file.getKey());
                FileSum sum = file.getValue();
                if (present != null && present.vouchesFor(file.getKey(), sum) && link(before, to)) {
                    durable.add(to);
                } else if (!reuse(before, sum, to)) {
                    fetch(file.getKey(), sum, to);
                }
                done.addAndGet(sum.bytes());
            }
        }
        return new Backup(target, offered);
    }

    private static boolean reuse(Path before, FileSum sum, Path to) throws IOException {
        if (!Files.isRegularFile(before, LinkOption.NOFOLLOW_LINKS) || !sum.difference(before).isEmpty()) {
            return false;
        }
        if (!link(before, to)) {
            Files.copy(before, to);
        }
        return true;
    }

    private static boolean link(Path before, Path to) {
        try {
            Files.createLink(to, before);
            return true;
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }

    private FileSum download(String file, Path to) throws IOException {
        AtomicReference<FileSum> written = new AtomicReference<>();
        JsonCalls.Response response = rest.download(ENDPOINT + "/" + file + "?copy=" + name,
                body -> written.set(FileSum.ofCopy(body, to)), SILENCE_MAX);
        if (response.status() == HttpURLConnection.HTTP_CONFLICT) {
            hasMetDamage = true;
            throw new CommandFailure(ExitStatus.REFUSED, rest.name() + " makes no copy: " + response.problem());
        }
        FileSum sum = written.get();
        if (sum == null) {
            throw new IOException("it answers " + response.status() + " for " + file);
        }
        return sum;
    }

    private void fetch(String file, FileSum listed, Path to) throws IOException {
        FileSum came;
        try {
            came = download(file, to);
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "the copy of " + rest.name()
                    + " arrived incomplete, and the former backup is unchanged: " + CommandFailure.text(e), e);
        }
        if (came.bytes() != listed.bytes()) {
            throw new CommandFailure(ExitStatus.FAILED, file + " came with " + came.bytes() + " bytes of "
                    + listed.bytes() + "; the former backup is unchanged");
        }
        if (!came.equals(listed)) {
            throw new CommandFailure(ExitStatus.FAILED,
                    file + " came with other bytes than the learner has listed; the former backup is unchanged."
                            + " If that happens again, take the copy of another learner");
        }
        travelled += came.bytes();
    }

    /** Returns the gathered files that need no sync, since the former backup has made them durable. */
    Set<Path> durable() {
        return durable;
    }

    /** Returns whether the learner has refused the copy, or one of its files, because of damage. */
    boolean hasMetDamage() {
        return hasMetDamage;
    }

    /** Returns how many bytes were downloaded from the learner. */
    long travelled() {
        return travelled;
    }

    /** Drops the copy, so that the learner can free the copy's files. Any thread may call it. */
    @Override
    public void close() {
        try {
            if (asked) {
                rest.post(ENDPOINT, request().put("drop", true).toString(), SILENCE_MAX);
            }
        } catch (IOException _) {
            // The learner drops the copy at a later backup, or when it starts again.
        }
    }
}
