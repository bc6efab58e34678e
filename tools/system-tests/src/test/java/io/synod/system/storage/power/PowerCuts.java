package io.synod.system.storage.power;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.model.History;
import io.synod.model.Write;
import io.synod.system.support.Await;
import io.synod.system.support.Http;
import java.io.File;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Cuts the power of a whole cluster again and again, and has the model judge what applications saw. */
final class PowerCuts {

    /**
     * When the power is cut. The seed decides on the replica that is watched, and on a delay. The cut follows the
     * first sign of an operation by some milliseconds, so it may also come just after that operation.
     */
    enum Moment {
        /** While the stores are being made. */
        FIRST_START,
        /** As soon as the first value is acknowledged. */
        FIRST_VALUE,
        /** While the stores recover from the previous cut. */
        RECOVERY,
        /** Under a load of small values, with a trim every few of them. The kernel has written its cache out before. */
        LOAD,
        /** As under {@link #LOAD}, but the disks of learners have stalled, so only acceptors have the last values. */
        LEARNERS_BEHIND,
        /** While a learner writes the first checkpoint of an object. */
        CHECKPOINT,
        /** While a learner begins a new segment, after it has finished a full one. */
        SEGMENT,
        /** While a learner writes its index of streams. */
        INDEX,
        /** While a learner that has stored a snapshot appends to the checkpoints of objects, and then cuts its log. */
        RETENTION,
        /** After a learner has cut its log. */
        AFTER_RETENTION
    }

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final long LOOK_NANOS = 200_000;

    private final PoweredCluster cluster;
    private final Path directory;
    private final long seed;
    private final SplittableRandom random;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private String phase = "at the first start";

    /** @param directory where the disks' files go */
    PowerCuts(PoweredCluster cluster, Path directory, long seed) {
        this.cluster = cluster;
        this.directory = directory;
        this.seed = seed;
        random = new SplittableRandom(seed);
    }

    /**
     * Starts the cluster, and cuts its power at each of the moments.
     *
     * @throws AssertionError if a promise is broken, or if a replica does not come back by itself
     */
    void run(List<Moment> moments) {
        try (Disks disks = new Disks(directory, cluster.disks()); cluster; http) {
            cluster.start();
            try (PowerCutLoad load = new PowerCutLoad(cluster)) {
                try {
                    run(moments, disks, load);
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError("seed " + seed + ", " + phase + ": " + e.getMessage()
                            + "\nbroken promises: " + load.judge().violations() + "\n" + cluster.logs(), e);
                }
            }
        }
    }

    private void run(List<Moment> moments, Disks disks, PowerCutLoad load) {
        List<Write> repeated = List.of();
        for (int cut = 0; cut < moments.size(); cut++) {
            Moment moment = moments.get(cut);
            if (moment.compareTo(Moment.RECOVERY) > 0) {
                inspect(load, repeated);
                load.awaitProgress(20);
            }
            await(moment, disks, load);
            disks.cutPower(cluster.processes());
            load.heavy(false);
            repeated = load.lastKeyed();
            phase = "after cut " + (cut + 1) + " (" + moment + ")";
            cluster.start();
        }
        inspect(load, repeated);
        load.awaitProgress(20);
        load.stop();
        load.readAt(0);
        History.Verdict verdict = load.judge();
        assertThat(verdict.violations()).as("broken promises").isEmpty();
        assertThat(load.wasCut() ? List.of() : verdict.unread()).as("acknowledged, and not read").isEmpty();
        assertThat(load.wasCut() || !moments.contains(Moment.AFTER_RETENTION)).as("retention has cut the log").isTrue();
    }

    private void inspect(PowerCutLoad load, List<Write> repeated) {
        for (int replica = 0; replica < PoweredCluster.REPLICAS; replica++) {
            awaitVoting(replica);
            load.readAt(replica);
            assertThat(load.judge().violations()).as("broken promises").isEmpty();
        }
        load.resumeAt(random.nextInt(PoweredCluster.REPLICAS), repeated);
        assertThat(load.judge().violations()).as("broken promises").isEmpty();
    }

