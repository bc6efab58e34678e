package io.synod.simulation.learner;

import io.synod.backup.BackupLayout;
import io.synod.node.learner.call.Backups;
import io.synod.protocol.InstanceRanges;
import io.synod.runtime.loop.LoopUnavailableException;
import io.synod.simulation.disk.LearnerDisk;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes backups through the product's calls, as {@code synod backup} does. The learner keeps its copy while the files
 * are fetched, which takes a while, and no erasure may be complete meanwhile that the copy lacks.
 */
public final class BackupOperator implements ClusterListener {

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long FETCH_NANOS_MIN = 1_000_000;
    private static final long FETCH_NANOS_MAX = 5_000_000_000L;
    /** Where streams are erased, there is a backup for about this many erasures. */
    private static final int ERASURES_A_BACKUP = 3;

    private final Surroundings around;
    private final SeededRandom random;
    private final Supplier<LearnerDisk> newDisk;
    private final List<Backup> kept = new ArrayList<>();
    private int taken;

    /** @param newDisk supplies empty disks */
    public BackupOperator(Surroundings around, SeededRandom random, Supplier<LearnerDisk> newDisk) {
        this.around = around;
        this.random = random;
        this.newDisk = newDisk;
    }

    @Override
    public void start() {
        around.busy().repeat(ERASURES_A_BACKUP * around.options().load().erasureNanosMean(), random, () -> {
            List<HostedLearner> running = around.http().running();
            if (!running.isEmpty()) {
                take(random.oneOf(running), kept::add);
            }
        });
    }

    /** @param then is given the backup as soon as the learner has made its copy; not if the learner refuses */
    public void take(HostedLearner learner, Consumer<Backup> then) {
        String name = "backup-" + ++taken;
        Duration fetching = Duration.ofNanos(random.logBetween(FETCH_NANOS_MIN, FETCH_NANOS_MAX));
        around.http().call(learner.host(), learner.learner().id(), TIMEOUT_NANOS, service -> {
            Backups backups = service.part().backups();
            long begunAfter = service.log().last();
            var _ = backups.take(name, false);
            Path identity = Objects.requireNonNull(backups.file(name, BackupLayout.IDENTITY));
            LearnerDisk disk = newDisk.get();
            disk.repairFrom(service.disk(), identity.resolve("../..").normalize());
            around.erasureCheck().lacksInBackup(service.host(), begunAfter, disk);
            around.faults().erasures.backups++;
            Backup backup = new Backup(disk);
            around.events().after(0, () -> then.accept(backup));
            service.scheduler().sleep(fetching);
            backups.release(name);
            return true;
        }, answer -> around.trace().print(() -> name + " ends: " + answer));
    }

    /** Returns the oldest backup that has any of some instances, since it has most to erase; null if none has. */
    public @Nullable Backup withAnyOf(InstanceRanges instances) {
        return kept.stream().filter(one -> !one.disk().sound().intersection(instances).isEmpty()).findFirst()
                .orElse(null);
    }

    /** Has a learner take what it lacks from a backup, as {@code synod repair --from} does. */
    public void fill(HostedLearner learner, Backup backup) {
        around.http().call(learner.host(), learner.learner().id(), TIMEOUT_NANOS, service -> {
            try {
                InstanceRanges gained = Objects.requireNonNull(service.part().repairs().instances())
                        .repairFrom(backup.disk().directory(), Duration.ofSeconds(1)).gained();
                if (!gained.isEmpty()) {
                    around.faults().countHistory("fills from a backup");
                }
                return gained;
            } catch (LoopUnavailableException e) {
                throw new IOException("the learner stops", e);
            }
        }, answer -> around.trace().print(() -> learner.host() + " is filled from a backup: " + answer));
    }
}
