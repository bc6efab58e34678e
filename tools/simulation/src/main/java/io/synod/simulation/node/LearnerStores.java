package io.synod.simulation.node;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.Learner;
import io.synod.learner.output.LearnerOutput;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.StoreDamage;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.message.Report;
import io.synod.runtime.Node;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.disk.LearnerDisk;
import io.synod.simulation.disk.StoredLog;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.learner.Backup;
import io.synod.simulation.learner.BackupOperator;
import io.synod.simulation.learner.CopiesCheck;
import io.synod.simulation.learner.ErasureCheck;
import io.synod.simulation.learner.HostedLearner;
import io.synod.simulation.learner.KeepingCheck;
import io.synod.simulation.learner.LearnerHttp;
import io.synod.simulation.learner.OpenedStore;
import io.synod.simulation.learner.RetentionCheck;
import io.synod.simulation.learner.SkipCheck;
import io.synod.simulation.learner.SpreadCheck;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.learner.Uploads;
import io.synod.simulation.learner.VouchingCheck;
import io.synod.simulation.learner.WholenessCheck;
import io.synod.simulation.option.Options;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.FaultCounters;
import io.synod.simulation.world.Host;
import io.synod.simulation.world.Phase;
import io.synod.simulation.world.Trace;
import io.synod.simulation.world.VirtualDisk;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data directories of all learners, and what faults and operators do to them. Each life of a learner gets a
 * {@link HostedLearner} on its directory. A learner in memory begins each life with an empty directory.
 */
public final class LearnerStores {

    private static final int OTHER_LOG_INSTANCES_MAX = 200;
    private static final double DAMAGE_FOUND_AT_ONCE = 0.7;
    private static final double FAILED_READS = 0.2;

    private final SeededRandom random;
    private final ClusterChecker checker;
    private final Checks checks;
    private final Surroundings around;
    private final SpreadCheck spread = new SpreadCheck();
    private final @Nullable LearnerDisk[] disks;
    /** The directories of learners that run on one of another log. */
    private final @Nullable LearnerDisk[] lent;
    /** The service of each learner's present or last life. */
    private final @Nullable HostedLearner[] services;
    /** The store that each learner has opened last. */
    private final @Nullable OpenedStore[] opened;
    private final BitSet full = new BitSet();
    private final BackupOperator backups;
    /** By learner: up to which instance the log was decided when the learner last started with an empty store. */
    private final long[] emptiedAt;
    /** What the present log takes over from former logs; null for nothing. */
    private @Nullable Continuation continuation;
    private int made;
    private boolean isHealed;

    /** @param connects whether the link from one host to another is open */
    public LearnerStores(Options options, Roles roles, EventQueue events, SeededRandom random, ClusterChecker checker,
            Checks checks, FaultCounters faults, Trace trace, BiPredicate<Host, Host> connects) {
        int learners = options.cluster().layout().learners() + options.members().spareLearners();
        this.random = random;
        this.checker = checker;
        this.checks = checks;
        LearnerHttp http = new LearnerHttp(events, options.network(), random.fork("http"), connects);
        CopiesCheck copies = new CopiesCheck(options, this::ownDisk, checker, checks);
        Phase busy = new Phase(events);
        this.around = new Surroundings(options, roles, events, new Phase(events), busy, http, checker,
                new KeepingCheck(checker, checks),
                new RetentionCheck(options, busy, http, random.fork("retention"), checker, checks),
                new SkipCheck(options, events, http, copies, checks, trace), copies,
                new VouchingCheck(http, checker, checks), new ErasureCheck(checker, checks), checks, faults, trace);
        this.disks = new LearnerDisk[learners];
        this.lent = new LearnerDisk[learners];
        this.emptiedAt = new long[learners];
        this.services = new HostedLearner[learners];
        this.opened = new OpenedStore[learners];
        this.backups = new BackupOperator(around, random.fork("backups"), this::newDisk);
    }

    public Surroundings surroundings() {
        return around;
    }

