package io.synod.cli.log;

import io.synod.cli.remote.AccessOption;
import io.synod.cli.remote.ClientProcess;
import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Durations;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.LineReader;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.Subcommand;
import io.synod.client.ClientSettings;
import io.synod.cluster.property.Ranges;
import io.synod.internal.Failure;
import io.synod.internal.append.Appender;
import io.synod.internal.append.Callbacks;
import io.synod.internal.append.Drain;
import io.synod.internal.append.NodeSubmitter;
import io.synod.learner.view.LearnerView;
import io.synod.protocol.Bytes;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamLimits;
import io.synod.submission.StreamCalls;
import io.synod.submission.outcome.ValueOutcome;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code synod submit}: a value, or each line of standard input, in order. */
@Command(
        name = "submit",
        description = {
                "Submits VALUE, or each line of standard input, and prints each value's position in the log.",
                "Each output line has INSTANCE:INDEX, a tab and the value. The index is '-' if no learner reported it "
                        + "in time.",
                "The exit status is 0 only if all values were delivered."
        })
public final class SubmitCommand extends Subcommand {

    private static final int BATCH_LINES_MAX = 1_024;
    private static final String RAW_HINT = "; --raw submits bytes as they are";
    private static final int OUTSTANDING_MAX = 16_384;
    private static final long WINDOW_BYTES = 8L << 20;
    private static final long NOTICE_DELAY_SECONDS = 2;

    @Mixin
    private AccessOption cluster = new AccessOption();

    @Parameters(index = "0", arity = "0..1", paramLabel = "VALUE",
            description = "The value to submit. Default: each line of standard input.")
    private @Nullable String value;

    @Option(names = {"-q", "--quiet"}, description = "Print only the summary.")
    private boolean quiet;

    @Option(names = "--raw",
            description = "Submit the bytes between line feeds unchanged. Without this option, byte-order marks and "
                    + "Windows carriage returns are dropped, UTF-16 is converted to UTF-8, and other encodings are "
                    + "refused.")
    private boolean raw;

    @Option(
            names = "--deadline",
            paramLabel = "TIME",
            defaultValue = "30s",
            converter = Durations.class,
            description = "How long to wait for a value's delivery before its outcome counts as unknown. Default: "
                    + "${DEFAULT-VALUE}.")
    private Duration deadline = Duration.ofSeconds(30);

    @Option(
            names = {"-o", "--outstanding"},
            paramLabel = "N",
            description = "How many values may be in flight at a time. Default: ${DEFAULT-VALUE}.")
    private int outstanding = 4_096;

    @Option(
            names = {"-p", "--proposer"},
            paramLabel = "ID",
            description = "The id of the proposer to try first. Default: ${DEFAULT-VALUE}.")
    private int proposer;

    @Mixin
    private AppendOptions append = new AppendOptions();

    private Labels labels = Labels.NONE;
    private long submitted;
    private boolean stoppedEarly;
    private volatile boolean isSignalled;

    @Override
    protected void execute() throws IOException, InterruptedException {
        Ranges.within("--outstanding", outstanding, 1, OUTSTANDING_MAX);
        Ranges.atLeast("--deadline in milliseconds", deadline.toMillis(), 1);
        labels = append.labels();
        try (ClusterAccess access = cluster.openToWrite(deadline, this::tuned)) {
            exitWith(append.isAtomic() ? submitAtomically(access) : submitEach(access));
        }
    }

    private ExitStatus submitEach(ClusterAccess access) throws IOException, InterruptedException {
        int valueBytesMax = access.valueBytesMax();
        // Standard output belongs to the process, and stays open until the process ends.
        SubmitReport report =
                new SubmitReport(outstanding,
                        quiet ? null : new PositionWriter(new FileOutputStream(FileDescriptor.out)));
        long startNanos = System.nanoTime();
        // Values without labels need no call to a learner, and so no token and no certificates.
        Supplier<List<StreamCalls>> learners = labels.isEmpty() ? List::of : access.knownLearners()::streamCalls;
        try (Callbacks callbacks = new Callbacks();
                Appender appender = new Appender(access.submitter(), learners, callbacks, true);
                OnSignal _ = OnSignal.undo(() -> drain(appender, err()))) {
            @Nullable CommandFailure mistake = submitInput(appender, report, valueBytesMax);
            SubmitTally tally = report.await(submitted);
            if (appender.submitter() instanceof NodeSubmitter own) {
                ClientProcess.requireAlive(own.node().loop());
            }
            tally.summary(appender.hasOpenedSession(), System.nanoTime() - startNanos).forEach(err()::println);
            if (stoppedEarly) {
                err().println("synod: stopped there; nothing after line " + submitted + " of the input was submitted");
            }
            if (mistake != null) {
                throw mistake;
            }
            return tally.status(appender.hasOpenedSession());
        } catch (Failure e) {
            throw new CommandFailure(ExitStatus.FAILED, "" + e.getMessage(), e);
        }
    }

    private ExitStatus submitAtomically(ClusterAccess access) throws IOException, InterruptedException {
        List<Bytes> values = value == null ? readAll(access.valueBytesMax()) : List.of(Bytes.ofUtf8(value));
        AtomicAppend all = append.appendOf(values);
        try (StreamClient client = new StreamClient(access)) {
            ValueOutcome.Decided decided = client.append(all);
            PositionWriter lines = new PositionWriter(new FileOutputStream(FileDescriptor.out));
            for (int i = 0; !quiet && i < values.size(); i++) {
                lines.write(decided.instance(), decided.index() < 0 ? -1 : decided.index() + i, values.get(i));
            }
            lines.flush();
        }
        err().println(values.size() + " delivered in one append");
        return ExitStatus.OK;
    }

