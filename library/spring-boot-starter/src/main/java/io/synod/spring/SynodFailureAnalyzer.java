package io.synod.spring;

import io.synod.SynodException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Prints a one-line reason instead of a stack trace when a {@link SynodException} stops the application from starting,
 * for example because the cluster's settings are wrong.
 */
final class SynodFailureAnalyzer extends AbstractFailureAnalyzer<SynodException> {

    @Override
    protected FailureAnalysis analyze(Throwable failure, SynodException cause) {
        return new FailureAnalysis("Synod: " + cause.getMessage(), null, cause);
    }
}
