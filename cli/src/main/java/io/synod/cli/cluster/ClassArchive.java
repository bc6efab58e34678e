package io.synod.cli.cluster;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.synod.cli.shared.Progress;
import io.synod.file.StoreFiles;
import io.synod.protocol.Digest;
import io.synod.protocol.NodeType;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A cache of loaded and linked classes (JEP 483, 514, 515) that all services share; with it a start takes less than
 * half the processor time. The JVM uses such a cache when the class path of the process begins with the one that the
 * cache was made for. So the libraries that every service has come first, and the cache is
 * made only for these: it outlives every rebuild of the project's own code, and is made again only when a
 * library or the JDK changes.
 *
 * @param file the cache
 * @param classPath what a class path must begin with
 */
public record ClassArchive(Path file, List<Path> classPath) {

    private static final String TRAINING_RUN = "io.synod.service.client.training.AotTrainingRun";
    private static final String TRAINING_JAR = "training.jar";
    private static final Instant TRAINING_TIME = Instant.parse("2026-01-01T00:00:00Z");
    private static final String FAILURE_LOG = "training-failed.log";
    private static final Duration RETRY_AFTER = Duration.ofHours(1);
    private static final int MAKING_SECONDS_MAX = 180;

    /**
     * Returns the cache, made now if it is missing; null if it cannot be made, which costs only time.
     *
     * @param progress is told that it is made
     */
    public static @Nullable ClassArchive prepare(Installation installation, Progress progress) {
        try {
            List<Path> classPath = sharedClassPath(installation);
            Path directory = installation.cache().toAbsolutePath();
            Path file = directory.resolve("services-" + fingerprint(classPath) + ".aot");
            ClassArchive archive = new ClassArchive(file, classPath);
            if (!Files.exists(file)) {
                // Of several services that start together on one host, one makes the cache and the others wait.
                try (FileChannel turn = FileChannel.open(directory.resolve("training.lock"), CREATE, WRITE);
                        FileLock _ = turn.lock()) {
                    if (!Files.exists(file)) {
                        requireNoRecentFailure(directory);
                        progress.line("preparing fast starts, which is done once for each JDK and set of libraries");
                        archive.make(directory);
                    }
                }
            }
            return archive;
        } catch (IOException e) {
            progress.line("starting without a class archive, which is slower: " + e.getMessage());
            return null;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /** A training run that fails may take minutes, which a service that is restarted must not wait for each time. */
    private static void requireNoRecentFailure(Path directory) throws IOException {
        Path failed = directory.resolve(FAILURE_LOG);
        if (Files.exists(failed)
                && Files.getLastModifiedTime(failed).toInstant().plus(RETRY_AFTER).isAfter(Instant.now())) {
            throw new IOException("the training run failed within the last hour; delete " + failed + " to try again");
        }
    }

    /** Returns the libraries of other projects that all services have, and last the jar of the training run. */
    private static List<Path> sharedClassPath(Installation installation) throws IOException {
        List<Path> classPath = new ArrayList<>(installation.libraries(NodeType.CLIENT));
        for (NodeType type : NodeType.values()) {
            classPath.retainAll(installation.libraries(type));
        }
        classPath.removeIf(library -> library.getFileName().toString().startsWith("synod-"));
        classPath.add(trainingJar(installation));
        return classPath;
    }

    /** Copies the training run from the client-service into a jar of its own, unless that jar is there already. */
    private static Path trainingJar(Installation installation) throws IOException {
        String resource = TRAINING_RUN.replace('.', '/') + ".class";
        byte[] code;
        try (JarFile service = new JarFile(installation.application(NodeType.CLIENT).toFile())) {
            JarEntry training = service.getJarEntry(resource);
            if (training == null) {
                throw new IOException(service.getName() + " has no " + resource);
            }
            code = service.getInputStream(training).readAllBytes();
        }
        Path shared = Files.createDirectories(installation.cache().toAbsolutePath().resolve("lib"));
        Path jar = shared.resolve(TRAINING_JAR);
        Path whole = shared.resolve(TRAINING_JAR + "." + ProcessHandle.current().pid());
        try (OutputStream file = Files.newOutputStream(whole); JarOutputStream stream = new JarOutputStream(file)) {
            JarEntry entry = new JarEntry(resource);
            entry.setLastModifiedTime(FileTime.from(TRAINING_TIME));
            stream.putNextEntry(entry);
            stream.write(code);
            stream.closeEntry();
        }
        if (Files.exists(jar) && Files.mismatch(jar, whole) < 0) {
            Files.delete(whole);
        } else {
            Files.move(whole, jar, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
        return jar;
    }

    /** Returns what changes when the cache must be made again; the JVM checks size and time of each jar too. */
    private static String fingerprint(List<Path> classPath) throws IOException {
        StringBuilder text = new StringBuilder(Runtime.version().toString()).append(JvmFlags.base());
        for (Path jar : classPath) {
            text.append('\n').append(jar).append(' ').append(Files.size(jar)).append(' ')
                    .append(Files.getLastModifiedTime(jar).toMillis());
        }
        byte[] hash = Digest.sha256().digest(text.toString().getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash, 0, 4);
    }

    private void make(Path directory) throws IOException, InterruptedException {
        Path whole = directory.resolve(file.getFileName() + "." + ProcessHandle.current().pid());
        Path log = directory.resolve("training.log");
        List<String> command = new ArrayList<>();
        command.add(Installation.java().toString());
        command.addAll(JvmFlags.base());
        // Cached adapters are machine code, and a virtual machine may move to an older processor (JDK-8388703).
        command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching"));
        command.add("-XX:AOTCacheOutput=" + whole);
        command.addAll(List.of("-cp", Installation.joined(classPath), TRAINING_RUN));
        // Spring reads the environment and the working directory. The ports and files there are the service's own.
        ProcessBuilder training = new ProcessBuilder(command).directory(directory.toFile());
        training.environment().keySet().removeIf(name -> name.matches("(SERVER|MANAGEMENT|SPRING|LOGGING)_.*"));
        Process process = training.redirectErrorStream(true).redirectInput(new File("/dev/null"))
                .redirectOutput(log.toFile()).start();
        try {
            if (!process.waitFor(MAKING_SECONDS_MAX, TimeUnit.SECONDS) || process.exitValue() != 0
                    || !Files.exists(whole)) {
                Path kept = Files.move(log, directory.resolve(FAILURE_LOG), StandardCopyOption.REPLACE_EXISTING);
                throw new IOException("the training run failed, see " + kept);
            }
            // The JVM does not check the contents, so a power cut must not leave half a cache under the final name.
            StoreFiles.sync(whole);
            removeOld(directory);
            Files.move(whole, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            process.destroyForcibly();
            Files.deleteIfExists(whole);
            Files.deleteIfExists(directory.resolve(whole.getFileName() + ".config"));
        }
    }

    private static void removeOld(Path directory) throws IOException {
        try (var files = Files.newDirectoryStream(directory, "services-*.aot")) {
            for (Path old : files) {
                Files.deleteIfExists(old);
            }
        }
    }
}
