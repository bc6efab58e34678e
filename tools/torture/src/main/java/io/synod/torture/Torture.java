package io.synod.torture;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.load.DeliveryStats;
import io.synod.cli.load.SoakLog;
import io.synod.protocol.NodeType;
import io.synod.runtime.LoopUnavailableException;
import io.synod.torture.cluster.OwnCluster;
import io.synod.torture.history.History;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs load, recorders and faults on a cluster that takes values, then heals the cluster and checks the whole history.
 */
final class Torture {

    private static final long POLL_MILLIS = 50;
    private static final long PROGRESS_MILLIS = 10_000;
    private static final long WATCH_MILLIS = 1_000;
    /** Two processes may have to start, one after the other, on a busy machine. */
    private static final long CHANGES_MILLIS_MAX = 180_000;
    private static final long HEAL_MILLIS_MAX = 60_000;
    /** This wait is longer than a client's deadline, within which every value gets its outcome. */
    private static final long OUTCOMES_MILLIS_MAX = 20_000;
    private static final long LEVEL_MILLIS_MAX = 60_000;
    private static final long ATTEMPTS_OF_A_SHORT_LIFE = 100;

    /** A moment at which a fault begins or ends. */
    private record Turn(long millis, Fault fault, boolean begins) {}

    private final OwnCluster cluster;
    private final FaultInjector injector;
    private final List<Fault> faults;
    private final long millis;
    private final PrintWriter out;
    private final @Nullable SoakLog soak;
    private final History history = new History();
    private final Findings findings = new Findings();
    private final LockHistory locks = new LockHistory(findings);
    private final DeliveryStats deliveries = new DeliveryStats();
    private final List<Recording> recordings = new ArrayList<>();
    /** These recordings follow learners that are members only for a time. */
    private final Map<ServiceName, Recording> guests = new HashMap<>();
    private long beganNanos;
    private long nextWatchMillis;
    private long nextProgressMillis = PROGRESS_MILLIS;
    private int suffered;

    /**
     * @param faults the schedule
     * @param millis for how long
     * @param out takes a line for each fault, and one now and then
     * @param soak takes measurements; null if nobody wants any
     */
    Torture(OwnCluster cluster, FaultInjector injector, List<Fault> faults, long millis, PrintWriter out,
            @Nullable SoakLog soak) {
        this.cluster = cluster;
        this.injector = injector;
        this.faults = faults;
        this.millis = millis;
        this.out = out;
        this.soak = soak;
    }

    /** Runs, and returns what was found. */
    Findings run() throws InterruptedException, LoopUnavailableException {
        beganNanos = System.nanoTime();
        for (ServiceName service : cluster.services()) {
            if (service.type() == NodeType.LEARNER) {
                recordings.add(Recording.fromStart(service.toString(), cluster.httpPort(service),
                        () -> injector.hasForgotten(service), history, findings));
            }
        }
        int clientService = cluster.httpPort(new ServiceName(NodeType.CLIENT, 0));
        try (Clients clients = new Clients(cluster.file(), clientService, history, deliveries)) {
            try (LockContender lasting = new LockContender(cluster.clusterFile(), locks, findings, Long.MAX_VALUE);
                    LockContender restarted =
                            new LockContender(cluster.clusterFile(), locks, findings, ATTEMPTS_OF_A_SHORT_LIFE)) {
                harm(clients);
                heal();
                awaitLock(lasting);
                awaitLock(restarted);
            }
            clients.end();
            await(OUTCOMES_MILLIS_MAX, () -> history.openCount() == 0,
                    () -> history.openCount() + " values have no outcome");
            probe(clients);
        }
        recordings.forEach(Recording::close);
        guests.values().forEach(Recording::close);
        readAgain();
        findings.safety(history.violations(findings.isEmpty()));
        return findings;
    }

    private void heal() throws InterruptedException {
        injector.close();
        line("all faults are over");
        await(CHANGES_MILLIS_MAX, this::areMembersBack, () -> "members do not change: " + injector.unfinishedChanges());
        await(HEAL_MILLIS_MAX, this::isHealed,
                () -> "the cluster does not heal: " + String.join("; ", cluster.complaints()));
    }

    /**
     * Waits until a contender gets the lock once more, or is told that wiped learners have lost what its copy needs
     * (rule S12).
     */
    private void awaitLock(LockContender contender) throws InterruptedException {
        long highest = locks.highest();
        boolean mayLack = cluster.services().stream().anyMatch(injector::hasForgotten);
        await(LEVEL_MILLIS_MAX, () -> contender.lastNumber() > highest || (mayLack && contender.lacksLog()),
                () -> "a contender does not get the lock: " + contender.state());
        if (findings.isEmpty() && contender.lastNumber() <= highest) {
            line("a contender is left without the lock: " + contender.state());
        }
    }

    private boolean areMembersBack() {
        injector.help();
        changeMembers();
        return injector.unfinishedChanges().isEmpty();
    }

    private void changeMembers() {
        String done = injector.changeMembers();
        if (!done.isEmpty()) {
            line(done);
            followGuests();
        }
    }