    private boolean hasDisk(int learner) {
        return around.options().hasDisk(learner);
    }

    /** Carries the calls to the learners. */
    public LearnerHttp http() {
        return around.http();
    }

    /** Returns the operator who gives up what no learner has. */
    public SkipCheck skips() {
        return around.skipCheck();
    }

    /** Returns what uploads checkpoints from the hosts of clients. */
    public ClusterListener uploads(List<Host> hosts) {
        return new Uploads(around, random.fork("uploads"), hosts);
    }

    /** Takes backups of the running learners. */
    public BackupOperator backups() {
        return backups;
    }

    /** Returns the disk with a learner's own store, also while it runs on another; null if it has none. */
    public @Nullable LearnerDisk ownDisk(int learner) {
        return lent[learner] == null ? disks[learner] : lent[learner];
    }

    private LearnerDisk newDisk() {
        String name = "disk-" + made++;
        VirtualDisk device =
                new VirtualDisk(around.events(), around.options().disk(), random.fork(name), around.faults(), false);
        if (isHealed) {
            device.heal();
        }
        return new LearnerDisk(name, device);
    }

    /**
     * Returns what a learner starts with. A store that refuses the start is replaced by an empty one.
     *
     * @param configured what the learner is told to take over. If the log takes over something else, the learner must
     *     deliver nothing
     */
    public LearnerRecovery start(Host host, StorageId fresh, @Nullable Continuation configured) {
        int learner = host.id();
        OpenedStore store = open(host, fresh, configured);
        opened[learner] = store;
        if (hasDisk(learner)) {
            store.disk().findRemnants();
            around.copiesCheck().acted(host, store.disk());
            if (store.disk().hasRemnant()) {
                around.faults().countHistory("starts with a remnant");
            }
        }
        StoredLog disk = store.disk().table();
        LearnerRecovery recovery = store.recovery();
        if (!Objects.equals(configured, continuation) || lent[learner] != null || checker.isLost(recovery.logId())) {
            checker.learnerStartedElsewhere(learner, disk.last());
            return recovery;
        }
        checker.learnerStarted(learner, disk.last(), hasDisk(learner));
        checker.learnerDamaged(learner, StoreDamage.holesOf(recovery.damage()));
        checker.learnerGaveUp(learner, skips().skipThrough(learner));
        return recovery;
    }

    private OpenedStore open(Host host, StorageId fresh, @Nullable Continuation configured) {
        SeededRandom own = random.fork(host + " life " + host.starts());
        LearnerDisk disk = disks[host.id()];
        if (hasDisk(host.id()) && disk != null) {
            try {
                disk.repair();
                disk.setFull(full.get(host.id()));
                return OpenedStore.open(around, host, disk, fresh, configured, own);
            } catch (StoreUnusableException e) {
                around.trace().print(() -> host + " does not start: " + e.getMessage());
                checks.that(mayBeRefused(disk, configured), "L1", "%s refuses a sound store: %s", host, e.getMessage());
            }
        }
        LearnerDisk empty = newDisk();
        empty.setFull(full.get(host.id()));
        disks[host.id()] = empty;
        emptiedAt[host.id()] = checker.log().decided().watermark();
        return OpenedStore.open(around, host, empty, fresh, configured, own);
    }

    /** A store may refuse the start if its identity is lost, or if it begins after the part that a log takes over. */
    private static boolean mayBeRefused(LearnerDisk disk, @Nullable Continuation configured) {
        StoredLog table = disk.table();
        return disk.faults().isIdentityLost() || configured != null && configured.ends(table.logId())
                && configured.lastOf(table.logId()) < table.earliest();
    }

    /** A learner that was made from {@link #start} is about to run in a node. */
    public void serve(Node node, Learner learner) {
        HostedLearner service = new HostedLearner(around, Objects.requireNonNull(opened[learner.id()]), node, learner);
        services[learner.id()] = service;
        service.start();
    }

    private HostedLearner service(int learner) {
        return Objects.requireNonNull(services[learner]);
    }

