package io.synod.simulation;

import io.synod.learner.Learner;
import io.synod.learner.LearnerOutput;
import io.synod.learner.LearnerRecovery;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.message.Report;
import io.synod.simulation.check.Checks;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.learner.Backup;
import io.synod.simulation.learner.Checkpoint;
import io.synod.simulation.learner.ErasureCheck;
import io.synod.simulation.learner.KeepingCheck;
import io.synod.simulation.learner.LearnerDisk;
import io.synod.simulation.learner.LearnerHttp;
import io.synod.simulation.learner.LearnerService;
import io.synod.simulation.learner.SpreadCheck;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.learner.Uploads;
import io.synod.simulation.learner.VouchingCheck;
import io.synod.simulation.option.Options;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.FaultCounters;
import io.synod.simulation.world.Host;
import io.synod.simulation.world.Trace;
import io.synod.simulation.world.VirtualDisk;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The data directories of all learners, and what faults and operators do to them. Each life of a learner gets a
 * {@link LearnerService} on its directory. A learner in memory begins each life with an empty one.
 */
final class LearnerStores {

    private static final int OTHER_LOG_INSTANCES_MAX = 200;

    private final SeededRandom random;
    private final ClusterChecker checker;
    private final Surroundings around;
    private final SpreadCheck spread = new SpreadCheck();
    private final boolean memory;
    private final @Nullable LearnerDisk[] disks;
    /** The directories of learners that run on one of another log. */
    private final @Nullable LearnerDisk[] lent;
    /** The service of each learner's present or last life. */
    private final @Nullable LearnerService[] services;
    /** By learner: up to which instance the log was decided when the learner last started with an empty store. */
    private final long[] emptiedAt;
    /** What the present log takes over from former logs; null for nothing. */
    private @Nullable Continuation continuation;
    private int made;
    private boolean isHealed;

    /** @param connects whether the link from one host to another is open */
    LearnerStores(Options options, Roles roles, EventQueue events, SeededRandom random, ClusterChecker checker,
            Checks checks, FaultCounters faults, Trace trace, BiPredicate<Host, Host> connects) {
        int learners = options.cluster().layout().learners() + options.members().spareLearners();
        this.random = random;
        this.checker = checker;
        LearnerHttp http = new LearnerHttp(events, options.network(), random.fork("http"), connects);
        this.around = new Surroundings(options, roles, events, http, checker, new KeepingCheck(checker, checks),
                new VouchingCheck(http, checker, checks), new ErasureCheck(checker, checks), faults, trace);
        this.memory = options.cluster().learnerMemory();
        this.disks = new LearnerDisk[learners];
        this.lent = new LearnerDisk[learners];
        this.emptiedAt = new long[learners];
        this.services = new LearnerService[learners];
    }

    /** Carries the calls to the learners. */
    LearnerHttp http() {
        return around.http();
    }

    /** Returns what uploads checkpoints from the hosts of clients. */
    ClusterListener uploads(List<Host> hosts) {
        return new Uploads(around, random.fork("uploads"), hosts);
    }

    private VirtualDisk newDevice() {
        return new VirtualDisk(around.events(), around.options().disk(), random.fork("disk " + made++),
                around.faults(), false);
    }

    /**
     * Returns what a learner starts with. A store that refuses the start is replaced by an empty one.
     *
     * @param configured what the learner is told to take over. If the log takes over something else, the learner must
     *     deliver nothing
     */
    LearnerRecovery start(int learner, StorageId fresh, @Nullable Continuation configured) {
        LearnerDisk disk = disks[learner];
        if (memory || disk == null || !disk.open(configured)) {
            disk = new LearnerDisk(fresh, newDevice());
            disks[learner] = disk;
            emptiedAt[learner] = checker.log().decided().watermark();
        }
        LearnerRecovery recovery = disk.recovery(fresh, configured);
        if (!Objects.equals(configured, continuation) || lent[learner] != null || checker.isLost(recovery.logId())) {
            checker.learnerStartedElsewhere(learner, disk.last());
            return recovery;
        }
        checker.learnerStarted(learner, disk.last(), !memory);
        if (recovery.damage() != null) {
            checker.learnerDamaged(learner, recovery.damage().first());
        }
        return recovery;
    }

    /** A learner that was made from {@link #start} is about to run on a host. */
    void serve(Host host, Learner learner, @Nullable Continuation configured) {
        LearnerService service = new LearnerService(around, host, learner, Objects.requireNonNull(disks[host.id()]),
                configured, random.fork(host + " life " + host.starts()));
        services[host.id()] = service;
        service.start();
    }

    private LearnerService service(int learner) {
        return Objects.requireNonNull(services[learner]);
    }

    /** A learner hands an output to its service. */
    void output(int learner, LearnerOutput output) {
        service(learner).accept(output);
    }

    /** A learner has recorded a report. */
    void reported(int learner, Report report) {
        around.vouchingCheck().reported(learner, report);
    }

    /** A host has ended a round, in which a change of members may have been decided. */
    void roundEnded() {
        around.vouchingCheck().noteChange();
    }

    /** The host of a learner has crashed. */
    void crashed(int learner) {
        service(learner).end(false);
    }

    /** The host of a learner was stopped in good order. */
    void stopped(int learner) {
        service(learner).end(true);
    }

