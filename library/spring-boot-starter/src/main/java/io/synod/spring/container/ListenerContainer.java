package io.synod.spring.container;

import io.synod.ConsumerClaim;
import io.synod.LogConsumer;
import io.synod.consumer.ConsumerLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.log.LogAccessor;

/** Runs an endpoint on a thread of its own, from each start to the next stop. Thread-safe. */
public final class ListenerContainer {

    private static final LogAccessor logger = new LogAccessor(ListenerContainer.class);
    private static final long STOP_NANOS = TimeUnit.SECONDS.toNanos(20);
    /** Standbys claim four times a second, so one of them comes first. */
    private static final long YIELD_MILLIS = 750;

    private final Endpoint endpoint;
    private final Activity activity;
    private final boolean isDaemon;
    private @Nullable Run run;

    /** Unless it is a daemon, a running container keeps the JVM alive. */
    public ListenerContainer(Endpoint endpoint, boolean isDaemon) {
        this.isDaemon = isDaemon;
        this.endpoint = endpoint;
        this.activity = new Activity(endpoint);
    }

    public Activity activity() {
        return activity;
    }

    /** Starts the thread unless it runs. The call needs neither the cluster nor a database. */
    public synchronized void start() {
        if (!isRunning()) {
            run = new Run(run == null ? null : run.thread);
            PositionStore store = endpoint.store();
            if (store != null) {
                store.onStart(() -> activity.heldClaim() != null).forEach(run::begin);
            }
            run.thread.start();
        }
    }

    public synchronized boolean isRunning() {
        return run != null && run.stop.getCount() > 0;
    }

    /** Stops containers, and waits up to 20 seconds in all until they have stored their positions and handed over. */
    public static void stop(List<ListenerContainer> containers) {
        long deadline = System.nanoTime() + STOP_NANOS;
        List<Run> ending = containers.stream().flatMap(ListenerContainer::beginStop).toList();
        ending.forEach(one -> one.join(Duration.ofNanos(deadline - System.nanoTime())));
    }

    private synchronized Stream<Run> beginStop() {
        if (run == null || !isRunning()) {
            return Stream.empty();
        }
        run.end();
        return Stream.of(run);
    }

    private final class Run {

        final Thread thread;
        final CountDownLatch stop = new CountDownLatch(1);
        private final @Nullable LogConsumer<byte[]> consumer =
                endpoint.consumers() == null ? null : endpoint.consumers().get();
        private volatile @Nullable Delivery delivery;

        Run(@Nullable Thread former) {
            thread = Thread.ofPlatform().name("synod-" + endpoint.name()).daemon(isDaemon)
                    .unstarted(() -> runAfter(former));
        }

        /** Each chore has a thread, so one that waits for the cluster delays none that needs only the database. */
        void begin(PositionStore.Chore chore) {
            Thread.ofPlatform().name(thread.getName() + "-" + chore.name()).daemon().start(() -> repeat(chore));
        }

        private void repeat(PositionStore.Chore chore) {
            boolean hasFailed = false;
            while (true) {
                try {
                    if (stop.await(chore.period().toMillis(), TimeUnit.MILLISECONDS)) {
                        return;
                    }
                    chore.work().run();
                    hasFailed = false;
                } catch (InterruptedException | RuntimeException e) {
                    if (!hasFailed && stop.getCount() > 0) {
                        logger.warn(endpoint.title() + " cannot check its " + chore.name() + " at present: " + e);
                    }
                    hasFailed = true;
                }
            }
        }

        private void runAfter(@Nullable Thread former) {
            int failures = 0;
            long pauseMillis = 0;
            while (stop.getCount() > 0 || former != null && former.isAlive()) {
                try {
                    // A handler may have outlasted its stop.
                    if (former != null) {
                        former.join();
                    }
                    boolean hasYielded = !stop.await(pauseMillis, TimeUnit.MILLISECONDS) && !endpoint.isOutranked()
                            && claimAndDeliver();
                    failures = 0;
                    pauseMillis = hasYielded || endpoint.isOutranked() ? YIELD_MILLIS : 0;
                    if (!hasYielded) {
                        activity.recovered();
                    }
                } catch (Cursor.HandoverException e) {
                    logger.info(endpoint.title() + " " + e.getMessage());
                    pauseMillis = 0;
                } catch (Exception | Error e) {
                    // The container interrupts nothing, so an interrupt is a handler's, and is a failure like others.
                    pauseMillis = ConsumerLoop.waitMillisAfter(++failures);
                    if (stop.getCount() > 0) {
                        activity.failed(null, e);
                    } else {
                        logger.error(e, endpoint.title() + " has stopped, and may not have stored its position");
                    }
                } finally {
                    activity.returned();
                }
            }
            activity.recovered();
        }

        /** Returns whether the endpoint is stuck, and gives way. */
        private boolean claimAndDeliver() throws InterruptedException {
            if (consumer == null) {
                return deliver(null);
            }
            activity.claiming();
            try (ConsumerClaim<byte[]> claim = consumer.claim()) {
                if (claim == null) {
                    return false;
                }
                activity.claimed(claim);
                boolean hasYielded = deliver(claim);
                if (stop.getCount() > 0) {
                    logger.info(endpoint.title() + (hasYielded ? " is stuck, and lets a standby try"
                            : endpoint.isOutranked() ? " gives way to a higher revision"
                                    : " claims again after a reset, a skip or a takeover"));
                }
                return hasYielded;
            }
        }

        private boolean deliver(@Nullable ConsumerClaim<byte[]> claim) throws InterruptedException {
            Delivery begun = new Delivery(endpoint, claim, endpoint.cursors().apply(claim), activity, stop);
            delivery = begun;
            return begun.run();
        }

        void end() {
            stop.countDown();
            if (consumer != null) {
                consumer.close();
            }
            Delivery running = delivery;
            if (running != null) {
                running.wake();
            }
        }

        void join(Duration timeout) {
            try {
                // A handler may stop its own container.
                if (!thread.equals(Thread.currentThread()) && !thread.join(timeout)) {
                    logger.warn(endpoint.title() + " is still busy after it was stopped");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
