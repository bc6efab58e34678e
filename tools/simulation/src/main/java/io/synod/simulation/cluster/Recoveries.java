package io.synod.simulation.cluster;

import io.synod.learner.Learner;
import io.synod.learner.view.LearnerView;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Memberships;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.learner.Backup;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.node.LearnerStores;
import io.synod.simulation.node.NewLog;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.FaultCounters;
import io.synod.simulation.world.Host;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Begins new logs at random moments, as {@code synod recover} and {@code synod restore} do. A recovery continues from
 * the learner that has the most, with those of the present members that answer. A restore continues from a backup that
 * may be old or may have been restored before, with the backup's members or on any other hosts.
 *
 * <p>Some proposers and clients, and some learners that the new log leaves out, keep running in the former log. Some of
 * these survivors begin to hang shortly before, so their sockets are full of the former log's datagrams.
 *
 * <p>In half of the runs, acceptors, replicas and learners that are left out also stay in the former log with their
 * stores, as {@linkplain FormerMember former members}.
 */
final class Recoveries implements ClusterListener {

    /**
     * A backup with what its note says.
     *
     * @param earlier what the backup's log took over; null for nothing
     * @param shape the members at the time of the backup
     */
    private record Saved(Backup backup, @Nullable Continuation earlier, List<Host> shape) {}

    private static final long DOWN_NANOS_MAX = 3_000_000_000L;
    private static final long HUNG_BEFORE_NANOS_MAX = 2_000_000_000L;
    private static final double FROM_BACKUP = 0.4;
    private static final double LEFT_OUT = 0.2;
    /** So many that the members which are left out often are a quorum of the former log. */
    private static final double LEFT_OUT_BY_SPLIT = 0.7;
    private static final double STAYS = 0.85;
    private static final double HANGS = 0.2;
    private static final double LEADER_HANGS = 0.5;

    private final Surroundings around;
    private final SeededRandom random;
    /** Draws what concerns former members; null in a run that has none. */
    private final @Nullable SeededRandom splits;
    private final Cluster cluster;
    private final ClusterChecker checker;
    private final LearnerStores stores;
    private final Hangs hangs;
    private final FaultCounters counts;

    private @Nullable Saved saved;
    /** The backup agrees with the present log up to this instance. The checkers know no other past of the log. */
    private long savedThrough;
    private boolean wasRestored;

    Recoveries(Surroundings around, SeededRandom random, Cluster cluster, Hangs hangs) {
        this.around = around;
        this.random = random;
        this.splits = around.options().members().formerMembers() ? random.fork("splits") : null;
        this.cluster = cluster;
        this.checker = cluster.checker();
        this.stores = cluster.learnerStores();
        this.hangs = hangs;
        this.counts = around.faults();
    }

    @Override
    public void start() {
        around.faulty().repeat(2 * around.options().members().recoveryNanosMean(), random, () -> backUp(() -> {}));
        around.faulty().repeat(around.options().members().recoveryNanosMean(), random, () -> {
            for (Host host : hosts(Recoveries::maySurvive)) {
                if (random.chance(cluster.leads(host) ? LEADER_HANGS : HANGS)) {
                    hangs.hang(host);
                }
            }
            around.faulty().after(random.between(0, HUNG_BEFORE_NANOS_MAX), this::beginAnyLog);
        });
    }

    private void beginAnyLog() {
        if (!checker.isFormed()) {
            return;
        }
        Predicate<Host> survives = host -> host.isHung() || random.nextBoolean();
        boolean restores = random.chance(FROM_BACKUP);
        if (restores && saved != null) {
            restore(saved, survives);
        } else if (restores && !sources().isEmpty()) {
            backUp(() -> restore(Objects.requireNonNull(saved), survives));
        } else {
            recover(host -> host.isHung() || random.chance(LEFT_OUT)
                    || (splits != null && splits.chance(LEFT_OUT_BY_SPLIT)), survives, splits);
        }
    }

    /** @param then runs once the backup is saved; not if the learner refuses, or the log ends meanwhile */
    private void backUp(Runnable then) {
        List<Host> sources = sources();
        if (sources.isEmpty()) {
            return;
        }
        long before = counts.recoveries;
        stores.backups().take(Objects.requireNonNull(stores.http().running(random.oneOf(sources).id())), backup -> {
            if (!around.faulty().isOver() && counts.recoveries == before && backup.log().equals(checker.logId())) {
                saved = new Saved(backup, cluster.continuation(), members());
                savedThrough = backup.last();
                wasRestored = false;
                then.run();
            }
        });
    }

    /**
     * Begins a new log from the learners' stores.
     *
     * @param isLost the members to leave out, as far as the others are enough for a cluster
     * @param survives the hosts that keep running, if they have no acceptor and are no learner of the new log
     * @return false if no learner that answers has any of the log, so that nothing was done
     */
    boolean recover(Predicate<Host> isLost, Predicate<Host> survives) {
        return recover(isLost, survives, null);
    }

