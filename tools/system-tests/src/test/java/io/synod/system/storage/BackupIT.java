package io.synod.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Replicated;
import io.synod.protocol.Levels;
import io.synod.system.support.Await;
import io.synod.system.support.Counter;
import io.synod.system.support.Feed;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.torture.operator.SegmentDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log outlives its cluster: by a backup, and when a quorum of acceptors is lost, by what learners have. */
@Tag(Tags.STORAGE)
class BackupIT {

    private static final int REFUSED = 3;
    private static final int CHUNK = 500;

    @TempDir
    private Path directory;

    @Test
    void aBackupIsRestoredIntoANewClusterWithAllThatRestsOnTheLog() throws IOException {
        Path backup = directory.resolve("backup");
        List<String> before;
        String log;
        long last;
        String keyed;
        try (ProcessCluster cluster = ProcessCluster.up(folder("old"))) {
            Feed feed = Feed.start(cluster.synod(), "--deadline", "60s");
            feed.write(CHUNK);
            changeMembers(cluster);
            keyed = cluster.submit("client-0", "order-7", "paid").requireStatus(201).text();
            long at = cluster.delivered("learner-0");
            cluster.put("learner-0", "/api/checkpoints/" + at + "?name=books", "balance 12").requireStatus(201);
            Synod.Result first = cluster.synod().run("backup", backup.toString()).requireOk();
            assertThat(first.out()).contains("holds log").doesNotContain(" 0 bytes");
            feed.write(CHUNK);
            feed.end().requireOk();
            flipABit(backup);
            requireRefusedAsDamaged(cluster.synod().run("backup", "--verify", backup.toString()));
            requireRefusedAsDamaged(new Synod(folder("new")).run("restore", backup.toString(), "--port-offset",
                    String.valueOf(ProcessCluster.freeOffset())));
            long earliest = cluster.delivered("learner-0");
            last = backUpTwiceAtOnce(cluster, backup, directory.resolve("second"));
            // The end of an idle client's session is an instance too, and may be decided at any moment.
            assertThat(last).isBetween(earliest, cluster.delivered("learner-0"));
            before = cluster.deliveredLog("learner-0");
            log = cluster.role("learner-0", "learner").path("logId").asString();
        }
        try (ProcessCluster cluster = ProcessCluster.restored(directory.resolve("new"), backup)) {
            assertThat(cluster.deliveredLog("learner-0")).isEqualTo(before);
            assertThat(cluster.submit("client-0", "order-7", "paid").requireStatus(201).text())
                    .isEqualTo(keyed.replace(log, cluster.role("learner-0", "learner").path("logId").asString()));
            assertThat(cluster.get("learner-0", "/api/checkpoints?name=books").text()).contains("\"bytes\"");
            cluster.synod().run("submit", "after").requireOk();
            requireContinued(cluster, before, log, last);
            cluster.synod().run("stop").requireOk();
            cluster.synod().run("up", "--learners", "2").requireOk();
            Await.until("a new learner has all", Duration.ofSeconds(30),
                    () -> cluster.deliveredLog("learner-1").equals(cluster.deliveredLog("learner-0")));
        }
        long half = Long.parseLong(before.get(CHUNK / 2).split(":")[0]);
        try (ProcessCluster cluster =
                ProcessCluster.restored(folder("half"), backup, "--at", String.valueOf(half), "--acceptors", "1")) {
            List<String> kept =
                    before.stream().filter(line -> Long.parseLong(line.split(":")[0]) <= half).toList();
            assertThat(cluster.deliveredLog("learner-0")).isEqualTo(kept);
            cluster.synod().run("submit", "after").requireOk();
            requireContinued(cluster, kept, log, half);
            Synod.Result shorter = cluster.synod().run("backup", backup.toString());
            assertThat(shorter.exit()).as(shorter.err()).isEqualTo(REFUSED);
            assertThat(shorter.err()).contains("lacks what came after instance " + half);
            requireSetAside(cluster, log);
        }
    }

