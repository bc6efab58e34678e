package io.synod.node.acceptor;

import io.synod.acceptor.Acceptor;
import io.synod.acceptor.view.AcceptorView;
import io.synod.acceptor.view.RejoinView;
import io.synod.node.part.Deployment;
import io.synod.node.status.Condition;
import io.synod.node.status.RoleProbe;
import io.synod.protocol.RoleType;
import io.synod.protocol.message.AcceptorBeacon.Status;
import org.jspecify.annotations.Nullable;

/** Shows the acceptor, and whether it votes. */
record AcceptorProbe(Acceptor acceptor, Deployment deployment) implements RoleProbe<AcceptorView> {

    @Override
    public RoleType role() {
        return RoleType.ACCEPTOR;
    }

    @Override
    public AcceptorView view(long nowNanos) {
        return acceptor.view(nowNanos);
    }

    @Override
    public Condition quorum(AcceptorView view) {
        return new Condition(view.status() == Status.VOTING && view.removed() == null, words(view));
    }

    @Override
    public @Nullable String absence(AcceptorView view) {
        return switch (view.status()) {
            case FORMING -> null;
            case VOTING -> view.rejoin().stage() == RejoinView.Stage.ADMITTED ? words(view) : view.removed();
            case REJOINING, OUT -> words(view);
        };
    }

    /** An acceptor also forms while it is not added yet, and while nobody has told it that it has lost its store. */
    @Override
    public @Nullable String pending(AcceptorView view) {
        return view.status() == Status.FORMING ? words(view) : null;
    }

    @Override
    public @Nullable String removal(AcceptorView view) {
        return view.removed();
    }

    /** Returns the reason for the acceptor's status and, for a new member, the condition that it waits for. */
    static String reason(AcceptorView view) {
        return view.rejoin().stage() != RejoinView.Stage.ADMITTED ? view.reason()
                : view.reason() + ", and waits until learners hold all up to instance " + view.rejoin().last()
                        + ", which was decided without it";
    }

    private String words(AcceptorView view) {
        return AcceptorStatusLogger.words(view.id(), deployment, view.status(), reason(view), view.rejoin().remedy());
    }
}
