package io.synod.learner.service;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.synod.http.ProblemType;
import io.synod.http.Problems;
import io.synod.learner.log.DeliveredLog;
import io.synod.learner.storage.CheckpointStore;
import io.synod.learner.storage.Checkpoints;
import io.synod.learner.storage.CopyCheck;
import io.synod.learner.storage.DurableLearnerStore;
import io.synod.learner.storage.LearnerStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.util.MimeType;

/**
 * {@code /actuator/backup}: copies what this learner holds, as files that a learner of a new cluster can start on. {@code POST} with
 * {@code {"copy": NAME}} takes a copy, by links, while the learner goes on, reads all of it, and lists the files;
 * {@code GET /actuator/backup/PATH?copy=NAME} gives one; {@code POST} with {@code {"copy": NAME, "drop": true}} drops the copy. Each
 * caller makes up a name of its own. Callers that name no copy, as earlier builds of the command line, share one; they get no checksums,
 * and a large copy is not read for them.
 */
@Endpoint(id = "backup")
public final class BackupEndpoint {

    /**
     * The largest copy that is read for a caller that names none. Such callers wait one minute for the answer, and this much takes seconds.
     */
    static final long UNNAMED_READ_BYTES_MAX = 128L << 20;

    private static final Logger logger = LoggerFactory.getLogger(BackupEndpoint.class);
    private static final MimeType PROBLEM = MediaType.APPLICATION_PROBLEM_JSON;

    /**
     * A file of the copy.
     *
     * @param path below the learner's data directory
     * @param sha256 of its bytes, in hexadecimal digits; null for a caller that names no copy
     */
    public record BackupFile(String path, long bytes,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String sha256) {}

    /**
     * A copy.
     *
     * @param cluster the cluster's name
     * @param learner the learner's id
     * @param log the log
     * @param first the first instance in it; 0 if the copy was not read
     * @param instance the last instance that is certainly in it
     * @param continues log and instance, then the same of former logs: what {@code paxos.cluster.continues} is to be where a log begins
     *     from it
     */
    public record Backup(String cluster, int learner, String log, long first, long instance, String continues,
            List<BackupFile> files) {}

    /** A copy on the disk, and the last instance that was durable before it was taken. */
    private record Taken(Path directory, long stored) {}

    private final String cluster;
    private final int learner;
    private final BackupCopies copies;
    private final DeliveredLog log;
    private final LearnerStore store;
    private final Checkpoints checkpoints;

    /** @param directory the learner's data directory */
    BackupEndpoint(String cluster, int learner, Path directory, DeliveredLog log, LearnerStore store,
            Checkpoints checkpoints) throws IOException {
        this.cluster = cluster;
        this.learner = learner;
        this.copies = new BackupCopies(directory.resolve("backup"), System::nanoTime);
        this.log = log;
        this.store = store;
        this.checkpoints = checkpoints;
    }

    /**
     * Takes a copy in place of the former one of its name.
     *
     * @param copy the name: up to 64 letters, digits and hyphens
     * @param drop whether only to drop the former one
     */
    @WriteOperation
    public WebEndpointResponse<Object> begin(@Nullable String copy, @Nullable Boolean drop) {
        String name = Objects.requireNonNullElse(copy, "");
        if (!BackupCopies.isName(name)) {
            return problem(HttpStatus.BAD_REQUEST, ProblemType.BAD_REQUEST,
                    "copy is a name of up to 64 letters, digits and hyphens");
        }
        try {
            copies.lock(name);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return problem(HttpStatus.SERVICE_UNAVAILABLE, ProblemType.UNAVAILABLE, "this learner is stopping");
        }
        try {
            if (Boolean.TRUE.equals(drop)) {
                drop(name);
                return new WebEndpointResponse<>(HttpStatus.NO_CONTENT.value());
            }
            return offer(name);
        } finally {
            copies.unlock(name);
        }
    }

