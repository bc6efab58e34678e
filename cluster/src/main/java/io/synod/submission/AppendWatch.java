package io.synod.submission;

/**
 * Lets the Spring Boot starter see appends on their callers' threads. A transaction belongs to a thread and not to a
 * connection, so one watcher serves the whole process. Thread-safe.
 */
public final class AppendWatch {

    /** Is called before values are submitted. */
    public interface Watcher {
        void onAppend(boolean hasKey);
    }

    private static volatile Watcher watcher = hasKey -> {};

    private AppendWatch() {}

    public static void set(Watcher given) {
        watcher = given;
    }

    public static void onAppend(boolean hasKey) {
        watcher.onAppend(hasKey);
    }
}
