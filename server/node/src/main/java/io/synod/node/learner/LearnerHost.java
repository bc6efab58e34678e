package io.synod.node.learner;

import io.synod.cluster.SpokenLevels;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.ConfigurationException;
import io.synod.logging.Logger;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.part.NodeCore;
import io.synod.protocol.Levels;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.seal.KeyRing;
import io.synod.runtime.loop.Loop;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The node in which a learner's service runs. Any thread may call the suppliers.
 *
 * @param peers supplies the HTTP addresses of the other learners
 * @param calls how other learners are called
 * @param isAlone whether the node calls no other node
 * @param keys supplies the cluster's keys; null for none
 * @param levels the protocol levels that this build speaks
 * @param statusLog takes the changes of the learner's state
 */
public record LearnerHost(Loop loop, Supplier<Memberships> memberships, Supplier<PeerAddresses> peers,
        ServiceCalls calls, boolean isAlone, Supplier<@Nullable KeyRing> keys, Levels levels, Logger statusLog) {

    /** @throws ConfigurationException if an address of another learner is wrong */
    public static LearnerHost of(NodeCore core, ServiceCalls calls) {
        return new LearnerHost(core.loop(), core.node()::memberships,
                new LearnerPeers(core.description(), core.node(), calls.scheme()), calls, core.placement().isAlone(),
                core.keys()::ring, SpokenLevels.ofThisProcess(), core.statusLog(LearnerOutputs.class));
    }

    Membership newest() {
        return memberships.get().newest();
    }

    /** Returns whether the learner may have joined a log that others have begun. */
    boolean isAdded(LearnerServiceSettings configuration) {
        return memberships.get().number() > 1 || configuration.continuation() != null;
    }
}
