package io.synod.node.learner.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.logging.Logger;
import io.synod.node.policy.ownership.LeaseReceipt;
import io.synod.runtime.thread.ScheduledThread;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Tells the other learners of renewals (rule W8). Each peer has one call at a time, on a worker, and the
 * renewals that come meanwhile share the next call. Thread-safe.
 */
public final class LeaseSender {

    private static final Logger logger = Logger.of(LeaseSender.class);

    /** A peer that has failed is left alone for this time, so that few renewals wait for it. */
    private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(10);

    private record Renewal(long claim, CompletableFuture<Optional<LeaseReceipt>> receipt) {}

    private final PeerCalls peers;
    private final LeaseCall call;
    /** Has an entry for each peer whose thread runs. */
    @GuardedBy("this")
    private final Map<URI, List<Renewal>> waiting = new HashMap<>();
    private final Map<URI, Long> failedNanos = new ConcurrentHashMap<>();
    @GuardedBy("this")
    private final List<ScheduledThread> threads = new ArrayList<>();
    @GuardedBy("this")
    private boolean isStopped;

    public LeaseSender(LeaseCall call) {
        this.peers = call.peers();
        this.call = call;
    }

    /** Returns a future for each peer that is told. It never fails, and is empty if the peer gives no receipt. */
    public synchronized List<CompletableFuture<Optional<LeaseReceipt>>> tell(long claim) {
        List<URI> members = isStopped ? List.of() : peers.addresses().get().members();
        failedNanos.keySet().retainAll(members);
        threads.removeIf(thread -> !thread.isAlive());
        List<CompletableFuture<Optional<LeaseReceipt>>> receipts = new ArrayList<>();
        for (URI peer : members) {
            if (!isResting(peer)) {
                receipts.add(enqueue(peer, claim));
            }
        }
        return receipts;
    }

    private boolean isResting(URI peer) {
        Long failed = failedNanos.get(peer);
        return failed != null && peers.scheduler().nanoTime() - failed < REST_NANOS;
    }

    @GuardedBy("this")
    private CompletableFuture<Optional<LeaseReceipt>> enqueue(URI peer, long claim) {
        Renewal renewal = new Renewal(claim, new CompletableFuture<>());
        if (!waiting.containsKey(peer)) {
            threads.add(peers.scheduler().start("paxos-leases-call", () -> send(peer)));
        }
        waiting.computeIfAbsent(peer, unused -> new ArrayList<>()).add(renewal);
        return renewal.receipt;
    }

    private void send(URI peer) {
        for (List<Renewal> batch = next(peer); !batch.isEmpty(); batch = next(peer)) {
            try {
                Iterator<LeaseReceipt> receipts =
                        call.make(peer, batch.stream().map(Renewal::claim).toList()).iterator();
                batch.forEach(renewal -> renewal.receipt.complete(Optional.of(receipts.next())));
                if (failedNanos.remove(peer) != null) {
                    logger.info("{} takes the renewals of consumers again", peer);
                }
            } catch (IOException | RuntimeException e) {
                giveUp(batch);
                onFailed(peer, e);
            }
        }
    }

    private synchronized List<Renewal> next(URI peer) {
        List<Renewal> all = Objects.requireNonNull(waiting.remove(peer));
        if (all.isEmpty() || isStopped || isResting(peer)) {
            giveUp(all);
            return List.of();
        }
        int count = Math.min(all.size(), LeaseCall.CLAIMS_MAX);
        waiting.put(peer, new ArrayList<>(all.subList(count, all.size())));
        return all.subList(0, count);
    }

    private static void giveUp(List<Renewal> renewals) {
        renewals.forEach(renewal -> renewal.receipt.complete(Optional.empty()));
    }

    private synchronized void onFailed(URI peer, Exception failure) {
        if (failedNanos.put(peer, peers.scheduler().nanoTime()) == null && !isStopped) {
            logger.info("The renewals of consumers are written to the log until {} takes them: {}", peer,
                    PeerCalls.why(failure));
        }
    }

    /** Ends the telling. A call that still waits for its peer ends by itself. */
    public void stop() {
        List<ScheduledThread> running;
        synchronized (this) {
            isStopped = true;
            running = List.copyOf(threads);
        }
        running.forEach(ScheduledThread::interrupt);
        running.forEach(ScheduledThread::awaitEnd);
    }
}