    private void awaitVoting(int replica) {
        Await.until("replica " + replica + " votes", TIMEOUT, () -> {
            try {
                return get(replica, "/actuator/paxos").at("/roles/acceptor/status").asString("").equals("VOTING");
            } catch (UncheckedIOException _) {
                return false;
            }
        });
    }

    private long firstKept(int replica) {
        return get(replica, "/api/values?limit=1&linearizable=false").at("/values/0/instance").asLong(0);
    }

    private JsonNode get(int replica, String path) {
        URI uri = URI.create("http://127.0.0.1:" + (cluster.udpPort(replica) + 1_000) + path);
        return Http.call(http, HttpRequest.newBuilder(uri).timeout(TIMEOUT).build()).json();
    }

    private void await(Moment moment, Disks disks, PowerCutLoad load) {
        int replica = random.nextInt(PoweredCluster.REPLICAS);
        Path learner = cluster.learnerDirectory(replica);
        switch (moment) {
            case FIRST_START -> {
                awaitNew(learner, "store.*");
                pause(random.nextInt(30));
            }
            case FIRST_VALUE -> load.awaitProgress(1);
            case RECOVERY -> {
                // A start writes its newest segment anew unless the mark covers it, and then overwrites its state.
                File log = learner.resolve("store/log").toFile();
                awaitNew("a file changes in " + log, () -> names(log, ".*").stream()
                        .map(name -> name + " " + new File(log, name).lastModified()).collect(Collectors.toSet()));
                pause(random.nextInt(10));
            }
            case LOAD, LEARNERS_BEHIND -> {
                load.addRegister();
                load.awaitProgress(50);
                if (moment == Moment.LEARNERS_BEHIND) {
                    for (int id = 0; id < PoweredCluster.REPLICAS; id++) {
                        disks.stall(cluster.learnerDirectory(id));
                    }
                    // An acceptor that never syncs would notice a hole in its log, and refuse to start. Without a hole
                    // it loses votes unnoticed, which is the fault that this moment is to show.
                    disks.writeBackOneMoment();
                } else {
                    disks.writeBack();
                }
                load.awaitProgress(20 + random.nextInt(300));
            }
            case CHECKPOINT -> {
                load.addRegister();
                awaitNew(learner.resolve("checkpoints"), "forming.*|.*checkpoint");
            }
            case SEGMENT -> {
                load.heavy(true);
                awaitNew(learner.resolve("store/log"), ".*\\.segment");
                pause(random.nextInt(10));
            }
            case INDEX -> {
                load.heavy(true);
                awaitNew(learner.resolve("stream-index"), ".*\\.sst");
                pause(random.nextInt(50));
            }
            case AFTER_RETENTION -> {
                awaitCut(replica, load);
                pause(random.nextInt(50));
            }
            case RETENTION -> {
                // After one cut the learner has the checkpoints of its peers, and writes more before its next cut.
                awaitCut(replica, load);
                awaitNew(learner.resolve("checkpoints"), "forming.*|.*checkpoint");
                pause(random.nextInt(20));
            }
        }
    }

    private void awaitCut(int replica, PowerCutLoad load) {
        long first = firstKept(replica);
        load.heavy(true);
        Await.until("the learner cuts its log", TIMEOUT, () -> firstKept(replica) > first);
    }

    /** Waits until a directory gets another file whose name matches. Some files exist only for milliseconds. */
    private static void awaitNew(Path directory, String name) {
        awaitNew(name + " appears in " + directory, () -> names(directory.toFile(), name));
    }

    private static void awaitNew(String what, Supplier<Set<String>> look) {
        Set<String> before = look.get();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (before.containsAll(look.get())) {
            assertThat(System.nanoTime() - deadline).as(what).isNegative();
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    private static Set<String> names(File directory, String name) {
        return Set.of(Objects.requireNonNullElse(directory.list((_, file) -> file.matches(name)), new String[0]));
    }

    /** The delay is part of the fault, and waits for no condition. */
    private static void pause(long millis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }
}
