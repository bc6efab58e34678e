package io.synod.cli.shared;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Shows a command's progress. On a terminal, one line shows the current state and is rewritten. Other outputs get the
 * state as a line after each ten seconds without one, so a short command writes only the lines that stay. Thread-safe.
 */
public final class Progress {

    /** A step of a command whose state is shown until it is closed. */
    public interface Step extends AutoCloseable {
        @Override
        void close();
    }

    private static final Duration SILENCE_MAX = Duration.ofSeconds(10);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final long MEGABYTE = 1_000_000;
    private static final String ERASE_LINE = "\r\u001b[K";
    private static final String WRAP_OFF = "\u001b[?7l";
    private static final String WRAP_ON = "\u001b[?7h";

    private final PrintWriter out;
    private final boolean terminal;
    private final LongSupplier nanos;
    private long lineNanos;
    private boolean lineOpen;

    /** @param terminal whether the line that is current may be rewritten */
    public Progress(PrintWriter out, boolean terminal) {
        this(out, terminal, System::nanoTime);
    }

    Progress(PrintWriter out, boolean terminal, LongSupplier nanos) {
        this.nanos = nanos;
        this.lineNanos = nanos.getAsLong();
        this.out = out;
        this.terminal = terminal;
    }

    /** Returns whether standard error is a terminal, as the launcher script has reported. */
    public static boolean isTerminal() {
        return Boolean.getBoolean("synod.terminal");
    }

    /** Replaces the current state. */
    public synchronized void state(String text) {
        if (terminal) {
            // Only the last row can be erased, so a state that wraps would leave a row behind each time.
            out.print(ERASE_LINE + WRAP_OFF + text + WRAP_ON);
            out.flush();
            lineOpen = true;
        } else if (nanos.getAsLong() - lineNanos >= SILENCE_MAX.toNanos()) {
            line(text);
        }
    }

    /**
     * Shows the state of a step each second, with the time that the step has taken.
     *
     * @param text is asked on another thread
     */
    public Step during(Supplier<String> text) {
        long begunNanos = nanos.getAsLong();
        AtomicBoolean ended = new AtomicBoolean();
        Thread ticker = Thread.ofPlatform().daemon().name("progress").start(() -> {
            while (!ended.get()) {
                LockSupport.parkNanos(TICK.toNanos());
                synchronized (this) {
                    if (!ended.get()) {
                        state("%6.1f s  %s".formatted((nanos.getAsLong() - begunNanos) / 1e9, text.get()));
                    }
                }
            }
        });
        return () -> {
            ended.set(true);
            LockSupport.unpark(ticker);
            clear();
        };
    }

    /** Shows a step that goes through a known number of bytes. */
    public Step during(String text, AtomicLong doneBytes, long allBytes) {
        return during(() -> text + ": " + doneBytes.get() / MEGABYTE + " of " + allBytes / MEGABYTE + " MB");
    }

    /** Prints a line that stays. */
    public synchronized void line(String text) {
        clear();
        lineNanos = nanos.getAsLong();
        out.println(text);
        out.flush();
    }

    /** Takes the current state away. */
    public synchronized void clear() {
        if (lineOpen) {
            out.print(ERASE_LINE);
            out.flush();
            lineOpen = false;
        }
    }
}