    /** Returns the last instance that the first of the two backups holds. */
    private static long backUpTwiceAtOnce(ProcessCluster cluster, Path one, Path other) {
        CompletableFuture<Synod.Result> beside =
                CompletableFuture.supplyAsync(() -> cluster.synod().run("backup", other.toString()));
        String said = cluster.synod().run("backup", one.toString()).requireOk().out();
        beside.join().requireOk();
        return Long.parseLong(said.replaceFirst("(?s).* up to instance (\\d+);.*", "$1"));
    }

    /**
     * What a learner sets aside lists no checksums, as the backups of earlier versions do not: the learner's program
     * checks it.
     */
    private static void requireSetAside(ProcessCluster cluster, String log) throws IOException {
        Path aside;
        try (Stream<Path> files = Files.list(cluster.synod().data().resolve("store/learner-0"))) {
            aside = files.filter(file -> file.getFileName().toString().startsWith("set-aside-" + log)).findFirst()
                    .orElseThrow();
        }
        assertThat(cluster.log("learner-0")).contains("set aside as a backup in " + aside);
        assertThat(cluster.synod().run("backup", "--verify", aside.toString()).requireOk().out()).contains(log);
        flipABit(aside);
        requireRefusedAsDamaged(cluster.synod().run("backup", "--verify", aside.toString()));
    }

    private static void requireRefusedAsDamaged(Synod.Result result) {
        assertThat(result.exit()).as(result.err()).isEqualTo(1);
        assertThat(result.err()).contains("is damaged", ".segment");
    }

    /** Damages the largest segment of a backup, and no other file that is a link to it. */
    private static void flipABit(Path backup) throws IOException {
        Path file = SegmentDamage.segmentsIn(backup.resolve("learner")).stream()
                .max(Comparator.comparingLong(path -> path.toFile().length())).orElseThrow();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.delete(file);
        Files.write(file, bytes);
    }

    /** The log that continues this one has members of its own. */
    private static void changeMembers(ProcessCluster cluster) {
        cluster.synod().run("members", "add", "proposer", "1").requireOk();
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectory(directory.resolve(name));
    }

    private static io.synod.Synod connect(ProcessCluster cluster) {
        return io.synod.Synod.connect(cluster.synod().data().resolve("cluster.properties"));
    }

    private static long incremented(ProcessCluster cluster) {
        try (io.synod.Synod application = connect(cluster);
                Replicated<Counter> counter =
                        application.replicate("count", Counter.class, new Counter.InMemory())) {
            return counter.call().increment();
        }
    }

    /** What stood in the former log stands where it was, its positions are good, and no others of that log are. */
    private static void requireContinued(ProcessCluster cluster, List<String> before, String formerLog, long last) {
        List<String> after = cluster.deliveredLog("learner-0");
        assertThat(after.subList(0, before.size())).isEqualTo(before);
        String first = after.get(before.size());
        assertThat(first).endsWith(" after");
        assertThat(Long.parseLong(first.split(":")[0])).isGreaterThan(last);
        String values = "/api/values?log=" + formerLog + "&from=";
        assertThat(cluster.get("learner-0", values + (last + 1)).requireStatus(200).text()).contains("after");
        cluster.get("learner-0", values + (last + 2)).requireStatus(409);
        assertThat(cluster.paxos("acceptor-0").at("/cluster/level").asInt()).isEqualTo(Levels.OWN.highest());
    }

