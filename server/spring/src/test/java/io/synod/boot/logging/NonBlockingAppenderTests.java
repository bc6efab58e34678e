package io.synod.boot.logging;

import static io.synod.boot.logging.NonBlockingAppender.LINES_MAX;
import static io.synod.boot.logging.NonBlockingAppender.LINES_WITH_AUDIT_MAX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.synod.node.access.AuditTrail;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NonBlockingAppenderTests {

    private static final int PLENTY = 1_000_000;

    /** Takes one line for each permit. Like a write to a pipe, the wait ignores interrupts. */
    private static final class Output extends UnsynchronizedAppenderBase<ILoggingEvent> {
        final Semaphore room = new Semaphore(0);
        final Queue<ILoggingEvent> events = new ConcurrentLinkedQueue<>();

        @Override
        protected void append(ILoggingEvent event) {
            room.acquireUninterruptibly();
            events.add(event);
        }

        List<String> lines() {
            return events.stream().map(ILoggingEvent::getFormattedMessage).toList();
        }
    }

    private final LoggerContext loggers = new LoggerContext();
    private final Logger log = loggers.getLogger("io.synod.node");
    private final Logger audit = loggers.getLogger(AuditTrail.NAME);
    private final Output output = new Output();
    private final MeterRegistry meters = new SimpleMeterRegistry();

    @BeforeEach
    void queueTheOutput() {
        loggers.setMDCAdapter(new LogbackMDCAdapter());
        output.setContext(loggers);
        output.setName("PIPE");
        output.start();
        LineCounts counts = new LineCounts();
        counts.bindTo(meters);
        loggers.getLogger("ROOT").addAppender(NonBlockingAppender.before(output, loggers, counts));
    }

    @AfterEach
    void stop() {
        output.room.release(PLENTY);
        loggers.stop();
    }

    private double dropped(String kind) {
        return meters.get("paxos.logging.dropped.lines").tag("kind", kind).functionCounter().count();
    }

    private double waiting() {
        return meters.get("paxos.logging.waiting.lines").gauge().value();
    }

    private static void write(Logger logger, int lines) {
        IntStream.range(0, lines).forEach(number -> logger.info("line {}", number));
    }

    private List<String> readAll(int lines) {
        output.room.release(PLENTY);
        await().untilAsserted(() -> assertThat(output.events.size()).isEqualTo(lines));
        return output.lines();
    }

    @Test
    void theOutputIsToldHowManyLinesItLacksThoughNoFurtherLineIsLogged() {
        write(log, LINES_MAX + 7);
        assertThat(List.of(waiting(), dropped("other"), dropped("audit"))).containsExactly(1.0 * LINES_MAX, 7.0, 0.0);

        List<String> lines = readAll(LINES_MAX + 1);
        assertThat(lines.subList(0, LINES_MAX))
                .isEqualTo(IntStream.range(0, LINES_MAX).mapToObj(number -> "line " + number).toList());
        assertThat(lines.getLast()).matches("Dropped 7 log lines between \\S+Z and \\S+Z, because .*");
        assertThat(waiting()).isZero();
    }

    @Test
    void aSlowOutputGetsOneReportAtTheFirstMissingLine() {
        write(log, LINES_MAX + 1);
        output.room.release();
        await().until(() -> waiting() == LINES_MAX - 1);
        log.info("taken");
        log.info("dropped");

        List<String> lines = readAll(LINES_MAX + 2);
        assertThat(lines.get(LINES_MAX)).startsWith("Dropped 2 log lines");
        assertThat(lines.getLast()).isEqualTo("taken");
    }

    @Test
    void auditLinesHaveRoomOfTheirOwnAndTheAuditLogTellsOfItsGap() {
        write(log, LINES_WITH_AUDIT_MAX);
        write(audit, LINES_WITH_AUDIT_MAX - LINES_MAX);
        assertThat(dropped("audit")).isZero();
        write(audit, 3);
        assertThat(dropped("audit")).isEqualTo(3);

        readAll(LINES_WITH_AUDIT_MAX + 2);
        assertThat(output.events).filteredOn(event -> event.getFormattedMessage().startsWith("event=dropped lines=3 "))
                .extracting(ILoggingEvent::getLoggerName).containsExactly(AuditTrail.NAME);
    }

    @Test
    void linesBelowTheOutputsThresholdTakeNoRoomAndTheReportPassesIt() {
        ThresholdFilter threshold = new ThresholdFilter();
        threshold.setLevel("ERROR");
        threshold.start();
        output.addFilter(threshold);
        write(log, LINES_MAX + 1);
        assertThat(waiting()).isZero();

        IntStream.range(0, LINES_MAX + 1).forEach(_ -> log.error("wanted"));
        assertThat(readAll(LINES_MAX + 1).getLast()).startsWith("Dropped 1 log lines");
    }

    @Test
    void aLineKeepsItsThreadAndItsCaller() {
        log.info("mine");
        readAll(1);
        ILoggingEvent line = output.events.element();
        assertThat(line.getThreadName()).isEqualTo(Thread.currentThread().getName());
        assertThat(line.getCallerData()[0].getMethodName()).isEqualTo("aLineKeepsItsThreadAndItsCaller");
    }

    @Test
    void everyLineOfManyThreadsIsWrittenOrReported() {
        output.room.release(PLENTY);
        IntStream.range(0, 4).parallel().forEach(_ -> write(log, 2 * LINES_MAX));
        await().until(() -> waiting() == 0);
        loggers.stop();

        List<String> lines = output.lines();
        long reported = lines.stream().filter(line -> line.startsWith("Dropped "))
                .mapToLong(line -> Long.parseLong(line.split(" ", -1)[1])).sum();
        assertThat(reported).isEqualTo((long) dropped("other"));
        assertThat(reported + lines.stream().filter(line -> line.startsWith("line ")).count()).isEqualTo(8 * LINES_MAX);
        assertThat(output.isStarted()).isFalse();
    }

    @Test
    @Tag("slow")
    void aStopWaitsWhileASlowOutputTakesLines() {
        write(log, 30);
        try (ScheduledExecutorService reader = Executors.newSingleThreadScheduledExecutor()) {
            var _ = reader.scheduleWithFixedDelay(output.room::release, 0, 100, TimeUnit.MILLISECONDS);
            loggers.stop();
            assertThat(output.events.size()).isEqualTo(30);
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aStopWithABlockedOutputEndsAndSaysWhatIsMissing(CapturedOutput console) {
        write(audit, 2);
        write(log, LINES_MAX);
        loggers.stop();
        assertThat(console.getErr()).contains("The log output PIPE is blocked or too slow, and lacks " + (LINES_MAX + 2)
                + " lines, of which 2 are audit lines");
    }
}
