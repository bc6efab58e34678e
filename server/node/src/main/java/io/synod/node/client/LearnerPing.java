package io.synod.node.client;

import io.synod.protocol.NodeId;
import io.synod.protocol.RoleType;
import io.synod.protocol.message.Challenge;
import io.synod.runtime.Node;
import io.synod.runtime.loop.Loop;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Sends each learner a probe by UDP, and says whether a learner has answered since the probe before. Thread-safe. */
final class LearnerPing implements BooleanSupplier {

    /** Probes may follow each other more quickly than their answers come. */
    private static final long ROUND_TRIP_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final Node node;
    private final Loop loop;
    private final AtomicLong sentNanos = new AtomicLong(System.nanoTime());

    LearnerPing(Node node, Loop loop) {
        this.node = node;
        this.loop = loop;
    }

    @Override
    public boolean getAsBoolean() {
        long nowNanos = System.nanoTime();
        long silentNanosMax = nowNanos - sentNanos.getAndSet(nowNanos) + ROUND_TRIP_NANOS_MAX;
        List<NodeId> learners = node.memberships().newest().nodes().stream()
                .filter(member -> member.type().hosts(RoleType.LEARNER)).toList();
        return loop.execute((now, effects) -> effects.send(learners, Challenge.probe(1)))
                && learners.stream().anyMatch(learner -> node.silentNanos(learner, nowNanos) < silentNanosMax);
    }
}
