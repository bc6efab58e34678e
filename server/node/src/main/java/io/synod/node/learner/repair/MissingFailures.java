package io.synod.node.learner.repair;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.FailureMessage;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Fetches the {@linkplain FailureMessage messages of failures} from the other learners on demand. Each peer is called
 * that has no call under way, and has not answered within the last second. Thread-safe.
 */
public record MissingFailures(DeliveredLog log, PeerCalls calls, BooleanSupplier takeDemand,
        Consumer<List<FailureMessage>> receiver) implements Need {

    @Override
    public Subject subject() {
        return Subject.FAILURES;
    }

    @Override
    public List<String> sources(PeerAddresses peers) {
        return takeDemand.getAsBoolean() ? Need.named(peers.members()) : List.of();
    }

    @Override
    public boolean take(String source) throws IOException {
        receiver.accept(calls.at(source).failures(log.logId()));
        return false;
    }
}
