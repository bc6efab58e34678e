package io.synod.torture.workload;

import io.synod.model.ObjectCall;
import io.synod.torture.application.Application;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Outcome;
import io.synod.torture.application.Register;
import io.synod.torture.workload.user.Tally.Count;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import java.io.IOException;

/** Updates and queries one copy of the {@link Register}. The workload's job is done when a timer has fired too. */
final class RegisterWorkload implements Workload {

    private static final String OBJECT = "the register";

    private final User user;
    private final ApplicationHost host;
    private final Restarts restarts;
    private long number;
    private long timersFired;

    RegisterWorkload(User user, ApplicationHost host, Restarts restarts) {
        this.user = user;
        this.host = host;
        this.restarts = restarts;
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        Application application = host.application();
        // The query comes first, because after an update this copy would be current anyway.
        ObjectCall query = user.context.history.query(user.name, OBJECT);
        returned(query, application.query(), Count.QUERIES);
        String id = user.name + "#" + ++number;
        ObjectCall update = user.context.history.update(user.name, OBJECT, id);
        Register.State state;
        try {
            state = application.update(id);
        } catch (CallFailure e) {
            if (e.kind() == Outcome.Kind.REFUSED) {
                update.refused();
            }
            throw e;
        }
        returned(update, state, Count.UPDATES);
        if (restarts.takeTurn()) {
            application.closeRegister();
        }
        boolean hasFired = state.timersFired() != timersFired;
        timersFired = state.timersFired();
        return hasFired;
    }

    private void returned(ObjectCall call, Register.State state, Count kind) {
        call.returned(state.count(), state.id());
        user.tally.add(kind, 1);
        if (state.timersFired() > state.timersSet()) {
            user.context.referee.safety("a timer has fired twice: " + call + " finds " + state);
        }
    }

    @Override
    public long pauseMillis() {
        return 500;
    }
}