    /** Reads the lines of one append, and no further than to where that is too large. */
    private List<Bytes> readAll(int bytesMax) throws IOException {
        LineReader reader = new LineReader(System.in, bytesMax, raw);
        List<Bytes> all = new ArrayList<>();
        try {
            for (List<Bytes> lines = reader.next(BATCH_LINES_MAX); !lines.isEmpty(); lines =
                    reader.next(BATCH_LINES_MAX)) {
                all.addAll(lines);
                if (all.size() > StreamLimits.VALUES_AN_APPEND_MAX
                        || all.stream().mapToLong(Bytes::length).sum() > bytesMax) {
                    throw new CommandFailure(ExitStatus.REFUSED,
                            "nothing was written: an append has at most " + StreamLimits.VALUES_AN_APPEND_MAX
                                    + " lines, of "
                                    + bytesMax + " bytes together (paxos.limits.value-bytes-max)");
                }
            }
        } catch (LineReader.RefusedException e) {
            throw new CommandFailure(ExitStatus.REFUSED,
                    "nothing was written: " + e.getMessage() + (raw ? "" : RAW_HINT), e);
        }
        return all;
    }

    private ClientSettings tuned(ClientSettings settings) {
        try {
            return settings
                    .withProposer(proposer)
                    .withWindow(Math.min(outstanding, SessionLimits.FLOOR.windowMax()), WINDOW_BYTES)
                    .withQueue(outstanding, 2 * SubmitReport.UNPRINTED_BYTES_MAX)
                    .withDeadlineNanos(deadline.toNanos());
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitStatus.USAGE, "" + e.getMessage(), e);
        }
    }

    /**
     * Submits the value, or lines until the input ends or a line is not delivered. Returns what is wrong with the
     * input, if something is, because the values before that must still be waited for.
     */
    private @Nullable CommandFailure submitInput(Appender appender, SubmitReport report, int valueBytesMax)
            throws IOException, InterruptedException {
        if (value != null) {
            submit(List.of(Bytes.wrap(value.getBytes(StandardCharsets.UTF_8))), appender, report);
            return null;
        }
        LineReader reader = new LineReader(System.in, valueBytesMax, raw);
        try {
            while (!report.isFailing() && !isSignalled) {
                List<Bytes> lines = reader.next(BATCH_LINES_MAX);
                if (lines.isEmpty()) {
                    return null;
                }
                submit(lines, appender, report);
            }
        } catch (LineReader.RefusedException e) {
            return new CommandFailure(ExitStatus.REFUSED, e.getMessage() + (raw ? "" : RAW_HINT), e);
        }
        stoppedEarly = true;
        return null;
    }

    private void submit(List<Bytes> values, Appender appender, SubmitReport report) throws InterruptedException {
        int from = 0;
        while (from < values.size()) {
            List<Bytes> admitted = report.admit(values.subList(from, values.size()));
            long number = submitted + 1;
            if (report.isFailing() || !countUnlessSignalled(admitted.size())) {
                return;
            }
            if (number == 1) {
                CompletableFuture.delayedExecutor(NOTICE_DELAY_SECONDS, TimeUnit.SECONDS)
                        .execute(() -> tellWhyItWaits(appender, err()));
            }
            appender.submit(admitted.stream().map(labels::attachTo).toList(),
                    (first, count, outcome) -> report.add(number + first,
                            admitted.subList(first, first + count), outcome));
            from += admitted.size();
        }
    }

    private synchronized boolean countUnlessSignalled(int values) {
        submitted += isSignalled ? 0 : values;
        return !isSignalled;
    }

    /** Says how far the input has got. The main thread cannot, since a signal does not end its wait for a line. */
    private void drain(Appender appender, PrintWriter err) {
        synchronized (this) {
            isSignalled = true;
        }
        try {
            var _ = appender.flush(Drain.TIME_MAX.toNanos());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        long delivered = appender.decided();
        long unknown = submitted - delivered - appender.refused();
        err.println("synod: stopped by a signal after line " + submitted + " of the input: " + delivered + " delivered"
                + (unknown == 0 ? "" : ", " + unknown + " unknown, may be decided yet"));
    }

    /** Says why nothing happens, if the cluster has opened no session. */
    private static void tellWhyItWaits(Appender appender, PrintWriter err) {
        if (appender.hasOpenedSession()) {
            return;
        }
        if (!(appender.submitter() instanceof NodeSubmitter own)) {
            err.println("synod: waiting for the cluster, which has not opened a session yet");
            return;
        }
        var _ = own.node().loop().call((nowNanos, _) -> own.client().view(nowNanos)).thenAcceptAsync(view -> {
            List<LearnerView.AcceptorView> acceptors = view.learner().acceptors();
            long answering = acceptors.stream().filter(LearnerView.AcceptorView::registered).count();
            err.println("synod: waiting for the cluster: " + answering + " of " + acceptors.size()
                    + " acceptors answer, "
                    + (view.leader() < 0 ? "no proposer leads" : "proposer " + view.leader() + " leads"));
        });
    }
}
