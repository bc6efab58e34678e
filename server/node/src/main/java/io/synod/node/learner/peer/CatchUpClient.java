package io.synod.node.learner.peer;

import io.synod.learner.Learner;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.LogState;
import io.synod.learner.view.CatchUpProgress;
import io.synod.logging.Logger;
import io.synod.logging.ProgressLog;
import io.synod.node.policy.catchup.CatchUp;
import io.synod.node.policy.catchup.CatchUpEffect;
import io.synod.node.policy.catchup.PartVerdict;
import io.synod.node.policy.catchup.SkipGuard;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import io.synod.submission.concurrent.HedgedCalls;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a learner's {@link CatchUp} as a task of the scheduler, and makes the calls to the other learners. */
public final class CatchUpClient {

    private static final Logger log = Logger.of(CatchUpClient.class);
    private static final long LOOP_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final long FAILURE_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Only this client's task uses the machine. */
    private final CatchUp catchUp;
    private final boolean isDurable;
    private final Learner learner;
    private final Loop loop;
    private final PeerCalls calls;
    private final Scheduler scheduler;
    private final ScheduledThread thread;
    private volatile boolean needed;
    private volatile boolean running;
    private volatile boolean busy;
    private volatile long behindThrough;
    private boolean failureTold;
    private ProgressLog taken;
    private final HedgedCalls probes;
    /** Is true once it is known which peers answer, until the learner has caught up. */
    private boolean hasProbed;

    /** Makes the client of a learner in memory, which skips whatever no peer gives. */
    public CatchUpClient(Learner learner, Loop loop, PeerCalls calls) {
        this(learner, loop, calls, new CatchUp(null), false);
    }

    /** Makes the client of a learner on disk, which skips only where the guard allows it (rule K6). */
    public CatchUpClient(Learner learner, Loop loop, PeerCalls calls, SkipGuard guard) {
        this(learner, loop, calls, new CatchUp(guard), true);
    }

    private CatchUpClient(Learner learner, Loop loop, PeerCalls calls, CatchUp catchUp, boolean isDurable) {
        this.learner = learner;
        this.catchUp = catchUp;
        this.isDurable = isDurable;
        this.loop = loop;
        this.calls = calls;
        this.scheduler = calls.scheduler();
        this.taken = new ProgressLog(log, scheduler::nanoTime);
        this.probes = new HedgedCalls(scheduler);
        this.thread = scheduler.newTask("paxos-catch-up", this::run);
    }

    /** Signals that the learner needs a peer. The loop's thread calls it. */
    public void need() {
        needed = true;
        thread.unpark();
    }

    /** Returns whether the learner takes the log from a peer, or is about to. */
    public boolean isBusy() {
        return needed || busy;
    }

    /** Returns the instance up to which the learner must catch up from peers; 0 while acceptors supply it. */
    public long behindThrough() {
        return behindThrough;
    }

    /** Asks the learner what it needs next. Any thread but the loop's may call it. */
    public CatchUpProgress progress() {
        return loop.call((now, effects) -> learner.progress(), LOOP_NANOS_MAX);
    }

    /** Starts the task. */
    public void start() {
        running = true;
        thread.start();
    }

    /** Ends the task and waits up to a second for it. */
    public void stop() {
        running = false;
        thread.interrupt();
        thread.awaitEnd();
    }

