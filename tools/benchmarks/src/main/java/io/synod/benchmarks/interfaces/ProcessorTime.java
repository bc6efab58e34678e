package io.synod.benchmarks.interfaces;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.stream.Stream;

/** Reads from Linux how much processor time processes have taken. */
final class ProcessorTime {

    private static final long TICK_NANOS = 10_000_000;
    /** The fields of {@code /proc/PID/stat} after the name, from which on four have the times. */
    private static final int TIMES_AT = 11;

    private ProcessorTime() {}

    /**
     * Returns the nanoseconds of some processes and of their children that have ended. A JVM's compilers do not count,
     * since they fall silent in a process that runs for long.
     */
    static long nanosOf(Collection<Long> pids) throws IOException {
        long nanos = 0;
        for (long pid : pids) {
            String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
            nanos += TICK_NANOS * Arrays.stream(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1))
                    .skip(TIMES_AT).limit(4).mapToLong(Long::parseLong).sum() - nanosOfCompilers(pid);
        }
        return nanos;
    }

    private static long nanosOfCompilers(long pid) throws IOException {
        long nanos = 0;
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + pid + "/task"))) {
            for (Path task : tasks.toList()) {
                try {
                    if (Files.readString(task.resolve("comm")).contains(" CompilerThre")) {
                        nanos += Long.parseLong(Files.readString(task.resolve("schedstat")).split(" ", -1)[0]);
                    }
                } catch (IOException e) {
                    if (Files.exists(task)) {
                        throw e;
                    }
                }
            }
        }
        return nanos;
    }
}
