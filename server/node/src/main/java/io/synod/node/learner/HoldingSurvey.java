package io.synod.node.learner;

import io.synod.cluster.SpokenLevels;
import io.synod.cluster.http.ServiceCalls;
import io.synod.logging.Logger;
import io.synod.node.learner.peer.HeldLog;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.peer.PeerMembership;
import io.synod.node.learner.peer.PeerSeals;
import io.synod.node.part.NodeCore;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.retention.Holding;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks the learners of two memberships what they hold, on behalf of a proposer. Thread-safe.
 *
 * @param own the learner of the proposer's node; null if there is none
 */
public record HoldingSurvey(NodeCore core, ServiceCalls http, @Nullable LearnerPart own) {

    private static final Logger logger = Logger.of(HoldingSurvey.class);
    private static final long ANSWER_SECONDS_MAX = 3;

    /** Returns the holdings of the learners that answer within 3 s. A learner that moves is asked where it goes. */
    public Map<NodeId, Holding> ask(Membership present, Membership next) throws InterruptedException {
        LearnerPeers peers = new LearnerPeers(core.description(), core.node(), http.scheme());
        PeerCalls calls = new PeerCalls(peers, http,
                new PeerSeals(core.keys()::ring, core.description().clusterId(), core.identity().secureRandom()),
                new PeerMembership(core.node()::memberships, SpokenLevels.ofThisProcess()), Scheduler.SYSTEM);
        LogId log = core.node().memberships().logId();
        Stream<Member> removed =
                present.learners().stream().filter(learner -> !next.layout().learnerIds().contains(learner.id()));
        List<URI> addresses = peers.of(Stream.concat(next.learners().stream(), removed)
                .filter(learner -> own == null || learner.id() != core.description().id()).toList());
        Map<NodeId, Holding> holdings = new ConcurrentHashMap<>();
        if (own != null && !own.log().availability().isSuspect()) {
            holdings.put(core.identity().nodeId(), own.held().holding());
        }
        CountDownLatch open = new CountDownLatch(addresses.size());
        for (URI address : addresses) {
            var unused = calls.scheduler().start("synod-question", () -> {
                try {
                    HeldLog held = calls.at(address).held(log);
                    holdings.put(next.layout().learner(held.learner()), held.holding());
                } catch (IOException e) {
                    logger.info("{} does not say what it holds of the log: {}", address, PeerCalls.why(e));
                } finally {
                    open.countDown();
                }
            });
        }
        var unused = open.await(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
        return Map.copyOf(holdings);
    }
}
