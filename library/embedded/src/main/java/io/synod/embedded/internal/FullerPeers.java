package io.synod.embedded.internal;

import io.synod.cluster.http.ServiceCalls;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.LearnerCalls.Subscription;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.Learners;
import io.synod.node.learner.LearnerPart;
import io.synod.protocol.LogPosition;
import io.synod.read.ReadRequest;
import io.synod.read.ReadStart;
import io.synod.submission.concurrent.HedgedCalls;
import io.synod.udp.address.PeerAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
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

    /** Returns whether only other members may keep a read's position. An object goes on at a checkpoint instead. */
    boolean areNeededFor(ReadRequest request) {
        return request.object() == null && request.from() instanceof ReadStart.At(LogPosition from)
                && from.instance() < own.log().first() && from.instance() >= own.log().cluster().first();
    }

    /**
     * Returns a peer's page; null if none gives one.
     *
     * @throws LearnerException if a peer says that the page is lost at every learner
     */
    <R> @Nullable R read(HedgedCalls.Call<LearnerCalls, R> call) throws LearnerException, InterruptedException {
        return first(Long.MAX_VALUE, call, unused -> {});
    }

    /** Returns a peer's subscription, which ends with this member; null if no peer gives one. */
    @Nullable
    Subscription subscribe(ReadRequest request, BooleanSupplier isRunning)
            throws LearnerException, InterruptedException {
        if (!isRunning.getAsBoolean()) {
            return null;
        }
        // A peer accepts a position that it lacks, and only then ends the subscription.
        long from = request.from() instanceof ReadStart.At at ? at.position().instance() : Long.MAX_VALUE;
        Subscription made = first(from, peer -> peer.subscribe(request), Subscription::close);
        return made == null ? null : new AtPeer(made, isRunning);
    }

    private <R> @Nullable R first(long firstMax, HedgedCalls.Call<LearnerCalls, R> call, Consumer<R> discard)
            throws LearnerException, InterruptedException {
        List<PeerAddress> peers = own.holdings().answered().entrySet().stream()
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
            if (outcome instanceof HedgedCalls.Failed(var unused, LearnerException refusal)
                    && refusal.isLoss()) {
                throw refusal;
            }
        }
        return null;
    }

    private record AtPeer(Subscription frames, BooleanSupplier isRunning) implements Subscription {

        @Override
        public @Nullable ByteBuffer take(long nanos) throws LearnerException, InterruptedException {
            if (!isRunning.getAsBoolean()) {
                throw LearnerException.broken("this member has stopped");
            }
            return frames.take(nanos);
        }

        @Override
        public void close() {
            frames.close();
        }
    }
}