    /** @param stays draws which of the hosts that are left out become former members; null for none */
    private boolean recover(Predicate<Host> isLost, Predicate<Host> survives, @Nullable SeededRandom stays) {
        List<Host> sources = sources();
        Host furthest = sources.stream().max(Comparator.comparingLong(host -> learner(host).delivered())).orElse(null);
        if (furthest == null || around.options().cluster().learnerMemory()) {
            return false;
        }
        LearnerView view = learner(furthest).view(furthest.localNanos());
        Memberships known = furthest.node().memberships();
        int level = Levels.ofNewLog(view.level(), known.newest().level(), known.number());
        List<Host> founders = complete(members(),
                host -> host.equals(furthest) || host.type() == NodeType.PROPOSER || !isLost.test(host));
        List<Host> staying = stopAllBut(survives, founders, stays);
        Continuation next = Continuation.of(view.logId(), stores.held(furthest.id()), cluster.continuation());
        for (Host host : hosts(host -> host.isLearner() && !host.isUp() && !host.equals(furthest))) {
            // The operator gives up a store that is of no use. In a recovery by hand, a store may hold too much.
            LogId log = stores.logOf(host.id());
            if (!stores.isWell(host.id()) || (log.isKnown() && !next.ends(log))) {
                stores.wipe(host.id());
            }
        }
        begin(next, level, founders, staying);
        return true;
    }

    private void restore(Saved from, Predicate<Host> survives) {
        Backup backup = from.backup();
        long last = random.nextBoolean() ? savedThrough : random.between(backup.earliest(), savedThrough);
        List<Host> founders = random.nextBoolean() ? from.shape()
                : complete(hosts(host -> host.type() != NodeType.CLIENT), _ -> random.nextBoolean());
        List<Host> staying = stopAllBut(survives, founders, splits);
        hosts(host -> host.isLearner() && !host.isUp()).forEach(host -> stores.wipe(host.id()));
        // On several machines every learner gets the backup, and otherwise only one does.
        List<Host> learners = founders.stream().filter(Host::isLearner).toList();
        List<Host> restored = random.nextBoolean() ? learners : List.of(random.oneOf(learners));
        restored.forEach(host -> stores.restore(host.id(), backup));
        counts.restores++;
        counts.repeatedRestores += wasRestored ? 1 : 0;
        wasRestored = true;
        Continuation next = Continuation.of(backup.log(), last, from.earlier());
        begin(next, backup.levelFor(next), founders, staying);
    }

    private void begin(Continuation next, int level, List<Host> founders, List<Host> staying) {
        savedThrough = Math.min(savedThrough, next.instance());
        if (saved != null && savedThrough < saved.backup().earliest()) {
            saved = null;
        }
        counts.recoveries++;
        counts.otherFounders += members().equals(founders) ? 0 : 1;
        counts.survivors += hosts(Host::isUp).size();
        cluster.begin(new NewLog(next, level, new ClusterLayout(ids(founders, RoleType.ACCEPTOR),
                ids(founders, RoleType.PROPOSER), ids(founders, RoleType.LEARNER),
                around.options().cluster().layout().replicas()), staying));
    }

    /** Stops the hosts that neither survive nor become former members, and returns the latter. */
    private List<Host> stopAllBut(Predicate<Host> survives, List<Host> founders, @Nullable SeededRandom stays) {
        founders.forEach(cluster.formerMembers()::empty);
        List<Host> staying = hosts(host -> stays != null && !founders.contains(host)
                && cluster.formerMembers().mayStay(host) && stays.chance(STAYS));
        // Former acceptors may decide more, and the service of a learner is checked against the present log.
        boolean mayDecide = staying.stream().anyMatch(host -> host.type().hosts(RoleType.ACCEPTOR));
        for (Host host : hosts(host -> host.isUp() && !staying.contains(host))) {
            // A learner that has delivered nothing of the former log would join the new log like a spare one.
            boolean restarts = host.isLearner() && (founders.contains(host) || !stores.isWell(host.id())
                    || learner(host).delivered() == 0 || checker.isElsewhere(host.id())
                    || (mayDecide && !checker.isLeftBehind(host.id())));
            if (restarts || !maySurvive(host) || !survives.test(host)) {
                cluster.stop(host, random.between(1, DOWN_NANOS_MAX));
            }
        }
        return staying;
    }

    private static boolean maySurvive(Host host) {
        return host.isUp() && !host.type().hosts(RoleType.ACCEPTOR);
    }

    /** Returns the chosen hosts, and as many of the others as a cluster needs beside them. */
    private List<Host> complete(List<Host> among, Predicate<Host> isChosen) {
        List<Host> chosen = new ArrayList<>(among.stream().filter(isChosen).toList());
        for (RoleType role : List.of(RoleType.ACCEPTOR, RoleType.PROPOSER, RoleType.LEARNER)) {
            List<Host> others = new ArrayList<>(
                    among.stream().filter(host -> host.type().hosts(role) && !chosen.contains(host)).toList());
            int needed = role == RoleType.LEARNER ? Math.max(1, around.options().cluster().trimMin()) : 1;
            while (ids(chosen, role).count() < needed && !others.isEmpty()) {
                chosen.add(others.remove(random.between(0, others.size() - 1)));
            }
        }
        return among.stream().filter(chosen::contains).toList();
    }

    /** The learners among the members that answer, and have some of the present log in a store that is whole. */
    private List<Host> sources() {
        return members().stream()
                .filter(host -> host.isLearner() && host.isUp() && !host.isHung() && !host.node().isFailed()
                        && stores.isWhole(host.id()) && stores.held(host.id()) > 0 && !checker.isElsewhere(host.id())
                        && !checker.isLeftBehind(host.id()))
                .toList();
    }

    private List<Host> members() {
        return hosts(cluster::isMember);
    }

    private static Ids ids(List<Host> hosts, RoleType role) {
        return Ids.of(hosts.stream().filter(host -> host.type().hosts(role)).map(Host::id).toList());
    }

    private List<Host> hosts(Predicate<Host> wanted) {
        return cluster.hosts().stream().filter(wanted).toList();
    }

    private Learner learner(Host host) {
        return Objects.requireNonNull(cluster.rolesOf(host).learner());
    }
}
