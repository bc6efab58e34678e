package io.synod.node.learner.repair;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.logging.Logger;
import io.synod.node.policy.repair.MaintenanceQueue;
import io.synod.node.policy.repair.MaintenanceQueue.Lane;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Runs the jobs of a learner's {@link MaintenanceQueue}, each on a worker. Thread-safe. */
public final class Maintenance implements AutoCloseable {

    /** One run of a job. */
    @FunctionalInterface
    public interface Work<T> {
        T run() throws IOException, InterruptedException;
    }

    /**
     * Work that is done whenever somebody asks for it.
     *
     * @param work returns for how long the job rests afterwards
     */
    public record Job(String name, Lane lane, Work<Duration> work) {}

    private static final Logger logger = Logger.of(Maintenance.class);

    /** Only a disk that does not answer keeps a job for so long. */
    private static final Duration CLOSE_MAX = Duration.ofSeconds(10);

    private final Scheduler scheduler;
    @GuardedBy("this")
    private final MaintenanceQueue<Job> queue = new MaintenanceQueue<>();
    /** The end of the next run of each job that waits. */
    @GuardedBy("this")
    private final Map<Job, CompletableFuture<Boolean>> requested = new LinkedHashMap<>();
    @GuardedBy("this")
    private final Map<Job, ScheduledThread> workers = new LinkedHashMap<>();
    @GuardedBy("this")
    private final Set<Job> resting = new HashSet<>();

    @GuardedBy("this")
    private boolean isClosed;

    public Maintenance(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Has a job run, and does not wait. The future completes after that run, or when the queue is closed before. */
    public synchronized CompletableFuture<Boolean> request(Job job) {
        if (isClosed) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> ended = requested.computeIfAbsent(job, any -> new CompletableFuture<>());
        begin(queue.onRequested(job, job.lane));
        return ended;
    }

    /** Has the store checked or filled in its turn, and waits for the result. No job may call this method. */
    <T> T call(Work<T> work) throws IOException, InterruptedException {
        FutureTask<T> task = new FutureTask<>(work::run);
        try {
            var unused = scheduler.awaitDone(request(new Job("paxos-store-repair", Lane.STORE, () -> {
                task.run();
                return Duration.ZERO;
            })), Long.MAX_VALUE);
        } finally {
            task.cancel(false);
        }
        if (task.state() == Future.State.SUCCESS) {
            return task.resultNow();
        }
        switch (task.isCancelled() ? null : task.exceptionNow()) {
            case IOException e -> throw e;
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            case null, default -> throw new IOException("the node is about to end");
        }
    }

    /** Returns whether the running jobs are to end. */
    public synchronized boolean isClosed() {
        return isClosed;
    }

    @GuardedBy("this")
    private void begin(List<Job> due) {
        for (Job job : isClosed ? List.<Job>of() : due) {
            CompletableFuture<Boolean> ended = Objects.requireNonNull(requested.remove(job));
            workers.put(job, scheduler.start(job.name, () -> run(job, ended)));
        }
    }

    private void run(Job job, CompletableFuture<Boolean> ended) {
        try {
            Duration rest;
            try {
                rest = job.work.run();
            } finally {
                synchronized (this) {
                    begin(queue.onEnded(job));
                }
                ended.complete(true);
            }
            if (rest.isPositive() && beginsRest(job)) {
                scheduler.sleep(rest);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            logger.warn("{} has failed: {}", job.name, e.toString());
        } finally {
            synchronized (this) {
                workers.remove(job);
                resting.remove(job);
                begin(queue.onRested(job));
            }
        }
    }

    private synchronized boolean beginsRest(Job job) {
        return !isClosed && resting.add(job);
    }

    /**
     * Waits for the running jobs, also on an interrupted thread, so that no file is written after the node is closed.
     * It gives up with a warning after ten seconds.
     */
    @Override
    public void close() {
        Map<Job, ScheduledThread> running;
        Set<Job> idle;
        synchronized (this) {
            isClosed = true;
            running = new LinkedHashMap<>(workers);
            idle = Set.copyOf(resting);
            requested.values().forEach(never -> never.complete(false));
        }
        running.forEach((job, worker) -> {
            // The keepers end by themselves, and an interrupt would look like a failure of their files.
            if (job.lane == Lane.STORE || idle.contains(job)) {
                worker.interrupt();
            }
        });
        long endNanos = scheduler.nanoTime() + CLOSE_MAX.toNanos();
        running.forEach((job, worker) -> {
            if (!worker.joinDespiteInterrupt(Duration.ofNanos(Math.max(1, endNanos - scheduler.nanoTime())))) {
                logger.warn("The node is closed while {} still waits for the disk", job.name);
            }
        });
    }
}
