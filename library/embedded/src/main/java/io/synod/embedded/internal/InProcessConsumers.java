package io.synod.embedded.internal;

import io.synod.internal.read.learner.ConsumerAction;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.call.ConsumerCalls;
import io.synod.node.policy.ownership.OperatorCalls;
import io.synod.node.policy.ownership.OwnerCalls;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.ReadProblems;
import io.synod.node.reading.StreamChecks;
import io.synod.protocol.LogPosition;
import io.synod.response.ConsumerOwnership;

/** Makes the calls about a consumer at a learner in this process. A refusal is a {@link ProblemException}. */
final class InProcessConsumers {

    private InProcessConsumers() {}

    static ConsumerOwnership run(LearnerPart learner, String name, ConsumerAction action) throws InterruptedException {
        ConsumerOwnership answer = call(learner, name, action);
        if (action instanceof ConsumerAction.Report report && report.fault() != null) {
            learner.calls().failureMessages().report(answer, report.fault(), report.message());
        }
        return answer;
    }

    private static ConsumerOwnership call(LearnerPart learner, String name, ConsumerAction action)
            throws InterruptedException {
        ConsumerCalls calls = learner.calls().consumerCalls();
        return switch (action) {
            case ConsumerAction.Read() -> calls.read(name);
            case ConsumerAction.Claim claim -> calls.claim(name, claim.owner(), claim.leaseMillis());
            case ConsumerAction.Renew renew ->
                    calls.renew(name, renew.epoch(), renew.fault(), learner.calls().leaseSender()::tell);
            case ConsumerAction.Release release ->
                    calls.run(name, OwnerCalls.release(release.owner(), 0, release.fault()));
            case ConsumerAction.Park park -> calls.run(name, OwnerCalls.park(park.epoch(), park.fault()));
            case ConsumerAction.Unpark unpark -> calls.run(name, OwnerCalls.unpark(unpark.epoch(), unpark.value()));
            case ConsumerAction.Reset reset -> calls.run(name, OperatorCalls.reset(targetOf(learner, reset)));
            case ConsumerAction.Delete() -> calls.run(name, OperatorCalls.reset(LogPosition.NOWHERE));
        };
    }

    private static LogPosition targetOf(LearnerPart learner, ConsumerAction.Reset reset) throws InterruptedException {
        new StreamChecks(learner).awaitPresent();
        LogPosition end = LogPosition.atStartOf(learner.log().last() + 1);
        LogPosition to = reset.to();
        if (to.isNowhere()) {
            return learner.log().cluster().keptPosition(to);
        }
        ReadProblems.requireSameLog(learner.log(), reset.log().toString(), to);
        if (end.isBefore(to)) {
            throw ProblemException.badRequest(
                    "the position " + to + " lies beyond the end of the log, which is " + end);
        }
        return learner.log().cluster().keptPosition(to);
    }
}
