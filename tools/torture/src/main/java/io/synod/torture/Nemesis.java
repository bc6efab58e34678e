package io.synod.torture;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.shared.Pause;
import io.synod.cli.status.ClusterState;
import io.synod.cli.status.ServiceState;
import io.synod.model.History;
import io.synod.torture.Fault.Kind;
import io.synod.torture.cluster.Crash;
import io.synod.torture.cluster.Hosts;
import io.synod.torture.operator.Operator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Harms a cluster by a schedule of faults, and then heals it. The nemesis tells the history about the cluster's logs,
 * and reports as findings the processes that end by themselves and a cluster that does not heal. Thread-safe.
 *
 * <p>One thread begins and ends the disturbances, a second carries out the operator's procedures in turn, and a third
 * watches for crashes. Disturbances go on during repairs and backups. They rest while a new log is begun, because the
 * history must know for certain which logs the cluster has had.
 */
final class Nemesis implements AutoCloseable {

    private static final long TICK_MILLIS = 50;
    private static final long RETRY_MILLIS = 3_000;
    private static final long WATCH_MILLIS = 1_000;
    private static final int WATCHES_A_SURVEY = 10;
    /** The applications get this long to use the cluster between two procedures. */
    private static final long REST_MILLIS = 3_000;

    private final Hosts hosts;
    private final List<Fault> faults;
    private final long millis;
    private final Findings findings;
    private final FaultInjector injector;
    private final Operator operator;
    private final Map<Kind, Integer> suffered = new ConcurrentSkipListMap<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private volatile long beganNanos;
    private volatile boolean over;
    private volatile boolean closed;

    /**
     * @param faults the schedule, without the faults that the means do not allow
     * @param millis no fault begins after this time
     */
    Nemesis(Hosts hosts, FaultInjector.Means means, List<Fault> faults, long millis, History history,
            Findings findings) {
        this.hosts = hosts;
        this.faults = faults;
        this.millis = millis;
        this.findings = findings;
        injector = new FaultInjector(hosts, means);
        operator = new Operator(hosts, FaultSchedule.lasting(hosts.present()), history, this::isCancelled);
    }

    /**
     * Names the first log to the history, and begins the faults on another thread.
     *
     * @param lines takes a line for everything that is done to the cluster; called by any thread
     */
    void start(Consumer<String> lines) {
        operator.nameFirstLog();
        beganNanos = System.nanoTime();
        Thread disturber = spawn("disturber", () -> disturb(lines));
        spawn("watch", this::watch);
        spawn("operator", () -> {
            try {
                guard(() -> operate(lines));
                join(disturber);
                lines.accept("all faults are over");
                guard(operator::awaitHealth);
            } finally {
                over = true;
            }
        });
    }

    private Thread spawn(String name, Runnable work) {
        Thread thread = Thread.ofPlatform().daemon().name("torture-" + name).unstarted(() -> guard(work));
        threads.add(thread);
        thread.start();
        return thread;
    }

    private void guard(Runnable work) {
        findings.guard(work, this::isCancelled);
    }

    private void disturb(Consumer<String> lines) {
        List<Fault> waiting = new ArrayList<>(faults.stream().filter(fault -> !fault.kind().isProcedure()).toList());
        // The schedule stands still while the disturbances rest, or all that were due meanwhile would come at once.
        long scheduleMillis = 0;
        long beforeMillis = 0;
        try {
            while (goesOn()) {
                long nowMillis = elapsedMillis();
                scheduleMillis += injector.isSuspended() ? 0 : nowMillis - beforeMillis;
                beforeMillis = nowMillis;
                injector.endDue();
                beginNext(waiting, scheduleMillis, lines);
                Pause.millis(TICK_MILLIS);
            }
        } finally {
            injector.suspend();
        }
    }

    /** Begins the disturbance that is due first. If it does not fit now, it is due again a little later. */
    private void beginNext(List<Fault> waiting, long scheduleMillis, Consumer<String> lines) {
        Fault due = waiting.stream().min(Comparator.comparingLong(Fault::atMillis)).orElse(null);
        if (due == null || due.atMillis() > scheduleMillis) {
            return;
        }
        waiting.remove(due);
        Fault begun = injector.begin(due);
        if (begun == null) {
            waiting.add(due.at(scheduleMillis + RETRY_MILLIS));
        } else {
            suffered.merge(begun.kind(), 1, Integer::sum);
            lines.accept(begun.words());
        }
    }

