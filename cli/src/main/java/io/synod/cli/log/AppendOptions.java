package io.synod.cli.log;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options of {@code synod submit} for streams, headers and conditions. */
final class AppendOptions {

    @Option(names = {"-s", "--stream"}, paramLabel = "NAME",
            description = "A stream that each value belongs to. May be given up to 8 times.")
    private List<String> streams = new ArrayList<>();

    @Option(names = {"-H", "--header"}, paramLabel = "NAME:TEXT",
            description = "A header of each value; may be repeated.")
    private List<String> headers = new ArrayList<>();

    @Option(names = "--if-unchanged", paramLabel = "STREAM=POSITION",
            description = "Write only if STREAM has no value at or after POSITION. 'tail --stream' prints the position "
                    + "up to which it has read. May be repeated; implies --atomic.")
    private List<String> conditions = new ArrayList<>();

    @Option(names = "--atomic",
            description = "Write all lines (at most 1,000) together at one place in the log, or write none of them.")
    private boolean atomic;

    boolean isAtomic() {
        return atomic || !conditions.isEmpty();
    }

    /** @throws CommandFailure if the labels exceed a limit */
    Labels labels() {
        Map<String, String> named = new LinkedHashMap<>();
        for (String header : headers) {
            int colon = header.indexOf(':');
            if (colon < 1
                    || named.put(header.substring(0, colon), header.substring(colon + 1).stripLeading()) != null) {
                throw new CommandFailure(ExitStatus.USAGE,
                        "--header must be NAME:TEXT, and each name may appear only once");
            }
        }
        Labels labels = new Labels(streams, named);
        var _ = StreamClient.withinLimits(() -> labels.attachTo(Bytes.EMPTY));
        return labels;
    }

    /** @throws CommandFailure if the append exceeds a limit */
    AtomicAppend appendOf(List<Bytes> values) {
        Labels labels = labels();
        return StreamClient.withinLimits(() -> AtomicAppend.of(false,
                values.stream().map(value -> new AtomicAppend.Value(labels, value)).toList(), List.of(),
                conditions.stream().map(AppendOptions::condition).toList()));
    }

    /** A name may contain the equals sign, and a position may not. */
    private static AtomicAppend.Condition condition(String text) {
        int sign = text.lastIndexOf('=');
        if (sign < 0) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--if-unchanged must be STREAM=POSITION, such as booking-17=52:0");
        }
        return new AtomicAppend.Condition(text.substring(0, sign),
                StreamClient.place("the position of --if-unchanged", text.substring(sign + 1)));
    }
}
