package io.synod.cli.transfer;

import io.synod.cli.log.StreamClient;
import io.synod.cli.remote.AccessOption;
import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Subcommand;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.PseudoConsumers;
import io.synod.protocol.stream.StreamLimits;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code synod import}: appends lines of JSON to the log, each once and in order, however often it is run. */
@Command(
        name = "import",
        description = {
                "Appends the values of a file of JSON lines, such as 'synod export' writes, each once and in order.",
                "A line is like {\"time\":\"2026-12-24T18:00:00Z\", \"streams\":[\"seat-7\"], \"headers\":{\"user\":"
                        + "\"ann\"}, \"value\":\"text\"}. Only the value is required.",
                "A line is passed over if the log has its header \"id\" with the same content.",
                "The log records how far the import is. After an interruption, run the same command again."
        })
public final class ImportCommand extends Subcommand {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    /** So many characters of a file's name fit into the name of a consumer, in any script. */
    private static final int NAME_CHARS_MAX = 56;

    @Mixin
    private AccessOption cluster = new AccessOption();

    @Parameters(arity = "0..1", paramLabel = "FILE",
            description = "The file to read, plain or in gzip. All its lines are checked before any is imported. "
                    + "Default: standard input, which is kept in a temporary file until it ends.")
    private @Nullable Path file;

    @Option(names = "--name", paramLabel = "NAME",
            description = "Make this a separate import, which adds its lines even if the log has equal ones or their "
                    + "ids, and is continued only under the same name. Without it, an import is recognized by its "
                    + "first value and by the file's name.")
    private @Nullable String name;

    @Option(names = "--in-doubt", paramLabel = "refuse|skip|write",
            description = "What to do with lines that may not be new: those without an id that equal a value of the "
                    + "log, those whose id the log has with another content, and those whose stream has lost values "
                    + "by an erasure or by retention. Default: refuse, which names the lines and writes nothing.")
    private Undecided.Decision inDoubt = Undecided.Decision.REFUSE;

    @Option(names = "--dry-run",
            description = "Check all lines, show the first values as they would be stored, and compare the input with "
                    + "the log. Write nothing.")
    private boolean dryRun;

    @Option(names = {"-q", "--quiet"}, description = "Show no progress.")
    private boolean quiet;

    @Override
    protected void execute() throws IOException, InterruptedException {
        Path source = file == null || file.toString().equals("-") ? null : file;
        if (source != null && (!Files.exists(source) || Files.isDirectory(source))) {
            throw new CommandFailure(ExitStatus.USAGE, "there is no file " + source);
        }
        Path regular = source != null && Files.isRegularFile(source) ? source : null;
        String known = nameOf(regular);
        try (ClusterAccess access = cluster.openToWrite();
                ProgressBar bar = new ProgressBar(err(),
                        ProgressBar.Style.of(quiet, Progress.isTerminal()), System::nanoTime);
                InputStream namedPipe = source == null || regular != null ? null : new FileInputStream(source.toFile());
                ImportSource bytes = regular != null ? ImportSource.of(regular)
                        : ImportSource.keeping(namedPipe == null ? System.in : namedPipe, temporaryFolder())) {
            int bytesMax = access.valueBytesMax();
            Supplier<ImportInput> input = () -> new ImportInput(bytes.fromTheStart(), bytesMax);
            ImportInput checked = input.get();
            if (dryRun) {
                DryRun.check(checked, out()::println, bar);
            } else {
                while (checked.next() != null) {
                    bar.show("checking", checked.values(), bytes.part());
                }
                checked.warnings().forEach(bar::line);
            }
            bar.line(importAll(input, checked.values(), access, known, bar));
            if (checked.erased() > 0) {
                bar.line("left out as erased: " + ProgressBar.count(checked.erased()));
            }
        } catch (ImportInput.BadLineException e) {
            throw new CommandFailure(ExitStatus.REFUSED, e.getMessage() + "\nnothing was written", e);
        }
    }

    /** The JVM does not look at this variable by itself. */
    private static Path temporaryFolder() {
        String named = System.getenv("TMPDIR");
        return Path.of(named == null || named.isBlank() ? System.getProperty("java.io.tmpdir") : named);
    }

    private String nameOf(@Nullable Path regular) {
        String given = name;
        if (given != null) {
            var _ = StreamClient.withinLimits(() -> StreamLimits.name("import", given));
            var _ = StreamClient.withinLimits(() -> StreamLimits.name("consumer", PseudoConsumers.ofImportName(given)));
            return given;
        }
        if (regular == null) {
            return "pipe";
        }
        int[] points = String.valueOf(regular.getFileName()).replaceAll("[\\p{Cc}\\p{Cs}]", "?").codePoints().toArray();
        int kept = Math.min(points.length, NAME_CHARS_MAX);
        return new String(points, points.length - kept, kept);
    }

    private static String wordFor(Importer.Activity activity) {
        return switch (activity) {
            case SKIPPING -> "comparing";
            case IMPORTING -> "importing";
            case WAITING -> "other import";
        };
    }

    /** Returns the summary. */
    private String importAll(Supplier<ImportInput> input, int total, ClusterAccess access, String known,
            ProgressBar bar) throws IOException, InterruptedException {
        ImportInput.Step first = total == 0 ? null : input.get().next();
        if (first == null) {
            return "the input has no values";
        }
        try (StreamClient client = new StreamClient(access)) {
            Importer importer = new Importer(targetOf(client),
                    ImportRecord.of(name == null ? "" : name, first.values()), known,
                    (activity, values) -> bar.show(wordFor(activity), values, (double) values / total));
            ImportChecks checks = new ImportChecks(access, new ImportComparison.Choice(name != null, inDoubt), bar);
            ImportRun run = new ImportRun(importer, checks, input);
            return dryRun ? run.rehearse().forecast() : run.complete();
        }
    }

    private static Importer.Target targetOf(StreamClient client) {
        return new Importer.Target() {
            @Override
            public List<LogPosition> positionsOf(List<String> consumers) throws InterruptedException {
                return client.positionsOf(consumers);
            }

            @Override
            public Importer.Submitted submit(AtomicAppend append) throws InterruptedException {
                return client.submit(append)::join;
            }

            @Override
            public void pause() throws InterruptedException {
                Thread.sleep(PAUSE);
            }
        };
    }
}
