package io.synod.learner.peer;

import io.synod.cluster.ServiceCalls;
import io.synod.learner.CatchUpProgress;
import io.synod.learner.Learner;
import io.synod.learner.LearnerSnapshot;
import io.synod.learner.LogState;
import io.synod.learner.peer.SnapshotOffers.Offer;
import io.synod.logging.Logger;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.runtime.EventLoop;
import io.synod.runtime.Threads;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches from other learners, on its own thread, the instances that acceptors have trimmed. It takes the log from this
 * learner's position on; if no peer has that part any more, it takes a peer's earliest snapshot and the log after it
 * (rule M23). It continues until this learner is close to the present, and leaves the rest to the acceptors. A peer
 * that fails is asked again after the other peers.
 */
public final class CatchUpClient {

    private static final Logger log = Logger.of(CatchUpClient.class);
    private static final long LOOP_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final long ROOM_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Within this distance of the present the acceptors supply the rest, since they keep more instances. */
    private static final long NEAR_INSTANCES = 2_048;

    private final Learner learner;
    private final EventLoop loop;
    private final Supplier<List<URI>> addresses;
    private final Function<URI, PeerSource> sourceAt;
    private final Map<URI, PeerSource> sources = new HashMap<>();
    /** The peers that are being asked. Only this client's thread uses the list. */
    private List<PeerSource> peers = List.of();
    private final boolean isDurable;
    private volatile @Nullable Thread thread;
    private volatile boolean needed;
    private volatile boolean running;
    private volatile boolean busy;
    private boolean waitingTold;
    private final Map<URI, String> refusedTold = new HashMap<>();
    private boolean failureTold;

    /**
     * @param addresses supplies the HTTP addresses of other learners; it is asked repeatedly, since members change
     * @param calls how the peers are called
     * @param isDurable whether the learner keeps its log on disk
     * @param seals opens the peers' answers
     * @param membership decides whether a peer's log may be taken
     */
    public CatchUpClient(Learner learner, EventLoop loop, Supplier<List<URI>> addresses, ServiceCalls calls,
            boolean isDurable, PeerSeals seals, PeerMembership membership) {
        this.learner = learner;
        this.isDurable = isDurable;
        this.loop = loop;
        this.addresses = addresses;
        this.sourceAt = peer -> new PeerSource(peer, calls, seals, membership);
    }

    /** Signals that the learner needs a peer. The loop's thread calls it. */
    public void need() {
        needed = true;
        LockSupport.unpark(thread);
    }

    /** Returns whether the learner takes the log from a peer, or is about to. */
    public boolean isBusy() {
        return needed || busy;
    }

    /** Starts the thread. */
    public void start() {
        running = true;
        Thread started = Thread.ofPlatform().name("paxos-catch-up").daemon().unstarted(this::run);
        thread = started;
        started.start();
    }

    /** Ends the thread and waits up to a second for it. */
    public void stop() {
        running = false;
        Thread ending = thread;
        thread = null;
        if (ending != null) {
            ending.interrupt();
            Threads.awaitEnd(ending);
        }
    }

