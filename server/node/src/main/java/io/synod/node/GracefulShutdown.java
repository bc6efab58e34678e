package io.synod.node;

import io.synod.logging.Logger;
import io.synod.role.Effects;
import io.synod.role.Role;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.loop.LoopUnavailableException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Tells a node's roles that the node is about to stop, and waits until they have passed their duties on. */
record GracefulShutdown(EventLoop loop, List<Role> roles) implements Runnable {

    private static final Logger log = Logger.of(GracefulShutdown.class);

    /** The roles give up sooner, unless the leader timeout is long or the loop hangs. */
    private static final long WAIT_SECONDS_MAX = 2;
    private static final long LOOK_MILLIS = 2;

    @Override
    public void run() {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX);
        try {
            while (loop.state() == EventLoop.State.RUNNING && !loop.call(this::leave, endNanos - System.nanoTime())) {
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
                if (System.nanoTime() - endNanos >= 0) {
                    log.warn("The node stops, although it has not handed over within {} s", WAIT_SECONDS_MAX);
                    return;
                }
            }
        } catch (LoopUnavailableException e) {
            log.warn("The node stops, although it has not handed over: {}", e.getMessage());
        } catch (InterruptedException ignored) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean leave(long nowNanos, Effects effects) {
        boolean hasLeft = true;
        for (Role role : roles) {
            role.leave(nowNanos, effects);
            hasLeft &= role.hasLeft(nowNanos);
        }
        return hasLeft;
    }
}
