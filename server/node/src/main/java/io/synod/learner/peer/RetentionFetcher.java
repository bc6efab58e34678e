package io.synod.learner.peer;

import io.synod.cluster.RetentionLimits;
import io.synod.cluster.ServiceCalls;
import io.synod.learner.log.DeliveredLog;
import io.synod.learner.storage.KeptRetention;
import io.synod.logging.Logger;
import io.synod.runtime.Threads;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Asks each other learner once for its retention, on behalf of a learner that began on an empty directory. Each call
 * has a thread of its own, so that a peer that hangs delays no other peer. Thread-safe.
 */
public final class RetentionFetcher {

    private static final Logger logger = Logger.of(RetentionFetcher.class);
    private static final long STEP_MILLIS = 250;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final KeptRetention retention;
    private final DeliveredLog log;
    private final Supplier<PeerAddresses> addresses;
    private final Function<URI, PeerSource> sourceAt;
    private final Set<URI> answered = ConcurrentHashMap.newKeySet();
    private final Map<URI, Thread> calls = new ConcurrentHashMap<>();
    private final Thread thread = Thread.ofPlatform().name("paxos-retention").daemon().unstarted(this::run);
    private boolean isStopped;
    private boolean failureTold;

    /** @param addresses supplies the HTTP addresses of the other learners */
    public RetentionFetcher(KeptRetention retention, DeliveredLog log, Supplier<PeerAddresses> addresses,
            ServiceCalls calls, PeerSeals seals, PeerMembership membership) {
        this.retention = retention;
        this.log = log;
        this.addresses = addresses;
        this.sourceAt = peer -> new PeerSource(peer, calls, seals, membership);
    }

    /** Begins to ask, unless the learner knows all its limits. */
    public void start() {
        if (!retention.isSettled()) {
            thread.start();
        }
    }

    private void run() {
        try {
            while (!retention.isSettled()) {
                // Only a learner that delivers is a member, and knows who the others are.
                if (log.last() > 0) {
                    step(addresses.get().members());
                }
                Thread.sleep(STEP_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void step(List<URI> peers) {
        if (answered.containsAll(peers)) {
            var unused = changes(retention::settle);
            return;
        }
        for (URI peer : peers) {
            Thread last = calls.get(peer);
            if (!answered.contains(peer) && (last == null || !last.isAlive())) {
                calls.put(peer, Thread.ofPlatform().name("paxos-retention-call").daemon().start(() -> ask(peer)));
            }
        }
    }

    private void ask(URI peer) {
        try {
            RetentionLimits theirs = sourceAt.apply(peer).retention();
            if (changes(() -> retention.inherit(peer.toString(), theirs))) {
                answered.add(peer);
            }
        } catch (IOException e) {
            // The fetcher of checkpoints warns of a peer that does not answer.
            logger.debug("{} names no retention: {}", peer, e.toString());
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    @FunctionalInterface
    private interface Change {
        void make() throws IOException;
    }

    /** Returns whether the change was made. None is made after the stop, when the store may be another node's. */
    private synchronized boolean changes(Change change) {
        try {
            if (!isStopped) {
                change.make();
            }
            return !isStopped;
        } catch (IOException e) {
            if (!failureTold) {
                failureTold = true;
                logger.warn("The retention could not be stored, and the learner tries again: {}", e.toString());
            }
            return false;
        }
    }

    /** Ends the asking. A call that still waits for its peer ends by itself, and changes nothing. */
    public void stop() {
        synchronized (this) {
            isStopped = true;
        }
        thread.interrupt();
        Threads.awaitEnd(thread);
        calls.values().forEach(Thread::interrupt);
        calls.values().forEach(Threads::awaitEnd);
    }
}
