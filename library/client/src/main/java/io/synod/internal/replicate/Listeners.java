package io.synod.internal.replicate;

import io.synod.runtime.Threads;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives the events of an object to the application's listeners, in their order, on a thread of their own. Thread-safe.
 */
final class Listeners {

    private static final System.Logger log = System.getLogger(Listeners.class.getName());

    /** A copy never waits for listeners, since they may wait for its commands. Events beyond this many are dropped. */
    static final int WAITING_MAX = 100_000;

    private final String name;
    private final List<Consumer<CopyEffect.Event>> listeners = new CopyOnWriteArrayList<>();
    private final ThreadPoolExecutor thread;
    private volatile @Nullable Thread started;

    Listeners(String name) {
        this.name = name;
        this.thread =
                new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(WAITING_MAX), task -> {
                    Thread made = Thread.ofPlatform().name("synod-" + name + "-events").daemon().unstarted(task);
                    started = made;
                    return made;
                });
    }

    /** Adds a listener, and returns what removes it. */
    Runnable add(Consumer<CopyEffect.Event> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    boolean isEmpty() {
        return listeners.isEmpty();
    }

    /** Queues an event for the listeners, without waiting. Returns false if the event was dropped. */
    boolean offer(CopyEffect.Event event) {
        try {
            if (!listeners.isEmpty()) {
                thread.execute(() -> listeners.forEach(listener -> tell(listener, event)));
            }
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    private void tell(Consumer<CopyEffect.Event> listener, CopyEffect.Event event) {
        try {
            listener.accept(event);
        } catch (RuntimeException e) {
            log.log(System.Logger.Level.ERROR, () -> "A listener of '" + name + "' has failed at the event of "
                    + event.instance() + ":" + event.index(), e);
        }
    }

    /** Waits a moment for the listeners to take the remaining events. */
    void close() {
        thread.shutdown();
        Thread last = started;
        if (last != null) {
            Threads.awaitEnd(last);
        }
    }
}
