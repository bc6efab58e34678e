package io.synod.node.learner.repair;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.FailureMessage;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Fetches the {@linkplain FailureMessage messages of failures} from the other learners on demand. Thread-safe. */
public final class MissingFailures implements Need {

    private final DeliveredLog log;
    private final PeerCalls calls;
    private final Repairer repairer;
    private final AtomicBoolean isWanted = new AtomicBoolean();
    private volatile Consumer<List<FailureMessage>> receiver = messages -> {};

    public MissingFailures(DeliveredLog log, PeerCalls calls, Repairer repairer) {
        this.log = log;
        this.calls = calls;
        this.repairer = repairer;
    }

    /** Has each peer called that has no call under way, and has not answered within the last second. */
    public void fetch(Consumer<List<FailureMessage>> taker) {
        receiver = taker;
        isWanted.set(true);
        repairer.wake();
    }

    @Override
    public Subject subject() {
        return Subject.FAILURES;
    }

    @Override
    public List<String> sources(PeerAddresses peers) {
        return isWanted.getAndSet(false) ? Need.named(peers.members()) : List.of();
    }

    @Override
    public boolean take(String source) throws IOException {
        receiver.accept(calls.at(source).failures(log.logId()));
        return false;
    }
}
