package io.synod.simulation.learner;

import io.synod.cluster.http.ServiceCalls;
import io.synod.learner.Learner;
import io.synod.learner.output.LearnerOutput;
import io.synod.learner.output.LearnerRestored;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.setup.StoreDamage;
import io.synod.logging.Logger;
import io.synod.node.learner.LearnerHost;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.protocol.InstanceRanges;
import io.synod.runtime.Node;
import io.synod.simulation.disk.LearnerDisk;
import io.synod.simulation.process.HostLoop;
import io.synod.simulation.process.Life;
import io.synod.simulation.process.SimulatedScheduler;
import io.synod.simulation.process.SimulatedThread;
import io.synod.simulation.world.Host;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs the product's {@link LearnerPart} during one life of a host, and tells the checkers what the part tells its
 * learner. This class decides nothing that the product decides.
 */
public final class HostedLearner {

    private static final String STORE_THREAD = "paxos-learner-storage";
    private static final String STREAMS_THREAD = "paxos-stream-index";
    private static final String KEYS_THREAD = "paxos-key-index";

    private final Surroundings around;
    private final OpenedStore opened;
    private final Learner learner;
    private final HostLoop loop;
    private final Peers peers;
    private final LearnerPart part;
    private final Pages pages;
    private final KeyIndexCheck keys;
    private final boolean beganEmpty;
    private final StoredCheckpoints checkpoints;
    /** How many tasks the loop had taken after the last step of any thread. */
    private long posted;
    private long delivered;
    private long firstErasure;
    private boolean lacksRoom;

    /** Makes the service of a node that is about to start. */
    public HostedLearner(Surroundings around, OpenedStore opened, Node node, Learner learner) {
        this.around = around;
        this.opened = opened;
        this.learner = learner;
        this.loop = new HostLoop(around.events(), opened.life(), opened.scheduler(), this::afterTask);
        this.peers = new Peers(around, opened, node, learner);
        LearnerHost host = new LearnerHost(loop, node::memberships, peers::addresses, ServiceCalls.over(peers, null),
                false, () -> null, node.settings().levels(), Logger.of(LearnerPart.class));
        this.part = LearnerDisk.read(() -> new LearnerPart(host, new LearnerPart.Recovered(learner, opened.storage())));
        this.keys = new KeyIndexCheck(part, around.checks());
        this.beganEmpty = part.store().stored() == 0;
        this.pages = new Pages(opened.life(), part.log(), around.erasureCheck());
        this.checkpoints = new StoredCheckpoints(around, opened, part);
        this.firstErasure = part.log().erasures().first();
    }

    /** Starts the service's threads, and begins to answer calls. Call this before the host starts. */
    public void start() {
        opened.watch().attach(this);
        scheduler().afterEachStep(this::afterStep);
        around.http().listen(this);
        around.faults().erasures.resumed += firstErasure == Long.MAX_VALUE ? 0 : 1;
        scheduler().inside(part::start);
        unsettled();
    }

    private void unsettled() {
        if (opened.storage().configuration().isDurable()) {
            around.vouchingCheck().unsettled(this);
        }
    }

    /** Takes an output of the learner. */
    public void accept(LearnerOutput output) {
        if (output instanceof LearnerRestored(LearnerSnapshot snapshot) && learner.storing().durable()) {
            around.skipCheck().skips(host(), log().last() + 1, snapshot.instance(),
                    beganEmpty || part.store().first() > log().last());
        }
        scheduler().inside(() -> part.outputs().accept(output));
        if (output instanceof LearnerRestored(LearnerSnapshot snapshot)) {
            around.erasureCheck().begins(host(), snapshot);
            around.faults().erasures.skipped += learner.logState().lastErasure() > 0 ? 1 : 0;
            unsettled();
        }
        pages.wake();
    }

    private void afterStep(SimulatedThread thread) {
        if (thread.name().equals(STORE_THREAD) && loop.posted() > posted) {
            afterReports(part.store().damage(), part.store().failure() != null);
        }
        if (thread.name().equals(KEYS_THREAD)) {
            keys.check(disk().isDamaged() || !knownHoles().isEmpty());
        } else if (!thread.name().equals(STREAMS_THREAD)) {
            checkpoints.checkChanges();
            around.copiesCheck().acted(host(), disk());
        }
        posted = loop.posted();
    }

