package io.synod.simulation.learner;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeType;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.Host;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Uploads checkpoints at random moments, each to one learner: those of an application, and the snapshots of
 * objects that no process runs. Nothing but the learners keeps such an object alive.
 */
public final class Uploads implements ClusterListener {

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int OBJECTS_MAX = 16;
    private static final int BEHIND_INSTANCES_MAX = 20;
    private static final double DELETES = 0.1;

    private final Surroundings around;
    private final SeededRandom random;
    private final List<Host> hosts;
    private int objects;

    /** @param hosts all hosts; those of clients make the calls */
    public Uploads(Surroundings around, SeededRandom random, List<Host> hosts) {
        this.around = around;
        this.random = random;
        this.hosts = hosts;
    }

    @Override
    public void start() {
        around.busy().repeat(around.options().cluster().keeping().uploadNanosMean(), random, this::upload);
    }

    private void upload() {
        List<Host> clients = hosts.stream().filter(host -> host.type() == NodeType.CLIENT && host.isUp()).toList();
        List<HostedLearner> learners = around.http().running();
        if (clients.isEmpty() || learners.isEmpty()) {
            return;
        }
        HostedLearner target = random.oneOf(learners);
        LogId log = target.log().logId();
        long instance = target.log().last() - random.between(0, BEHIND_INSTANCES_MAX);
        int object = objects < OBJECTS_MAX && random.nextBoolean() ? ++objects : random.between(0, objects);
        String name = object == 0 ? "books" : ObjectLayout.checkpointName(ObjectLayout.SNAPSHOTS, "idle-" + object);
        Bytes bytes = Bytes.wrap(ObjectLayout.checkpointOf(new byte[random.chance(DELETES) ? 0 : 1]));
        if (instance >= 1) {
            around.http().call(random.oneOf(clients), target.learner().id(),
                    TIMEOUT_NANOS, service -> service.checkpoints().upload(name, log, instance, bytes),
                    answer -> around.trace().print(() -> "an upload ends: " + answer));
        }
    }
}
