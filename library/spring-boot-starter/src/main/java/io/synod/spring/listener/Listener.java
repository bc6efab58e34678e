package io.synod.spring.listener;

import io.synod.ConsumerClaim;
import io.synod.LogConsumer;
import io.synod.spring.container.Activity;
import io.synod.spring.container.ListenerContainer;
import io.synod.spring.container.PositionStore;
import io.synod.spring.listener.ListenerStatus.State;
import org.jspecify.annotations.Nullable;

/** The parts of one consumer's listener. */
record Listener(String name, ListenerContainer container, LogConsumer<byte[]> consumer, ProgressWaits waits,
        PositionStore store, boolean isTransactional, boolean isAutoStartup, @Nullable TestTakeover takeover) {

    void start() {
        if (takeover != null && !container.isRunning()) {
            takeover.run();
        }
        container.start();
    }

    ListenerStatus status() {
        Activity activity = container.activity();
        Activity.Failure last = activity.lastFailure();
        ListenerStatus.LastError error = last == null ? null
                : new ListenerStatus.LastError(last.error(), last.position(), last.streams(), last.time());
        if (!container.isRunning()) {
            return new ListenerStatus(State.STOPPED, isTransactional, null, 0, 0, null, error);
        }
        ConsumerClaim<?> claim = activity.heldClaim();
        String hung = activity.hung();
        String problem = hung != null ? hung : activity.stuck();
        problem = problem == null && claim == null ? store.standbyProblem() : problem;
        State working = claim == null ? State.STANDBY : State.OWNER;
        State state = hung != null ? State.HUNG : problem != null ? State.STUCK : working;
        return claim == null ? new ListenerStatus(state, isTransactional, null, 0, 0, problem, error)
                : new ListenerStatus(state, isTransactional, claim.owner(), claim.epoch(), claim.parkedCount(), problem,
                        error);
    }
}
