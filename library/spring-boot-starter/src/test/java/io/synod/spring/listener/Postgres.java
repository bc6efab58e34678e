package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** A server of PostgreSQL on loopback. It refuses to run as root, so root runs it as the user nobody. */
final class Postgres {

    private static final int NOBODY = 65_534;

    private final boolean isRoot = "root".equals(System.getProperty("user.name"));
    private final String password = UUID.randomUUID().toString();
    private final Path programs = programs();
    private final Path directory;
    private final int port;

    Postgres(Path directory) throws IOException {
        this.directory = directory;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Path passwordFile = Files.writeString(directory.resolve("password"), password);
        if (isRoot) {
            Files.setAttribute(passwordFile, "unix:uid", NOBODY);
            Files.setAttribute(directory, "unix:uid", NOBODY);
        }
        run("initdb", "-U", "postgres", "-A", "md5", "--pwfile", "password", "--locale=C", "-E", "UTF8", "--no-sync");
    }

    private static Path programs() {
        File[] versions = Objects.requireNonNullElse(new File("/usr/lib/postgresql").listFiles(), new File[0]);
        Optional<Path> found = Stream.concat(Stream.of(versions).map(version -> version + "/bin"),
                Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))).map(Path::of)
                .filter(folder -> Files.isExecutable(folder.resolve("initdb"))).findFirst();
        assumeTrue(found.isPresent() || System.getProperty("synod.require", "").contains("postgresql"),
                "needs PostgreSQL");
        return found.orElseThrow(() -> new AssertionError("synod.require names PostgreSQL, which is not there"));
    }

    String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres&password=" + password;
    }

    void start() {
        run("pg_ctl", "-l", "log", "-o",
                "-p " + port + " -c listen_addresses=127.0.0.1 -c unix_socket_directories= -c fsync=off", "start");
    }

    void crash() {
        run("pg_ctl", "-m", "immediate", "stop");
    }

    /** Runs a client's program, such as pg_dump. */
    void client(String program, String... arguments) {
        run(program, List.of("-d", url().substring("jdbc:".length())), arguments);
    }

    private void run(String program, String... arguments) {
        run(program, List.of("-D", "data"), arguments);
    }

    private void run(String program, List<String> target, String... arguments) {
        List<String> words = new ArrayList<>(
                isRoot ? List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups") : List.of());
        words.add(programs.resolve(program).toString());
        words.addAll(target);
        words.addAll(List.of(arguments));
        Path output = directory.resolve("output");
        try {
            int status = new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true)
                    .redirectOutput(output.toFile()).start().onExit().join().exitValue();
            assertThat(status).as(Files.readString(output)).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
