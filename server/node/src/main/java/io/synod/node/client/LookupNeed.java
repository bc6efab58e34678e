package io.synod.node.client;

import io.synod.role.Deterministic;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a service may submit an idempotency key that no learner has looked up (rule U6). Not thread-safe.
 *
 * <p>A configuration may give a client-service no way to the learners' HTTP ports, and such a service has always taken
 * values with keys. It differs from a service whose learners are down in that a learner keeps answering datagrams.
 */
@Deterministic
final class LookupNeed {

    enum State {
        /** No learner has said whether the log's table still has all keys, so values with keys wait. */
        UNKNOWN,
        /** The table had all keys at the last answer, or the service has no index to ask. */
        NONE,
        /** The table may have forgotten keys. */
        NEEDED
    }

    /** A learner opens its HTTP port right after its UDP socket, which on a busy host can take seconds. */
    static final long HTTP_GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private State state = State.UNKNOWN;
    private boolean lacksHttp;
    private long lackedSinceNanos;

    State state() {
        return state;
    }

    void onAnswer(boolean isNeeded) {
        state = isNeeded ? State.NEEDED : State.NONE;
    }

    /** @param isOnlyHttpLacked whether a learner answers datagrams, and none has said that it is not ready */
    void onNoAnswer(boolean isOnlyHttpLacked, long nowNanos) {
        lackedSinceNanos = lacksHttp ? lackedSinceNanos : nowNanos;
        lacksHttp = isOnlyHttpLacked;
        if (state == State.UNKNOWN && lacksHttp && nowNanos - lackedSinceNanos >= HTTP_GRACE_NANOS) {
            state = State.NONE;
        }
    }
}