    /** A learner hands an output to its service. */
    public void output(int learner, LearnerOutput output) {
        service(learner).accept(output);
    }

    /** A learner has recorded a report. */
    void reported(int learner, Report report) {
        around.vouchingCheck().reported(learner, report);
    }

    /** A host has ended a round, in which a change of members may have been decided. */
    public void roundEnded() {
        around.vouchingCheck().noteChange();
    }

    /** The node of a learner has failed, and its process runs on. */
    public void nodeFailed(int learner, Throwable cause) {
        service(learner).failed(cause);
    }

    /** The host of a learner has crashed. */
    public void crashed(int learner) {
        service(learner).end(false);
    }

    /** The host of a learner was stopped in good order. */
    public void stopped(int learner) {
        service(learner).end(true);
    }

    /**
     * Flips a bit in a stored instance of a running learner. A reader meets the damage at once, or perhaps never. Now
     * and then the disk only fails to give the instance to that reader.
     *
     * @param flipped takes the instance, unless the learner has stored none
     */
    public void damage(int learner, LongConsumer flipped) {
        LearnerDisk disk = disks[learner];
        if (disk == null || disk.table().last() < disk.table().first() || lent[learner] != null) {
            return;
        }
        long instance = random.between(disk.table().first(), disk.table().last());
        flipped.accept(instance);
        if (random.chance(FAILED_READS)) {
            around.faults().countHistory("failed reads");
            service(learner).readFromDisk(instance, true);
            return;
        }
        disk.faults().flipRecord(instance);
        around.copiesCheck().struck(disk);
        if (random.chance(DAMAGE_FOUND_AT_ONCE)) {
            service(learner).readFromDisk(instance, false);
        }
    }

    /** Sets whether the disk of a learner is nearly full, whichever store it has. */
    public void setFull(int learner, boolean isFull) {
        full.set(learner, isFull);
        LearnerDisk disk = disks[learner];
        if (disk != null) {
            disk.setFull(isFull);
        }
    }

    /** Flips a bit in a checkpoint of a learner, and returns that checkpoint; null if the learner has none. */
    public @Nullable Checkpoint damageCheckpoint(int learner) {
        LearnerDisk disk = disks[learner];
        return disk == null ? null : disk.damageCheckpoint(random);
    }

    /** Lets the disk of a running learner fail until its next start, unless the store is another log's. Says if so. */
    public boolean fail(int learner) {
        LearnerDisk disk = disks[learner];
        if (!hasDisk(learner) || disk == null || lent[learner] != null) {
            return false;
        }
        disk.fail();
        return true;
    }

    /** A learner that is down gets the store of another log. */
    public void exchange(int learner) {
        lent[learner] = Objects.requireNonNullElseGet(disks[learner], this::newDisk);
        LearnerDisk other = newDisk();
        other.fillWith(StoreIdentity.draw(OpenedStore.CLUSTER, RoleType.LEARNER, learner,
                new StorageId(1, random.nextLong()), random), new LogId(random.nextLong() | 1),
                random.between(1, OTHER_LOG_INSTANCES_MAX));
        disks[learner] = other;
    }

    /** A learner that is down gets its own store back, unless what it had was destroyed meanwhile. */
    public void giveBack(int learner) {
        if (lent[learner] != null) {
            disks[learner] = lent[learner];
            lent[learner] = null;
        }
    }

    public boolean areAllWhole() {
        return IntStream.range(0, disks.length).allMatch(this::isWhole);
    }

    /** Whether a learner runs on its own store, and that has not failed. */
    public boolean isWell(int learner) {
        LearnerDisk disk = disks[learner];
        return lent[learner] == null && (disk == null || !disk.hasFailed());
    }

    /** Whether a learner's store is well, and has no damage now. */
    public boolean isWhole(int learner) {
        LearnerDisk disk = disks[learner];
        return isWell(learner) && (disk == null || !disk.isDamaged());
    }