    private void operate(Consumer<String> lines) {
        long restMillis = 0;
        for (Fault planned : faults.stream().filter(fault -> fault.kind().isProcedure()).toList()) {
            while (goesOn() && elapsedMillis() < Math.max(planned.atMillis(), restMillis)) {
                Pause.millis(TICK_MILLIS);
            }
            if (!goesOn()) {
                return;
            }
            Fault fault = planned.hitting(present(planned.victims()), present(planned.hung()));
            if (fault.kind().beginsLog()) {
                injector.suspend();
            }
            lines.accept(fault.words());
            lines.accept(carryOut(fault));
            suffered.merge(fault.kind(), 1, Integer::sum);
            injector.resume();
            restMillis = elapsedMillis() + REST_MILLIS;
        }
    }

    private List<ServiceName> present(List<ServiceName> founders) {
        return founders.stream().map(hosts::inPlaceOf).toList();
    }

    private String carryOut(Fault fault) {
        return switch (fault.kind()) {
            case WIPE -> operator.wipe(fault.victims().getFirst());
            case REPLACE -> operator.replace(fault.victims().getFirst());
            case REPLACE_LOST -> operator.replaceLost(fault.victims().getFirst());
            case DAMAGE -> operator.stores().damage(fault.victims().getFirst(), fault.atMillis());
            case SHRINK -> operator.stores().shrink(fault.victims().getFirst());
            case BACKUP -> operator.backUp();
            case RECOVER -> operator.recover(fault.victims(), fault.hung());
            case RESTORE -> operator.restoreNewest(fault.hung());
            case RESTORE_OLDER -> operator.restoreOldest(fault.hung());
            case RESTORE_AGAIN -> operator.restoreAgain(fault.hung());
            case KILL, KILL_ALL, PAUSE, HANG, SLOW, CUT_IN, CUT_OUT, CUT_LINK, PARTITION, LOSS, FILL ->
                    throw new IllegalArgumentException(fault.kind() + " is no procedure");
        };
    }

    /** A later restart would hide a failed role, so the roles are not only examined at the end. */
    private void watch() {
        for (int round = 1; !isCancelled(); round++) {
            hosts.requireRunning();
            if (round % WATCHES_A_SURVEY == 0) {
                ClusterState state = hosts.cluster().survey();
                operator.stores().requireNoOtherDamage(state);
                for (ServiceState service : state.services()) {
                    if (!service.report().loopFailure().isEmpty()) {
                        throw new Crash(service.name() + " failed: " + service.report().loopFailure());
                    }
                }
            }
            Pause.millis(WATCH_MILLIS);
        }
    }

    private boolean goesOn() {
        return elapsedMillis() < millis && !isCancelled();
    }

    private boolean isCancelled() {
        return closed || !findings.isEmpty();
    }

    private long elapsedMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
    }

    /** Returns whether all faults are over and the cluster is healed, or a finding has ended the faults early. */
    boolean isOver() {
        return over;
    }

    /** Returns whether a new log is being begun, so that the history cannot be judged. */
    boolean isRecovering() {
        return operator.isRecovering();
    }

    /** Returns how many logs the cluster has had. */
    int logs() {
        return operator.logs().size();
    }

    /** Returns what happened, a line each. */
    List<String> summary() {
        String kinds = suffered.entrySet().stream().map(kind -> kind.getValue() + " " + kind.getKey().words())
                .collect(Collectors.joining(", "));
        List<String> missed = faults.stream().map(Fault::kind).distinct().sorted()
                .filter(kind -> !suffered.containsKey(kind)).map(Kind::words).toList();
        return List.of(
                String.format(Locale.ROOT, "faults     %,10d    of %d planned: %s",
                        suffered.values().stream().mapToInt(Integer::intValue).sum(), faults.size(), kinds),
                String.format(Locale.ROOT, "           %,10d    planned kinds never happened%s", missed.size(),
                        missed.isEmpty() ? "" : ": " + String.join(", ", missed)),
                String.format(Locale.ROOT, "logs       %,10d", logs()));
    }

    /** Ends all faults, and waits for the command that the operator may be running. */
    @Override
    public void close() {
        closed = true;
        threads.forEach(Nemesis::join);
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException _) {
            throw Pause.interrupted();
        }
    }
}
