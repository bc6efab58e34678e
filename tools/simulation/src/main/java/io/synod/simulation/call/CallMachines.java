package io.synod.simulation.call;

import io.synod.protocol.LogId;
import io.synod.submission.ClientLane;
import io.synod.submission.StreamCalls;
import io.synod.submission.SubmissionMachine;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Makes the state machines between applications and their client. Tests of the checkers make broken ones. */
public interface CallMachines {

    default SubmissionMachine submissions(ClientLane lane, long deadlineNanos, Supplier<LogId> presentLog,
            Supplier<List<StreamCalls>> learners, RandomGenerator random) {
        return new SubmissionMachine(lane, deadlineNanos, presentLog, learners, random);
    }
}
