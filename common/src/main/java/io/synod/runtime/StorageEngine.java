package io.synod.runtime;

/** A store as the event loop drives it. It may commit on a thread of its own; its reports reach the loop. */
public interface StorageEngine extends Storage {

    /** Sets where commits are reported; called once, before the first commit. */
    void attach(CommitReports reports);

    /** Returns a description of the store. May be called by any thread, also before it is open and after it failed. */
    StorageState state();

    /** Returns the free disk space in bytes, as {@link #state} reports it, but without measuring the store's files. */
    default long freeBytes() {
        return state().freeBytes();
    }
}
