package io.synod.cli.transfer;

import io.synod.cli.log.ControlCharacters;
import io.synod.cli.log.FilterOptions;
import io.synod.cli.log.StreamClient;
import io.synod.cli.log.ValueFilter;
import io.synod.cli.remote.AccessOption;
import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Subcommand;
import io.synod.file.StoreFiles;
import io.synod.internal.Failure;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.LogPages;
import io.synod.internal.read.ReadResult;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.StreamFilter;
import io.synod.read.ReadStart;
import io.synod.response.Problem;
import io.synod.response.ValuePage;
import java.io.BufferedOutputStream;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code synod export}: the values of the log as lines of JSON, which {@link ImportCommand} takes. */
@Command(
        name = "export",
        description = {
                "Writes the log's values as lines of JSON, with their streams, headers and times, for 'synod import'.",
                "Without --local, the export has all that was acknowledged before the command began. It leaves out "
                        + "the values of replicated objects and locks."
        })
public final class ExportCommand extends Subcommand {

    private static final String EARLIEST = "earliest";
    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);
    private static final int BUFFER_BYTES = 64 << 10;

    @Mixin
    private AccessOption cluster = new AccessOption();

    @Parameters(arity = "0..1", paramLabel = "FILE",
            description = "The file to write. It appears, or is replaced, only when the export is whole. Default: "
                    + "standard output.")
    private @Nullable Path file;

    @Option(names = {"-s", "--stream"}, paramLabel = "NAME",
            description = "Export only the values of this stream. NAME* selects all streams whose names begin with "
                    + "NAME. May be repeated.")
    private List<String> streams = new ArrayList<>();

    @Option(names = "--from", paramLabel = "POSITION|TIME|DATE|earliest",
            description = "Where to begin: a position such as 42:7, a time such as 2026-12-24T18:00:00Z, a day in "
                    + "UTC, or earliest (the oldest retained value). Default: "
                    + "the beginning of the log; the command fails if retention may have dropped selected values.")
    private @Nullable String from;

    @Mixin
    private FilterOptions filtering = new FilterOptions();

    @Option(names = "--local", description = "Export what one learner has delivered. That needs no quorum, and may "
            + "lack acknowledged values and erasures.")
    private boolean isLocal;

    @Option(names = "--skip-erased", description = "Leave erased values out. A log that imports the lines does not "
            + "know that their streams have lost values. Default: the command fails if a selected value is erased.")
    private boolean skipsErased;

    @Option(names = {"-q", "--quiet"}, description = "Show no progress.")
    private boolean quiet;

    @Override
    protected void execute() throws IOException, InterruptedException {
        var _ = StreamClient.withinLimits(() -> StreamFilter.of(streams));
        ReadStart begin = from == null ? null : ReadStart.parse(from);
        if (from != null && (begin == null || begin == ReadStart.Edge.LATEST)) {
            throw new CommandFailure(ExitStatus.USAGE, "--from is '" + ControlCharacters.escape(from) + "'; must be a"
                    + " position, such as 42:7, a time such as 2026-12-24T18:00:00Z, a date, or earliest");
        }
        ValueFilter filter = filtering.filter(from);
        Path target = file == null || file.toString().equals("-") ? null : file;
        if (target != null && (Files.isDirectory(target) || !Files.isDirectory(folderOf(target)))) {
            throw new CommandFailure(ExitStatus.USAGE, target + " must be a file in a directory that exists");
        }
        if (isLocal && !streams.isEmpty() && !skipsErased) {
            throw new CommandFailure(ExitStatus.USAGE, "with --local, a learner does not tell whether a value of "
                    + streams + " is erased; add --skip-erased, or leave out --stream");
        }
        // A bar would be drawn into the lines, if those go to the terminal too.
        boolean isTerminal = Progress.isTerminal()
                && (target != null || Optional.ofNullable(System.console()).filter(Console::isTerminal).isEmpty());
        try (ClusterAccess access = cluster.open();
                ProgressBar bar = new ProgressBar(err(), ProgressBar.Style.of(quiet, isTerminal),
                        System::nanoTime)) {
            Learners learners = isLocal ? access.learner(null).asLearner() : access.learners();
            boolean hasOtherTimes = checkTimes(access, begin, filter);
            writeTo(target, out -> export(learners, begin, hasOtherTimes, out, bar)).forEach(bar::line);
        } catch (Failure.LogGone e) {
            String advice = String.valueOf(e.getMessage()).contains(Problem.LOST)
                    ? ". An export to '-' gives the values before that range, and '--from' those after it"
                    : EARLIEST.equals(from) ? "" : ". '--from earliest' exports what is retained";
            throw new CommandFailure(ExitStatus.GONE, "the export would lack values: " + e.getMessage() + advice, e);
        }
    }

    /** Fails if a time to begin at is dropped, and returns whether a read by time meets imported values. */
    private boolean checkTimes(ClusterAccess access, @Nullable ReadStart begin, ValueFilter filter) {
        if (!(begin instanceof ReadStart.Since) && !filter.end().isTime()) {
            return false;
        }
        JsonCalls learner = access.learner(null);
        String time = begin instanceof ReadStart.Since ? begin.toString() : filter.endTime();
        JsonCalls.Response response;
        try {
            response = learner.getLocal(ValueFilter.firstValueAt(time, streams), ANSWER_MAX);
        } catch (IOException e) {
            throw learner.unreachable(e);
        }
        if (!response.isOk()) {
            throw new CommandFailure(ExitStatus.FAILED, learner.name() + ": " + response.problem());
        }
        ValuePage page = response.as(ValuePage.class);
        if (begin instanceof ReadStart.Since && !page.complete()) {
            throw new Failure.LogGone("retention may have dropped values from " + time + " on");
        }
        return page.otherTimes() != null;
    }

    /** Writes the lines, and returns the summary. */
    @FunctionalInterface
    private interface Export {
        List<String> writeTo(OutputStream out) throws IOException, InterruptedException;
    }

    private static Path folderOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }

    private static List<String> writeTo(@Nullable Path target, Export export) throws IOException, InterruptedException {
        if (target == null) {
            return export.writeTo(new FileOutputStream(FileDescriptor.out));
        }
        if (Files.exists(target) && !Files.isRegularFile(target)) {
            try (OutputStream pipe = Files.newOutputStream(target)) {
                return export.writeTo(pipe);
            }
        }
        Path whole = Files.exists(target) ? target.toRealPath() : target;
        Path part = Files.createTempFile(folderOf(whole), "synod-export-", ".part");
        part.toFile().deleteOnExit();
        List<String> summary;
        try (FileOutputStream out = new FileOutputStream(part.toFile())) {
            summary = export.writeTo(out);
            StoreFiles.sync(out.getFD());
        }
        StoreFiles.move(part, whole);
        return summary;
    }

    private List<String> export(Learners learners, @Nullable ReadStart begin, boolean hasOtherTimes, OutputStream out,
            ProgressBar bar) throws IOException, InterruptedException {
        ValueFilter filter = filtering.filter(from);
        Span span = new Span();
        LogPages pages = new LogPages(learners, streams);
        span.last = findEnd(pages, span).next().instance() - 1;
        LineWriter lines = new LineWriter(new BufferedOutputStream(out, BUFFER_BYTES), filter,
                (instance, written) -> bar.show("exporting", written, span.shareAt(instance)));
        ReadResult end;
        try {
            end = isLocal ? LocalRead.read(learners, streams, begin, lines)
                    : begin == null ? pages.readWhole(lines) : pages.read(LogId.UNKNOWN, begin, lines);
        } catch (LineWriter.EndReached reached) {
            end = reached.soFar();
        } catch (Failure.LogGone e) {
            // Whoever goes on after a lost range relies on having all that lies before it.
            lines.finish();
            throw e;
        }
        lines.finish();
        if (!skipsErased && (lines.erased() > 0 || end.hasOmittedErased())) {
            // An import at the other end of a pipe does not see the exit status, but refuses an input with this line.
            out.write("this export has failed, because it lacks erased values\n".getBytes(StandardCharsets.UTF_8));
            throw new CommandFailure(ExitStatus.GONE, "the export would lack erased values of "
                    + (streams.isEmpty() ? lines.erasedStreams() + " and perhaps other streams" : streams)
                    + ", and a log that imports it would not know of that loss. '--skip-erased' exports what is left");
        }
        List<String> summary = new ArrayList<>();
        summary.add("exported " + ProgressBar.count(lines.written()) + "; '--from " + lines.next(end)
                + "' exports what follows");
        if (lines.erased() > 0) {
            summary.add("left out as erased: " + ProgressBar.count(lines.erased()));
        }
        if (end.hasOmittedErased()) {
            summary.add("synod: these streams may have erased values, which are left out. A log that imports them does"
                    + " not know of that loss");
        }
        if (lines.ofObjects() > 0) {
            summary.add("left out as belonging to replicated objects or locks: " + ProgressBar.count(lines.ofObjects())
                    + "; 'synod backup' has them");
        }
        if (hasOtherTimes || lines.hasImported() && (begin instanceof ReadStart.Since || filter.end().isTime())) {
            summary.add("synod: the log " + ValueFilter.OTHER_TIMES);
        }
        if (!end.isComplete()) {
            summary.add("synod: retention has dropped the beginning of the log, so earlier values may be missing");
        }
        return summary;
    }

    private ReadResult findEnd(LogPages pages, Span span) throws InterruptedException {
        if (isLocal) {
            return LocalRead.read(pages.learners(), streams, ReadStart.Edge.LATEST, span);
        }
        try {
            return pages.read(LogId.UNKNOWN, ReadStart.Edge.LATEST, span);
        } catch (Failure.Denied | Failure.LogGone e) {
            throw e;
        } catch (Failure e) {
            throw new CommandFailure(ExitStatus.FAILED, "no learner confirms the end of the log: " + e.getMessage()
                    + ". 'synod export --local' exports what a learner has, without a quorum", e);
        }
    }

    /** The instances between which the bar moves. It drops the values of the read that finds the log's end. */
    private static final class Span implements LogFeed.Consumer {

        private long first;
        private long last;

        @Override
        public void value(long instance, int index, ByteBuffer value) {}

        double shareAt(long instance) {
            first = first == 0 ? instance : first;
            return last > first ? (double) (instance - first) / (last - first) : 1;
        }
    }
}
