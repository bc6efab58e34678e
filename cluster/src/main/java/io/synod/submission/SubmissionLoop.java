package io.synod.submission;

import io.synod.runtime.loop.EventLoop;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Runs a {@link SubmissionMachine} and its producer, on one thread at a time. Thread-safe. */
public interface SubmissionLoop {

    /** Has a task run with the present time in nanoseconds. Returns false if the task will not run. */
    boolean execute(LongConsumer task);

    /** Runs an action in the loop's place once the loop has ended. */
    void whenEnded(Runnable action);

    /** Must be called before a thread waits for the loop, since that thread may be the one that runs the loop. */
    void beforeWaiting();

    /** Returns why the loop has ended; null while it has not. */
    @Nullable
    String whyEnded();

    /** Returns the loop of a client node. */
    static SubmissionLoop of(EventLoop loop) {
        return new SubmissionLoop() {
            @Override
            public boolean execute(LongConsumer task) {
                return loop.execute((nowNanos, effects) -> task.accept(nowNanos));
            }

            @Override
            public void whenEnded(Runnable action) {
                loop.whenEnded(action);
            }

            @Override
            public void beforeWaiting() {
                loop.beforeWaiting();
            }

            @Override
            public @Nullable String whyEnded() {
                return switch (loop.state()) {
                    case NEW, RUNNING -> null;
                    case STOPPED -> "the node has stopped";
                    case FAILED -> String.valueOf(loop.failure());
                };
            }
        };
    }
}