    private WebEndpointResponse<Object> offer(String name) {
        if (!(store instanceof DurableLearnerStore durable)) {
            return refused(ProblemType.NO_STORE, "this learner keeps its log in memory (paxos.learner.storage)");
        }
        if (!log.isMember()) {
            return refused(ProblemType.STOPPED, log.stopped() + ": take the copy of a learner that is a member");
        }
        if (store.stored() < 1) {
            return refused(ProblemType.NOT_DELIVERED, "nothing is stored here yet");
        }
        if (log.isSuspect() || store.damage() != null) {
            return refused(ProblemType.DAMAGED,
                    "what this learner stored is damaged or may be wrong: take the copy of another learner");
        }
        try {
            return describe(name, take(name, durable));
        } catch (IOException e) {
            drop(name);
            return problem(HttpStatus.SERVICE_UNAVAILABLE, ProblemType.UNAVAILABLE,
                    "the copy failed: " + e.getMessage());
        }
    }

    private synchronized Taken take(String name, DurableLearnerStore durable) throws IOException {
        Path directory = copies.begin(name);
        // The checkpoints come first, since one that is stored after the log was copied may lie beyond its end.
        checkpoints.linkNewest(Files.createDirectory(directory.resolve(CheckpointStore.DIRECTORY)));
        long stored = durable.stored();
        durable.copyTo(directory.resolve("store"));
        return new Taken(directory, stored);
    }

    private WebEndpointResponse<Object> describe(String name, Taken copy) throws IOException {
        boolean named = !name.isEmpty();
        List<BackupFile> files = files(copy.directory(), named);
        if (!named && files.stream().mapToLong(BackupFile::bytes).sum() > UNNAMED_READ_BYTES_MAX) {
            logger.warn("A backup gets a copy that was not checked, since its caller would not wait for that:"
                    + " upgrade the command line");
            return described(0, copy.stored(), files);
        }
        try {
            CopyCheck.Held held = CopyCheck.read(copy.directory());
            return described(held.first(), held.last(), files);
        } catch (IOException e) {
            drop(name);
            logger.error("A backup was refused, since not all that is stored here can be read: {}", e.getMessage());
            return refused(ProblemType.DAMAGED, "not all that this learner stored can be read (" + e.getMessage()
                    + "): take the copy of another learner");
        }
    }

    private WebEndpointResponse<Object> described(long first, long last, List<BackupFile> files) {
        return new WebEndpointResponse<>(new Backup(cluster, learner, log.logId().toString(), first, last,
                log.continuedAfter(last).toString(), files));
    }

    private static List<BackupFile> files(Path directory, boolean withChecksums) throws IOException {
        List<BackupFile> files = new ArrayList<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                files.add(new BackupFile(directory.relativize(file).toString(), Files.size(file),
                        withChecksums ? checksum(file) : null));
            }
        }
        return files;
    }

    private static String checksum(Path file) throws IOException {
        MessageDigest digest = sha256();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(digest.digest());
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** Gives a file of a copy. */
    @ReadOperation(produces = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    public WebEndpointResponse<Resource> file(@Nullable String copy,
            @Selector(match = Selector.Match.ALL_REMAINING) String... path) {
        Path directory = copies.use(Objects.requireNonNullElse(copy, ""));
        if (directory != null) {
            Path file = directory.resolve(String.join("/", path)).normalize();
            if (file.startsWith(directory) && Files.isRegularFile(file)) {
                return new WebEndpointResponse<>(new FileSystemResource(file));
            }
        }
        return new WebEndpointResponse<>(HttpStatus.NOT_FOUND.value());
    }

    private void drop(String name) {
        try {
            copies.drop(name);
        } catch (IOException e) {
            logger.warn("The copy for a backup could not be deleted, and takes room until the next start: {}",
                    e.toString());
        }
    }

    private static WebEndpointResponse<Object> refused(ProblemType type, String why) {
        return problem(HttpStatus.CONFLICT, type, why);
    }

    private static WebEndpointResponse<Object> problem(HttpStatus status, ProblemType type, String detail) {
        return new WebEndpointResponse<>(Problems.of(status, type, detail), status.value(), PROBLEM);
    }
}
