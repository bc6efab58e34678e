package io.synod.runtime;

/**
 * Receives a store's reports about its commits. The store may report from its own thread or on the loop's thread, even
 * from within {@link Storage#commit}. Each commit is reported once, before the next commit is handed to the store.
 */
public interface CommitReports {

    /** Commit {@code number} is durable. */
    void committed(long number);

    /** Commit {@code number} is not known to be durable, so no message that waits for it may ever be sent (rule S2). */
    void commitFailed(long number, Throwable cause);
}
