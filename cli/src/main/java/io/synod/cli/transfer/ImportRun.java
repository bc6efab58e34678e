package io.synod.cli.transfer;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.transfer.ImportInput.Step;
import io.synod.internal.Failure;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.LearnerFault;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Takes one input through the checks into the log, and says how to go on if that fails. One thread uses it. */
record ImportRun(Importer importer, ImportChecks checks) {

    /**
     * Imports the first step and the rest of the input, and returns the summary.
     *
     * @param whole the same input from its beginning; null for a pipe, which can be read only once
     */
    String complete(Step first, ImportInput rest, @Nullable ImportInput whole)
            throws IOException, InterruptedException {
        try {
            if (whole != null) {
                checks.rehearse(whole);
            }
            addAll(first, rest);
        } catch (CommandFailure e) {
            throw withAdvice(e.status(), e);
        } catch (Failure e) {
            throw withAdvice(statusOf(e), e);
        }
        return checks.summary(importer.firstInstance());
    }

    private void addAll(Step first, ImportInput rest) throws IOException, InterruptedException {
        try {
            for (Step step = first; step != null; step = rest.next()) {
                importer.add(checks.admit(step));
            }
        } catch (ImportInput.BadLineException e) {
            importer.flush();
            throw new CommandFailure(ExitStatus.REFUSED, String.valueOf(e.getMessage()), e);
        }
        importer.finish(rest.values());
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