    private long run() {
        taken = new ProgressLog(log, scheduler::nanoTime);
        try {
            while (running) {
                if (needed) {
                    busy = true;
                    needed = false;
                    catchUp.need();
                }
                if (catchUp.isBusy()) {
                    step();
                } else {
                    busy = false;
                    hasProbed = false;
                    return Long.MAX_VALUE;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Scheduler.END;
    }

    private void step() throws InterruptedException {
        try {
            CatchUpProgress progress = progress();
            behindThrough = progress.needsPeer() ? progress.known() : 0;
            PeerAddresses addresses = calls.addresses().get();
            List<String> peers = addresses.all().stream().map(URI::toString).toList();
            List<String> members = addresses.members().stream().map(URI::toString).toList();
            if (!hasProbed && progress.accepted() && peers.size() > 1) {
                hasProbed = true;
                findLate(peers);
            }
            for (CatchUpEffect effect : catchUp.step(progress, peers, members, scheduler.nanoTime())) {
                switch (effect) {
                    case CatchUpEffect.TakeLog(String peer, long from) -> takeLog(peer, from, progress.known());
                    case CatchUpEffect.ListSnapshots(String peer) -> listSnapshots(peer);
                    case CatchUpEffect.TakeSnapshot(String peer, long instance) ->
                            takeSnapshot(peer, instance, progress.next());
                    case CatchUpEffect.Wait(long nanos) -> rest(nanos);
                    case CatchUpEffect.Explain(long instance, String text) -> {
                        // If the loop has no room now, the next round explains again.
                        var unused = loop.execute((now, effects) -> learner.awaitsPeers(instance, text));
                    }
                    case CatchUpEffect.Inform(String text) -> log.info("{}", text);
                    case CatchUpEffect.Warn(String text) -> log.warn("{}", text);
                }
            }
            failureTold &= catchUp.isBusy();
        } catch (RuntimeException e) {
            if (running && !failureTold) {
                failureTold = true;
                log.warn("Catching up from other learners has failed for now, and will be tried again", e);
            }
            rest(FAILURE_WAIT_NANOS);
        }
    }

    /** Asks all peers a cheap question at once, because a request for the log would wait long for a peer that hangs. */
    private void findLate(List<String> peers) throws InterruptedException {
        probes.<String, List<Long>>all(peers, peer -> calls.at(peer).snapshots(), GRACE_NANOS).stream()
                .filter(HedgedCalls.Late.class::isInstance).forEach(outcome -> catchUp.onLate(outcome.node()));
    }

    private void rest(long nanos) throws InterruptedException {
        scheduler.park(nanos);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private void takeLog(String peer, long from, long known) throws InterruptedException {
        try {
            long count = calls.at(peer).fetchFrom(from, (logId, first, batches) -> {
                learn(logId, first, batches);
                taken.report("Catching up from other learners has reached instance {} of {}",
                        first + batches.size() - 1, known);
            });
            if (count == 0) {
                catchUp.onLogEnded(peer);
            }
        } catch (PeerSource.RefusedException e) {
            catchUp.onLogRefused(peer, String.valueOf(e.getMessage()));
        } catch (PeerSource.UnavailableException e) {
            catchUp.onLogUnavailable(peer);
        } catch (PeerSource.GoneException e) {
            catchUp.onLogLacking(peer);
            log.debug("{} does not have the log: {}", peer, e.toString());
        } catch (IOException e) {
            if (e instanceof SocketTimeoutException) {
                catchUp.onLate(peer);
            }
            catchUp.onLogFailed(peer, PeerCalls.why(e));
            log.debug("{} gives no log: {}", peer, e.toString());
        }
    }

    /**
     * Has the learner deliver consecutive batches, and waits for room if there is none. Any thread but the loop's may
     * call it.
     *
     * @throws IOException if the batches do not continue the learner's log
     */
    public void learn(LogId logId, long first, List<Bytes> batches) throws IOException, InterruptedException {
        while (true) {
            CatchUpProgress learned = loop.call(
                    (nowNanos, effects) -> learner.learn(logId, first, batches, nowNanos, effects), LOOP_NANOS_MAX);
            switch (PartVerdict.of(learned, first, batches.size())) {
                case TAKEN -> {
                    return;
                }
                case AGAIN -> rest(PartVerdict.ROOM_WAIT_NANOS);
                case WRONG -> throw new IOException("the data received from instance " + first + " on, of log " + logId
                        + ", is of another log than this learner's, or differs from what acceptors have decided");
                case TOO_LATE -> throw new IOException("instance " + learned.next() + " is needed before " + first);
            }
        }
    }

    private void listSnapshots(String peer) {
        try {
            catchUp.onSnapshots(peer, calls.at(peer).snapshots());
            if (isDurable) {
                // The holding is asked for last, so that it shows any damage or cut that has shortened the list.
                LogId own = loop.call((now, effects) -> learner.logId(), LOOP_NANOS_MAX);
                catchUp.onHolding(peer, calls.at(peer).held(own).holding());
            }
        } catch (IOException e) {
            log.debug("{} names no snapshots: {}", peer, e.toString());
        }
    }

    /**
     * Has the learner skip to a snapshot, and returns whether it did. Any thread but the loop's may call it.
     *
     * @param next the instance that the learner needed when the skip was allowed, and must still need (rule K6)
     * @throws IllegalArgumentException if the snapshot is damaged
     */
    public boolean restore(LearnerSnapshot snapshot, long next) {
        LogState state = learner.read(snapshot);
        return loop.call((now, effects) -> learner.progress().next() == next
                && learner.restore(snapshot, state, effects).accepted(), LOOP_NANOS_MAX);
    }

    private void takeSnapshot(String peer, long instance, long next) throws InterruptedException {
        try {
            if (restore(calls.at(peer).beginning(instance), next)) {
                catchUp.onRestored();
            }
        } catch (IOException | IllegalArgumentException e) {
            log.debug("{} gives no snapshot: {}", peer, e.toString());
        }
    }
}
