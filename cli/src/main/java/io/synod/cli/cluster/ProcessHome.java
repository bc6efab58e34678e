package io.synod.cli.cluster;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the data directory on which a process of a local cluster runs. A pid file cannot tell, because a copy of the
 * directory has the same pid files. Thread-safe.
 *
 * @param proc where the system describes its processes; it need not exist
 */
record ProcessHome(Path proc) {

    static final ProcessHome OF_THIS_SYSTEM = new ProcessHome(Path.of("/proc"));

    /**
     * Returns the directory; null if the system does not tell. The working directory follows a renamed directory.
     * Without {@code /proc}, the command line says where the directory was when the process started.
     */
    @Nullable
    Path of(ProcessHandle process) {
        try {
            return proc.resolve(process.pid() + "/cwd").toRealPath();
        } catch (IOException _) {
            return arguments(process).stream().filter(word -> word.startsWith(ServiceLaunch.PLAN + "file:"))
                    .map(word -> Path.of(URI.create(word.substring(ServiceLaunch.PLAN.length()))).getParent())
                    .findFirst().orElse(null);
        }
    }

    /** Returns whether a process runs on another directory, from which this one has a copy of its pid file. */
    boolean isElsewhere(ServiceProcess process, ServiceName service, DataDirectory data) {
        Path home = ProcessHandle.of(process.pid()).map(this::of).orElse(null);
        if (home == null || isSame(home, data.path())) {
            return false;
        }
        // The directory may have been moved away from there, and a JVM that starts works elsewhere for a moment.
        Path pidFile = new DataDirectory(home).pidFile(service);
        return Files.isReadable(pidFile) ? process.equals(ServiceProcess.read(pidFile)) : !Files.notExists(pidFile);
    }

    static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns the words of a process's command line; none if the system does not tell. */
    List<String> arguments(ProcessHandle process) {
        try {
            // The JDK reads only the first 4,096 bytes of this file.
            return List.of(Files.readString(proc.resolve(process.pid() + "/cmdline")).split("\0", -1));
        } catch (IOException _) {
            return process.info().arguments().map(List::of).orElse(List.of());
        }
    }
}