    /**
     * Lets a learner find a stored instance damaged in its next round, if it has stored any then.
     *
     * @param found takes the instance
     */
    void damage(Host host, Learner learner, LongConsumer found) {
        host.execute((_, _) -> {
            LearnerDisk disk = disks[host.id()];
            // A host that hung may have its next round only after the faults have ended.
            if (isHealed || disk == null || disk.last() < disk.first() || lent[host.id()] != null) {
                return;
            }
            long instance = random.between(disk.first(), disk.last());
            found.accept(instance);
            checker.learnerDamaged(host.id(), instance);
            learner.storeDamaged(disk.damage(instance), random.nextLong());
        });
    }

    /** Flips a bit in a checkpoint of a learner, and returns that checkpoint; null if the learner has none. */
    @Nullable
    Checkpoint damageCheckpoint(int learner) {
        LearnerDisk disk = disks[learner];
        return disk == null ? null : disk.damageCheckpoint(random);
    }

    /** Lets the store of a running learner fail, unless it is of another log; returns whether it does. */
    boolean fail(Host host, Learner learner) {
        LearnerDisk disk = disks[host.id()];
        if (memory || disk == null || lent[host.id()] != null) {
            return false;
        }
        disk.fail();
        host.execute((_, effects) -> {
            checker.learnerFailed(host.id());
            checker.learnerBlocked(host.id(), learner.delivered());
            learner.storeFailed("input/output error", effects);
        });
        return true;
    }

    /** A learner that is down gets the store of another log. */
    void exchange(int learner) {
        lent[learner] = Objects.requireNonNullElseGet(disks[learner],
                () -> new LearnerDisk(new StorageId(1, random.nextLong()), newDevice()));
        LearnerDisk other = new LearnerDisk(new StorageId(1, random.nextLong()), newDevice());
        other.fillWith(new LogId(random.nextLong() | 1), random.between(1, OTHER_LOG_INSTANCES_MAX));
        disks[learner] = other;
    }

    /** A learner that is down gets its own store back, unless what it had was destroyed meanwhile. */
    void giveBack(int learner) {
        if (lent[learner] != null) {
            disks[learner] = lent[learner];
            lent[learner] = null;
        }
    }

    boolean areAllWell() {
        return IntStream.range(0, disks.length).allMatch(this::isWell);
    }

    /** Whether a learner runs on its own store, and that has not failed and is not known to be damaged. */
    boolean isWell(int learner) {
        LearnerDisk disk = disks[learner];
        return lent[learner] == null && (disk == null || disk.damage() == null && !disk.hasFailed());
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

    /** A learner that is down loses its store and its checkpoints. */
    void wipe(int learner) {
        disks[learner] = null;
        lent[learner] = null;
    }

    /** The log in which a learner delivered its last durable instance; unknown if there is no such instance. */
    LogId logOf(int learner) {
        LearnerDisk disk = disks[learner];
        return disk == null ? LogId.UNKNOWN : disk.logId();
    }

    /** The last instance that is durable at a learner, without those of a former log that were not taken over. */
    long held(int learner) {
        LearnerDisk disk = disks[learner];
        if (disk == null || continuation == null || !continuation.ends(disk.logId())) {
            return disk == null ? 0 : disk.last();
        }
        long last = Math.min(disk.last(), continuation.lastOf(disk.logId()));
        return last < disk.earliest() ? 0 : last;
    }

    /** Takes a backup of a learner that has {@linkplain #held stored something}. */
    Backup backup(int learner) {
        return new Backup(Objects.requireNonNull(disks[learner]), continuation);
    }

    /** A learner that is down gets the contents of a backup. */
    void restore(int learner, Backup backup) {
        wipe(learner);
        disks[learner] = backup.restore(newDevice());
    }

    /** Another log continues the present one. A store is cut back when its learner starts in that log. */
    void continueWith(Continuation next) {
        continuation = next;
    }

    /** Whether a peer of the same log that answers has what a learner needs next, or a snapshot that covers it. */
    boolean anyGives(Learner learner) {
        return http().running().stream()
                .anyMatch(peer -> service(learner.id()).knows(peer.learner().id()) && !peer.host().isHung()
                        && peer.learner().logId().equals(learner.logId()) && peer.gives(learner.progress().next()));
    }

    /** Which member of a healed cluster lacks the newest snapshot of an object; null if none does. */
    @Nullable
    String lackedSnapshot() {
        return spread.obstacle(members().stream()
                .filter(member -> member.log().stopped() == null && !member.learner().progress().needsPeer()).toList());
    }

    /** The running learners that belong to the cluster and its present log. */
    private List<LearnerService> members() {
        return http().running().stream().filter(service -> checker.memberLearners().contains(service.learner().id())
                && service.log().logId().equals(checker.logId())).toList();
    }

    /** Whether a learner has started with an empty store since an instance was decided. */
    boolean wasEmptiedSince(int learner, long instance) {
        return emptiedAt[learner] >= instance;
    }

    /** Checks that a learner has nothing left of the erasures up to an instance, whether it is up or down. */
    void checkErased(int learner, long through) {
        if (disks[learner] != null && services[learner] != null) {
            service(learner).checkErased(through);
        }
    }

    /** Ends all faults of the disks. */
    void heal() {
        isHealed = true;
        for (LearnerDisk disk : disks) {
            if (disk != null) {
                disk.heal();
            }
        }
    }
}
