package io.synod.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A server of PostgreSQL on the loopback, whose user {@code synod} needs no password. */
public final class Postgres implements AutoCloseable {

    private final Path programs = find();
    private final int port = FreePorts.ofMember();
    private final Path folder;

    /** Starts a server below a test's directory, or skips the test. */
    public Postgres(Class<?> test, Path directory) throws IOException {
        Requirement.POSTGRESQL.orSkip(test, Files.isExecutable(programs.resolve("initdb")));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
        folder = Files.createDirectory(directory.resolve("postgresql"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        run("initdb", "-A", "trust", "-U", "synod", "-E", "UTF8", "--no-locale", "--no-sync");
        start();
    }

    /** Returns the folder of the server's programs, which Debian keeps off the path. */
    private static Path find() {
        File[] versions = Objects.requireNonNullElse(new File("/usr/lib/postgresql").listFiles(), new File[0]);
        return Stream.concat(Stream.of(versions).map(version -> version.toPath().resolve("bin")),
                Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1)).map(Path::of))
                .filter(one -> Files.isExecutable(one.resolve("initdb"))).findFirst()
                .orElse(Path.of("/usr/lib/postgresql"));
    }

    private void start() {
        run("pg_ctl", "-l", "log", "-w", "-o",
                "-p " + port + " -c listen_addresses=127.0.0.1 -c unix_socket_directories=''", "start");
    }

    /** PostgreSQL refuses to run as root. */
    private void run(String program, String... arguments) {
        List<String> command = new ArrayList<>("root".equals(System.getProperty("user.name"))
                ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups")
                : List.of());
        command.addAll(List.of(programs.resolve(program).toString(), "-D", "data"));
        command.addAll(List.of(arguments));
        Commands.Ended ended = Commands.run(folder, Duration.ofMinutes(1), command);
        assertThat(ended.exit()).as("%s", ended.output()).isZero();
    }

    /** Returns the JDBC URL, which has a query. */
    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=synod";
    }

    /** Returns the variables with which a script finds {@code psql}, and {@code psql} finds this server. */
    public Map<String, String> environment() {
        return Map.of("PGHOST", "127.0.0.1", "PGPORT", String.valueOf(port), "PGUSER", "synod", "PGDATABASE",
                "postgres", "PATH", programs + ":" + System.getenv("PATH"));
    }

    /** Stops the server without a checkpoint, and starts it again. */
    public void crashAndRecover() {
        close();
        start();
    }

    @Override
    public void close() {
        run("pg_ctl", "-m", "immediate", "stop");
    }
}
