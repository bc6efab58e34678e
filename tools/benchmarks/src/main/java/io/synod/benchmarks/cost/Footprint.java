package io.synod.benchmarks.cost;

import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.harness.Testbed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a JVM holds, as cells of a table. Needs Linux, and {@code jcmd} in the JDK of this process. */
final class Footprint {

    static final String HEAD = " heap after a collection, MB | resident, MB | threads | open files |";

    private static final Pattern FILLER = Pattern.compile("(\\d+) +(?:\\[L)?jdk\\.internal\\.vm\\.Filler");

    private Footprint() {}

    /** Returns the cells below {@link #HEAD}. The heap comes last, since it takes a full collection. */
    static String cells(Testbed testbed, long pid) throws IOException, InterruptedException {
        String status = Files.readString(Path.of("/proc/" + pid + "/status"));
        long openFiles;
        try (Stream<Path> open = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            openFiles = open.count();
        }
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String histogram = testbed.start("jcmd", List.of(jcmd, Long.toString(pid), "GC.class_histogram"), Map.of())
                .await(Span.NONE);
        return String.format(Locale.ROOT, " %.1f | %d | %d | %d |", liveBytes(histogram) / 1_048_576.0,
                number("VmRSS:", status) >> 10, number("Threads:", status), openFiles);
    }

    /**
     * Returns the bytes of the objects in a class histogram. The serial collector leaves up to a twentieth of the old
     * generation as gaps between them, and the histogram counts those gaps as filler objects.
     */
    static long liveBytes(String histogram) throws IOException {
        return number("Total +\\d+", histogram)
                - FILLER.matcher(histogram).results().mapToLong(row -> Long.parseLong(row.group(1))).sum();
    }

    private static long number(String label, String text) throws IOException {
        Matcher line = Pattern.compile("(?m)^" + label + "\\s+(\\d+)").matcher(text);
        if (!line.find()) {
            throw new IOException("no line begins with " + label + " in: " + text);
        }
        return Long.parseLong(line.group(1));
    }
}
