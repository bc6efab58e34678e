package io.synod.cli.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The JVM options of a local cluster's services. They are stated only in the file {@code local.options}, which says why
 * they are so. {@code SYNOD_JAVA_OPTS} comes after them and so wins. The class cache ({@link ClassArchive}) remembers
 * what its training run compiled, so that run has these options too.
 */
final class JvmFlags {

    /** Name of the environment variable that holds more options, split at blanks. */
    static final String ENVIRONMENT = "SYNOD_JAVA_OPTS";

    /** Names a file of options that replaces {@code local.options}. Benchmarks name the file of production by it. */
    private static final String OTHER_OPTIONS = "synod.options";

    /** Holds the options for huge pages, split at blanks. The script sets it, and leaves it empty outside Linux. */
    private static final String PAGE_OPTIONS = "synod.pages";

    private static final String HEAP_MAX = "-Xmx512m";
    private static final List<String> LOCAL = read("local.options");
    /**
     * Processes share the pages of a cache that is not moved to a random address. Where each has a machine, that gains
     * nothing.
     */
    private static final List<String> ON_ONE_MACHINE =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0");

    private JvmFlags() {}

    private static List<String> read(String resource) {
        try (InputStream stream = JvmFlags.class.getResourceAsStream(resource)) {
            if (stream == null) {
                throw new IllegalStateException(resource + " is missing");
            }
            String text = new String(stream.readAllBytes(), StandardCharsets.UTF_8) + HEAP_MAX;
            return text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the options with which a class archive is made. */
    static List<String> base() {
        return LOCAL;
    }

    /** Returns the options of a service that runs beside others, the user's own last. */
    static List<String> service(@Nullable String userOptions) {
        String other = System.getProperty(OTHER_OPTIONS);
        List<String> flags = new ArrayList<>(other == null ? LOCAL : List.of("@" + other, HEAP_MAX));
        flags.addAll(ON_ONE_MACHINE);
        flags.addAll(words(System.getProperty(PAGE_OPTIONS, "")));
        if (userOptions != null && !userOptions.isBlank()) {
            // With some options, such as those of JMX, the JVM does without the cache, and would report that as errors.
            flags.add("-Xlog:aot=off");
            flags.addAll(words(userOptions));
        }
        return flags;
    }

    private static List<String> words(String options) {
        return options.isBlank() ? List.of() : List.of(options.strip().split("\\s+"));
    }
}
