package io.synod.cli.log;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.read.HeaderFilter;
import io.synod.read.ReadEnd;
import io.synod.read.ReadStart;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options by which {@code tail} and {@code export} end early, and leave values out. */
public final class FilterOptions {

    @Option(names = "--to", paramLabel = "N|TIME|DATE",
            description = "The last instance, time or day to include, such as 42, 2026-12-24T18:00:00Z or 2026-12-24. "
                    + "A day is one of UTC.")
    private @Nullable String to;

    @Option(names = "--header", paramLabel = "NAME:TEXT",
            description = "Take only values with this header. If repeated, a value needs each name, with any of the "
                    + "texts for that name.")
    private List<String> headers = new ArrayList<>();

    /**
     * @param from the value of {@code --from}; null for none
     * @throws CommandFailure if an option is wrong
     */
    public ValueFilter filter(@Nullable String from) {
        ReadEnd end = to == null ? ReadEnd.NONE : ReadEnd.parse(to);
        if (end == null) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--to is '" + ControlCharacters.escape(String.valueOf(to)) + "'; must be " + ReadEnd.ALLOWED);
        }
        if (from != null && end.isBefore(ReadStart.parse(from))) {
            throw new CommandFailure(ExitStatus.USAGE, "--to is before --from");
        }
        return new ValueFilter(end, StreamClient.withinLimits(() -> HeaderFilter.of(headers)));
    }
}