    /** Returns those holes of a learner that no member has. */
    public InstanceRanges lostAt(int learner) {
        LearnerDisk disk = disks[learner];
        return disk == null ? InstanceRanges.NONE
                : disk.table().holes().minus(disk.sound()).minus(around.copiesCheck().storedBeside(learner));
    }

    /** A learner that is down loses its store and its checkpoints. */
    public void wipe(int learner) {
        disks[learner] = null;
        lent[learner] = null;
    }

    /** The log in which a learner delivered its last durable instance; unknown if there is no such instance. */
    public LogId logOf(int learner) {
        LearnerDisk disk = disks[learner];
        return disk == null ? LogId.UNKNOWN : disk.table().logId();
    }

    /** The last instance that is durable at a learner, without those of a former log that were not taken over. */
    public long held(int learner) {
        LearnerDisk present = disks[learner];
        StoredLog disk = present == null ? null : present.table();
        if (disk == null || continuation == null || !continuation.ends(disk.logId())) {
            return disk == null ? 0 : disk.last();
        }
        long last = Math.min(disk.last(), continuation.lastOf(disk.logId()));
        return last < disk.earliest() ? 0 : last;
    }

    /** A learner that is down gets the contents of a backup. */
    public void restore(int learner, Backup backup) {
        wipe(learner);
        LearnerDisk disk = newDisk();
        backup.restoreTo(disk, learner, new StorageId(1, random.nextLong()));
        disks[learner] = disk;
    }

    /** Another log continues the present one. A store is cut back when its learner starts in that log. */
    public void continueWith(Continuation next) {
        continuation = next;
    }

    /** Whether a peer of the same log that answers has what a learner needs next, or a snapshot that covers it. */
    public boolean anyGives(Learner learner) {
        return http().running().stream()
                .anyMatch(peer -> service(learner.id()).knows(peer.learner().id()) && !peer.host().isHung()
                        && peer.learner().logId().equals(learner.logId()) && peer.gives(learner.progress().next()));
    }

    /** Which member of a healed cluster lacks the newest snapshot of an object; null if none does. */
    public @Nullable String lackedSnapshot() {
        return spread.obstacle(runningDisks().filter(member -> !member.learner().progress().needsPeer()).toList());
    }

    /** Which member of a healed cluster lacks a kept instance that another has; null if none does. */
    public @Nullable String lackedHistory() {
        return new WholenessCheck(around).obstacle(runningDisks().toList());
    }

    private Stream<HostedLearner> runningDisks() {
        return members().stream()
                .filter(member -> hasDisk(member.learner().id()) && member.log().availability().stopped() == null);
    }

    /** The running learners that belong to the cluster and its present log. */
    private List<HostedLearner> members() {
        return http().running().stream().filter(service -> checker.memberLearners().contains(service.learner().id())
                && service.log().logId().equals(checker.logId())).toList();
    }

    /**
     * Lets a learner count as emptied if it has gone back before an erasure, and has a file that an operator has put
     * back. It replays that file as it would an old backup, and erases again. Returns whether that is so.
     */
    public boolean noteReplayOfOldFile(int learner, long erasure) {
        LearnerDisk disk = disks[learner];
        if (disk == null || disk.table().last() >= erasure || disk.files().stream().noneMatch(disk.faults()::isStray)) {
            return false;
        }
        emptiedAt[learner] = checker.log().decided().watermark();
        return true;
    }

    /** Whether a learner has started with an empty store since an instance was decided. */
    public boolean wasEmptiedSince(int learner, long instance) {
        return emptiedAt[learner] >= instance;
    }

    /** Checks that a learner has nothing left of the erasures up to an instance, whether it is up or down. */
    public void checkErased(int learner, long through) {
        LearnerDisk disk = disks[learner];
        if (disk != null && services[learner] != null) {
            around.erasureCheck().lacksOnDisk(service(learner).host(), through, disk);
            service(learner).checkErasedInMemory(through);
        }
    }

    /** Ends all faults of the disks. */
    public void heal() {
        isHealed = true;
        for (LearnerDisk disk : disks) {
            if (disk != null) {
                disk.heal();
            }
        }
    }
}
