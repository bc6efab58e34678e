package io.synod.cli.transfer;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.transfer.ImportInput.Step;
import io.synod.internal.Failure;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.LearnerFault;
import java.io.IOException;
import java.util.function.Supplier;

/**
 * Takes one input through the checks into the log, and says how to go on if that fails. One thread uses it.
 *
 * @param input gives the input from its beginning at each call
 */
record ImportRun(Importer importer, ImportChecks checks, Supplier<ImportInput> input) {

    @FunctionalInterface
    private interface Work<T> {
        T run() throws IOException, InterruptedException;
    }

    /**
     * Decides what is to be written of the whole input, and writes nothing.
     *
     * @throws CommandFailure if a line is in doubt, or the input cannot be imported for another reason
     */
    ImportComparison rehearse() throws IOException, InterruptedException {
        ImportComparison comparison = withAdvice(() -> {
            ImportComparison last = checks.compare(input.get(), importer);
            // Lines that another run of this import has written meanwhile look like equal values of somebody else.
            while (!last.undecided().isEmpty() && importer.catchUp()) {
                last = checks.compare(input.get(), importer);
            }
            return last;
        });
        if (!comparison.undecided().isEmpty()) {
            throw new CommandFailure(ExitStatus.REFUSED, comparison.undecided().question());
        }
        checks.requireRoom();
        return comparison;
    }

    /** Imports the input, and returns the summary. */
    String complete() throws IOException, InterruptedException {
        ImportComparison comparison = rehearse();
        return checks.summary(comparison, withAdvice(() -> write(comparison)));
    }

    /** Returns the instance of the first append. Lines that a file has gained since the rehearsal are not written. */
    private long write(ImportComparison comparison) throws IOException, InterruptedException {
        ImportInput lines = input.get();
        ImportProgress end = comparison.judged();
        ImportProgress reached = ImportProgress.NONE;
        while (reached.values() < end.values()) {
            Step step = nextOf(lines);
            if (step.after().values() >= end.values() && !step.after().equals(end)) {
                throw changed();
            }
            importer.add(comparison.remainderOf(step));
            reached = step.after();
        }
        importer.finish(end.values());
        return importer.firstInstance();
    }

    private static Step nextOf(ImportInput lines) throws IOException {
        try {
            Step step = lines.next();
            if (step == null) {
                throw changed();
            }
            return step;
        } catch (ImportInput.BadLineException _) {
            throw changed();
        }
    }

    private static CommandFailure changed() {
        return new CommandFailure(ExitStatus.FAILED, "the file has changed since its lines were checked");
    }

    private <T> T withAdvice(Work<T> work) throws IOException, InterruptedException {
        try {
            return work.run();
        } catch (CommandFailure e) {
            throw withAdvice(e.status(), e);
        } catch (Failure e) {
            throw withAdvice(statusOf(e), e);
        }
    }

    private CommandFailure withAdvice(ExitStatus status, RuntimeException cause) {
        return new CommandFailure(status, cause.getMessage() + "\n" + importer.advice(checks.isSeparate()), cause);
    }

    private static ExitStatus statusOf(Failure failure) {
        if (failure instanceof Failure.Denied) {
            return ExitStatus.REFUSED;
        }
        boolean isUnreachable = failure.getCause() instanceof LearnerException why
                ? why.kind() == LearnerFault.Kind.UNAVAILABLE : failure.getCause() instanceof IOException;
        return isUnreachable ? ExitStatus.UNREACHABLE : ExitStatus.FAILED;
    }
}
