package io.synod.torture;

import io.synod.cli.load.generator.DeliveryStats;
import io.synod.cli.load.generator.SoakLog;
import io.synod.model.History;
import io.synod.model.Violation;
import io.synod.torture.client.Driver;
import io.synod.torture.cluster.Endpoints;
import io.synod.torture.workload.Workloads;
import io.synod.torture.workload.user.Tally.Count;
import io.synod.torture.workload.user.WorkloadContext;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Uses a cluster through every interface while a nemesis harms the cluster. When the cluster is healed, every workload
 * must work again, and the whole history must keep the promises of the model.
 */
final class Torture {

    private static final long POLL_MILLIS = 100;
    private static final long PROGRESS_MILLIS = 10_000;
    /**
     * The workloads wait while the history is judged, so a judgement is followed by a pause this many times as long.
     */
    private static final long PAUSES_A_JUDGEMENT = 100;
    /** Several tortures may share a small machine, and a workload may first have to sit out a few timeouts. */
    private static final Duration WAIT_MAX = Duration.ofMinutes(4);
    private static final int UNREAD_SHOWN_MAX = 5;

    private final Endpoints endpoints;
    private final History history;
    private final Findings findings;
    private final PrintWriter out;
    private final @Nullable SoakLog soak;
    private final DeliveryStats deliveries = new DeliveryStats();
    private List<String> summary = List.of();
    private volatile long beganNanos = System.nanoTime();
    private volatile boolean isOver;
    private long nextJudgementMillis = PROGRESS_MILLIS;
    private int entries;

    /**
     * @param endpoints those of a cluster that takes values, and that has none yet
     * @param out takes a line for each fault, and one now and then
     * @param soak takes measurements; null if nobody wants any
     */
    Torture(Endpoints endpoints, History history, Findings findings, PrintWriter out, @Nullable SoakLog soak) {
        this.endpoints = endpoints;
        this.history = history;
        this.findings = findings;
        this.out = out;
        this.soak = soak;
    }

    /** Runs until the nemesis is done or something is wrong, and adds to the findings. */
    void run(Nemesis nemesis, List<Driver> drivers) throws InterruptedException {
        try (Workloads workloads =
                new Workloads(new WorkloadContext(endpoints, history, new Referee(nemesis), deliveries))) {
            try {
                workloads.open(drivers);
                await(workloads::idle, "before the first fault, these workloads get nothing done");
                if (findings.isEmpty()) {
                    line("every workload works");
                    beganNanos = System.nanoTime();
                    nemesis.start(this::line);
                    watch(workloads, nemesis);
                    finish(workloads, nemesis);
                }
            } finally {
                isOver = true;
                summary = summaryOf(workloads);
            }
        }
    }

