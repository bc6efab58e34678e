package io.synod.simulation.learner;

import io.synod.learner.setup.LearnerRecovery;
import io.synod.node.learner.LearnerPlatform;
import io.synod.node.learner.LearnerServiceSettings;
import io.synod.node.learner.LearnerStorage;
import io.synod.node.policy.retention.LearnerRetention;
import io.synod.node.policy.retention.ObjectTails;
import io.synod.protocol.Bytes;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.simulation.disk.Engines;
import io.synod.simulation.disk.LearnerDisk;
import io.synod.simulation.option.ClusterOptions;
import io.synod.simulation.process.Life;
import io.synod.simulation.process.SimulatedScheduler;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.Host;
import io.synod.storage.StoreUnusableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The process of a host that is about to start, with the learner's store that the product has opened in it.
 *
 * @param recovery what the learner starts with
 */
public record OpenedStore(Life life, SimulatedScheduler scheduler, LearnerDisk disk, Engines engines,
        StoreWatch watch, LearnerStorage storage, LearnerRecovery recovery, SeededRandom random) {

    /** The name of each simulated cluster. */
    public static final String CLUSTER = "simulation";

    private static final long FREE_BYTES_MIN = 1 << 20;

    /**
     * Opens the store on a disk, or makes one.
     *
     * @param fresh the id of the store if it is new or damaged
     * @param continuation what the host is configured to take over from former logs; null for nothing
     * @throws StoreUnusableException if the product refuses the store
     */
    public static OpenedStore open(Surroundings around, Host host, LearnerDisk disk, StorageId fresh,
            @Nullable Continuation continuation, SeededRandom random) {
        Life life = new Life(around.events(), host);
        SimulatedScheduler scheduler =
                new SimulatedScheduler(around.events(), life, random.fork("threads"), around.trace());
        scheduler.letWallClockJump(AgeCheck.clockJumpMillis(around.options(), host));
        StoreWatch watch = new StoreWatch(around, host, scheduler);
        Engines engines = new Engines(disk, scheduler, random.fork("engines"), watch);
        LearnerPlatform platform =
                new LearnerPlatform(scheduler, engines, engines, random.fork("secure"), around.machines());
        LearnerServiceSettings settings = configuration(around, host, disk, continuation, random);
        Supplier<LearnerStorage> start =
                () -> scheduler.inside(() -> LearnerStorage.open(settings, platform, fresh, _ -> {}));
        SeededRandom breaking = random.fork("broken starts");
        while (settings.isDurable() && !around.faulty().isOver() && !disk.isOfAnotherLog()
                && breaking.chance(around.options().learnerFaults().brokenStartShare())) {
            around.trace().print(() -> host + " meets a fault while it starts");
            around.faults().countHistory("broken starts");
            disk.breakStart(start, breaking);
        }
        LearnerStorage storage = start.get();
        // The store finds damage among the instances after its snapshot only when they are replayed.
        LearnerRecovery lazy = storage.recovery();
        List<Bytes> batches = new ArrayList<>();
        lazy.since().forEach(batches::add);
        return new OpenedStore(life, scheduler, disk, engines, watch, storage, new LearnerRecovery(lazy.storageId(),
                lazy.logId(), lazy.snapshot(), batches, lazy.damage(), lazy.suspectLog()), random);
    }

    private static LearnerServiceSettings configuration(Surroundings around, Host host, LearnerDisk disk,
            @Nullable Continuation continuation, SeededRandom random) {
        ClusterOptions cluster = around.options().cluster();
        boolean hasDisk = around.options().hasDisk(host.id());
        LearnerRetention.Settings limits = around.retentionCheck().settings(
                continuation == null && disk.table().last() > 0, around.copiesCheck().localBytesMax(host.id()), random);
        return new LearnerServiceSettings(CLUSTER, 0, host.id(), cluster.quorums(), hasDisk,
                disk.directory(), limits, continuation,
                new LearnerServiceSettings.Memory(Math.toIntExact(cluster.memoryInstances(hasDisk)), Long.MAX_VALUE),
                cluster.keeping().checkpointsKept(), FREE_BYTES_MIN, ObjectTails.BYTES_MAX,
                Duration.ofNanos(cluster.excludeNanos()), !hasDisk && !cluster.memory(),
                () -> around.skipCheck().skipThrough(host.id()), Duration.ofDays(1_000));
    }
}
