package io.synod.cli.transfer;

import io.synod.cli.log.StreamClient;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.transfer.ImportInput.Step;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.PseudoConsumers;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;

/**
 * Appends the steps of an input, each once and in order. Each append also moves the {@link ImportRecord} from the step
 * before to its own, so the log refuses an append whose predecessor is missing, and one that it already has. Many
 * appends can therefore be under way, and any of them may be sent again, by this process or by another.
 *
 * <p>The class has no thread, clock or I/O of its own. One thread uses it.
 */
final class Importer {

    static final int WINDOW_MAX = 2_048;
    private static final long WINDOW_BYTES_MAX = 8L << 20;
    /** How often in a row the same step may fail before the import ends. */
    private static final int FAILURES_MAX = 3;

    /** The log that takes the values. */
    interface Target {

        /** Returns where some consumers are at one moment, which is after every append that has an outcome. */
        List<LogPosition> positionsOf(List<String> consumers) throws InterruptedException;

        /** Submits an append without waiting for it. */
        Submitted submit(AtomicAppend append) throws InterruptedException;

        /** Gives another import of the same input time to get further. */
        void pause() throws InterruptedException;
    }

    /** An append that is under way. */
    @FunctionalInterface
    interface Submitted {
        /** Waits for the outcome, which comes by a deadline. */
        AppendOutcome outcome();
    }

    /** What the import is busy with. */
    enum Activity {
        /** It passes over values that the log already has. */
        SKIPPING,
        IMPORTING,
        /** Another import writes the same input. */
        WAITING
    }

    /** Is told how many values of the input are in the log. */
    @FunctionalInterface
    interface Listener {
        void reached(Activity activity, int values);
    }

    private record Sent(Step step, Submitted submitted) {}

    private final Target target;
    private final ImportRecord record;
    private final String name;
    private final Listener listener;
    private final ArrayDeque<Step> unsent = new ArrayDeque<>();
    private final ArrayDeque<Sent> sent = new ArrayDeque<>();
    private long sentBytes;
    /** It begins at one, and again after a failure, since every append behind a refused one is refused too. */
    private int window = 1;
    private int failures;
    private boolean isNamed;
    private boolean hasOtherInput;
    /** What the log is known to have. */
    private ImportProgress stored;
    private long firstInstance = Long.MAX_VALUE;

    /**
     * Asks the log how far the import is.
     *
     * @param name the name of the import, by which an input is noticed whose very first value has changed
     * @throws CommandFailure if another input was imported under this name
     */
    Importer(Target target, ImportRecord record, String name, Listener listener) throws InterruptedException {
        this.target = target;
        this.record = record;
        this.listener = listener;
        this.name = name;
        // An import takes its name before it writes, so the name is read last.
        this.stored = progressOf(record);
        this.isNamed = holderOfName().equals(record.id());
    }

    /** Returns the id that the name stands for. Throws if that is another import, and it has written values. */
    private LogPosition holderOfName() throws InterruptedException {
        LogPosition known = target.positionsOf(List.of(PseudoConsumers.ofImportName(name))).getFirst();
        if (!known.equals(record.id()) && !known.isNowhere()
                && progressOf(new ImportRecord(known.index())).values() > 0) {
            throw new CommandFailure(ExitStatus.REFUSED, "the input begins with another value than the earlier"
                    + " import named '" + name + "', so nothing was written. A file of another name gets only its"
                    + " new events imported. To import all its values in addition, give it another name by --name");
        }
        return known;
    }

    /** The name is taken only once the input has matched the record, so a refused input leaves none behind. */
    private void claimName() throws InterruptedException {
        for (int attempt = 1; !isNamed; attempt++) {
            AtomicAppend.Move move = new AtomicAppend.Move(PseudoConsumers.ofImportName(name), holderOfName(),
                    record.id());
            AppendOutcome outcome = target.submit(AtomicAppend.of(false, List.of(), List.of(move), List.of()))
                    .outcome();
            isNamed = isDecided(outcome) || holderOfName().equals(record.id());
            if (!isNamed && attempt == FAILURES_MAX) {
                throw StreamClient.failureOf(outcome);
            }
        }
    }

    private ImportProgress progressOf(ImportRecord one) throws InterruptedException {
        return ImportRecord.progressAt(target.positionsOf(one.consumers()));
    }

    /** Returns how many values of the input the log is known to have. */
    int stored() {
        return stored.values();
    }

    /** Returns whether the progress was made under this import's name. */
    boolean isNamed() {
        return isNamed;
    }

    /** Waits while another run of this import writes, and returns whether one has. No step may be under way. */
    boolean catchUp() throws InterruptedException {
        ImportProgress found = progressAtRest(progressOf(record));
        if (found.values() <= stored.values()) {
            return false;
        }
        stored = found;
        isNamed = holderOfName().equals(record.id());
        return true;
    }

    private ImportProgress progressAtRest(ImportProgress latest) throws InterruptedException {
        ImportProgress found = latest;
        for (ImportProgress seen = stored; found.values() > seen.values(); found = progressOf(record)) {
            seen = found;
            listener.reached(Activity.WAITING, seen.values());
            target.pause();
        }
        return found;
    }

    /** @throws CommandFailure if a step shows that the input is not the one that was imported so far */
    void requireSameInput(Step step) {
        if (step.before().values() < stored.values()) {
            var _ = isStored(step);
        }
    }

