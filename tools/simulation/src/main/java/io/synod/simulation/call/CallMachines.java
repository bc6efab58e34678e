package io.synod.simulation.call;

import io.synod.consumer.ConsumerCursor;
import io.synod.consumer.LogCursor;
import io.synod.internal.remote.RemoteProducer;
import io.synod.learner.relay.SessionReport;
import io.synod.protocol.LogId;
import io.synod.submission.Producer;
import io.synod.submission.StreamCalls;
import io.synod.submission.SubmissionMachine;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Makes the state machines between applications and their client. Tests of the checkers make broken ones. */
public interface CallMachines {

    default SubmissionMachine submissions(Producer producer, long deadlineNanos, Supplier<LogId> presentLog,
            Supplier<List<StreamCalls>> learners, RandomGenerator random) {
        return new SubmissionMachine(producer, deadlineNanos, presentLog, learners, random);
    }

    /** Hands a learner's report to the producer of an application that is connected by URL. */
    default void onReport(RemoteProducer producer, SessionReport report, long nowNanos) {
        producer.onReport(report, nowNanos);
    }

    default ConsumerCursor<Position> cursor(LogCursor<Position> genuine) {
        return genuine;
    }
}
