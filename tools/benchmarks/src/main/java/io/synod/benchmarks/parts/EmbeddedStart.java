package io.synod.benchmarks.parts;

import io.synod.Codec;
import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Starts a single embedded node in this new JVM, and appends one value. It prints the milliseconds from the beginning
 * of {@code main} to that value's position, and how many megabytes more are resident when the node has been idle for a
 * moment. Its argument is the node's directory; without one the node is in memory.
 */
public final class EmbeddedStart {

    private static final Duration IDLE = Duration.ofSeconds(2);

    private EmbeddedStart() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        long before = residentKilobytes();
        long begunNanos = System.nanoTime();
        try (Synod synod =
                arguments.length == 0 ? EmbeddedSynod.inMemory() : EmbeddedSynod.open(Path.of(arguments[0]))) {
            synod.log(Codec.TEXT).append("first").join();
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
            Thread.sleep(IDLE);
            System.out.println(millis + " " + (residentKilobytes() - before) / 1_024);
        }
    }

    /** Uses no lambda and no pattern, whose first use would then be missing from the node's time. */
    private static long residentKilobytes() throws IOException {
        String status = Files.readString(Path.of("/proc/self/status"));
        int from = status.indexOf("VmRSS:") + "VmRSS:".length();
        return Long.parseLong(status.substring(from, status.indexOf("kB", from)).strip());
    }
}