    /** @throws CommandFailure if the log has more values of this import than the whole input has */
    void requireWholeInput(int values) {
        if (stored.values() > values) {
            throw refuseOtherInput("the input has " + ProgressBar.count(values)
                    + ", but an earlier import that began with the same value has written "
                    + ProgressBar.count(stored.values()) + ". The input is cut off or has changed");
        }
    }

    /** Returns the instance of the first step that this run has seen decided; {@link Long#MAX_VALUE} if none. */
    long firstInstance() {
        return firstInstance;
    }

    /**
     * Takes the input's next step. The call waits while too many steps are under way.
     *
     * @throws CommandFailure if the input is not the one that was imported so far, or a step fails again and again
     */
    void add(Step step) throws InterruptedException {
        unsent.addLast(step);
        sendAll();
    }

    /** Waits until the log has all steps that were added. It throws as {@link #add} does. */
    void flush() throws InterruptedException {
        while (!sent.isEmpty()) {
            settleOldest();
            sendAll();
        }
    }

    /**
     * Ends the import of a whole input of so many values.
     *
     * @throws CommandFailure as {@link #add} does, or if the log has more values of this import
     */
    void finish(int values) throws InterruptedException {
        flush();
        requireWholeInput(values);
        claimName();
    }

    private CommandFailure refuseOtherInput(String why) {
        hasOtherInput = true;
        return new CommandFailure(ExitStatus.REFUSED, why);
    }

    /** Says how to go on after a failure, given whether the user has named the import. */
    String advice(boolean isSeparate) {
        if (!hasOtherInput) {
            return "the log has at least " + ProgressBar.count(stored.values())
                    + " of this import; the same command goes on after them";
        }
        String delete = "\n  synod consumers delete ";
        return "if the change is meant, as in a dump without an erased stream, "
                + (isSeparate ? "run the command without --name"
                        : "delete the earlier import's progress, and run the command again:" + delete
                                + String.join(delete, record.consumers()))
                + "\nthe import then passes over each event whose id the log has, and asks about lines in doubt";
    }

    private void sendAll() throws InterruptedException {
        while (!unsent.isEmpty()) {
            Step step = unsent.getFirst();
            if (sent.isEmpty() && isStored(step)) {
                unsent.removeFirst();
                listener.reached(Activity.SKIPPING, step.after().values());
            } else if (sent.isEmpty() || (sent.size() < window && sentBytes + step.bytes() <= WINDOW_BYTES_MAX)) {
                claimName();
                sent.addLast(new Sent(unsent.removeFirst(), target.submit(record.appendOf(step))));
                sentBytes += step.bytes();
            } else {
                settleOldest();
            }
        }
    }

    /** Returns whether the log has a step, or else all before it. Throws if neither is so. */
    private boolean isStored(Step step) {
        if (stored.values() > step.after().values() || stored.equals(step.after())) {
            return true;
        }
        if (stored.equals(step.before())) {
            return false;
        }
        throw refuseOtherInput("the input has changed: up to line " + step.line()
                + ", it differs from the " + ProgressBar.count(stored.values())
                + " that an earlier import has written");
    }

    private void settleOldest() throws InterruptedException {
        Step step = sent.getFirst().step;
        AppendOutcome outcome = sent.getFirst().submitted.outcome();
        if (!(outcome instanceof AppendOutcome.Submitted(ValueOutcome.Decided decided))) {
            recover(step, outcome);
            return;
        }
        firstInstance = Math.min(firstInstance, decided.instance());
        sent.removeFirst();
        sentBytes -= step.bytes();
        stored = step.after();
        window = Math.min(WINDOW_MAX, window + 1);
        failures = 0;
        listener.reached(Activity.IMPORTING, stored.values());
    }

    /** Takes back all steps that are under way, and asks the log which of them it has. */
    private void recover(Step failed, AppendOutcome outcome) throws InterruptedException {
        while (!sent.isEmpty()) {
            var _ = sent.getLast().submitted.outcome();
            unsent.addFirst(sent.removeLast().step);
        }
        sentBytes = 0;
        window = 1;
        ImportProgress found = progressOf(record);
        if (outcome instanceof AppendOutcome.Conflicting) {
            // Two imports that both went on would only refuse each other's appends.
            found = progressAtRest(found);
        }
        if (found.values() < stored.values()) {
            throw new CommandFailure(ExitStatus.FAILED, "the log now has only " + ProgressBar.count(found.values())
                    + " of this import on record. It was restored or recovered, or the import's consumers were moved");
        }
        failures = found.values() > stored.values() ? 0 : failures + 1;
        stored = found;
        if (failures == FAILURES_MAX) {
            throw failureOf(failed, outcome);
        }
    }

    private static CommandFailure failureOf(Step step, AppendOutcome outcome) {
        CommandFailure cause = StreamClient.failureOf(outcome);
        boolean isTooLarge = outcome instanceof AppendOutcome.Submitted(ValueOutcome.Refused refused)
                && refused.reason() == RefusalReason.TOO_LARGE;
        return new CommandFailure(cause.status(), "line " + step.line() + ": "
                + (isTooLarge ? "its append" + ImportInput.tooLarge(step.bytes()) + " of the proposers"
                        : Objects.requireNonNull(cause.getMessage())),
                cause);
    }

    private static boolean isDecided(AppendOutcome outcome) {
        return outcome instanceof AppendOutcome.Submitted(ValueOutcome.Decided _);
    }
}
