package io.synod.torture.client;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The clients that have a driver. Only a checkout has their files. */
public enum Client {
    TYPESCRIPT,
    PYTHON,
    /** The Python client, through its API for {@code asyncio}. */
    ASYNCIO;

    private static final Duration PROBE_MAX = Duration.ofMinutes(1);
    private static final String NODE_DRIVER = "build/driver/driver.js";

    /** Returns the Python that should have the packages which the client needs. */
    public static String python() {
        return System.getenv().getOrDefault("SYNOD_PYTHON", "python3");
    }

    /** Returns the folder with the client's sources. */
    public Path folder(Path checkout) {
        return checkout.resolve("clients").resolve(this == TYPESCRIPT ? "typescript" : "python");
    }

    /** Says why the driver cannot run on this machine; null if it can. */
    public @Nullable String obstacle(Path checkout) throws IOException, InterruptedException {
        Path folder = folder(checkout);
        if (!Files.isDirectory(folder)) {
            return "only a checkout has the clients";
        }
        if (this != TYPESCRIPT) {
            return succeeds(python(), "-c", "import sys, httpx, websockets.sync.client, websockets.asyncio.client; "
                    + "sys.exit(sys.version_info < (3, 11))") ? null
                            : "it needs Python 3.11 with httpx and websockets, as python3 or where SYNOD_PYTHON says";
        }
        if (!succeeds("node", "-e", "process.exitCode = parseInt(process.versions.node) < 20 ? 1 : 0")) {
            return "it needs Node 20 or later";
        }
        return isBuilt(folder) ? null
                : "it needs 'npm ci && npm run check' in clients/typescript since the last change";
    }

    /** A driver that is older than a source would put former code to the test. */
    private static boolean isBuilt(Path folder) throws IOException {
        long builtMillis = folder.resolve(NODE_DRIVER).toFile().lastModified();
        for (String sources : List.of("src", "driver")) {
            try (Stream<Path> files = Files.walk(folder.resolve(sources))) {
                if (files.filter(Files::isRegularFile).anyMatch(file -> file.toFile().lastModified() > builtMillis)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean succeeds(String... command) throws InterruptedException {
        Process process;
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start();
        } catch (IOException _) {
            return false;
        }
        try {
            return process.waitFor(PROBE_MAX) && process.exitValue() == 0;
        } finally {
            process.destroyForcibly();
        }
    }

    /**
     * Starts the driver, which must have no {@link #obstacle}.
     *
     * @param logs the folder in which a file takes the standard error of the process
     */
    public Driver start(Path checkout, Path logs) throws IOException {
        Path folder = folder(checkout);
        ProcessBuilder command;
        if (this == TYPESCRIPT) {
            command = new ProcessBuilder("node", folder.resolve(NODE_DRIVER).toString());
        } else {
            command = new ProcessBuilder(python(), "-B",
                    folder.resolve("driver").resolve(this == PYTHON ? "plain.py" : "with_asyncio.py").toString());
            command.environment().put("PYTHONPATH", folder.resolve("src").toString());
        }
        return new Driver(toString(), command, logs.resolve(this + "-driver.log"));
    }

    /** Returns the client's name in findings and in the names of streams. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
