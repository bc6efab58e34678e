package io.synod.spring.listener;

import io.synod.Position;
import io.synod.SynodException;
import io.synod.spring.container.ListenerContainer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * The bean that runs the application's {@link SynodListener} methods. It knows them once all singletons are made. A
 * method that takes a consumer's name throws an {@link IllegalArgumentException} if no listener of this application
 * has that consumer. Thread-safe.
 */
public final class SynodListeners implements SmartInitializingSingleton, SmartLifecycle, DisposableBean {

    /** Listeners stop after the web server, whose last requests may wait for them. */
    private static final int PHASE = DEFAULT_PHASE - 4096;

    private final ConfigurableListableBeanFactory beans;
    private final CompletableFuture<List<Listener>> found = new CompletableFuture<>();
    /** On these threads a wait is outside the caller's transaction, and a hung database cannot outlast its timeout. */
    private final ExecutorService waits =
            Executors.newCachedThreadPool(Thread.ofPlatform().name("synod-listener-wait").daemon().factory());
    private volatile boolean isRunning;

    SynodListeners(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /**
     * Waits until a listener has handled or passed all its values up to a write, in this process or in another one.
     * Call it outside a transaction, whose snapshot might be older, and whose locks might hold the listener up.
     *
     * @param written the position that an append has returned. The append may have several values, and any streams
     * @param timeout more than zero
     * @return false if that is not certain in time, or if the thread is interrupted
     */
    public boolean await(String consumer, Position written, Duration timeout) {
        Objects.requireNonNull(written, "written");
        if (!timeout.isPositive()) {
            throw new IllegalArgumentException("the timeout is " + timeout + "; must be more than zero");
        }
        ProgressWaits progress = named(consumer).waits();
        long nanos = Math.min(TimeUnit.NANOSECONDS.convert(timeout), Long.MAX_VALUE / 2);
        long deadline = System.nanoTime() + nanos;
        Future<Boolean> reached = waits.submit(() -> progress.await(written, deadline));
        try {
            return reached.get(nanos, TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            reached.cancel(true);
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException e) {
            throw new SynodException("the wait for the listener '" + consumer + "' has failed", e.getCause());
        }
    }

    /**
     * Has a listener's owner call its {@link SynodReset} method, and begin again at the earliest value. The call
     * returns before that. A later {@link #await} of this process waits for the rebuild. If the listener's database
     * cannot be read, the call throws that failure, and resets nothing.
     *
     * @throws SynodException if the cluster does not answer, or refuses the reset
     */
    public void reset(String consumer) {
        Listener listener = named(consumer);
        listener.waits().reset(() -> listener.consumer().resetToEarliest());
    }

    /** Works as {@link #reset(String)} does, but has the listener go on at a position. */
    public void reset(String consumer, Position from) {
        Listener listener = named(consumer);
        listener.waits().reset(() -> listener.consumer().reset(from));
    }

    /** Returns what a listener does in this process. The call asks neither the cluster nor the database. */
    public ListenerStatus status(String consumer) {
        return named(consumer).status();
    }

    /** Starts a listener, unless it runs. */
    public void start(String consumer) {
        named(consumer).start();
    }

    @Override
    public void start() {
        isRunning = true;
        all().stream().filter(Listener::isAutoStartup).forEach(Listener::start);
    }

    /** Stops a listener, and waits up to 20 seconds until it has finished its call and has handed over. */
    public void stop(String consumer) {
        ListenerContainer.stop(List.of(named(consumer).container()));
    }

    @Override
    public void stop() {
        isRunning = false;
        ListenerContainer.stop(all().stream().map(Listener::container).toList());
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    @Override
    public void afterSingletonsInstantiated() {
        found.complete(ListenerScanner.scan(beans));
    }

    @Override
    public void destroy() {
        stop();
        waits.shutdownNow();
    }

    List<Listener> all() {
        return found.getNow(List.of());
    }

    /** Runs an action for each listener, as soon as the listeners are known. */
    void onEach(Consumer<Listener> action) {
        var unused = found.thenAccept(listeners -> listeners.forEach(action));
    }

    private Listener named(String consumer) {
        return all().stream().filter(listener -> listener.name().equals(consumer)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no listener has the consumer '" + consumer
                        + "'; there are " + all().stream().map(Listener::name).toList()));
    }
}
