package io.synod.node.learner.repair;

import io.synod.logging.Logger;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.policy.repair.RepairSchedule;
import io.synod.node.policy.repair.RepairSchedule.Attempt;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Runs a learner's {@link RepairSchedule} in a task that never blocks. Each attempt has a worker of its own, so a
 * peer or a disk that hangs delays nothing else. Thread-safe.
 */
public final class Repairer {

    private static final Logger logger = Logger.of(Repairer.class);
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long END_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final RepairSchedule schedule = new RepairSchedule();
    private final Supplier<PeerAddresses> peers;
    private final Scheduler scheduler;
    private final ScheduledThread thread;
    private final List<Need> needs = new ArrayList<>();
    private final List<Runnable> steps = new CopyOnWriteArrayList<>();
    /** What has happened. The queue is bounded by the callers that wait, and by the attempts under way. */
    private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
    private final Queue<ScheduledThread> calling = new ConcurrentLinkedQueue<>();
    private final Set<Attempt> warned = ConcurrentHashMap.newKeySet();
    private volatile boolean isStopped;
    private boolean isFailureTold;

    public Repairer(Supplier<PeerAddresses> peers, Scheduler scheduler) {
        this.peers = peers;
        this.scheduler = scheduler;
        this.thread = scheduler.newTask("paxos-repair", this::run);
    }

    /** Adds a need before the start. */
    public void add(Need need) {
        needs.add(need);
    }

    /** Adds, before the start, the step of a machine that chooses its calls by itself. */
    void addStep(Runnable step) {
        steps.add(step);
    }

    public void start() {
        thread.start();
    }

    /** Says that something new is lacked. It does not wait. */
    public void hurry(Subject subject) {
        post(() -> schedule.hurry(subject));
    }

    /** Waits at most so long for a condition, which is tested after each event, such as the end of an attempt. */
    void await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        CompletableFuture<Boolean> met = new CompletableFuture<>();
        Runnable test = () -> {
            if (condition.getAsBoolean()) {
                met.complete(true);
            }
        };
        steps.add(test);
        try {
            var unused = condition.getAsBoolean() || scheduler.awaitDone(met, timeout.toNanos());
        } finally {
            steps.remove(test);
        }
    }

    /** Has the needs looked at now. */
    public void wake() {
        thread.unpark();
    }

    /** Has this repairer's task run an event, and then a step. */
    void post(Runnable event) {
        events.add(event);
        wake();
    }

    /** Makes a call on a worker of its own. The call returns the event that reports its outcome. */
    void call(Supplier<Runnable> call) {
        calling.removeIf(caller -> !caller.isAlive());
        calling.add(scheduler.start("paxos-repair-call", () -> post(call.get())));
    }

    private long run() {
        if (isStopped) {
            return Scheduler.END;
        }
        try {
            step();
        } catch (RuntimeException e) {
            if (!isFailureTold) {
                logger.error("This learner cannot take what it lacks from other learners, and tries again", e);
            }
            isFailureTold = true;
        }
        return events.isEmpty() ? STEP_NANOS : 0;
    }

    private void step() {
        for (Runnable event = events.poll(); event != null; event = events.poll()) {
            event.run();
        }
        steps.forEach(Runnable::run);
        PeerAddresses addresses = peers.get();
        for (Need need : needs) {
            for (Attempt attempt : schedule.step(need.subject(), need.sources(addresses), scheduler.nanoTime())) {
                call(() -> {
                    boolean hasHelped = make(need, attempt);
                    return () -> schedule.onEnded(attempt, hasHelped, scheduler.nanoTime());
                });
            }
        }
    }

    private boolean make(Need need, Attempt attempt) {
        try {
            boolean hasHelped = need.take(attempt.source());
            warned.remove(attempt);
            return hasHelped;
        } catch (IOException | InterruptedException | RuntimeException | OutOfMemoryError e) {
            // The exchange of checkpoints warns of a peer that does not answer, so most subjects need not.
            boolean isNews = !(e instanceof IOException) || attempt.subject() == Subject.INSTANCES
                    || attempt.source().equals(Need.OWN);
            if (isNews && !isStopped && warned.add(attempt)) {
                logger.warn("A repair ({}, from {}) has failed, and will be tried again: {}",
                        attempt.subject().name().toLowerCase(Locale.ROOT), attempt.source(), PeerCalls.why(e));
            } else {
                logger.debug("{} has failed: {}", attempt, e.toString());
            }
            return false;
        }
    }

    /** Ends all threads and waits for them, so that no file is written after the node is closed. */
    public void stop() {
        isStopped = true;
        thread.interrupt();
        thread.awaitEnd();
        calling.forEach(ScheduledThread::interrupt);
        // Calls that wait for a hung peer share one wait. Their interrupt keeps them from writing later.
        long endNanos = scheduler.nanoTime() + END_NANOS_MAX;
        for (ScheduledThread caller : calling) {
            var unused = caller.join(Duration.ofNanos(Math.max(1, endNanos - scheduler.nanoTime())));
        }
    }
}