    /** The store's thread has sent reports, which must have included the damage and the failure that it knew. */
    private void afterReports(@Nullable StoreDamage damage, boolean hasFailed) {
        around.checker().learnerHealed(learner.id(), knownHoles());
        if (damage != null || hasFailed) {
            var _ = loop.execute((_, _) -> {
                if (damage != null) {
                    around.checker().learnerDamaged(learner.id(), damage.holes().intersection(knownHoles()));
                }
                if (hasFailed) {
                    around.checker().learnerBlocked(learner.id(), learner.delivered());
                }
            });
        }
    }

    InstanceRanges knownHoles() {
        return StoreDamage.holesOf(part.store().damage());
    }

    private void afterTask() {
        if (learner.delivered() != delivered) {
            delivered = learner.delivered();
            around.checker().recorded(learner.id(), delivered);
        }
        if (log().availability().lacksRoom() != lacksRoom) {
            lacksRoom = log().availability().lacksRoom();
            around.checker().learnerBlocked(learner.id(), lacksRoom ? delivered : Long.MAX_VALUE);
        }
        if (log().erasures().first() > firstErasure) {
            around.faults().erasures.passes++;
            if (disk().table().holes().isEmpty() && !disk().table().hasDamagedSnapshot() && knownHoles().isEmpty()) {
                around.erasureCheck().replays(host(), log(), part.store());
            }
        }
        firstErasure = log().erasures().first();
    }

    /** The node has failed, and its process runs on. */
    public void failed(Throwable cause) {
        loop.end(cause);
        pages.wake();
    }

    /** The host has gone down, in good order or by a crash. */
    public void end(boolean isOrderly) {
        loop.end(null);
        if (isOrderly) {
            scheduler().runToEnd(() -> {
                part.stop();
                part.store().close();
            });
        }
        if (!isOrderly) {
            scheduler().inside(opened.engines()::crashed);
        }
        around.copiesCheck().acted(host(), disk());
    }

    /** The product's service. Its blocking calls must be made through {@link LearnerHttp}. */
    public LearnerPart part() {
        return part;
    }

    /** The role. Its methods that take effects must be called in a round of the {@link #host}. */
    public Learner learner() {
        return learner;
    }

    public Host host() {
        return life().host();
    }

    public DeliveredLog log() {
        return part.log();
    }

    public Pages pages() {
        return pages;
    }

    public StoredCheckpoints checkpoints() {
        return checkpoints;
    }

    /**
     * Reads an instance from the disk, which lets the product find any damage there.
     *
     * @param fails whether the disk fails that one read
     */
    public void readFromDisk(long instance, boolean fails) {
        Runnable reading = () -> {
            try {
                var _ = part.store().read(instance);
            } catch (RecordDamagedException _) {
                // The store reports the damage.
            }
        };
        var _ = scheduler().start("reader", fails ? () -> disk().breakRead(reading, opened.random()) : reading);
    }

    /** Whether this learner could give another learner an instance, or a snapshot that covers the instance. */
    public boolean gives(long instance) {
        try {
            return log().unmasked(instance) != null || instance < log().first() && isCovered(instance);
        } catch (RecordDamagedException _) {
            return isCovered(instance);
        }
    }

    private boolean isCovered(long instance) {
        StoreDamage damage = part.store().damage();
        return damage == null
                || part.store().snapshots().stream().anyMatch(at -> at >= Math.max(instance, damage.last() + 1));
    }

    /** Whether this learner has a hole from an instance on that no member can fill. Readers stop there. */
    public boolean hasLostAnyFrom(long instance) {
        return !disk().table().holes().above(instance - 1).minus(around.copiesCheck().storedBeside(learner.id()))
                .isEmpty();
    }

    /** Whether this learner knows of another learner, and so calls it. */
    public boolean knows(int peer) {
        return peers.addresses().all().contains(Peers.addressOf(peer));
    }

    /** Returns the instance of the newest checkpoint of each object, if the log after it is retained and sound. */
    public Map<String, Long> usableSnapshots() {
        return checkpoints.usableSnapshots();
    }

    /** Checks that this learner has nothing left of the erasures up to an instance in its memory. */
    public void checkErasedInMemory(long through) {
        if (isRunning()) {
            around.erasureCheck().lacksInMemory(host(), through, part, opened.storage().configuration());
        }
    }

    Peers peers() {
        return peers;
    }

    boolean isRunning() {
        return life().isOn();
    }

    Life life() {
        return opened.life();
    }

    LearnerDisk disk() {
        return opened.disk();
    }

    SimulatedScheduler scheduler() {
        return opened.scheduler();
    }
}