    /** Learners that were there at first are followed all the time, even if they are away. */
    private void followGuests() {
        for (ServiceName service : cluster.services()) {
            if (service.type() == NodeType.LEARNER && service.id() >= recordings.size()) {
                guests.computeIfAbsent(service,
                        _ -> Recording.fromNow(service.toString(), cluster.httpPort(service), history, findings));
            }
        }
        guests.entrySet().removeIf(guest -> {
            boolean gone = !cluster.services().contains(guest.getKey());
            if (gone) {
                guest.getValue().forget();
            }
            return gone;
        });
    }

    private boolean isHealed() {
        return areMembersBack() && cluster.complaints().isEmpty();
    }

    private void harm(Clients clients) throws InterruptedException {
        List<Turn> turns = new ArrayList<>();
        for (Fault fault : faults) {
            turns.add(new Turn(fault.atMillis(), fault, true));
            turns.add(new Turn(fault.endMillis(), fault, false));
        }
        turns.sort(Comparator.comparingLong(Turn::millis));
        for (Turn turn : turns) {
            waitUntil(turn.millis, clients);
            if (!findings.isEmpty()) {
                return;
            }
            if (turn.begins) {
                String hit = injector.begin(turn.fault);
                suffered += hit.startsWith("(") ? 0 : 1;
                line(turn.fault.words() + ": " + hit);
            } else {
                injector.end(turn.fault);
            }
        }
        waitUntil(millis, clients);
    }

    /** Watches the cluster until a time has come, or until something is wrong. */
    private void waitUntil(long untilMillis, Clients clients) throws InterruptedException {
        while (elapsedMillis() < untilMillis && findings.isEmpty()) {
            TimeUnit.MILLISECONDS.sleep(Math.clamp(untilMillis - elapsedMillis(), 1, POLL_MILLIS));
            changeMembers();
            if (elapsedMillis() >= nextWatchMillis) {
                nextWatchMillis = elapsedMillis() + WATCH_MILLIS;
                clients.requireAlive();
                injector.help();
                watch();
            }
            if (elapsedMillis() >= nextProgressMillis) {
                nextProgressMillis += PROGRESS_MILLIS;
                progress();
            }
        }
    }

    /** A process that no fault ended must run. */
    private void watch() {
        for (ServiceName service : cluster.services()) {
            if (!injector.isExpectedDown(service) && cluster.pid(service) < 0) {
                findings.crash(service + " ended by itself; see " + cluster.logFile(service));
            }
        }
        findings.safety(history.violationsSoFar());
    }

    private void progress() {
        List<String> counts = new ArrayList<>();
        recordings.forEach(recording -> counts.add(String.valueOf(recording.count())));
        line("%d acknowledged, %d refused, %d unknown, %d open; delivered %s; longest pause %.1f s".formatted(
                history.acknowledgedCount(), history.refusedCount(), history.unknownCount(), history.openCount(),
                String.join(" / ", counts), deliveries.takeLongestNanos() / 1e9));
        SoakLog measurements = soak;
        if (measurements != null) {
            measurements.add(elapsedMillis() / 1e3, history.acknowledgedCount(), deliveries.takeLatency());
        }
    }

    /** Checks that the healed cluster takes values in every session, and that all recorders see these values. */
    private void probe(Clients clients) throws InterruptedException, LoopUnavailableException {
        if (!findings.isEmpty()) {
            return;
        }
        List<String> last = clients.submitLast();
        await(OUTCOMES_MILLIS_MAX, () -> history.openCount() == 0, () -> "the last values have no outcome");
        await(LEVEL_MILLIS_MAX, () -> history.isLevel() && last.stream().allMatch(id -> history.delivered(id) != null),
                () -> "not all learners deliver the last values");
    }

    /** Reads once more all that the learners still have, as a late reader would. */
    private void readAgain() throws InterruptedException {
        if (!findings.isEmpty()) {
            return;
        }
        List<Recording> again = new ArrayList<>();
        for (ServiceName service : cluster.services()) {
            if (service.type() == NodeType.LEARNER) {
                again.add(
                        Recording.fromEarliest(service + " read again", cluster.httpPort(service), history, findings));
            }
        }
        await(LEVEL_MILLIS_MAX,
                () -> again.stream().allMatch(recording -> recording.count() == history.deliveredCount()),
                () -> "not all learners can be read again");
        again.forEach(Recording::close);
    }

    private void await(long millisMax, BooleanSupplier condition, Supplier<String> otherwise)
            throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisMax);
        while (findings.isEmpty() && !condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                findings.liveness(otherwise.get());
                return;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private long elapsedMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
    }

    private void line(String text) {
        out.printf(Locale.ROOT, "%6.1f s  %s%n", elapsedMillis() / 1e3, text);
        out.flush();
    }

    /** Returns what happened, a line each. */
    List<String> summary() {
        return List.of(
                String.format(Locale.ROOT, "faults     %,10d    of %d planned", suffered, faults.size()),
                String.format(Locale.ROOT, "members    %,10d    changes", injector.memberChanges()),
                String.format(Locale.ROOT, "values     %,10d    acknowledged", history.acknowledgedCount()),
                String.format(Locale.ROOT, "           %,10d    refused", history.refusedCount()),
                String.format(Locale.ROOT, "           %,10d    unknown", history.unknownCount()),
                String.format(Locale.ROOT, "delivered  %,10d    each once, at the same place at every learner",
                        history.deliveredCount()),
                String.format(Locale.ROOT, "lock       %,10d    holders, one at a time, with rising fencing numbers",
                        locks.holders()));
    }
}
