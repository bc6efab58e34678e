package io.synod.cli.cluster;

import io.synod.cli.shared.CommandFailure;
import io.synod.cluster.ClusterTiming;
import io.synod.cluster.RetentionLimits;
import io.synod.file.StoreFiles;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops the processes of a cluster on this host. Not for several threads.
 *
 * @param launch runs the processes, which need not be the usual services
 */
public record LocalCluster(DataDirectory data, Launch launch) {

    private static final List<String> PLANNED = List.of("PAXOS_CLUSTER_", "PAXOS_QUORUM_PHASE", "PAXOS_ROLE",
            "PAXOS_ID", "PAXOS_TRANSPORT_PORT", "PAXOS_SECURITY_KEY", ClusterTiming.ENVIRONMENT);

    /** @param archive what starts are speeded up with; null to do without */
    public LocalCluster(Installation installation, DataDirectory data, ClusterPlan plan,
            @Nullable ClassArchive archive) {
        this(data, new ServiceLaunch(installation, data, plan, archive, RetentionLimits.NONE));
    }

    /** Returns a short random text, for names and tokens. */
    public static String randomHex(int bytes) {
        byte[] random = new byte[bytes];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /**
     * Starts a process and notes it, unless another command has started it meanwhile. The process outlives this one,
     * and its log continues the last one.
     */
    public void start(ServiceName service) throws IOException {
        Path lock = data.startLockFile();
        StoreFiles.createDirectories(StoreFiles.parentOf(lock));
        // The lock of a file keeps other processes out, but not other threads.
        synchronized (LocalCluster.class) {
            try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock _ = channel.lock()) {
                if (data.living(service) == null) {
                    launch(service);
                }
            }
        }
    }

    private void launch(ServiceName service) throws IOException {
        String token = randomHex(8);
        Path log = data.logFile(service);
        StoreFiles.createUnsyncedDirectories(StoreFiles.parentOf(log));
        List<String> command = new ArrayList<>(detached());
        command.addAll(launch.command(service, token));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(data.path().toFile())
                .redirectErrorStream(true)
                .redirectInput(Redirect.from(new File("/dev/null")))
                .redirectOutput(Redirect.appendTo(log.toFile()));
        builder.environment().keySet().removeIf(LocalCluster::isOfPlan);
        Process process = builder.start();
        Instant startedAt = process.info().startInstant().orElseGet(Instant::now);
        new ServiceProcess(process.pid(), token, startedAt).write(data.pidFile(service));
    }

    /** Whether an environment variable would win over what the plan says of who is who and where. */
    static boolean isOfPlan(String variable) {
        String name = variable.toUpperCase(Locale.ROOT);
        return PLANNED.stream().anyMatch(name::startsWith);
    }

    /**
     * What keeps a process alive when the terminal that this one was started from is closed. Both keep the process id.
     */
    private static List<String> detached() {
        return Stream.of("/usr/bin/setsid", "/bin/setsid", "/usr/bin/nohup")
                .filter(tool -> Files.isExecutable(Path.of(tool))).limit(1).toList();
    }

    /**
     * Ends processes: asks, waits, and kills what does not go.
     *
     * @return the processes that had to be killed
     * @throws CommandFailure if one cannot be ended
     */
    public static List<ServiceName> stop(DataDirectory data, List<ServiceName> services) {
        List<ServiceName> killed =
                Termination.end(new ClusterProcesses(data).handles(services), service -> data.living(service) != null);
        for (ServiceName service : services) {
            // A file that stays names a process that is gone, which every reader finds out for itself.
            var _ = data.pidFile(service).toFile().delete();
        }
        return killed;
    }
}
