package io.synod.torture;

import io.synod.cli.cluster.ServiceName;
import io.synod.protocol.NodeType;
import io.synod.torture.cluster.OwnCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Begins and ends the faults of a schedule on a cluster. A process suffers only one fault at a time that halts or ends
 * it, except when all processes are killed at once. One thread uses this class, but any thread may call
 * {@link #isExpectedDown} and {@link #hasForgotten}.
 */
final class FaultInjector implements AutoCloseable {

    private static final long FREE_BYTES_LEFT = 8L << 20;
    private static final String VOTING = "voting";
    /** A learner reports one of these states once it needs nothing from other learners. */
    private static final Set<String> LEVEL = Set.of("current", "behind");
    private static final Duration CHANGE_MAX = Duration.ofSeconds(10);
    private static final long CHANGE_PAUSE_MILLIS = 100;
    private static final String HALT_AND_GO = "while kill -STOP $0; do sleep 0.03; kill -CONT $0; sleep 0.03; done";

    private final OwnCluster cluster;
    private final boolean firewall;
    private final @Nullable SmallVolume volume;
    private final Map<Fault, AutoCloseable> active = new LinkedHashMap<>();
    private final Set<ServiceName> harmed = new HashSet<>();
    /**
     * This acceptor has lost its store and does not vote yet. Only one is wiped at a time, or a decision could be lost.
     */
    private @Nullable ServiceName rejoining;
    /**
     * This learner has lost its log and has not caught up yet. Only one is wiped at a time, or the log would be gone.
     */
    private @Nullable ServiceName catchingUp;
    /** The wiped learner counts as back once it keeps this instance; 0 while the instance is not known. */
    private long catchUpGoal;
    /** These learners have lost their logs at some time, so they can no longer deliver the whole log. */
    private final Set<ServiceName> forgetful = ConcurrentHashMap.newKeySet();
    /** The thread that watches the processes reads this set too. */
    private final Set<ServiceName> down = new HashSet<>();
    private final MemberExchange members;
    /** This exchange of members is under way; null if all members are back in their places. */
    private @Nullable Replacement replacement;

    /** @param standIn takes the place of the victim for a time */
    private record Replacement(ServiceName victim, ServiceName standIn) {}

    /**
     * @param firewall whether datagrams may be dropped
     * @param volume the disk of the last acceptor; null if it has none of its own
     */
    FaultInjector(OwnCluster cluster, boolean firewall, @Nullable SmallVolume volume) {
        this.cluster = cluster;
        this.firewall = firewall;
        this.volume = volume;
        this.members = new MemberExchange(site(cluster), CompletableFuture.delayedExecutor(CHANGE_PAUSE_MILLIS,
                TimeUnit.MILLISECONDS, Thread.ofVirtual()::start));
    }

    private static MemberExchange.Site site(OwnCluster cluster) {
        return new MemberExchange.Site() {
            @Override
            public void start(ServiceName service) {
                cluster.join(service);
            }

            @Override
            public int change(ServiceName service, boolean member) {
                return cluster.changeMembers(service, member, CHANGE_MAX);
            }

            @Override
            public void switchOff(ServiceName service, int membership) {
                cluster.leave(service, membership);
            }
        };
    }

    /** Returns whether a process does not run because of a fault. */
    boolean isExpectedDown(ServiceName service) {
        synchronized (down) {
            return down.contains(service);
        }
    }

    /** Returns whether a learner has lost its log at some time. May be asked by any thread. */
    boolean hasForgotten(ServiceName learner) {
        return forgetful.contains(learner);
    }

    /**
     * Begins a fault.
     *
     * @return whom it hit; why it was left out, in brackets, if it was
     */
    String begin(Fault fault) {
        List<ServiceName> victims = victims(fault);
        if (victims.isEmpty()) {
            return "(left out: nobody leads)";
        }
        ServiceName first = victims.getFirst();
        return switch (fault.kind()) {
            case KILL -> harm(fault, first, () -> kill(List.of(first)));
            case KILL_ALL -> {
                List<ServiceName> spared = victims.stream().filter(service -> !isExpectedDown(service)).toList();
                active.put(fault, kill(spared));
                yield spared.size() + " processes";
            }
            case PAUSE -> harm(fault, first, () -> pause(first));
            case SLOW -> harm(fault, first, () -> slow(first));
            case CUT_IN -> drop(fault, first, () -> DatagramDrop.to(cluster.udpPort(first)));
            case CUT_OUT -> drop(fault, first, () -> DatagramDrop.from(cluster.udpPort(first)));
            case CUT_LINK -> drop(fault, first,
                    () -> DatagramDrop.between(cluster.udpPort(first), cluster.udpPort(named(fault.other()))));
            case LOSS -> drop(fault, first, () -> DatagramDrop
                    .toPorts(cluster.services().stream().map(cluster::udpPort).toList(), fault.percent() / 100.0));
            case FILL -> fill(fault, first);
            case WIPE -> wipe(fault, first);
            case REPLACE -> replace(fault, first);
        };
    }

    /** Ends a fault that was begun, if it was. */
    void end(Fault fault) {
        AutoCloseable cure = active.remove(fault);
        if (cure != null) {
            close(cure);
        }
    }

    /** Ends all faults. */
    @Override
    public void close() {
        List<Fault> left = new ArrayList<>(active.keySet());
        left.forEach(this::end);
    }

    private static void close(AutoCloseable cure) {
        try {
            cure.close();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private List<ServiceName> victims(Fault fault) {
        if (fault.victim().equals(Fault.ALL)) {
            return cluster.services();
        }
        if (fault.victim().equals(Fault.LEADER)) {
            ServiceName leader = cluster.leader();
            return leader == null ? List.of() : List.of(leader);
        }
        return List.of(named(fault.victim()));
    }

    /** Returns the process of a name, or its stand-in, which suffers the faults of the process that it replaces. */
    private ServiceName named(String name) {
        Replacement now = replacement;
        return cluster.services().stream().filter(service -> service.toString().equals(name)).findFirst()
                .or(() -> Optional.ofNullable(now).filter(exchange -> exchange.victim.toString().equals(name))
                        .map(Replacement::standIn))
                .orElseThrow(() -> new IllegalArgumentException("no such process: " + name));
    }

    /** Starts a fault that harms a process, and frees the process for the next fault when this fault is over. */
    private String harm(Fault fault, ServiceName victim, Supplier<AutoCloseable> deed) {
        if (isExpectedDown(victim) || harmed.contains(victim)) {
            return "(left out: " + victim + " suffers another fault)";
        }
        if (victim.type() == NodeType.ACCEPTOR && isAnotherAcceptorAway(victim)) {
            return "(left out: another acceptor is away)";
        }
        harmed.add(victim);
        AutoCloseable cure = deed.get();
        active.put(fault, () -> {
            harmed.remove(victim);
            cure.close();
        });
        return victim.toString();
    }

    /**
     * A majority of acceptors is spared, or no load would be left to harm. Killing all at once is a fault of its own.
     */
    private boolean isAnotherAcceptorAway(ServiceName victim) {
        return cluster.services().stream()
                .filter(service -> service.type() == NodeType.ACCEPTOR && !service.equals(victim))
                .anyMatch(service -> harmed.contains(service)
                        || !members.isMoving(service) && !cluster.word(service).equals(VOTING));
    }

    private AutoCloseable kill(List<ServiceName> victims) {
        synchronized (down) {
            down.addAll(victims);
        }
        cluster.kill(victims);
        return () -> victims.forEach(this::bringBack);
    }

    /** Starts a service again, unless the service was removed meanwhile or runs already. */
    private void bringBack(ServiceName service) {
        if (cluster.services().contains(service) && cluster.pid(service) < 0) {
            cluster.start(service);
        }
        synchronized (down) {
            down.remove(service);
        }
    }

    private AutoCloseable pause(ServiceName victim) {
        long pid = cluster.pid(victim);
        cluster.signal(victim, "STOP");
        return () -> resume(victim, pid);
    }

    /** Continues a halted process, unless it was killed with all others meanwhile. */
    private void resume(ServiceName victim, long pid) {
        if (cluster.pid(victim) == pid) {
            cluster.signal(victim, "CONT");
        }
    }

    private AutoCloseable slow(ServiceName victim) {
        long pid = cluster.pid(victim);
        try {
            Process shell = new ProcessBuilder("sh", "-c", HALT_AND_GO, String.valueOf(pid))
                    .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            return () -> {
                shell.destroyForcibly().waitFor(1, TimeUnit.SECONDS);
                resume(victim, pid);
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String drop(Fault fault, ServiceName victim, Supplier<DatagramDrop> rule) {
        if (!firewall) {
            return "(left out: no firewall)";
        }
        active.put(fault, rule.get());
        return fault.victim().equals(Fault.ALL) ? "between all" : victim.toString();
    }

    private String wipe(Fault fault, ServiceName victim) {
        boolean learner = victim.type() == NodeType.LEARNER;
        ServiceName before = learner ? catchingUp : rejoining;
        if (before != null) {
            return "(left out: " + before + " is not back yet)";
        }
        if (!learner && cluster.isChanging()) {
            // Until then the former members are needed, of whom one may have lost its store already.
            return "(left out: members still change)";
        }
        return harm(fault, victim, () -> {
            AutoCloseable back = kill(List.of(victim));
            cluster.wipe(victim);
            if (learner) {
                forgetful.add(victim);
                catchingUp = victim;
                catchUpGoal = 0;
            } else {
                rejoining = victim;
            }
            return back;
        });
    }

    private String replace(Fault fault, ServiceName victim) {
        if (replacement != null) {
            return "(left out: members still change)";
        }
        if (victim.type() == NodeType.LEARNER) {
            if (catchingUp != null) {
                return "(left out: " + catchingUp + " is not back yet)";
            }
            catchingUp = victim;
            catchUpGoal = 0;
        }
        ServiceName standIn = Stream.iterate(new ServiceName(victim.type(), 0),
                name -> new ServiceName(name.type(), name.id() + 1)).dropWhile(cluster.services()::contains)
                .findFirst().orElseThrow();
        replacement = new Replacement(victim, standIn);
        members.replace(victim, standIn);
        active.put(fault, () -> members.replace(standIn, victim));
        return victim + " by " + standIn;
    }

    /**
     * Goes on with changes of members; to be called again and again.
     *
     * @return what is complete now, in words; empty if nothing new is
     */
    String changeMembers() {
        String done = members.look();
        Replacement now = replacement;
        if (now != null && members.isIdle() && cluster.services().contains(now.victim)) {
            replacement = null;
        }
        return done;
    }

    /** Returns which changes of members are not complete; empty if all are. */
    String unfinishedChanges() {
        return members.unfinished();
    }

    /** Returns how many changes of members were completed. */
    int memberChanges() {
        return members.changes();
    }

    /** Brings wiped acceptors and learners back. The caller calls this method now and then. */
    void help() {
        ServiceName acceptor = rejoining;
        if (acceptor != null && !isExpectedDown(acceptor)) {
            if (!cluster.services().contains(acceptor) || cluster.word(acceptor).equals(VOTING)) {
                rejoining = null;
            } else if (!cluster.rejoin(acceptor)) {
                members.addAgain(acceptor);
            }
        }
        ServiceName learner = catchingUp;
        if (learner != null && !isExpectedDown(learner)
                && (replacement == null || !replacement.victim.equals(learner))) {
            watchCatchUp(learner);
        }
    }

    /** A learner is back when it keeps all that the others had delivered when it no longer needed them. */
    private void watchCatchUp(ServiceName learner) {
        if (catchUpGoal == 0 && LEVEL.contains(cluster.word(learner))) {
            catchUpGoal = cluster.services().stream().filter(service -> service.type() == NodeType.LEARNER)
                    .mapToLong(service -> learned(service, "delivered")).max().orElse(0);
        }
        if (catchUpGoal > 0 && learned(learner, "held") >= catchUpGoal) {
            catchingUp = null;
        }
    }

    private long learned(ServiceName learner, String what) {
        JsonNode view = cluster.get(learner, "/actuator/paxos");
        return view == null ? 0 : view.path("roles").path("learner").path(what).asLong(0);
    }

    private String fill(Fault fault, ServiceName victim) {
        SmallVolume disk = volume;
        if (disk == null) {
            return "(left out: no small volume)";
        }
        if (active.keySet().stream().anyMatch(other -> other.kind() == Fault.Kind.FILL)) {
            return "(left out: it is full already)";
        }
        disk.fill(FREE_BYTES_LEFT);
        active.put(fault, disk::free);
        return victim.toString();
    }
}
