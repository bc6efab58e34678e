package io.synod.internal.replicate;

import io.synod.protocol.LogId;
import io.synod.runtime.Threads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives the events of an object to the application's listeners, in their order, on a thread of their own. Thread-safe. */
public final class Listeners {

    private static final System.Logger log = System.getLogger(Listeners.class.getName());

    /** A copy never waits for listeners, since they may wait for its commands. Events beyond this many are dropped. */
    private static final int WAITING_MAX = 100_000;

    /** An event, with the position and the time of its command. */
    public record Emitted(LogId log, long instance, int index, long millis, Object event) {}

    private final String name;
    private final CopyStatus status;
    private final List<Consumer<Emitted>> listeners = new CopyOnWriteArrayList<>();
    private final ThreadPoolExecutor thread;
    private volatile @Nullable Thread started;

    Listeners(String name, CopyStatus status) {
        this.name = name;
        this.status = status;
        this.thread =
                new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(WAITING_MAX), task -> {
                    Thread made = Thread.ofPlatform().name("synod-" + name + "-events").daemon().unstarted(task);
                    started = made;
                    return made;
                }, (task, executor) -> missed("its listeners are " + WAITING_MAX + " events behind"));
    }

    /** Adds a listener, and returns what removes it. */
    Runnable add(Consumer<Emitted> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    boolean isEmpty() {
        return listeners.isEmpty();
    }

    /** @param confirmed is completed once the copy is known to be right; null if it is */
    void tell(Emitted event, @Nullable CompletableFuture<Void> confirmed) {
        thread.execute(() -> {
            if (confirmed == null || confirmed.handle((none, failure) -> failure == null).join()) {
                listeners.forEach(listener -> tell(listener, event));
            }
        });
    }

    private void tell(Consumer<Emitted> listener, Emitted event) {
        try {
            listener.accept(event);
        } catch (RuntimeException e) {
            log.log(System.Logger.Level.ERROR, () -> "A listener of '" + name + "' has failed at the event of "
                    + event.instance + ":" + event.index, e);
        }
    }

    /** Says that events were left out, if anybody listens. */
    void missed(String why) {
        if (!listeners.isEmpty()) {
            status.warn(CopyStatus.Concern.EVENTS, "has left out events, because " + why);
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
