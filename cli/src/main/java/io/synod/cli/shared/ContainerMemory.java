package io.synod.cli.shared;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Ends a command that runs beside a service before their container runs out of memory. A bound on the heap is not
 * enough, because any number of commands may run. The kernel would kill the service, which is the largest process, and
 * Kubernetes may have it kill the whole container.
 */
public final class ContainerMemory {

    /** Beside a service, the launcher sets this property to the JVM options that keep a heap small. */
    private static final String PROPERTY = "synod.beside-service";
    private static final long PERIOD_MILLIS = 20;
    private static final long RESERVE_BYTES = 48 << 20;
    /** The memory that the kernel cannot take back, as versions 2 and 1 of control groups name it. */
    private static final Pattern HELD = Pattern.compile("^(?:anon|rss|shmem) (\\d+)$", Pattern.MULTILINE);

    private final Path statistics;
    private final long limitBytes;

    /** @param groups where the container's control groups are mounted */
    ContainerMemory(Path groups) throws IOException {
        Path limit = groups.resolve(Files.exists(groups.resolve("memory.max")) ? "memory.max"
                : "memory/memory.limit_in_bytes");
        String bytes = Files.exists(limit) ? Files.readString(limit).strip() : "max";
        statistics = limit.resolveSibling("memory.stat");
        // Version 1 says "no limit" by a number of 19 digits.
        limitBytes = bytes.matches("\\d{1,15}") ? Long.parseLong(bytes) : Long.MAX_VALUE;
    }

    /** Returns the options for a JVM that this command starts; none unless it runs beside a service. */
    public static List<String> jvmOptions() {
        String options = System.getProperty(PROPERTY);
        return options == null ? List.of() : List.of(options.split(" ", -1));
    }

    /** Watches the memory on a thread of its own, if this command runs beside a service. */
    public static void watch() {
        if (System.getProperty(PROPERTY) != null) {
            Thread.ofPlatform().name("container-memory").daemon().start(ContainerMemory::endWhenShort);
        }
    }

    boolean isShort() throws IOException {
        return HELD.matcher(Files.readString(statistics)).results().mapToLong(line -> Long.parseLong(line.group(1)))
                .sum() > limitBytes - RESERVE_BYTES;
    }

    private static void endWhenShort() {
        try {
            ContainerMemory memory = new ContainerMemory(Path.of("/sys/fs/cgroup"));
            if (memory.limitBytes == Long.MAX_VALUE) {
                return;
            }
            while (!memory.isShort()) {
                Pause.millis(PERIOD_MILLIS);
            }
        } catch (IOException e) {
            System.err.println("synod: the container's memory cannot be watched: " + e);
            return;
        }
        System.err.println("synod: out of memory: the container is nearly at its limit, so this command ends to save"
                + " the service. Run it in a container of its own, or raise the limit");
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        // There is no time for shutdown hooks.
        Runtime.getRuntime().halt(ExitStatus.FAILED.code());
    }
}
