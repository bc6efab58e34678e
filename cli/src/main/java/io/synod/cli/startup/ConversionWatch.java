package io.synod.cli.startup;

import io.synod.cli.cluster.LogTail;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Follows the conversion of old stores in the logs of services, which answer no call until their stores are open. A
 * conversion that is stopped begins again, so a fixed limit of time would never let a large one end. Not for several
 * threads.
 */
final class ConversionWatch {

    /** A service logs such a line as its conversion begins, and then every ten seconds if it has come further. */
    private static final Pattern PROGRESS = Pattern.compile(" is converted to |The conversion of ");
    private static final int LINES_MAX = 200;

    private final Map<Path, String> lastLines = new LinkedHashMap<>();

    /** Call this before the service starts, so that the lines of an earlier run do not count. */
    void add(Path log) {
        lastLines.put(log, lastLineIn(log));
    }

    /** Returns the newest line of each conversion that has come further since the last call. */
    List<String> takeProgress() {
        return List.copyOf(lastLines.keySet()).stream().map(this::takeProgress).filter(line -> !line.isEmpty())
                .toList();
    }

    private String takeProgress(Path log) {
        String line = lastLineIn(log);
        return line.equals(lastLines.put(log, line)) ? "" : line;
    }

    private static String lastLineIn(Path log) {
        return LogTail.lines(log, LINES_MAX).reversed().stream().filter(PROGRESS.asPredicate()).findFirst().orElse("");
    }
}
