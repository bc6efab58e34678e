package io.synod.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.NodeType;
import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.FreePorts;
import io.synod.system.support.Synod;
import io.synod.system.support.http.Certificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A Keycloak on the loopback interface. It joins no cluster, and looks names up only in a file of its own. */
final class Keycloak implements AutoCloseable {

    static final Path ARCHIVE = Synod.root().resolve("tools/system-tests/target/keycloak/keycloak-quarkus-dist.tar.gz");

    private static final Duration TIME_MAX = Duration.ofMinutes(5);

    private final Path home;
    private final int tlsPort = FreePorts.ofMember();
    private final int port = tlsPort + NodeType.HTTP_ABOVE_UDP;
    private final Map<String, String> variables;
    private final Process process;

    /** Starts the server, and does not wait for it. */
    Keycloak(Path home, Certificates certificates) throws IOException {
        this.home = Files.createDirectories(home);
        Path hosts = home.resolve("hosts");
        String options = "-Xmx768m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djdk.net.hosts.file=" + hosts
                + " -Duser.home=" + home;
        String password = UUID.randomUUID().toString();
        variables = Map.of("JAVA_HOME", System.getProperty("java.home"), "JAVA_OPTS", options, "KC_OPTS", options,
                "PATH", home.resolve("bin") + ":" + System.getenv("PATH"), "KEYCLOAK", "http://127.0.0.1:" + port,
                "KC_BOOTSTRAP_ADMIN_USERNAME", "admin", "KC_BOOTSTRAP_ADMIN_PASSWORD", password,
                "ADMIN_PASSWORD", password, "SECRET", UUID.randomUUID().toString(), "no_proxy", "*");
        run("tar xzf '" + ARCHIVE + "' --strip-components=1; echo 127.0.0.1 localhost $(uname -n) > hosts");
        ProcessBuilder server = new ProcessBuilder(home.resolve("bin/kc.sh").toString(), "start-dev", "--cache=local",
                "--http-host=127.0.0.1", "--http-port=" + port, "--https-port=" + tlsPort,
                "--https-certificate-file=" + certificates.directory().resolve("learner-0.pem"),
                "--https-certificate-key-file=" + certificates.directory().resolve("learner-0.key"));
        server.environment().putAll(variables);
        process = server.redirectErrorStream(true).redirectOutput(home.resolve("output").toFile()).start();
    }

    void awaitStart() {
        Await.until("Keycloak listens", TIME_MAX, () -> !process.isAlive() || output().contains("Listening on"),
                this::output);
        assertThat(process.isAlive()).as(output()).isTrue();
    }

    private String output() {
        try {
            return Files.readString(home.resolve("output"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a second address of the server, which is not the issuer's. */
    String urlWithTls() {
        return "https://127.0.0.1:" + tlsPort;
    }

    /** Runs a script with the variables that the manual asks for, and returns what it has printed. */
    String run(String script) {
        List<String> command = new ArrayList<>(List.of("env"));
        variables.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of("bash", "-e", "-o", "pipefail", "-c", script));
        Commands.Ended ended = Commands.run(home, TIME_MAX, command);
        assertThat(ended.exit()).as("%s: %s", script, ended.output()).isZero();
        return ended.output();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
