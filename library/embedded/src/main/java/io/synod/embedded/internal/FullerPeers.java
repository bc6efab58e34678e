package io.synod.embedded.internal;

import io.synod.cluster.http.ServiceCalls;
import io.synod.internal.read.learner.Disconnection;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.LearnerCalls.NotOpenedException;
import io.synod.internal.read.learner.LearnerCalls.Subscription;
import io.synod.internal.read.learner.Learners;
import io.synod.node.learner.LearnerPart;
import io.synod.protocol.LogPosition;
import io.synod.submission.concurrent.HedgedCalls;
import io.synod.udp.address.PeerAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads at other members what an embedded member's own learner lacks. Thread-safe. */
final class FullerPeers {

    private final LearnerPart own;
    private final ServiceCalls calls;
    private final HedgedCalls hedged = new HedgedCalls();

    FullerPeers(LearnerPart own, ServiceCalls calls) {
        this.own = own;
        this.calls = calls;
    }

    /** Returns whether a query begins at a position that only other members may keep. */
    boolean areNeededFor(Map<String, String> query) {
        LogPosition from = positionOf(query);
        return from != null && from.instance() < own.log().first() && from.instance() >= own.log().cluster().first();
    }

    private static @Nullable LogPosition positionOf(Map<String, String> query) {
        return LogPosition.parse(query.getOrDefault("from", "latest"));
    }

    /**
     * Returns a peer's page; null if none gives one.
     *
     * @throws NotOpenedException if a peer says that the page is lost at every learner
     */
    <R> @Nullable R read(HedgedCalls.Call<LearnerCalls, R> call) throws NotOpenedException, InterruptedException {
        return first(Long.MAX_VALUE, call, unused -> {});
    }

    /** Returns a peer's subscription, which ends with this member; null if no peer gives one. */
    @Nullable
    Subscription subscribe(Map<String, String> query, BooleanSupplier isRunning)
            throws NotOpenedException, InterruptedException {
        if (!isRunning.getAsBoolean()) {
            return null;
        }
        // A peer accepts a position that it lacks, and only then ends the subscription.
        LogPosition from = positionOf(query);
        Subscription made = first(from == null ? Long.MAX_VALUE : from.instance(), peer -> peer.subscribe(query),
                Subscription::close);
        return made == null ? null : new AtPeer(made, isRunning);
    }

    private <R> @Nullable R first(long firstMax, HedgedCalls.Call<LearnerCalls, R> call, Consumer<R> discard)
            throws NotOpenedException, InterruptedException {
        List<PeerAddress> peers = own.repairs().holdings().answered().entrySet().stream()
                .filter(peer -> peer.getValue().first() <= firstMax)
                .map(peer -> PeerAddress.parse(URI.create(peer.getKey()).getAuthority())).toList();
        if (peers.isEmpty()) {
            return null;
        }
        for (HedgedCalls.Outcome<LearnerCalls, R> outcome : hedged.first(Learners.at(calls, peers).all(), call,
                discard)) {
            if (outcome instanceof HedgedCalls.Answered<LearnerCalls, R> answered) {
                return answered.answer();
            }
            if (outcome instanceof HedgedCalls.Failed(var unused, NotOpenedException refusal)
                    && refusal.end().isLoss()) {
                throw refusal;
            }
        }
        return null;
    }

    private record AtPeer(Subscription frames, BooleanSupplier isRunning) implements Subscription {

        @Override
        public @Nullable Object take(long nanos) throws InterruptedException {
            return isRunning.getAsBoolean() ? frames.take(nanos)
                    : new Disconnection(Disconnection.BROKEN, "this member has stopped");
        }

        @Override
        public void close() {
            frames.close();
        }
    }
}
