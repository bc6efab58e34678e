package io.synod.boot.logging;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.spi.FilterReply;
import ch.qos.logback.core.status.Status;
import io.synod.node.access.AuditTrail;
import io.synod.runtime.thread.Threads;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Logback's queue before one output. No caller waits for the output: a line that finds no room is dropped. Logback
 * would drop lines in silence, so this class decides which lines are dropped, counts them, and writes their number
 * where they are missing. Audit lines have room that other lines cannot take. Thread-safe.
 */
final class NonBlockingAppender extends AsyncAppender {

    /** While this many lines wait, only audit lines are taken. */
    static final int LINES_MAX = 2_048;
    static final int LINES_WITH_AUDIT_MAX = 2 * LINES_MAX;

    /** At a stop, an output that takes no line for this long counts as blocked. */
    private static final long STALL_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);
    private static final long DRAIN_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /** The lines that were dropped and not yet reported. */
    private static final class Gap {
        /** How many lines the output gets before the first dropped line. */
        final long afterLines;
        final Instant from;
        Instant to;
        long audit;
        long other;

        Gap(long afterLines, Instant from) {
            this.afterLines = afterLines;
            this.from = from;
            this.to = from;
        }
    }

    private final LoggerContext loggers;
    private final Appender<ILoggingEvent> output;
    private final LineCounts counts;

    /** Guards the fields below, and is never held during a write. */
    private final Object lock = new Object();
    private long queued;
    private long written;
    private long waitingAudit;
    private @Nullable Gap gap;

    private NonBlockingAppender(LoggerContext loggers, Appender<ILoggingEvent> output, LineCounts counts) {
        this.loggers = loggers;
        this.output = output;
        this.counts = counts;
    }

    /** Returns a started queue before a started appender. Stopping the queue also stops that appender. */
    static NonBlockingAppender before(Appender<ILoggingEvent> output, LoggerContext loggers, LineCounts counts) {
        NonBlockingAppender queue = new NonBlockingAppender(loggers, output, counts);
        queue.setContext(loggers);
        queue.setName(output.getName());
        queue.setQueueSize(LINES_WITH_AUDIT_MAX);
        queue.setNeverBlock(true);
        queue.setDiscardingThreshold(0);
        // An operator's pattern may name the caller, which only the logging thread can find.
        queue.setIncludeCallerData(true);
        Writer writer = queue.new Writer();
        writer.setContext(loggers);
        writer.start();
        queue.addAppender(writer);
        queue.start();
        return queue;
    }

    /** A line that the output does not want, such as one below its threshold, takes no room and is not missed. */
    @Override
    public FilterReply getFilterChainDecision(ILoggingEvent line) {
        return output.getFilterChainDecision(line);
    }

    @Override
    protected void put(ILoggingEvent line) {
        boolean isAudit = isAudit(line);
        synchronized (lock) {
            // The size of Logback's queue would leave out the lines that its worker has taken and not yet written.
            if (queued - written < (isAudit ? LINES_WITH_AUDIT_MAX : LINES_MAX)) {
                queued++;
                waitingAudit += isAudit ? 1 : 0;
                counts.waiting.incrementAndGet();
                super.put(line);
                return;
            }
            if (gap == null) {
                gap = new Gap(queued, line.getInstant());
            }
            gap.to = line.getInstant();
            if (isAudit) {
                gap.audit++;
                counts.droppedAudit.incrementAndGet();
            } else {
                gap.other++;
                counts.droppedOther.incrementAndGet();
            }
        }
    }

    /** Counts a line as written, and returns the gap that follows the line, if there is one. */
    private @Nullable Gap onWritten(ILoggingEvent line) {
        synchronized (lock) {
            written++;
            waitingAudit -= isAudit(line) ? 1 : 0;
            counts.waiting.decrementAndGet();
            lock.notifyAll();
            Gap reached = gap;
            if (reached == null || written < reached.afterLines) {
                return null;
            }
            gap = null;
            return reached;
        }
    }

    private List<ILoggingEvent> reportsOf(Gap reached) {
        List<ILoggingEvent> reports = new ArrayList<>();
        if (reached.other > 0) {
            reports.add(report(NonBlockingAppender.class.getName(), "Dropped " + reached.other + " log lines between "
                    + reached.from + " and " + reached.to + ", because this output was blocked or too slow"));
        }
        if (reached.audit > 0) {
            reports.add(report(AuditTrail.NAME,
                    "event=dropped lines=" + reached.audit + " since=" + reached.from + " until=" + reached.to));
        }
        return reports;
    }

    /** A report is an error, so that it passes any threshold that the dropped lines had passed. */
    private ILoggingEvent report(String logger, String text) {
        return new LoggingEvent(NonBlockingAppender.class.getName(), loggers.getLogger(logger), Level.ERROR, text, null,
                null);
    }

    /** Lets the output take the waiting lines, unless it is blocked, and says on standard error what is left. */
    @Override
    public void stop() {
        if (!isStarted()) {
            return;
        }
        Threads.despiteInterrupt(this::drain);
        super.stop();
        long missing;
        long missingAudit;
        synchronized (lock) {
            missing = queued - written + (gap == null ? 0 : gap.audit + gap.other);
            missingAudit = waitingAudit + (gap == null ? 0 : gap.audit);
        }
        if (missing > 0) {
            StandardError.println("The log output " + getName() + " is blocked or too slow, and lacks " + missing
                    + " lines, of which " + missingAudit + " are audit lines");
        }
    }

    /** Logback's own wait has one fixed length, which is too short for a slow output or too long for a blocked one. */
    private void drain() {
        long endNanos = System.nanoTime() + DRAIN_NANOS_MAX;
        synchronized (lock) {
            long seen = -1;
            long stallNanos = 0;
            while (written < queued) {
                long now = System.nanoTime();
                if (written > seen) {
                    seen = written;
                    stallNanos = now + STALL_NANOS_MAX;
                }
                long leftNanos = Math.min(endNanos - now, stallNanos - now);
                if (leftNanos <= 0) {
                    // Logback need not wait again. It would take 0 for no limit.
                    setMaxFlushTime(1);
                    return;
                }
                try {
                    TimeUnit.NANOSECONDS.timedWait(lock, leftNanos);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                    return;
                }
            }
        }
    }

    /**
     * Spring Boot prints Logback's warnings to standard error on the calling thread, which could wait there forever.
     * The warnings of this appender say only that it has stopped with lines left, which {@link #stop} reports.
     */
    @Override
    public void addStatus(Status status) {
        if (status.getLevel() != Status.WARN) {
            super.addStatus(status);
        }
    }

    private static boolean isAudit(ILoggingEvent line) {
        return AuditTrail.NAME.equals(line.getLoggerName());
    }

    /** Runs on Logback's worker, which is the only thread that waits for the output. */
    private final class Writer extends UnsynchronizedAppenderBase<ILoggingEvent> {

        @Override
        protected void append(ILoggingEvent line) {
            try {
                output.doAppend(line);
            } finally {
                Gap reached = onWritten(line);
                if (reached != null) {
                    reportsOf(reached).forEach(output::doAppend);
                }
            }
        }

        @Override
        public void stop() {
            super.stop();
            output.stop();
        }
    }
}
