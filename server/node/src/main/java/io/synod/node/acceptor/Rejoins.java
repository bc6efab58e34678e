package io.synod.node.acceptor;

import io.synod.acceptor.Acceptor;
import io.synod.acceptor.view.AcceptorView;
import io.synod.acceptor.view.RejoinRemedy;
import io.synod.acceptor.view.RejoinView;
import io.synod.node.part.NodeCore;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.response.ProblemType;
import io.synod.response.RejoinStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets an operator bring back an acceptor that has lost its state (rule S10). Any thread but the loop's may call. */
public record Rejoins(NodeCore core, Acceptor acceptor) {

    private record Answer(@Nullable String obstacle, RejoinStatus standing, RejoinRemedy remedy) {}

    /**
     * Returns the status of the acceptor and of its rejoin.
     *
     * @throws ProblemException if the loop does not answer
     */
    public RejoinStatus standing() {
        return ask(false).standing();
    }

    /**
     * Tells the acceptor to rejoin by a change of members, and returns at once. Nothing changes if the acceptor is
     * already rejoining.
     *
     * @throws ProblemException if the acceptor is not out or cannot rejoin, or if the loop does not answer
     */
    public RejoinStatus rejoin() {
        Answer answer = ask(true);
        RejoinStatus standing = answer.standing();
        if (answer.obstacle() != null) {
            throw ProblemException.conflict(ProblemType.CANNOT_REJOIN,
                    "acceptor " + standing.acceptor() + " cannot rejoin: " + answer.obstacle())
                    .with("acceptorStatus", standing.status()).with("remedy", answer.remedy());
        }
        return standing;
    }

    private Answer ask(boolean rejoin) {
        return core.call((nowNanos, effects) -> {
            String obstacle = rejoin ? acceptor.rejoin(nowNanos, effects) : null;
            AcceptorView view = acceptor.view(nowNanos);
            return new Answer(obstacle, standing(view), view.rejoin().remedy());
        });
    }

    private static RejoinStatus standing(AcceptorView view) {
        RejoinView rejoin = view.rejoin();
        AcceptorBeacon.Status status =
                rejoin.stage() == RejoinView.Stage.ADMITTED ? AcceptorBeacon.Status.REJOINING : view.status();
        return new RejoinStatus(view.id(), status, AcceptorProbe.reason(view), view.storageId().toString(), List.of(),
                rejoin.missing(), rejoin.last());
    }
}
