package io.synod.internal.read;

import io.synod.role.Deterministic;

/**
 * The rule on which it depends that a consumer has a result for each value. It is a separate method, so that a test can
 * override it and break the rule on purpose.
 */
@Deterministic
class ConsumerRules {

    /**
     * Returns whether the application gets the present value again after a condition of a move has failed. Otherwise
     * the next move would pass a value that has no result.
     */
    boolean handlesAgain(ConsumerMachine.Step.Move<?> failed) {
        return failed.withResult();
    }
}
