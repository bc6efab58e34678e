package io.synod.cli.transfer;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.transfer.HeldValues.Finding;
import io.synod.cli.transfer.ImportInput.Step;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Compares an input with the log: it leaves out the events that the log has from other imports, and counts those that
 * the log has lost since this import wrote them. The import's progress shows neither. One thread uses it.
 */
final class ImportComparison {

    private static final int STREAMS_NAMED_MAX = 20;
    private static final String ERASE_AGAIN = ". If the input still has the erased data, erase it again;"
            + " 'synod erasures' lists all erasures";
    /** The documented queries for other event stores write the second of these headers. */
    private static final List<String> ID_HEADERS = List.of("id", "event-id");
    private static final String PASSED_WITHOUT_ID = "synod: values without a header \"id\" are passed over, because"
            + " the log has equal ones of the same time. If they are other events, import only their lines again with"
            + " --name NAME, which adds all values of its input";

    private final HeldValues held;
    private final int recorded;
    private final boolean isSeparate;
    private final Consumer<String> warnings;
    private final Set<String> erasedStreams = new TreeSet<>();
    private int kept;
    private int erased;
    private int dropped;
    private int unreadable;
    private int passedOver;
    private int repeated;
    private int added;
    private boolean isReordered;
    private boolean hasAddedUnreadable;

    /**
     * Begins at the input's first value.
     *
     * @param recorded how many values the import's progress counts
     * @param isSeparate whether the user has asked for all values in addition to those of other imports
     * @param warnings is told of a risk before the value is written, since an import may never reach its summary
     */
    ImportComparison(HeldValues held, int recorded, boolean isSeparate, Consumer<String> warnings) {
        this.warnings = warnings;
        this.held = held;
        this.recorded = recorded;
        this.isSeparate = isSeparate;
    }

    /** Returns the input's next step with only the values that are to be written. Its progress still counts all. */
    Step remainderOf(Step step) throws InterruptedException {
        List<AtomicAppend.Value> rest = new ArrayList<>();
        for (AtomicAppend.Value value : valuesOf(step)) {
            Finding finding = held.take(value);
            unreadable += finding == Finding.UNREADABLE ? 1 : 0;
            if (step.after().values() <= recorded) {
                countRecorded(finding);
            } else if (finding == Finding.HELD && !isSeparate && isIdentified(value.labels())) {
                passedOver++;
                isReordered |= added > 0;
                if (ID_HEADERS.stream().noneMatch(value.labels().headers()::containsKey)) {
                    warnings.accept(PASSED_WITHOUT_ID);
                }
            } else {
                countAdded(finding, value.labels());
                rest.add(value);
            }
        }
        return rest.size() == step.values().size() ? step : with(step, rest);
    }

    static List<AtomicAppend.Value> valuesOf(Step step) {
        return new AtomicAppend(false, step.values(), List.of(), List.of()).decodedValues();
    }

    private static Step with(Step step, List<AtomicAppend.Value> values) {
        List<Bytes> encoded = AtomicAppend.of(false, values, List.of(), List.of()).values();
        int saved = step.values().stream().mapToInt(Bytes::length).sum()
                - encoded.stream().mapToInt(Bytes::length).sum();
        return new Step(step.line(), encoded, step.bytes() - saved, step.before(), step.after());
    }

    /** Without a time or an id, an equal value may well be another event. */
    private static boolean isIdentified(Labels labels) {
        return labels.headers().containsKey("id")
                || !labels.headers().getOrDefault(OriginalTime.HEADER, OriginalTime.UNKNOWN)
                        .equals(OriginalTime.UNKNOWN);
    }

    private void countRecorded(Finding finding) {
        if (finding == Finding.HELD) {
            kept++;
        } else if (finding == Finding.MAYBE_ERASED && (held.isComplete() || kept > 0)) {
            // Retention drops the oldest values first, so it has not taken one that follows a kept value.
            erased++;
        } else if (finding != Finding.UNREADABLE) {
            dropped++;
        }
    }

    private void countAdded(Finding finding, Labels labels) {
        added++;
        if (finding == Finding.HELD) {
            repeated++;
            warnings.accept("synod: the input adds values although the log has equal ones" + whyRepeated());
        } else if (finding == Finding.UNREADABLE && !hasAddedUnreadable) {
            hasAddedUnreadable = true;
            warnings.accept("synod: the input adds values that cannot be compared with the log, so they may be doubled"
                    + " or have been erased (" + held.problem() + ")");
        } else if (finding == Finding.MAYBE_ERASED && erasedStreams.size() < STREAMS_NAMED_MAX
                && erasedStreams.addAll(labels.streams())) {
            warnings.accept("synod: the input adds values to streams that may have had an erasure, such as "
                    + String.join(", ", labels.streams()) + ERASE_AGAIN);
        }
    }

    private String whyRepeated() {
        return isSeparate ? ". With --name, an import adds all its values"
                : ". Only a line with a \"time\" or a header \"id\" is recognized as the same event";
    }

    /** Returns an instance before which the summary counts no value of an earlier import. */
    long firstInstance() {
        return kept + passedOver == 0 ? Long.MAX_VALUE : held.firstInstance();
    }

    /**
     * Returns the summary, once all steps are in the log.
     *
     * @throws CommandFailure with the summary if the log lacks values that nobody has erased
     */
    String summary() {
        int total = recorded + passedOver + added;
        int lacking = erased + dropped;
        List<String> lines = new ArrayList<>();
        lines.add((unreadable > 0 ? "the log has been given " : "the log has ")
                + (lacking == 0 ? "" : String.format(Locale.ROOT, "%,d of ", total - lacking))
                + "the input's " + ProgressBar.count(total)
                + (recorded == 0 ? "" : "; an earlier import had written " + ProgressBar.count(recorded)));
        note(lines, passedOver, "passed over as already in the log: ",
                isReordered ? ". Some new values come before them in the input, and after them in the log" : "");
        note(lines, erased, "erased since they were imported, and not written again: ", "");
        note(lines, dropped, "no longer in the log, and not written again: ",
                ". Retention drops the oldest values; 'synod retention' shows its limits");
        note(lines, repeated, "synod: imported although the log had equal ones: ", whyRepeated());
        note(lines, unreadable, "synod: not compared with the log, so possibly doubled or dropped: ",
                " (" + held.problem() + ")");
        if (!erasedStreams.isEmpty()) {
            lines.add("synod: values were added to streams that may have had an erasure, such as "
                    + String.join(", ", erasedStreams) + ERASE_AGAIN);
        }
        String summary = String.join("\n", lines);
        if (dropped > 0) {
            throw new CommandFailure(ExitStatus.GONE, summary);
        }
        return summary;
    }

    private static void note(List<String> lines, int values, String before, String after) {
        if (values > 0) {
            lines.add(before + ProgressBar.count(values) + after);
        }
    }
}
