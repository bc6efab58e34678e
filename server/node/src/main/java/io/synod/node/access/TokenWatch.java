package io.synod.node.access;

import io.synod.answer.ProblemType;
import io.synod.logging.Logger;
import io.synod.node.problem.ProblemException;
import java.net.HttpURLConnection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Ends one open connection when its token is no longer valid. All watches of a process share the thread
 * {@code synod-token-watch}, which ends when no watch is left. Thread-safe.
 */
public final class TokenWatch implements AutoCloseable {

    /** The code with which a WebSocket is closed. */
    public static final int CLOSE_CODE = 4401;
    /** The reason is short enough for a close frame. */
    public static final String REASON = "the token has expired, or was withdrawn or changed; connect with a valid one";

    private static final Logger log = Logger.of(TokenWatch.class);
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    /** The lock of this set also guards {@link #isRunning}. */
    private static final Set<TokenWatch> OPEN = new HashSet<>();
    private static boolean isRunning;

    private final @Nullable Caller caller;
    private final Runnable end;

    private TokenWatch(@Nullable Caller caller, Runnable end) {
        this.caller = caller;
        this.end = end;
    }

    /**
     * Begins to watch a token. Close the watch when the connection ends.
     *
     * @param caller null if the connection has no token; nothing is watched then
     * @param end runs at most once, on the shared thread, so it must not block
     */
    public static TokenWatch start(@Nullable Caller caller, Runnable end) {
        TokenWatch watch = new TokenWatch(caller, end);
        if (caller != null) {
            synchronized (OPEN) {
                if (!isRunning) {
                    Thread.ofPlatform().name("synod-token-watch").daemon().inheritInheritableThreadLocals(false)
                            .start(TokenWatch::run);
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

    private static void run() {
        while (true) {
            LockSupport.parkNanos(PERIOD_NANOS);
            List<TokenWatch> watches;
            synchronized (OPEN) {
                if (OPEN.isEmpty()) {
                    isRunning = false;
                    return;
                }
                watches = List.copyOf(OPEN);
            }
            watches.forEach(TokenWatch::check);
        }
    }

    private void check() {
        try {
            if (caller != null && !caller.isValid() && remove()) {
                end.run();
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
