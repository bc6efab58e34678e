package io.synod.node.client;

import io.synod.client.Client;
import io.synod.client.view.ClientView;
import io.synod.learner.view.LearnerView;
import io.synod.node.status.Condition;
import io.synod.node.status.RoleProbe;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;

/** Shows the client's role. */
record ClientProbe(Client client, Quorums quorums) implements RoleProbe<ClientView> {

    @Override
    public RoleType role() {
        return RoleType.CLIENT;
    }

    @Override
    public ClientView view(long nowNanos) {
        return client.view(nowNanos);
    }

    /** A client needs a session and a phase-2 quorum of acceptors that answer, unless the client is away. */
    @Override
    public Condition quorum(ClientView view) {
        if (view.away()) {
            return Condition.ok("nothing to do: the client left, and the next value brings it back");
        }
        long speaking =
                view.learner().acceptors().stream().filter(LearnerView.AcceptorView::speaks).count();
        String acceptors = speaking + " of " + quorums.acceptors() + " acceptors answer";
        if (speaking < quorums.phase2()) {
            return Condition.notOk(acceptors + ", " + quorums.phase2() + " are needed");
        }
        long open = view.lanes().stream().filter(producer -> producer.session() != null).count();
        return open == view.lanes().size()
                ? Condition.ok(acceptors + ", a session is open")
                : Condition.notOk(acceptors + ", no session is open yet");
    }
}
