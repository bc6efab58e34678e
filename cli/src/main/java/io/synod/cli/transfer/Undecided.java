package io.synod.cli.transfer;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The lines of an input that may or may not be new events. One thread uses it. */
final class Undecided {

    private static final int RANGES_NAMED_MAX = 20;

    /** What the user has decided for such lines. */
    enum Decision {
        REFUSE, SKIP, WRITE
    }

    /** Why a line is in doubt. */
    enum Reason {
        RENAMED, EQUAL, CHANGED, ERASED, DROPPED, UNREADABLE
    }

    private static final class Lines {
        private final String example;
        private final List<long[]> ranges = new ArrayList<>();
        private int unnamed;

        Lines(String example) {
            this.example = example;
        }

        void add(long line) {
            if (!ranges.isEmpty() && ranges.getLast()[1] == line - 1) {
                ranges.getLast()[1] = line;
            } else if (ranges.size() < RANGES_NAMED_MAX) {
                ranges.add(new long[] {line, line});
            } else {
                unnamed++;
            }
        }

        String numbers() {
            boolean isOne = ranges.size() == 1 && ranges.getFirst()[0] == ranges.getFirst()[1];
            return (isOne ? "line " : "lines ")
                    + ranges.stream().map(range -> range[0] + (range[0] == range[1] ? "" : "-" + range[1]))
                            .collect(Collectors.joining(", "))
                    + (unnamed == 0 ? "" : " and " + unnamed + " more");
        }
    }

    private final Map<Reason, Lines> found = new EnumMap<>(Reason.class);

    /** @param example a stream's name, or why a read has failed; only the first of a reason is kept */
    void add(Reason reason, long line, String example) {
        found.computeIfAbsent(reason, _ -> new Lines(example)).add(line);
    }

    boolean isEmpty() {
        return found.isEmpty();
    }

    /** Names the lines, and says how to decide. */
    String question() {
        List<String> text = new ArrayList<>(List.of("nothing was written, since these lines may not be new events:"));
        found.forEach((reason, lines) -> text.add("  " + lines.numbers() + ": " + switch (reason) {
            case RENAMED -> "no header \"id\", and an import of another name began with the same lines. If they are"
                    + " other events, give --name NAME in place of --in-doubt write";
            case EQUAL -> "no header \"id\", and the log has an equal value";
            case CHANGED -> "the log has the same id with another time, value or header";
            case ERASED -> "a stream has had an erasure, such as " + lines.example
                    + ", so the line may bring erased data back";
            case DROPPED -> "retention has dropped values that may have been the same events";
            case UNREADABLE -> "the log cannot be read for a comparison (" + lines.example + ")";
        }));
        text.add("run the command again with --in-doubt skip to leave all these lines out, or with --in-doubt write"
                + " to add them all. To decide line by line, remove the unwanted lines first");
        return String.join("\n", text);
    }
}
