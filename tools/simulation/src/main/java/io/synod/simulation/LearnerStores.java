package io.synod.simulation;

import io.synod.learner.Delivered;
import io.synod.learner.Learner;
import io.synod.learner.LearnerNotice;
import io.synod.learner.LearnerOutput;
import io.synod.learner.LearnerRecovery;
import io.synod.learner.LearnerRestored;
import io.synod.learner.LearnerSnapshot;
import io.synod.learner.StoreDamage;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.role.Effects;
import io.synod.role.Output;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.FaultCounters;
import io.synod.simulation.world.Host;
import io.synod.simulation.world.VirtualDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What learners store, and how one takes it over from another. What a learner delivers becomes durable in groups, one
 * after the other, as in its service. A crash leaves a prefix; a learner in memory loses everything. What became
 * durable may turn out to be damaged.
 */
final class LearnerStores {

    /** Finds the running learner of an id; null if it is down. */
    @FunctionalInterface
    interface RunningLearners {
        @Nullable
        Learner learner(int id);
    }

    private static final int PACE_NANOS_MAX = 50_000_000;
    private static final long TRANSFER_NANOS_MAX = 200_000_000;
    private static final int PART_INSTANCES_MAX = 100;

    private final class Store {
        private final StorageId storageId;
        private final VirtualDisk disk;
        private final TreeMap<Long, Bytes> log = new TreeMap<>();
        private LogId logId = LogId.UNKNOWN;
        private long through;
        private @Nullable LearnerSnapshot snapshot;
        private final Set<Long> damaged = new TreeSet<>();
        /** Nothing more becomes durable, and no later start reads it. */
        private boolean failed;
        private @Nullable StoreDamage damage;
        private final List<LearnerOutput> pending = new ArrayList<>();
        private boolean committing;

        Store(StorageId storageId, VirtualDisk disk) {
            this.storageId = storageId;
            this.disk = disk;
        }

        /** Returns what the learner starts with; {@code fresh} is its new storage id if the store is damaged. */
        LearnerRecovery recovery(StorageId fresh) {
            return new LearnerRecovery(damage == null ? storageId : fresh, logId, snapshot,
                    List.copyOf(replayed().values()), damage, null);
        }

        private NavigableMap<Long, Bytes> replayed() {
            return log.tailMap(snapshot == null ? 0 : snapshot.instance(), false);
        }

        /** Whether a start can read all that it needs. */
        boolean starts() {
            return !failed && damaged.stream().noneMatch(replayed()::containsKey);
        }

        void damage(long instance) {
            damaged.add(instance);
            damage = damage == null ? new StoreDamage(instance, instance, "a bit flipped") : damage.with(instance);
        }

        /** Whether a learner that needs an instance next can get it here, or a snapshot that covers it. */
        boolean gives(long instance) {
            return through >= instance && (hasSound(instance) || snapshotFor(instance) != null || damage == null);
        }

        boolean hasSound(long instance) {
            return log.containsKey(instance) && !damaged.contains(instance);
        }

        /** The newest snapshot, if it covers an instance and nothing after it is known to be damaged. */
        @Nullable
        LearnerSnapshot snapshotFor(long next) {
            boolean covers = snapshot != null && next <= snapshot.instance()
                    && (damage == null || snapshot.instance() >= damage.last());
            return covers ? snapshot : null;
        }

        void makeDurable(int learner, List<LearnerOutput> group) {
            if (failed) {
                return;
            }
            for (LearnerOutput output : group) {
                switch (output) {
                    case Delivered delivered -> {
                        through = delivered.instance();
                        log.put(through, delivered.batch());
                    }
                    case LearnerSnapshot taken -> {
                        snapshot = taken;
                        if (random.chance(0.5)) {
                            log.headMap(taken.instance() - random.between(0, 2 * PART_INSTANCES_MAX), true).clear();
                        }
                    }
                    case LearnerRestored(LearnerSnapshot taken) -> {
                        snapshot = taken;
                        through = taken.instance();
                        log.clear();
                    }
                    default -> throw new IllegalStateException("no learner stores " + output);
                }
            }
            checker.learnerStored(learner, through);
        }
    }

    private final EventQueue events;
    private final SeededRandom random;
    private final ClusterChecker checker;
    private final IntFunction<VirtualDisk> disks;
    private final RunningLearners running;
    private final boolean memory;
    private final double wrongShare;
    private final FaultCounters faults;
    private final @Nullable Store[] stores;
    /** The stores of learners that run on one of another log. */
    private final @Nullable Store[] lent;
    private int made;

    /**
     * @param memory whether learners lose everything when they go down
     * @param wrongShare how often, of 1, a learner gives another a wrong batch, where that can be noticed
     * @param disks makes the disk of a store, by the number of stores made before
     */
    LearnerStores(EventQueue events, SeededRandom random, ClusterChecker checker, int learners, boolean memory,
            double wrongShare, FaultCounters faults, IntFunction<VirtualDisk> disks, RunningLearners running) {
        this.events = events;
        this.random = random;
        this.checker = checker;
        this.memory = memory;
        this.disks = disks;
        this.running = running;
        this.wrongShare = wrongShare;
        this.faults = faults;
        this.stores = new Store[learners];
        this.lent = new Store[learners];
    }

