package io.synod.torture;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Searches the logs of a cluster's processes for failures that no answer shows. */
final class ProcessLogs {

    private static final String UNCAUGHT = "Exception in thread \"";
    /** A signal may rightly break off a start. Any other failure of the main thread shows as the end of the process. */
    private static final String OF_MAIN = UNCAUGHT + "main\"";

    private ProcessLogs() {}

    /** Returns a line for each exception that has ended a background thread, by the files in a directory. */
    static List<String> uncaught(Path directory) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                // A process may be killed within a character, and this charset takes any bytes.
                try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
                    lines.filter(line -> line.contains(UNCAUGHT) && !line.contains(OF_MAIN))
                            .forEach(line -> found.add(file + ": " + line));
                }
            }
        }
        return found;
    }
}
