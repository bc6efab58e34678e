package io.synod.system.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.Hosts;
import io.synod.system.support.Manual;
import io.synod.system.support.Requirement;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The manual's procedures for several machines, by its own commands, while values flow. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag(Tags.MEMBERS)
@Isolated("its hosts take the processors")
class ProceduresIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String CLUSTER = " --cluster orders/cluster.yml";
    private static final Pattern VALUE = Pattern.compile("^(\\d+):[-\\d]+\t(.*)\n", Pattern.MULTILINE);
    private static final int COMMANDS_MAX = 4;
    private static final int REFUSED = 3;
    private static final int UNREACHABLE = 5;

    @TempDir
    private Path directory;

    private Hosts hosts;
    private int loads;

    /** One {@code synod submit} that is given a value every 20 ms, and keeps what was acknowledged. */
    private final class Load implements AutoCloseable {

        private final Path acknowledged = hosts.desk().resolve("acknowledged-" + ++loads);
        private final Process process;

        Load() throws IOException {
            String prefix = "load-" + loads + "-";
            process = new ProcessBuilder(hosts.atDesk("exec synod submit --deadline 60s" + CLUSTER))
                    .redirectOutput(acknowledged.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
            Thread.ofVirtual().start(() -> {
                try (OutputStream input = process.getOutputStream()) {
                    for (int number = 0; process.isAlive(); number++) {
                        input.write((prefix + number + "\n").getBytes(StandardCharsets.UTF_8));
                        input.flush();
                        Thread.sleep(20);
                    }
                } catch (IOException | InterruptedException _) {
                    // The command has ended.
                }
            });
            awaitMore();
        }

        List<String> acknowledged() {
            try {
                return values(Files.readString(acknowledged));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void awaitMore() {
            int before = acknowledged().size();
            Await.until("values are acknowledged", SOON, () -> acknowledged().size() > before + 20, hosts::logs);
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }

    /** Returns each printed value with its instance. A client does not always learn the index. */
    private static List<String> values(String printed) {
        return VALUE.matcher(printed).results().map(line -> line.group(1) + " " + line.group(2)).toList();
    }

    private static String address(int id) {
        return "10.0.0." + (id + 1);
    }

    private static String atMost(int commands, String block) {
        assertThat(block.lines()).hasSizeBetween(1, commands);
        return block;
    }

    @BeforeEach
    void setUpThreeHosts() throws IOException {
        Requirement.NAMESPACES.orSkip(getClass(), Hosts.arePossible());
        hosts = new Hosts(directory);
        for (int id = 0; id < 3; id++) {
            hosts.add(address(id));
        }
        List<String> blocks = Manual.blocks("operate/several-machines.md", "Several machines");
        hosts.ok(atMost(3, blocks.get(0)));
        for (int id = 0; id < 3; id++) {
            hosts.ok(
                    "ssh root@" + address(id) + " '" + atMost(2, blocks.get(1)).replace(address(0), address(id)) + "'");
        }
        awaitHealthy();
        assertThat(hosts.ok(blocks.get(2))).contains("\thello", "Healthy.");
    }

    @AfterEach
    void removeHosts() throws IOException {
        if (hosts != null) {
            hosts.close();
        }
    }

    private void awaitStatus(String words) {
        Await.until("status says: " + words, SOON, () -> hosts.run("synod status" + CLUSTER).output().contains(words),
                () -> hosts.run("synod status" + CLUSTER).output() + hosts.logs());
    }

    private void awaitHealthy() {
        awaitStatus("Healthy.");
    }

    /** Puts a new host with the id that is three higher in the place of a replica. */
    private void replace(int id) throws IOException {
        hosts.add(address(id + 3));
        hosts.ok(atMost(COMMANDS_MAX, Manual.blocks("operate/members.md", "Replacing a host").getFirst())
                .replace(address(3), address(id + 3)).replace("replica 0", "replica " + id));
    }

    private List<String> log() {
        return values(hosts.ok("synod tail" + CLUSTER));
    }

    /**
     * Everything that was acknowledged stands in the log of each learner, once, in order, and at the instance that was
     * told.
     */
    private void requireKept(List<String> acknowledged, int... learners) {
        assertThat(acknowledged).isNotEmpty();
        for (int learner : learners) {
            String tail = "synod tail --learner " + learner + CLUSTER;
            Await.until("learner " + learner + " has the last value", SOON,
                    () -> values(hosts.run(tail).output()).contains(acknowledged.getLast()), hosts::logs);
            List<String> log = values(hosts.ok(tail));
            assertThat(log).containsSubsequence(acknowledged);
            assertThat(log.stream().map(line -> line.substring(line.indexOf(' ')))).doesNotHaveDuplicates();
        }
    }

    @Test
    void allHostsAreReplacedOneByOneAndAFileWithOnePresentMemberServesEveryCommand() throws Exception {
        hosts.ok("cp orders/cluster.yml orders/first.yml");
        Path followed = hosts.desk().resolve("followed");
        Process tail = new ProcessBuilder(hosts.atDesk("exec synod tail --follow" + CLUSTER))
                .redirectOutput(followed.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        List<String> acknowledged;
        try (Load load = new Load()) {
            hosts.destroy(address(0));
            replace(0);
            load.awaitMore();
            replace(1);
            hosts.destroy(address(1));
            load.awaitMore();
            hosts.destroy(address(2));
            replace(2);
            load.awaitMore();
            acknowledged = load.acknowledged();
            Await.until("the first tail has followed", SOON,
                    () -> hosts.ok("cat followed").contains(acknowledged.getLast().split(" ")[1] + "\n"));
        } finally {
            tail.destroyForcibly();
        }
        assertThat(values(Files.readString(followed))).containsSubsequence(acknowledged).doesNotHaveDuplicates();
        requireKept(acknowledged, 3, 4, 5);

        Commands.Ended gone = hosts.run("synod tail --cluster orders/first.yml");
        assertThat(gone.exit()).isEqualTo(UNREACHABLE);
        assertThat(gone.output().lines()).singleElement().asString().contains("nobody of the cluster file answers");
        // The file does not even have the member's id.
        hosts.ok("sed 's/replicas: .*/replicas: 10.0.0.5:7504/' orders/first.yml > orders/one.yml");
        everyCommandWorks(" --cluster orders/one.yml");
    }

    private void everyCommandWorks(String one) {
        assertThat(hosts.ok("synod status" + one)).contains("Healthy.", "3 of 3 acceptors vote");
        assertThat(hosts.ok("synod members" + one).lines().filter(line -> line.startsWith("replica-")))
                .satisfiesExactly(line -> assertThat(line).contains("replica-3", "10.0.0.4:7503", "acceptor, proposer"),
                        line -> assertThat(line).contains("10.0.0.5:7504"),
                        line -> assertThat(line).contains("10.0.0.6:7505"));
        hosts.ok("synod submit last" + one);
        assertThat(hosts.ok("synod tail" + one)).contains("\thello");
        assertThat(hosts.ok("synod trim 1" + one)).contains("trimmed up to");
        assertThat(hosts.ok("synod backup saved" + one)).contains("holds log");
        assertThat(hosts.ok("synod objects" + one)).contains("no replicated object");
        assertThat(hosts.ok("synod upgrade" + one)).contains("already");
        hosts.ok("synod bench --warmup 0s --duration 1s" + one);
        hosts.ok("synod client --duration 1s --subscribe 5 -v 32" + one);
        hosts.ok("synod learner --duration 1s" + one);
        requireRefused("synod rejoin acceptor 3" + one, "it votes");
        requireRefused("synod recover --yes" + one, "needs no new log");
        requireRefused("synod restore saved" + one, "holds values");
        assertThat(hosts.ok("synod members remove replica 4" + one)).doesNotContain("replica-4");
    }

    private void requireRefused(String command, String words) {
        Commands.Ended ended = hosts.run(command);
        assertThat(ended.exit()).as(ended.output()).isEqualTo(REFUSED);
        assertThat(ended.output()).contains(words);
    }

    /** One host is replaced first, so that the hosts' configurations name different members. */
    @Test
    void twoLostDisksAreRecoveredAndThenABackupIsRestored() throws Exception {
        replace(0);
        hosts.destroy(address(0));
        List<String> acknowledged = new ArrayList<>();
        try (Load load = new Load()) {
            hosts.loseDisk(address(1));
            load.awaitMore();
            hosts.loseDisk(address(2));
            hosts.boot(address(1), "replica-1");
            hosts.boot(address(2), "replica-2");
            awaitStatus("configured with former members: replica-1, replica-2");
            assertThat(hosts.run("synod status" + CLUSTER).output()).contains("synod recover" + CLUSTER + " begins");
            acknowledged.addAll(load.acknowledged());
            List<String> commands =
                    atMost(COMMANDS_MAX, Manual.blocks("operate/recovery.md", "On several machines").getFirst()).lines()
                            .toList();
            requireRefused(commands.getFirst(), "kept: all up to instance");
            assertThat(hosts.ok(commands.getLast())).contains("The log continues after instance");
        }
        assertThat(hosts.disk(address(3)).resolve("data/replica-3/former-1/store")).isDirectory();
        try (Load load = new Load()) {
            hosts.kill(address(1));
            hosts.boot(address(1), "replica-1");
            awaitHealthy();
            load.awaitMore();
            acknowledged.addAll(load.acknowledged());
            requireKept(acknowledged, 1, 2, 3);
            hosts.ok("synod backup saved --learner 2" + CLUSTER);
            load.awaitMore();
            String restore =
                    atMost(COMMANDS_MAX, Manual.blocks("operate/backup.md", "Restoring on several machines").getFirst())
                            .strip()
                            .replace("/backups/orders", "saved");
            requireRefused(restore, "--yes");
            List<String> afterBackup = load.acknowledged();
            hosts.ok(restore + " --yes");
            assertThat(log()).doesNotContain(afterBackup.getLast());
        }
        try (Load load = new Load()) {
            acknowledged.addAll(load.acknowledged());
        }
        requireKept(acknowledged, 1, 2, 3);
        awaitHealthy();
    }

    /** The backup is of another id than any that it is restored to. */
    @Test
    void aBackupIsRestoredOnNewHostsWhoseClusterThenOutlivesTwoOfThem() throws Exception {
        replace(2);
        List<String> acknowledged = new ArrayList<>();
        try (Load load = new Load()) {
            acknowledged.addAll(load.acknowledged());
            requireKept(acknowledged, 3);
            hosts.ok("synod backup saved --learner 3" + CLUSTER);
        }
        for (int id : List.of(0, 1, 2, 5)) {
            hosts.loseDisk(address(id));
        }
        hosts.ok("rm -r orders\n" + Manual.blocks("operate/several-machines.md", "Several machines").getFirst());
        for (int id = 0; id < 3; id++) {
            hosts.ok("ssh root@" + address(id) + " 'sh " + address(id) + "/install'");
        }
        awaitHealthy();
        hosts.ok(Manual.blocks("operate/backup.md", "Restoring on several machines").getFirst()
                .replace("/backups/orders", "saved"));
        try (Load load = new Load()) {
            acknowledged.addAll(load.acknowledged());
        }
        requireKept(acknowledged, 0, 1, 2);
        assertThat(hosts.ok("synod upgrade" + CLUSTER)).as("a restore keeps the level").contains("already");

        hosts.destroy(address(0));
        hosts.destroy(address(1));
        requireRefused("synod recover --yes" + CLUSTER, "--lost 0,1");
        assertThat(hosts.ok("synod recover --lost 0,1 --lost-learners 0,1 --give-up --yes" + CLUSTER))
                .contains("left out of the new log, since it does not answer: replica-1");
        try (Load load = new Load()) {
            acknowledged.addAll(load.acknowledged());
        }
        requireKept(acknowledged, 2);
        assertThat(hosts.ok("synod status" + CLUSTER)).contains("1 of 1 acceptors vote");
        assertThat(hosts.ok("synod upgrade" + CLUSTER)).as("a recovery keeps the level").contains("already");
    }
}
