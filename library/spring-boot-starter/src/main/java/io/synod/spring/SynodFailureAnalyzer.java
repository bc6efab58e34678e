package io.synod.spring;

import io.synod.SynodException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Ends a start that fails for the cluster's settings with the one line that says why, in place of a stack trace. */
final class SynodFailureAnalyzer extends AbstractFailureAnalyzer<SynodException> {

    @Override
    protected FailureAnalysis analyze(Throwable failure, SynodException cause) {
        return new FailureAnalysis("Synod: " + cause.getMessage(), null, cause);
    }
}
