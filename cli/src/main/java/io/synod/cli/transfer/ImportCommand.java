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
                "The log records how far the import is. After an interruption, run the same command again."
        })
public final class ImportCommand extends Subcommand {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    /** So many characters of a file's name fit into the name of a consumer, in any script. */
    private static final int NAME_CHARS_MAX = 56;
    private static final int UNKNOWN_TOTAL = -1;

    @Mixin
    private AccessOption cluster = new AccessOption();

    @Parameters(arity = "0..1", paramLabel = "FILE",
            description = "The file to read, plain or in gzip. All its lines are checked before any is imported. "
                    + "Default: standard input, which is imported up to its first bad line.")
    private @Nullable Path file;

    @Option(names = "--name", paramLabel = "NAME",
            description = "Make this a separate import, which is continued only under the same name. Without it, an "
                    + "import is recognized by its first value and by the file's name.")
    private @Nullable String name;

    @Option(names = "--dry-run",
            description = "Check all lines, and show the first values as they would be stored. Write nothing.")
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
        try (ClusterAccess access = dryRun ? cluster.open() : cluster.openToWrite();
                ProgressBar bar = new ProgressBar(err(),
                        ProgressBar.Style.of(quiet, Progress.isTerminal()), System::nanoTime)) {
            int bytesMax = access.valueBytesMax();
            if (dryRun) {
                try (InputStream in = source == null ? System.in : new FileInputStream(source.toFile())) {
                    DryRun.check(new ImportInput(in, bytesMax), out()::println, bar);
                }
                return;
            }
            int total = regular == null ? UNKNOWN_TOTAL : check(regular, bytesMax, bar);
            try (InputStream in = source == null ? System.in : new FileInputStream(source.toFile())) {
                ImportInput input = new ImportInput(in, bytesMax);
                try {
                    bar.line(importAll(input, regular, access, known, bar, (activity, values) -> bar.show(
                            wordFor(activity), values, total > 0 ? (double) values / total : ProgressBar.UNKNOWN)));
                } finally {
                    if (regular == null) {
                        input.warnings().forEach(bar::line);
                    }
                }
                if (input.erased() > 0) {
                    bar.line("left out as erased: " + ProgressBar.count(input.erased()));
                }
            }
        } catch (ImportInput.BadLineException e) {
            throw new CommandFailure(ExitStatus.REFUSED, e.getMessage() + "\nnothing was written", e);
        }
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

    /** Reads a whole file, and returns how many values it has. */
    private static int check(Path regular, int bytesMax, ProgressBar bar) throws IOException {
        try (FileInputStream in = new FileInputStream(regular.toFile())) {
            ImportInput input = new ImportInput(in, bytesMax);
            double size = (double) Files.size(regular);
            while (input.next() != null) {
                bar.show("checking", input.values(), in.getChannel().position() / size);
            }
            input.warnings().forEach(bar::line);
            return input.values();
        }
    }

    /** Returns the summary. */
    private String importAll(ImportInput input, @Nullable Path regular, ClusterAccess access, String known,
            ProgressBar bar, Importer.Listener listener) throws IOException, InterruptedException {
        ImportInput.Step first = input.next();
        if (first == null) {
            return "the input has no values";
        }
        try (StreamClient client = new StreamClient(access)) {
            Importer importer = new Importer(targetOf(client),
                    ImportRecord.of(name == null ? "" : name, first.values()), known, listener);
            ImportChecks checks = new ImportChecks(access, importer.stored(), name != null, bar);
            try (InputStream again = regular == null ? null : new FileInputStream(regular.toFile())) {
                return new ImportRun(importer, checks).complete(first, input,
                        again == null ? null : new ImportInput(again, access.valueBytesMax()));
            }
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