    @Test
    void whenAQuorumIsLostForGoodTheLogContinuesFromWhatTheLearnersHave() {
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--learners", "2");
                io.synod.Synod application = connect(cluster);
                Replicated<Counter> running =
                        application.replicate("count", Counter.class, new Counter.InMemory())) {
            for (String value : List.of("one", "two", "three")) {
                cluster.synod().run("submit", value).requireOk();
            }
            changeMembers(cluster);
            assertThat(running.call().increment()).isEqualTo(1);
            String log = cluster.role("learner-0", "learner").path("logId").asString();
            Synod.Result healthy = cluster.synod().run("recover", "--yes");
            assertThat(healthy.exit()).isEqualTo(REFUSED);
            assertThat(healthy.err()).contains("3 of 3 acceptors have what was decided");

            cluster.kill("learner-1");
            loseQuorumUnderLoad(cluster);
            List<String> before = cluster.deliveredLog("learner-0");
            requireReadOnlyOnRequest(cluster.synod());
            cluster.wipe("acceptor-0");
            cluster.wipe("acceptor-2");
            Synod.Result unsure = cluster.synod().run("recover");
            assertThat(unsure.exit()).isEqualTo(REFUSED);
            assertThat(unsure.err()).contains("acceptor-0, acceptor-2 are down").contains("--lost 0,2");
            Synod.Result unheard = cluster.synod().run("recover", "--lost", "0,2", "--yes");
            assertThat(unheard.exit()).as(unheard.err()).isEqualTo(REFUSED);
            assertThat(unheard.err()).contains("learner-1 is down", "--lost-learners 1");
            Synod.Result asked = cluster.synod().run("recover", "--lost", "0,2", "--lost-learners", "1");
            assertThat(asked.exit()).isEqualTo(REFUSED);
            assertThat(asked.out()).contains("kept: all up to instance", "acceptor-1 has accepted up to");
            assertThat(asked.err()).contains("--give-up --yes begins the new log");
            Synod.Result ahead = cluster.synod().run("recover", "--lost", "0,2", "--lost-learners", "1", "--yes");
            assertThat(ahead.exit()).as(ahead.err()).isEqualTo(REFUSED);
            assertThat(ahead.err()).contains("may have been acknowledged");

            long last = cluster.delivered("learner-0");
            cluster.synod().run("recover", "--lost", "0,2", "--lost-learners", "1", "--give-up", "--yes").requireOk();
            assertThat(cluster.synod().data().resolve("store/lost-" + log + "-learner-1/store")).isDirectory();
            cluster.synod().run("submit", "after").requireOk();
            requireContinued(cluster, before, log, last);
            assertThat(running.call().increment()).as("a copy that ran all the time").isEqualTo(2);
            assertThat(incremented(cluster)).as("a copy that begins with a snapshot of the former log").isEqualTo(3);

            cluster.synod().run("stop").requireOk();
            cluster.synod().run("up").requireOk();
            requireContinued(cluster, before, log, last);
            cluster.synod().run("submit", "later").requireOk();
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    /**
     * Kills acceptors 0 and 2 so that acceptor 1 alone accepts a value, which no client submits again. Values flow
     * meanwhile, since a leader soon stops proposing without a quorum.
     */
    private static void loseQuorumUnderLoad(ProcessCluster cluster) {
        AtomicLong acknowledged = new AtomicLong();
        CompletableFuture<Void> load = CompletableFuture.runAsync(() -> {
            for (int key = 0; key < Integer.MAX_VALUE; key++) {
                acknowledged.set(cluster.submit("client-0", "load-" + key, "load").requireStatus(201).json()
                        .path("instance").asLong());
            }
        });
        Await.until("values flow", Duration.ofSeconds(30), () -> acknowledged.get() > 0);
        cluster.kill("acceptor-0", "acceptor-2");
        // A short gap may only mean that the last votes are on their way, and that the next value is not proposed yet.
        AtomicLong levelNanos = new AtomicLong(System.nanoTime());
        Await.until("acceptor 1 stays ahead of what was delivered", Duration.ofSeconds(12), () -> {
            long accepted = cluster.role("acceptor-1", "acceptor").path("highestInstance").asLong();
            if (accepted <= cluster.delivered("learner-0")) {
                levelNanos.set(System.nanoTime());
            }
            return System.nanoTime() - levelNanos.get() > Duration.ofSeconds(2).toNanos();
        });
        cluster.kill("client-0");
        Await.until("the learner has all that was acknowledged", Duration.ofSeconds(30),
                () -> load.isDone() && cluster.delivered("learner-0") >= acknowledged.get());
    }

    /** Without a quorum, a survivor's log is read only by a command that asks for less. */
    private static void requireReadOnlyOnRequest(Synod synod) {
        Synod.Result unconfirmed = synod.run("tail");
        assertThat(unconfirmed.exit()).as(unconfirmed.err()).isEqualTo(1);
        assertThat(unconfirmed.err()).contains("synod tail --local");
        assertThat(synod.run("tail", "--local", "--format", "json").requireOk().out()).contains("\"three\"");
        assertThat(synod.run("export", "--local").requireOk().out()).contains("\"three\"");
    }

    @Test
    void destroyedAcceptorsThatComeBackFromACopyDecideNothingBesideTheNewLog() throws IOException {
        try (ProcessCluster cluster = ProcessCluster.up(directory)) {
            cluster.synod().run("submit", "one").requireOk();
            cluster.kill("acceptor-0", "acceptor-2");
            swapStore(cluster, "acceptor-0");
            swapStore(cluster, "acceptor-2");
            cluster.synod().run("recover", "--lost", "0,2", "--give-up", "--yes").requireOk();
            cluster.synod().run("submit", "two").requireOk();

            startOnOtherStore(cluster, "acceptor-0");
            cluster.synod().run("submit", "three, by the others").requireOk();
            cluster.kill("acceptor-0", "acceptor-2");
            swapStore(cluster, "acceptor-2");
            startWithFormerConfiguration(cluster);
            Synod.Result submitted = cluster.synod().run("submit", "--deadline", "3s", "nobody");
            assertThat(submitted.exit()).as(submitted.err()).isNotZero();
            assertThat(submitted.err()).contains("certainly not submitted");

            cluster.kill("acceptor-0", "acceptor-2");
            swapStore(cluster, "acceptor-0");
            swapStore(cluster, "acceptor-2");
            cluster.synod().run("up").requireOk();
            cluster.synod().run("submit", "four").requireOk();
            Await.until("the learner has all", Duration.ofSeconds(30),
                    () -> cluster.deliveredLog("learner-0").stream().map(line -> line.substring(line.indexOf(' ') + 1))
                            .toList().equals(List.of("one", "two", "three, by the others", "four")),
                    () -> cluster.deliveredLog("learner-0") + " " + cluster.paxos("learner-0"));
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    private void startOnOtherStore(ProcessCluster cluster, String acceptor) throws IOException {
        cluster.kill(acceptor);
        swapStore(cluster, acceptor);
        Synod.Result start = cluster.synod().run("start", "acceptor", "3");
        assertThat(start.exit()).isEqualTo(1);
        assertThat(start.err()).contains(acceptor + " does not vote", "another log continues it");
    }

    /** Starts the acceptors that are down, which do not know then that another log continues theirs. */
    private static void startWithFormerConfiguration(ProcessCluster cluster) throws IOException {
        Path file = cluster.synod().data().resolve("cluster.properties");
        String present = Files.readString(file);
        Files.writeString(file, present.replaceFirst("paxos.cluster.continues=.*", ""));
        cluster.synod().run("start", "acceptor", "3");
        Files.writeString(file, present);
    }

    /** Exchanges what an acceptor that is down has stored for what was put aside before, if anything was. */
    private void swapStore(ProcessCluster cluster, String acceptor) throws IOException {
        Path store = cluster.synod().data().resolve("store").resolve(acceptor);
        Path aside = directory.resolve(acceptor);
        Path between = directory.resolve("between");
        Files.move(store, between);
        if (Files.exists(aside)) {
            Files.move(aside, store);
        }
        Files.move(between, aside);
    }

    @Test
    void aRestoreOutlastsAMinuteWhileServicesBecomeReady() throws IOException, InterruptedException {
        String backup = directory.resolve("backup").toString();
        try (ProcessCluster cluster =
                ProcessCluster.up(Files.createDirectory(directory.resolve("old")), "--replicas", "1")) {
            cluster.synod().run("submit", "one").requireOk();
            cluster.synod().run("backup", backup).requireOk();
        }
        Synod synod = new Synod(Files.createDirectory(directory.resolve("new")));
        int offset = ProcessCluster.freeOffset();
        Synod.Running restore =
                synod.startWithPipe("restore", backup, "--acceptors", "1", "--port-offset", String.valueOf(offset));
        try (ProcessCluster cluster = ProcessCluster.running(synod, offset)) {
            for (String service : List.of("learner-0", "acceptor-0")) {
                Await.until(service + " starts", Duration.ofMinutes(1), () -> cluster.services().contains(service));
                cluster.signal(service, "STOP");
            }
            for (String service : List.of("learner-0", "acceptor-0")) {
                assertThat(restore.process().waitFor(Duration.ofSeconds(31))).as(restore::err).isFalse();
                cluster.signal(service, "CONT");
            }
            restore.await(Duration.ofMinutes(1)).requireOk();
        }
    }
}
