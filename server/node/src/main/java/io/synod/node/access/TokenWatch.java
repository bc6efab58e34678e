package io.synod.node.access;

import io.synod.logging.Logger;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import io.synod.runtime.thread.Scheduler;
import java.net.HttpURLConnection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ends one open connection when its token is no longer valid. All watches of a process share one task,
 * which ends when no watch is left. Thread-safe.
 */
public final class TokenWatch implements AutoCloseable {

    /** The code with which a WebSocket is closed. */
    public static final int CLOSE_CODE = 4401;
    /** The reason is short enough for a close frame. */
    public static final String REASON = "the token has expired, or was withdrawn or changed; connect with a valid one";

    private static final Logger log = Logger.of(TokenWatch.class);
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int GRACE_LOOKS = 3;
    /** The lock of this set also guards {@link #isRunning}. */
    private static final Set<TokenWatch> OPEN = new HashSet<>();
    private static boolean isRunning;

    private final @Nullable Caller caller;
    private final Runnable end;
    private final Runnable abort;
    /** Counts the looks since the token ended. Only the shared task uses it. */
    private int looksSinceEnd;

    private TokenWatch(@Nullable Caller caller, Runnable end, Runnable abort) {
        this.abort = abort;
        this.caller = caller;
        this.end = end;
    }

    /**
     * Begins to watch the token of a connection whose orderly end may wait for a client that does not read. Close the
     * watch when the connection ends.
     *
     * @param caller null if the connection has no token; nothing is watched then
     * @param end runs at most once, in the shared task, so it must not block
     * @param abort runs once if the watch is still open 750 ms after {@code end}; it must not block either
     */
    public static TokenWatch start(@Nullable Caller caller, Runnable end, Runnable abort) {
        TokenWatch watch = new TokenWatch(caller, end, abort);
        if (caller != null) {
            synchronized (OPEN) {
                if (!isRunning) {
                    Scheduler.SYSTEM.newTask("synod-token-watch", TokenWatch::checkAll).start();
                    isRunning = true;
                }
                OPEN.add(watch);
            }
        }
        return watch;
    }

    /** Returns the problem that tells a caller why its connection or its request ends. */
    public static ProblemException problem() {
        return new ProblemException(HttpURLConnection.HTTP_UNAUTHORIZED, ProblemType.WRONG_TOKEN, REASON);
    }

    private static long checkAll() {
        List<TokenWatch> watches;
        synchronized (OPEN) {
            watches = List.copyOf(OPEN);
            isRunning = !watches.isEmpty();
        }
        watches.forEach(TokenWatch::check);
        return watches.isEmpty() ? Scheduler.END : PERIOD_NANOS;
    }

    private void check() {
        try {
            if (looksSinceEnd == 0 && (caller == null || caller.isValid())) {
                return;
            }
            looksSinceEnd++;
            if (looksSinceEnd == 1) {
                end.run();
            } else if (looksSinceEnd > GRACE_LOOKS && remove()) {
                abort.run();
            }
        } catch (RuntimeException e) {
            log.warn("A connection could not be ended with its token", e);
        }
    }

    private boolean remove() {
        synchronized (OPEN) {
            return OPEN.remove(this);
        }
    }

    @Override
    public void close() {
        remove();
    }
}
