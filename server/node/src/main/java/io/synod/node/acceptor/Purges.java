package io.synod.node.acceptor;

import io.synod.acceptor.Acceptor;
import io.synod.acceptor.PurgeDue;
import io.synod.logging.Logger;
import io.synod.role.Output;
import io.synod.runtime.LoopTask;
import io.synod.runtime.OutputSink;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Purges the acceptor's store when that is due, on a worker, so that votes go on meanwhile (rule E5). */
public final class Purges implements OutputSink {

    /** Purges a store, as {@link io.synod.node.acceptor.storage.AcceptorStore#purge} does. */
    @FunctionalInterface
    public interface Store {
        void purge() throws IOException, InterruptedException;
    }

    private static final Duration MAILBOX_POLL = Duration.ofMillis(50);
    private static final Duration STOP_MAX = Duration.ofSeconds(10);

    private static final Logger log = Logger.of(Purges.class);

    private final Acceptor acceptor;
    private final Store store;
    private final Loop loop;
    private final Scheduler scheduler;

    /** Learners ask every few seconds, so only the first failure of a series is logged. */
    private final AtomicBoolean isFailing = new AtomicBoolean();

    private @Nullable ScheduledThread running;
    private volatile boolean isStopped;

    public Purges(Acceptor acceptor, Store store, Loop loop, Scheduler scheduler) {
        this.acceptor = acceptor;
        this.store = store;
        this.loop = loop;
        this.scheduler = scheduler;
    }

    @Override
    public void accept(Output output) {
        if (output instanceof PurgeDue(long trimPoint)) {
            start(trimPoint);
        }
    }

    private synchronized void start(long trimPoint) {
        if (!isStopped) {
            running = scheduler.start("paxos-acceptor-purge", () -> run(trimPoint));
        }
    }

    private void run(long trimPoint) {
        try {
            LoopTask report = purge(trimPoint) ? (now, effects) -> acceptor.purged(trimPoint)
                    : (now, effects) -> acceptor.purgeFailed();
            // The acceptor begins no other purge before it has this report, so a full mailbox must not lose it.
            while (!loop.execute(report) && !isStopped) {
                scheduler.sleep(MAILBOX_POLL);
            }
        } catch (InterruptedException e) {
            // The node ends. After its next start, learners ask for the purge again.
        }
    }

    private boolean purge(long trimPoint) throws InterruptedException {
        try {
            store.purge();
            isFailing.set(false);
            log.info("The acceptor's store holds nothing of the instances up to {} any more", trimPoint);
            return true;
        } catch (IOException | RuntimeException e) {
            if (!isStopped && !isFailing.getAndSet(true)) {
                log.error("The acceptor's store could not be purged, so an erasure stays incomplete until a later"
                        + " attempt succeeds: {}", e.toString());
            }
            return false;
        }
    }

    /** Ends a purge that is under way, so that the store can be closed. */
    void stop() {
        ScheduledThread last;
        synchronized (this) {
            isStopped = true;
            last = running;
        }
        if (last != null) {
            last.interrupt();
            if (!last.join(STOP_MAX)) {
                log.warn("A purge of the acceptor's store has not ended within {} s", STOP_MAX.toSeconds());
            }
        }
    }
}