    /**
     * Returns what a learner starts with. A store that refuses the start is replaced by an empty one.
     *
     * @param misconfigured whether it is told to take over something else than the log does, so that it must deliver
     *     nothing
     */
    LearnerRecovery start(int learner, StorageId fresh, boolean misconfigured) {
        Store store = stores[learner];
        if (memory || store == null || !store.starts()) {
            store = new Store(fresh, disks.apply(made++));
            stores[learner] = store;
        }
        if (misconfigured || lent[learner] != null || checker.isLost(store.logId)) {
            checker.learnerStartedElsewhere(learner, store.through);
            return store.recovery(fresh);
        }
        checker.learnerStarted(learner, store.through, !memory);
        if (store.damage != null) {
            checker.learnerDamaged(learner, store.damage.first());
        }
        return store.recovery(fresh);
    }

    /** A learner hands an output to its service. */
    void output(Host host, Learner learner, LearnerOutput output) {
        Store store = stores[host.id()];
        if (output instanceof LearnerNotice.PeerNeeded) {
            transfer(host, learner);
        }
        boolean kept =
                output instanceof Delivered || output instanceof LearnerSnapshot || output instanceof LearnerRestored;
        if (store == null || !kept) {
            return;
        }
        store.logId = learner.logId();
        if (memory) {
            store.makeDurable(host.id(), List.of(output));
            return;
        }
        store.pending.add(output);
        if (!store.committing) {
            commit(host, learner, store);
        }
    }

    private void commit(Host host, Learner learner, Store store) {
        store.committing = true;
        unlessDown(host, random.between(0, PACE_NANOS_MAX), () -> {
            int group = store.pending.size();
            unlessDown(host, store.disk.commitNanos(), () -> committed(host, learner, store, group));
        });
    }

    /** Runs an action after a delay, unless the host goes down before. */
    private void unlessDown(Host host, long nanos, Runnable action) {
        long start = host.starts();
        events.after(nanos, () -> {
            if (host.isUp() && host.starts() == start) {
                action.run();
            }
        });
    }

    private void committed(Host host, Learner learner, Store store, int group) {
        List<LearnerOutput> durable = store.pending.subList(0, group);
        store.makeDurable(host.id(), List.copyOf(durable));
        durable.clear();
        long through = store.through;
        host.execute((_, _) -> learner.stored(through));
        store.committing = false;
        if (!store.pending.isEmpty()) {
            commit(host, learner, store);
        }
    }

    /**
     * After a delay a part of what some other learner stores arrives, or nothing; repeats for as long as it is needed.
     */
    private void transfer(Host host, Learner learner) {
        unlessDown(host, random.between(1, TRANSFER_NANOS_MAX), () -> {
            int peer = random.between(0, stores.length - 1);
            Store store = stores[peer];
            Learner giver = running.learner(peer);
            if (peer != host.id() && store != null && giver != null) {
                host.execute((nowNanos, effects) -> {
                    int before = effects.outputs().size();
                    give(store, giver.logId(), learner, nowNanos, effects);
                    for (Output output : effects.outputs().subList(before, effects.outputs().size())) {
                        if (output instanceof LearnerRestored(LearnerSnapshot taken)) {
                            checker.recorded(host.id(), taken.instance());
                        } else if (output instanceof Delivered delivered) {
                            checker.recorded(host.id(), delivered.instance());
                        }
                    }
                });
            }
            host.execute((_, _) -> {
                if (learner.progress().needsPeer()) {
                    transfer(host, learner);
                }
            });
        });
    }

    /** @param logId the log that the other learner is of now, which may continue that of its store */
    private void give(Store store, LogId logId, Learner learner, long nowNanos, Effects effects) {
        long next = learner.progress().next();
        LearnerSnapshot snapshot = store.snapshotFor(next);
        if (!store.hasSound(next) && snapshot != null) {
            LearnerSnapshot offered = new LearnerSnapshot(snapshot.instance(), logId, snapshot.state());
            learner.restore(offered, learner.read(offered), effects);
            return;
        }
        List<Bytes> part = new ArrayList<>();
        int length = random.between(1, PART_INSTANCES_MAX);
        for (Bytes batch : store.log.tailMap(next, true).values()) {
            if (!store.hasSound(next + part.size()) || part.size() == length) {
                break;
            }
            part.add(batch);
        }
        if (random.chance(wrongShare)) {
            spoil(part, next, learner);
        }
        learner.learn(logId, next, part, nowNanos, effects);
    }

    /** Replaces the first batch of which acceptors have shown the learner what was decided. */
    private void spoil(List<Bytes> part, long first, Learner learner) {
        for (int i = 0; i < part.size(); i++) {
            if (learner.knowsDecision(first + i)) {
                faults.wrongBatches++;
                part.set(i, part.get(i).isEmpty() ? Bytes.ofUtf8("wrong") : Bytes.EMPTY);
                return;
            }
        }
    }

