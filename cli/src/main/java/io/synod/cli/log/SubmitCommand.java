package io.synod.cli.log;

import io.synod.cli.shared.ClusterOption;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Durations;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.LineReader;
import io.synod.cluster.Ranges;
import io.synod.protocol.Bytes;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod submit}: a value, or each line of standard input, in order. */
@Command(
        name = "submit",
        description = {
                "Submits VALUE, or each line of standard input, and prints where each was decided.",
                "A line has instance, colon, index, tab, value; '-' for an index that no learner told in time.",
                "Exit status 0 only if all were delivered."
        })
public final class SubmitCommand implements Callable<Integer> {

    private static final int BATCH_LINES_MAX = 1_024;
    private static final String RAW_HINT = "; --raw submits bytes as they are";
    private static final int OUTSTANDING_MAX = 16_384;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private CommandSpec spec;

    @Mixin
    private ClusterOption cluster = new ClusterOption();

    @Parameters(index = "0", arity = "0..1", paramLabel = "VALUE",
            description = "The value; without it, standard input.")
    private @Nullable String value;

    @Option(names = {"-q", "--quiet"}, description = "Print only the summary.")
    private boolean quiet;

    @Option(names = "--raw",
            description = "Submit the bytes between line feeds as they are. Otherwise byte-order marks and "
                    + "the carriage returns of Windows are dropped, UTF-16 becomes UTF-8, and another encoding is refused.")
    private boolean raw;

    @Option(
            names = "--deadline",
            paramLabel = "TIME",
            defaultValue = "30s",
            converter = Durations.class,
            description = "When an undelivered value counts as unknown. Default: ${DEFAULT-VALUE}.")
    private Duration deadline = Duration.ofSeconds(30);

    @Option(
            names = {"-o", "--outstanding"},
            paramLabel = "N",
            defaultValue = "4096",
            description = "Values under way at once. Default: ${DEFAULT-VALUE}.")
    private int outstanding;

    @Option(
            names = {"-p", "--proposer"},
            paramLabel = "ID",
            defaultValue = "0",
            description = "The proposer to begin with. Default: ${DEFAULT-VALUE}.")
    private int proposer;

    private boolean stoppedEarly;

    @Override
    public Integer call() throws IOException {
        Ranges.within("--outstanding", outstanding, 1, OUTSTANDING_MAX);
        ClusterFile file = cluster.read();
        SubmitPipeline.Options options = new SubmitPipeline.Options(outstanding, proposer, deadline.toNanos(), quiet);
        PrintWriter err = spec.commandLine().getErr();
        // It belongs to the process, and stays open until that ends.
        OutputStream out = new FileOutputStream(FileDescriptor.out);
        try (SubmitPipeline pipeline = SubmitPipeline.start(file, options, out, err)) {
            @Nullable CommandFailure mistake = submitTo(pipeline, file.clientSettings().valueBytesMax());
            SubmitTally tally = pipeline.finish();
            tally.summary().forEach(err::println);
            if (stoppedEarly) {
                err.println(leftOver(pipeline.submitted()));
            }
            if (mistake != null) {
                throw mistake;
            }
            return tally.status().code();
        }
    }

    /** Returns what is wrong with the input, if something is: what was submitted before is waited for all the same. */
    private @Nullable CommandFailure submitTo(SubmitPipeline pipeline, int valueBytesMax) throws IOException {
        String given = value;
        try {
            if (given == null) {
                submitLines(System.in, pipeline, valueBytesMax);
            } else {
                pipeline.submit(List.of(Bytes.wrap(given.getBytes(StandardCharsets.UTF_8))));
            }
            return null;
        } catch (LineReader.RefusedException e) {
            return new CommandFailure(ExitStatus.REFUSED, e.getMessage() + (raw ? "" : RAW_HINT), e);
        }
    }

    /** Submits lines until the input ends, or until one was not delivered: what follows is not read then. */
    private void submitLines(InputStream in, SubmitPipeline pipeline, int valueBytesMax) throws IOException {
        LineReader reader = new LineReader(in, valueBytesMax, raw);
        while (!pipeline.isFailing()) {
            List<Bytes> lines = reader.next(BATCH_LINES_MAX);
            if (lines.isEmpty()) {
                return;
            }
            pipeline.submit(lines);
        }
        stoppedEarly = true;
    }

    /** What a user must know to continue with the rest of the input. */
    static String leftOver(long submitted) {
        return "synod: stopped there; nothing after line " + submitted + " of the input was submitted";
    }
}
