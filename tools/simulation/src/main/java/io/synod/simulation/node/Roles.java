package io.synod.simulation.node;

import io.synod.acceptor.Acceptor;
import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.client.Client;
import io.synod.client.ClientSettings;
import io.synod.learner.Learner;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.LearnerSettings;
import io.synod.node.learner.LearnerMachines;
import io.synod.node.policy.repair.Scrub;
import io.synod.proposer.Proposer;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.role.Role;
import io.synod.runtime.Node;
import io.synod.runtime.OutputSink;
import io.synod.runtime.setup.NodeSettings;
import io.synod.runtime.storage.Storage;
import io.synod.runtime.transport.DatagramSink;
import io.synod.simulation.application.ObjectMachines;
import io.synod.simulation.call.CallMachines;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** Makes the roles of a simulated cluster. Tests of the checkers make broken ones. */
public interface Roles extends CallMachines, LearnerMachines, ObjectMachines {

    /** The roles as they run in production. */
    Roles GENUINE = new Roles() {};

    /** A pass begins a second after a start, and then every few seconds. */
    @Override
    default Scrub.Pace scrubPace() {
        return new Scrub.Pace(64 << 20, TimeUnit.SECONDS.toNanos(6));
    }

    default Acceptor acceptor(AcceptorSettings settings, AcceptorRecovery recovered, RandomGenerator random) {
        return new Acceptor(settings, recovered, random);
    }

    default Proposer proposer(ProposerSettings settings, long incarnation, RandomGenerator random) {
        return new Proposer(settings, incarnation, random);
    }

    default Learner learner(LearnerSettings settings, LearnerRecovery recovered, RandomGenerator random) {
        return new Learner(settings, recovered, random);
    }

    /** Makes the node that runs the roles of a host. */
    default Node node(NodeSettings settings, List<Role> roles, Storage storage, OutputSink outputs,
            DatagramSink network,
            RandomGenerator random) {
        return new Node(settings, roles, storage, outputs, network, random);
    }

    default Client client(ClientSettings settings, RandomGenerator random) {
        return new Client(settings, random);
    }
}
