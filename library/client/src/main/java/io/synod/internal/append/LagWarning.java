package io.synod.internal.append;

import io.synod.learner.output.LearnerStopped;
import io.synod.role.Output;
import io.synod.runtime.OutputSink;
import java.util.function.Consumer;

/**
 * Warns when a client has fallen behind the acceptors' trim point and has not caught up from a learner. Its outstanding
 * values then have unknown outcomes long before their deadline, and nothing else would name the cause.
 */
record LagWarning(Consumer<String> warnings) implements OutputSink {

    private static final System.Logger logger = System.getLogger(LagWarning.class.getName());

    /** Creates a sink that writes its warnings to the system's logger. */
    LagWarning() {
        this(text -> logger.log(System.Logger.Level.WARNING, text));
    }

    @Override
    public void accept(Output output) {
        if (output instanceof LearnerStopped stopped && stopped.reason() == LearnerStopped.Reason.BELOW_TRIM) {
            warnings.accept("This process has fallen behind the log: " + stopped.detail() + ". It continues at the end"
                    + " of the log, and the outcomes of any outstanding values are unknown. If this happens often, give"
                    + " the process more processor time, or make trims rarer at all learners"
                    + " (paxos.learner.trim-every, paxos.learner.trim-every-bytes)");
        }
    }
}
