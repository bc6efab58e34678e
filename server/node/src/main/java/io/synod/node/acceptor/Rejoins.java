package io.synod.node.acceptor;

import io.synod.acceptor.Acceptor;
import io.synod.acceptor.AcceptorView;
import io.synod.acceptor.RejoinRemedy;
import io.synod.acceptor.RejoinView;
import io.synod.node.problem.ProblemException;
import io.synod.node.problem.ProblemType;
import io.synod.node.schema.JsonDoc;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.runtime.EventLoop;
import io.synod.runtime.LoopUnavailableException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Lets an operator bring back an acceptor that has lost its state (rule S10). Any thread but the loop's may call. */
public final class Rejoins {

    private static final long ANSWER_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    /**
     * The status of an acceptor and of its rejoin.
     *
     * @param acceptor the acceptor's id
     * @param status whether the acceptor votes; {@code REJOINING} until the change of members is complete
     */
    @JsonDoc(name = "Rejoin")
    public record Standing(
            int acceptor,
            AcceptorBeacon.Status status,
            @JsonDoc("What the acceptor waits for, or why it stays out") String reason,
            @JsonDoc("Names this incarnation of the acceptor's store") String storageId,
            @JsonDoc("Always empty") List<Integer> waitsFor,
            @JsonDoc("The first instance that the acceptor has not trimmed, while the change of members is"
                    + " incomplete; otherwise 0") long missing,
            @JsonDoc("The last instance that the previous members decided, while the change is incomplete;"
                    + " otherwise 0") long last) {}

    private record Answer(@Nullable String obstacle, Standing standing, RejoinRemedy remedy) {}

    private final EventLoop loop;
    private final Acceptor acceptor;

    Rejoins(EventLoop loop, Acceptor acceptor) {
        this.loop = loop;
        this.acceptor = acceptor;
    }

    /**
     * Returns the status of the acceptor and of its rejoin.
     *
     * @throws ProblemException if the loop does not answer
     */
    public Standing standing() {
        return ask(false).standing();
    }

    /**
     * Tells the acceptor to rejoin by a change of members, and returns at once. Nothing changes if the acceptor is
     * already rejoining.
     *
     * @throws ProblemException if the acceptor is not out or cannot rejoin, or if the loop does not answer
     */
    public Standing rejoin() {
        Answer answer = ask(true);
        Standing standing = answer.standing();
        if (answer.obstacle() != null) {
            throw ProblemException.conflict(ProblemType.CANNOT_REJOIN,
                    "acceptor " + standing.acceptor() + " cannot rejoin: " + answer.obstacle())
                    .with("acceptorStatus", standing.status()).with("remedy", answer.remedy());
        }
        return standing;
    }

    private Answer ask(boolean rejoin) {
        try {
            return loop.call((nowNanos, effects) -> {
                String obstacle = rejoin ? acceptor.rejoin(nowNanos, effects) : null;
                AcceptorView view = acceptor.view(nowNanos);
                return new Answer(obstacle, standing(view), view.rejoin().remedy());
            }, ANSWER_NANOS_MAX);
        } catch (LoopUnavailableException e) {
            throw ProblemException.unavailable(e);
        }
    }

    private static Standing standing(AcceptorView view) {
        RejoinView rejoin = view.rejoin();
        AcceptorBeacon.Status status =
                rejoin.stage() == RejoinView.Stage.ADMITTED ? AcceptorBeacon.Status.REJOINING : view.status();
        return new Standing(view.id(), status, AcceptorProbe.reason(view), view.storageId().toString(), List.of(),
                rejoin.missing(), rejoin.last());
    }
}