    private void watch(Workloads workloads, Nemesis nemesis) throws InterruptedException {
        long nextProgressMillis = PROGRESS_MILLIS;
        while (!nemesis.isOver()) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            if (elapsedMillis() >= nextProgressMillis) {
                nextProgressMillis += PROGRESS_MILLIS;
                progress(workloads);
            }
            if (elapsedMillis() >= nextJudgementMillis && findings.isEmpty()) {
                long beganMillis = elapsedMillis();
                var _ = judge(nemesis);
                nextJudgementMillis = elapsedMillis()
                        + Math.max(PROGRESS_MILLIS, PAUSES_A_JUDGEMENT * (elapsedMillis() - beganMillis));
            }
        }
    }

    private void finish(Workloads workloads, Nemesis nemesis) throws InterruptedException {
        workloads.forgetWork();
        await(workloads::idle, "in the healed cluster, these workloads get nothing done");
        if (findings.isEmpty()) {
            line("every workload works again");
        }
        runAlone(workloads, workloads::readAgain, "not all learners can be read again");
        runAlone(workloads, workloads::eraseAll, "the last erasure does not come to its end");
        runAlone(workloads, workloads::readAgain, "not all learners can be read after the last erasure");
        if (findings.isEmpty() && nemesis.isRecovering()) {
            findings.liveness("a recovery has not ended, so the history cannot be judged");
        }
        List<String> unread = judge(nemesis);
        if (findings.isEmpty() && !unread.isEmpty()) {
            findings.safety(List.of(unread.size() + " acknowledged values are at no learner, such as "
                    + unread.stream().limit(UNREAD_SHOWN_MAX).collect(Collectors.joining(", "))));
        }
    }

    /** Ends the open workloads, opens another, and waits until it has done its job. */
    private void runAlone(Workloads workloads, Runnable opening, String otherwise) throws InterruptedException {
        workloads.end();
        await(workloads::running, "the calls of these workloads get no outcome");
        if (findings.isEmpty()) {
            opening.run();
            await(workloads::idle, otherwise);
        }
    }

    /** Adds the broken promises to the findings, and returns the acknowledged values that nobody has read. */
    private List<String> judge(Nemesis nemesis) {
        int era = eraOf(nemesis);
        History.Verdict verdict;
        try {
            verdict = history.judge();
        } catch (IllegalStateException e) {
            if (era % 2 == 0 && era == eraOf(nemesis)) {
                throw e;
            }
            // The history cannot be judged during a recovery. A recovery that never ends is a finding of its own.
            return List.of();
        }
        entries = verdict.entries();
        findings.safety(verdict.violations().stream().map(Violation::toString).toList());
        return verdict.unread();
    }

    private static int eraOf(Nemesis nemesis) {
        int recovering = nemesis.isRecovering() ? 1 : 0;
        return 2 * Math.max(0, nemesis.logs() - 1) + recovering;
    }

    /** Waits until no workload is late, or something is wrong. */
    private void await(Supplier<List<String>> late, String otherwise) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + WAIT_MAX.toNanos();
        for (List<String> workloads = late.get(); findings.isEmpty() && !workloads.isEmpty(); workloads = late.get()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                findings.liveness(otherwise + ": " + String.join("; ", workloads));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private void progress(Workloads workloads) {
        line("%d acknowledged, %d refused, %d unknown, %d open; delivered %s; longest pause %.1f s".formatted(
                workloads.count(Count.ACKNOWLEDGED), refused(workloads), workloads.count(Count.UNKNOWN),
                workloads.count(Count.OPEN),
                workloads.delivered().stream().map(String::valueOf).collect(Collectors.joining(" / ")),
                deliveries.takeLongestNanos() / 1e9));
        if (soak != null) {
            soak.add(elapsedMillis() / 1e3, workloads.count(Count.ACKNOWLEDGED), deliveries.takeLatency());
        }
    }

    private static long refused(Workloads workloads) {
        return workloads.count(Count.REFUSED) + workloads.count(Count.CONFLICTED);
    }

    private long elapsedMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
    }

    private void line(String text) {
        out.printf(Locale.ROOT, "%6.1f s  %s%n", elapsedMillis() / 1e3, text);
        out.flush();
    }

    /** Returns what the workloads have done in the run, a line each. */
    List<String> summary() {
        return summary;
    }

    private List<String> summaryOf(Workloads workloads) {
        List<String> lines = new ArrayList<>(List.of(
                String.format(Locale.ROOT, "values     %,10d    acknowledged", workloads.count(Count.ACKNOWLEDGED)),
                String.format(Locale.ROOT, "           %,10d    refused", refused(workloads)),
                String.format(Locale.ROOT, "           %,10d    unknown", workloads.count(Count.UNKNOWN)),
                String.format(Locale.ROOT, "delivered  %,10d    each once, at the same place at every learner",
                        entries),
                String.format(Locale.ROOT, "lock       %,10d    holders, one at a time, with rising fencing numbers",
                        workloads.count(Count.HOLDERS)),
                String.format(Locale.ROOT, "erasures   %,10d    acknowledged", workloads.count(Count.ERASURES))));
        lines.addAll(workloads.summary());
        return lines;
    }

    /** Passes on what the workloads find, except for the failures that their closing causes. */
    private final class Referee implements WorkloadContext.Referee {

        private final Nemesis nemesis;

        Referee(Nemesis nemesis) {
            this.nemesis = nemesis;
        }

        @Override
        public void safety(String what) {
            if (!isOver) {
                findings.safety(List.of(what));
            }
        }

        @Override
        public void crash(String what) {
            if (!isOver) {
                findings.crash(what);
            }
        }

        @Override
        public int era() {
            return eraOf(nemesis);
        }
    }
}