    private void run() {
        try {
            while (running) {
                if (needed) {
                    busy = true;
                    needed = false;
                    catchUp();
                    busy = false;
                } else {
                    LockSupport.park(this);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void catchUp() throws InterruptedException {
        try {
            catchUpWithPeers();
            failureTold = false;
        } catch (RuntimeException e) {
            if (running && !failureTold) {
                failureTold = true;
                log.warn("Catching up from other learners has failed for now, and will be tried again", e);
            }
            needed = true;
            rest(RETRY_NANOS);
        }
    }

    private void catchUpWithPeers() throws InterruptedException {
        CatchUpProgress before = progress();
        long begunNanos = System.nanoTime();
        int restored = 0;
        while (running && isFar(progress())) {
            peers = addresses.get().stream().map(peer -> sources.computeIfAbsent(peer, sourceAt)).toList();
            List<PeerSource> lacking = new ArrayList<>();
            if (!takeLog(lacking)) {
                if (restore(lacking, restored)) {
                    restored++;
                } else if (isFar(progress())) {
                    waitForPeer();
                }
            }
        }
        CatchUpProgress after = progress();
        if (after.next() > before.next()) {
            waitingTold = false;
            log.info("Took instances {} to {} from other learners in {} ms", before.next(), after.next() - 1,
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos));
        }
    }

    private void waitForPeer() throws InterruptedException {
        if (!waitingTold) {
            waitingTold = true;
            log.warn("No other learner gives instance {}; the learners that were asked are {} (paxos.learner.peers)",
                    progress().next(),
                    peers.stream().map(PeerSource::peer).toList());
        }
        rest(RETRY_NANOS);
    }

    private void rest(long nanos) throws InterruptedException {
        LockSupport.parkNanos(this, nanos);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private static boolean isFar(CatchUpProgress learned) {
        return learned.accepted() && (learned.needsPeer() || learned.known() - learned.next() > NEAR_INSTANCES);
    }

    private CatchUpProgress progress() {
        return loop.call((now, effects) -> learner.progress(), LOOP_NANOS_MAX);
    }

    /**
     * Takes as much of the log as each peer gives, and returns whether the learner advanced.
     *
     * @param lacking collects the peers that say that they lack the next instance; a peer that cannot be reached yet is
     *     left out, since it may have the instance
     */
    private boolean takeLog(List<PeerSource> lacking) throws InterruptedException {
        long from = progress().next();
        for (PeerSource peer : peers) {
            CatchUpProgress now = progress();
            if (isFar(now)) {
                try {
                    peer.log(now.next(), this::learn);
                } catch (PeerSource.RefusedException e) {
                    tellRefused(peer, e);
                } catch (PeerSource.NotThereException e) {
                    lacking.add(peer);
                    log.debug("{} does not have the log: {}", peer.peer(), e.toString());
                } catch (IOException e) {
                    log.debug("{} gives no log: {}", peer.peer(), e.toString());
                }
            }
        }
        return progress().next() > from;
    }

    private void tellRefused(PeerSource peer, PeerSource.RefusedException e) {
        String why = "The log could not be taken from " + peer.peer() + ": " + e.getMessage();
        if (!why.equals(refusedTold.put(peer.peer(), why))) {
            log.warn("{}", why);
        }
    }

    /** Restores a snapshot from one of the peers that lack the next instance, if the learner still needs a peer. */
    private boolean restore(List<PeerSource> lacking, int restored) throws InterruptedException {
        CatchUpProgress now = progress();
        List<Offer> offers = now.needsPeer() ? SnapshotOffers.of(lacking, now.next()) : List.of();
        while (!offers.isEmpty()) {
            // A learner in memory keeps only the newest part of the log, so it takes the newest snapshot.
            Offer chosen = isDurable ? SnapshotOffers.choose(offers, restored) : offers.getLast();
            if (restore(chosen)) {
                return true;
            }
            offers = offers.stream().filter(offer -> offer.peer() != chosen.peer()).toList();
        }
        return false;
    }

    private boolean restore(Offer offer) throws InterruptedException {
        PeerSource peer = offer.peer();
        try {
            LearnerSnapshot snapshot = peer.snapshot(offer.instance());
            LogState state = learner.read(snapshot);
            return loop.call((now, effects) -> learner.restore(snapshot, state, effects), LOOP_NANOS_MAX).accepted();
        } catch (IOException | IllegalArgumentException e) {
            log.debug("{} gives no snapshot: {}", peer.peer(), e.toString());
            return false;
        }
    }

    private void learn(LogId logId, long first, List<Bytes> batches) throws IOException, InterruptedException {
        while (true) {
            CatchUpProgress learned = loop.call(
                    (nowNanos, effects) -> learner.learn(logId, first, batches, nowNanos, effects), LOOP_NANOS_MAX);
            if (!learned.accepted()) {
                throw new IOException("the data received from instance " + first + " on, of log " + logId
                        + ", is of another log than this learner's, or differs from what acceptors have decided");
            }
            if (learned.next() >= first + batches.size()) {
                return;
            }
            if (learned.hasRoom() && learned.next() < first) {
                throw new IOException("instance " + learned.next() + " is needed before " + first);
            }
            rest(ROOM_WAIT_NANOS);
        }
    }
}
