package io.synod.model;

import org.jspecify.annotations.Nullable;

/**
 * One call of a replicated <em>register</em>. Such an object has a count of its updates and the id of its last update,
 * at first 0 and the empty string. An update stores its own id, and returns the new count and the id that it replaced.
 * A query returns the count and the id. The answers thus give the order of all updates away, so linearizability is
 * decided without a search.
 *
 * <p>The outcome is unknown until an answer is recorded. Record the answer after it has arrived, and at most once: a
 * second answer throws {@link IllegalStateException}. Thread-safe.
 */
public final class ObjectCall extends Attempt {

    /** The id of an update; null for a query. */
    final @Nullable String update;
    boolean isRefused;
    long count;
    String id = "";

    ObjectCall(Clock clock, String caller, @Nullable String update) {
        super(clock, caller);
        this.update = update;
    }

    /** The object has answered with a count and an id. */
    public void returned(long returnedCount, String returnedId) {
        synchronized (clock) {
            answer();
            count = returnedCount;
            id = returnedId;
        }
    }

    /** The caller was told that the call had no effect, and never will. */
    public void refused() {
        synchronized (clock) {
            answer();
            isRefused = true;
        }
    }

    boolean hasReturned() {
        return answered != Clock.NEVER && !isRefused;
    }

    @Override
    public String toString() {
        return (update == null ? "a query" : "the update '" + update + "'") + " of " + caller;
    }
}
