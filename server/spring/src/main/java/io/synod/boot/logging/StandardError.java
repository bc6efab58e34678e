package io.synod.boot.logging;

import io.synod.runtime.thread.Threads;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Prints what cannot go through a logger, such as the reason why a service does not start. The standard error is often
 * the same pipe as the standard output, so a direct write could keep the process from ending. Thread-safe.
 */
public final class StandardError {

    private static final long WAIT_SECONDS_MAX = 2;
    private static final int WAITING_TEXTS_MAX = 64;

    private static final ThreadPoolExecutor WRITER = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING_TEXTS_MAX), Thread.ofPlatform().name("standard-error").daemon().factory());

    private StandardError() {}

    /** Starts the writing thread ahead, because the failure to report may be that no more threads can start. */
    static void start() {
        WRITER.prestartCoreThread();
    }

    /** Prints a text, and waits up to two seconds until it is written. The node's loop must not call this method. */
    public static void println(String text) {
        CountDownLatch written = new CountDownLatch(1);
        try {
            WRITER.execute(() -> {
                System.err.println(text);
                written.countDown();
            });
        } catch (RejectedExecutionException _) {
            LineCounts.OF_PROCESS.droppedOther.incrementAndGet();
            return;
        }
        Threads.despiteInterrupt(() -> {
            try {
                var _ = written.await(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Prints an uncaught exception in the words of the JVM. */
    static void printUncaught(Thread thread, Throwable failure) {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        println("Exception in thread \"" + thread.getName() + "\" " + trace.toString().stripTrailing());
    }
}
