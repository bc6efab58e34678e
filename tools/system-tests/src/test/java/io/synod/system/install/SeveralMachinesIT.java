package io.synod.system.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Images;
import io.synod.system.support.Manual;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * Sets up a cluster on three machines without Java from a fourth machine, by the commands and files of
 * docs/operate/several-machines.md and nothing else. Each machine is a container with a network of its own.
 */
@Timeout(value = 8, unit = TimeUnit.MINUTES)
@Tag(Tags.INSTALL)
@Isolated("its machines take the processors")
class SeveralMachinesIT {

    private static final int HOSTS = 3;
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final long BYTES_MAX = 170_000_000;
    private static final String FOLDER = "/synod-files";
    /** Starts units as systemd would, by their own lines. */
    private static final String SYSTEMCTL = """
            #!/bin/bash
            value() { sed -n "s/^$1=//p" /usr/lib/systemd/system/synod@.service; }
            for unit in "$@"; do
              [[ "$unit" == synod@* ]] || continue
              command="$(value ExecStart)"
              install -d -o synod -g synod "/var/lib/$(value StateDirectory)"
              cd "$(value WorkingDirectory)"
              # shellcheck disable=SC2046,SC2086
              setsid runuser -u "$(value User)" -- env $(value Environment) ${command//%i/${unit#synod@}} \\
                > "/var/log/${unit#synod@}.log" 2>&1 < /dev/null &
            done
            """;

    private final Network network = Network.newNetwork();
    private final List<GenericContainer<?>> machines = new ArrayList<>();

    @BeforeAll
    static void needsDocker() {
        Requirement.DOCKER.orSkip(SeveralMachinesIT.class, Images.arePossible());
    }

    @AfterEach
    void stop() {
        machines.forEach(GenericContainer::stop);
        network.close();
    }

    private static Path only(String glob) throws IOException {
        try (Stream<Path> files = Files.list(Synod.archive("").getParent())) {
            return files.filter(file -> file.getFileName().toString().matches(glob)).findFirst()
                    .orElseThrow(() -> new AssertionError("there is no archive " + glob + ", which -Plong makes"));
        }
    }

    /** The image that the project's images begin with, without its Java. */
    @SuppressWarnings("resource") // closed by stop()
    private GenericContainer<?> machine(Path... files) throws IOException {
        Matcher from = Pattern.compile("FROM (eclipse-temurin:\\S+)")
                .matcher(Files.readString(Synod.root().resolve("Dockerfile")));
        assertThat(from.find()).isTrue();
        GenericContainer<?> machine = new GenericContainer<>(DockerImageName.parse(from.group(1)))
                .withNetwork(network)
                .withCopyToContainer(Transferable.of(SYSTEMCTL, 0755), "/usr/local/bin/systemctl")
                .withCreateContainerCmdModifier(
                        create -> create.withEntrypoint("bash", "-c",
                                "rm -rf \"$JAVA_HOME\"; echo ready; exec sleep infinity"));
        for (Path file : files) {
            machine.withCopyFileToContainer(MountableFile.forHostPath(file), FOLDER + "/" + file.getFileName());
        }
        machines.add(machine);
        machine.start();
        Await.until("Java is gone", SOON, () -> machine.getLogs().contains("ready"));
        return machine;
    }

    private static ExecResult bash(GenericContainer<?> machine, String lines) {
        try {
            return machine.execInContainer("bash", "-c", "cd " + FOLDER + " && " + lines);
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private static String ok(GenericContainer<?> machine, String lines) {
        ExecResult result = bash(machine, "set -e\n" + lines);
        assertThat(result.getExitCode()).as("%s: %s%s", lines, result.getStdout(), result.getStderr()).isZero();
        return result.getStdout();
    }

    @Test
    void theArchiveWithARuntimeRunsTheDemoWithoutJava() throws IOException {
        Path archive = only("synod-.*-linux-.*\\.tar\\.gz");
        assertThat(Files.size(archive)).isLessThan(BYTES_MAX);
        GenericContainer<?> machine = machine(archive);
        assertThat(bash(machine, "java -version").getExitCode()).isNotZero();
        assertThat(ok(machine, "tar -xzf *.tar.gz\nsynod-*/bin/synod demo --load-seconds 1"))
                .contains("All went as it should");
    }

    @Test
    void threeHostsSetUpByThePageSurviveTheLossOfOne() throws IOException {
        Path packaged = only("synod_.*\\.deb");
        GenericContainer<?> own = machine(packaged);
        List<GenericContainer<?>> hosts = new ArrayList<>();
        String section = String.join("\0", Manual.blocks("operate/several-machines.md", "Several machines"));
        List<String> addresses = new ArrayList<>();
        for (int id = 0; id < HOSTS; id++) {
            hosts.add(machine(packaged));
            addresses.add(ok(hosts.get(id), "hostname -i").strip());
            section = section.replace("10.0.0." + (id + 1), addresses.get(id));
        }
        List<String> blocks = List.of(section.split("\0"));
        assertThat(blocks).as("at the desk, on each host, try").hasSize(3);

        // The machines have no ssh, so the folders travel through this test.
        ok(own, "scp() { test -f \"$2/install\"; }\n" + blocks.get(0));
        for (int id = 0; id < HOSTS; id++) {
            String folder = ok(own, "tar -c -C orders " + addresses.get(id) + " | base64 -w 0");
            ok(hosts.get(id), "base64 -d <<< '" + folder + "' | tar -x\n"
                    + blocks.get(1).replace(addresses.getFirst(), addresses.get(id)));
        }
        Await.until("the cluster takes values", SOON, () -> bash(own, "set -e\n" + blocks.get(2)).getExitCode() == 0,
                () -> hosts.stream().map(host -> bash(host, "tail -n 5 /var/log/*-?.log").getStdout()).toList()
                        .toString());

        hosts.getLast().getDockerClient().killContainerCmd(hosts.getLast().getContainerId()).exec();
        Await.until("the others go on", SOON, () -> bash(own, "synod status --ready --cluster orders/cluster.yml")
                .getExitCode() == 0);
        ExecResult tried = bash(own, blocks.get(2).replace("hello", "'still here'"));
        assertThat(tried.getStdout()).contains("\thello", "\tstill here", "Working, not complete.");
    }
}
