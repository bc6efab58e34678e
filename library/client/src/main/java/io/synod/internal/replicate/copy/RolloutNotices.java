package io.synod.internal.replicate.copy;

import io.synod.internal.replicate.notice.Notice;
import io.synod.internal.replicate.notice.Notice.ActivationAnswer;
import io.synod.internal.replicate.object.ObjectMachine;
import io.synod.internal.replicate.object.Schema;
import io.synod.role.Deterministic;
import org.jspecify.annotations.Nullable;

/** Answers what other copies and operators say about versions. Replayed notices are not given to this class. */
@Deterministic
final class RolloutNotices {

    private final CopyParts parts;
    private final ObjectMachine<?> machine;

    /** A copy has offered to activate its version for this operator; null before the first offer. */
    private @Nullable Long servedOperator;

    private String loggedObjector = "";

    RolloutNotices(CopyParts parts, ObjectMachine<?> machine) {
        this.parts = parts;
        this.machine = machine;
    }

    void onProposal(long proposer, Schema schema) {
        if (proposer != parts.caller() && !machine.canRun(schema)) {
            parts.submit(new Notice.Objection(proposer, parts.process()));
        }
    }

    void onObjection(Notice.Objection objection, long instance) {
        if (objection.proposer() != parts.caller()) {
            return;
        }
        String objector = objection.process();
        if (!objector.equals(loggedObjector)) {
            loggedObjector = objector;
            parts.emit(new CopyEffect.Log(CopyEffect.Severity.INFO, "This process's version of '" + parts.name()
                    + "' is not activated while " + objector + " runs an older version"));
        }
        parts.rollout().onObjection(instance, objector, parts.nowNanos());
    }

    void onRequest(long operator) {
        boolean isAhead = machine.isAhead();
        parts.submit(
                new ActivationAnswer(operator, isAhead ? ActivationAnswer.Kind.OFFER : ActivationAnswer.Kind.ACTIVE,
                        machine.copy().schema().number(), parts.process()));
    }

    /** The first offer in the log counts, so that only one copy keeps its calls waiting for the trial. */
    void onAnswer(ActivationAnswer answer, boolean isOwn) {
        if (answer.kind() == ActivationAnswer.Kind.OFFER && !Long.valueOf(answer.operator()).equals(servedOperator)) {
            servedOperator = answer.operator();
            if (isOwn) {
                parts.rollout().requestFor(answer.operator());
            }
        }
    }
}
