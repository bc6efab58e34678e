package io.synod.internal.append;

import io.synod.protocol.LogId;
import io.synod.runtime.loop.SideTask;
import io.synod.submission.StreamCalls;
import io.synod.submission.SubmissionLoop;
import io.synod.submission.Submissions;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** What takes an {@link Appender}'s values to the cluster, and runs its {@link Submissions}. Thread-safe. */
public interface Submitter extends AutoCloseable {

    /** Makes the submissions, and starts to run them. It is called once, before all other methods. */
    Submissions start(Supplier<List<StreamCalls>> learners, Function<StreamCalls, Executor> asking);

    /** Returns the log that values go to; unknown until the cluster has named one. */
    LogId presentLog();

    /** Returns after how many nanoseconds a value without an outcome counts as unknown. */
    long deadlineNanos();

    /** Returns whether the cluster has ever opened a session, and so was reached. */
    boolean hasOpenedSession();

    /** See {@link SubmissionLoop#beforeWaiting}. */
    void beforeWaiting();

    /** Runs a task on the thread that has the outcomes, if that does no harm, or wakes the task's own thread. */
    void runOrWake(SideTask task);

    /** Gives every waiting value an outcome, and refuses later ones. */
    @Override
    void close();
}