    /** The host of a learner has crashed. */
    void crashed(int learner) {
        Store store = stores[learner];
        if (store != null && !memory) {
            store.makeDurable(learner, store.disk.torn(store.pending));
            end(store);
        }
    }

    /** The host of a learner was stopped in good order. */
    void stopped(int learner) {
        Store store = stores[learner];
        if (store != null && !memory) {
            store.makeDurable(learner, store.pending);
            end(store);
        }
    }

    private static void end(Store store) {
        store.pending.clear();
        store.committing = false;
    }

    /**
     * Lets a learner find a stored instance damaged in its next round, if it has stored any then and no other learner's
     * store is damaged.
     *
     * @param found takes the instance
     */
    void damage(Host host, Learner learner, LongConsumer found) {
        host.execute((_, _) -> {
            Store store = stores[host.id()];
            if (memory || store == null || store.log.isEmpty() || lent[host.id()] != null
                    || isAnotherDamaged(host.id())) {
                return;
            }
            long instance = random.between(store.log.firstKey(), store.log.lastKey());
            found.accept(instance);
            store.damage(instance);
            checker.learnerDamaged(host.id(), instance);
            learner.storeDamaged(Objects.requireNonNull(store.damage), random.nextLong());
        });
    }

    /** Lets the store of a running learner fail, if all others are well; returns whether it does. */
    boolean fail(Host host, Learner learner) {
        Store store = stores[host.id()];
        if (memory || store == null || !areAllWell()) {
            return false;
        }
        store.failed = true;
        host.execute((_, effects) -> {
            checker.learnerFailed(host.id());
            checker.learnerBlocked(host.id(), learner.delivered());
            learner.storeFailed("input/output error", effects);
        });
        return true;
    }

    /** A learner that is down gets the store of another log. */
    void exchange(int learner) {
        lent[learner] = stores[learner];
        Store other = new Store(new StorageId(1, random.nextLong()), disks.apply(made++));
        other.logId = new LogId(random.nextLong() | 1);
        other.through = random.between(1, 2 * PART_INSTANCES_MAX);
        for (long instance = 1; instance <= other.through; instance++) {
            other.log.put(instance, Bytes.EMPTY);
        }
        stores[learner] = other;
    }

    /** A learner that is down gets its own store back, unless what it had was destroyed meanwhile. */
    void giveBack(int learner) {
        if (lent[learner] != null) {
            stores[learner] = lent[learner];
            lent[learner] = null;
        }
    }

    boolean areAllWell() {
        return isWell(0) && !isAnotherDamaged(0);
    }

    private boolean isAnotherDamaged(int learner) {
        for (int other = 0; other < stores.length; other++) {
            if (other != learner && !isWell(other)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a learner runs on its own store, and that has not failed and is not known to be damaged. */
    boolean isWell(int learner) {
        Store store = stores[learner];
        return lent[learner] == null && (store == null || store.damage == null && !store.failed);
    }

    /**
     * An operator sees to the store of a learner that is down and was not well: it gets its own back, or an empty one.
     */
    void replace(int learner) {
        if (lent[learner] == null) {
            wipe(learner);
        } else {
            giveBack(learner);
        }
    }

    /** A learner that is down loses its store. */
    void wipe(int learner) {
        stores[learner] = null;
        lent[learner] = null;
    }

    /** The last instance that is durable at a learner. */
    long held(int learner) {
        Store store = stores[learner];
        return store == null ? 0 : store.through;
    }

    /**
     * All learners but one, which are down, lose their stores. Returns an instance at which a backup of that one may
     * end.
     */
    long keepOnlyBackupOf(int learner) {
        for (int other = 0; other < stores.length; other++) {
            if (other != learner) {
                wipe(other);
            }
        }
        Store store = Objects.requireNonNull(stores[learner]);
        return random.between(store.snapshot == null ? 1 : store.snapshot.instance(), store.through);
    }

    /** Another log continues after an instance: learners, which are down, keep what they have up to there. */
    void continueAfter(long last) {
        for (int learner = 0; learner < stores.length; learner++) {
            Store store = stores[learner];
            if (store != null && store.snapshot != null && store.snapshot.instance() > last) {
                wipe(learner);
            } else if (store != null) {
                store.log.tailMap(last, false).clear();
                store.through = Math.min(store.through, last);
                store.logId = LogId.UNKNOWN;
            }
        }
    }

    /**
     * Returns whether another learner of the same log that is up has what a learner needs next, or a snapshot that
     * covers it.
     */
    boolean anyGives(Learner learner) {
        for (int peer = 0; peer < stores.length; peer++) {
            Store store = stores[peer];
            Learner giver = running.learner(peer);
            if (peer != learner.id() && store != null && giver != null && giver.logId().equals(learner.logId())
                    && store.gives(learner.progress().next())) {
                return true;
            }
        }
        return false;
    }

    /** Ends all faults of the disks. */
    void heal() {
        for (Store store : stores) {
            if (store != null) {
                store.disk.heal();
            }
        }
    }
}
