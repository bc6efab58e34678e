package io.synod.internal.replicate;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs code once after each request, and never twice at a time. Requests that come before a run share it. */
final class SerialTask {

    private final Executor executor;
    private final Runnable code;
    private final AtomicInteger requests = new AtomicInteger();
    private final Runnable run = this::run;

    SerialTask(Executor executor, Runnable code) {
        this.executor = executor;
        this.code = code;
    }

    /** Asks for a run, and returns at once. Any thread may call it. */
    void request() {
        if (requests.getAndIncrement() == 0) {
            executor.execute(run);
        }
    }

    private void run() {
        int served = requests.get();
        try {
            code.run();
        } finally {
            if (requests.addAndGet(-served) > 0) {
                executor.execute(run);
            }
        }
    }
}
