package io.synod.cli.transfer;

import io.synod.cli.log.ControlCharacters;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.transfer.HeldValues.Finding;
import io.synod.cli.transfer.ImportInput.Step;
import io.synod.cli.transfer.Undecided.Decision;
import io.synod.cli.transfer.Undecided.Reason;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;

/**
 * Decides for each value of an input whether it is written, before any is. A value is passed over only if the log has
 * its id. The comparison also counts the values that the log has lost since this import wrote them, which the import's
 * progress does not show. One thread uses it.
 */
final class ImportComparison {

    /**
     * What the user has said about an input.
     *
     * @param isSeparate whether its values are other events than any that the log has
     */
    record Choice(boolean isSeparate, Decision inDoubt) {}

    private final HeldValues held;
    private final int recorded;
    private final boolean isRenamed;
    private final Choice choice;
    private final Undecided undecided = new Undecided();
    /** The values that are not written, by their numbers from 0. */
    private final BitSet leftOut = new BitSet();
    private ImportProgress judged = ImportProgress.NONE;
    private int kept;
    private int erased;
    private int dropped;
    private int unreadable;
    private int passedOver;
    private int skipped;
    private int repeated;
    private int doubted;
    private int added;
    private boolean isReordered;

    /**
     * Begins at the input's first value.
     *
     * @param recorded how many values the import's progress counts
     * @param isRenamed whether that progress was made under another name, so perhaps with another input
     */
    ImportComparison(HeldValues held, int recorded, boolean isRenamed, Choice choice) {
        this.held = held;
        this.recorded = recorded;
        this.isRenamed = isRenamed;
        this.choice = choice;
    }

    /**
     * Judges the input's next step.
     *
     * @param lines the number of each value's line
     */
    void judge(Step step, List<Long> lines) throws InterruptedException {
        List<AtomicAppend.Value> values = valuesOf(step);
        for (int i = 0; i < values.size(); i++) {
            Labels labels = values.get(i).labels();
            Finding finding = held.take(values.get(i));
            if (step.after().values() <= recorded) {
                countRecorded(finding);
                if (isRenamed && !Fingerprints.hasId(labels) && choice.inDoubt != Decision.SKIP) {
                    undecided.add(Reason.RENAMED, lines.get(i), "");
                }
            } else if (isWritten(finding, labels, lines.get(i))) {
                added++;
            } else {
                leftOut.set(step.before().values() + i);
            }
        }
        judged = step.after();
    }

    private boolean isWritten(Finding finding, Labels labels, long line) {
        if (choice.isSeparate && (finding == Finding.HELD || finding == Finding.EQUAL || finding == Finding.CHANGED)) {
            repeated++;
            return true;
        }
        return switch (finding) {
            case ABSENT -> true;
            case HELD -> {
                passedOver++;
                isReordered |= added > 0;
                yield false;
            }
            case EQUAL -> decide(Reason.EQUAL, line, "");
            case CHANGED -> decide(Reason.CHANGED, line, "");
            case MAYBE_ERASED -> decide(Reason.ERASED, line, ControlCharacters.escape(held.erasedAmong(labels)));
            case MAYBE_DROPPED -> decide(Reason.DROPPED, line, "");
            case UNREADABLE -> decide(Reason.UNREADABLE, line, held.problem());
        };
    }

    private boolean decide(Reason reason, long line, String example) {
        switch (choice.inDoubt) {
            case REFUSE -> undecided.add(reason, line, example);
            case SKIP -> skipped++;
            case WRITE -> doubted++;
        }
        return choice.inDoubt == Decision.WRITE;
    }

    private void countRecorded(Finding finding) {
        switch (finding) {
            case HELD, EQUAL -> kept++;
            case CHANGED -> skipped++;
            case UNREADABLE -> unreadable++;
            case MAYBE_ERASED -> {
                // Retention drops the oldest values first, so it has not taken one that follows a kept value.
                if (held.isComplete() || kept > 0) {
                    erased++;
                } else {
                    dropped++;
                }
            }
            case MAYBE_DROPPED, ABSENT -> dropped++;
        }
    }

    /** Returns the lines so far that need a decision of the user. */
    Undecided undecided() {
        return undecided;
    }

    /** Returns the progress after the last step that was judged. */
    ImportProgress judged() {
        return judged;
    }

    /** Returns a judged step with only the values that are to be written. Its progress still counts all. */
    Step remainderOf(Step step) {
        int first = step.before().values();
        if (leftOut.get(first, step.after().values()).isEmpty()) {
            return step;
        }
        List<AtomicAppend.Value> all = valuesOf(step);
        List<AtomicAppend.Value> rest = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            if (!leftOut.get(first + i)) {
                rest.add(all.get(i));
            }
        }
        List<Bytes> encoded = AtomicAppend.of(false, rest, List.of(), List.of()).values();
        int saved = step.values().stream().mapToInt(Bytes::length).sum()
                - encoded.stream().mapToInt(Bytes::length).sum();
        return new Step(step.line(), encoded, step.bytes() - saved, step.before(), step.after());
    }

    static List<AtomicAppend.Value> valuesOf(Step step) {
        return new AtomicAppend(false, step.values(), List.of(), List.of()).decodedValues();
    }

    /** Returns an instance before which the summary counts no value of an earlier import. */
    long firstInstance() {
        return kept + passedOver == 0 ? Long.MAX_VALUE : held.firstInstance();
    }

    /**
     * Returns what an import would do, for a dry run.
     *
     * @throws CommandFailure as {@link #summary} does
     */
    String forecast() {
        return withNotes("an import would write " + ProgressBar.count(added));
    }

    /**
     * Returns the summary, once all steps are in the log.
     *
     * @throws CommandFailure with the summary if the log lacks values that nobody has erased
     */
    String summary() {
        int total = judged.values();
        int lacking = erased + dropped + skipped;
        return withNotes((unreadable > 0 ? "the log has been given " : "the log has ")
                + (lacking == 0 ? "" : String.format(Locale.ROOT, "%,d of ", total - lacking))
                + "the input's " + ProgressBar.count(total));
    }

    private String withNotes(String first) {
        List<String> lines = new ArrayList<>();
        lines.add(first + (recorded == 0 ? "" : "; an earlier import had written " + ProgressBar.count(recorded)));
        note(lines, passedOver, "passed over as already in the log: ",
                isReordered ? ". Some new values come before them in the input, and after them in the log" : "");
        note(lines, skipped, "left out by --in-doubt skip: ", "");
        note(lines, doubted, "added by --in-doubt write: ", "");
        note(lines, repeated, "added by --name, although the log had equal ones or their ids: ", "");
        note(lines, erased, "erased since they were imported, and not written again: ", "");
        note(lines, dropped, "no longer in the log, and not written again: ",
                ". Retention drops the oldest values; 'synod retention' shows its limits");
        note(lines, unreadable, "synod: not compared with the log, so possibly dropped: ", " (" + held.problem() + ")");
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
