package io.synod.simulation.learner;

import io.synod.protocol.LogId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Memberships;
import io.synod.simulation.world.Host;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** Makes a learner's calls to the other learners. A peer's address is its id, as text. */
final class Peers {

    /**
     * What a peer has answered, or why that cannot be used.
     *
     * @param log the peer's log
     * @param isAhead whether the answer is refused because the peer knows a newer membership
     */
    record Reply<T>(Answer<T> answer, LogId log, boolean isAhead) {}

    private record Headed<T>(T body, LogId log, Memberships memberships) {}

    private static final long SILENT_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final LearnerHttp http;
    private final Host host;

    Peers(LearnerHttp http, Host host) {
        this.http = http;
        this.host = host;
    }

    /** The other learners of the newest and the previous membership. */
    List<String> all() {
        return others(host.node().memberships().learners());
    }

    /** The other learners of the newest membership. */
    List<String> members() {
        return others(host.node().memberships().newest().learners());
    }

    private List<String> others(List<Member> learners) {
        return learners.stream().filter(other -> other.id() != host.id()).map(other -> Integer.toString(other.id()))
                .toList();
    }

    <T> void call(String peer, Function<PeerAnswers, T> request, Consumer<Reply<T>> then) {
        http.call(host, Integer.parseInt(peer), SILENT_NANOS_MAX,
                service -> new Headed<>(request.apply(service.peerAnswers()), service.log().logId(),
                        service.host().node().memberships()),
                answer -> then.accept(switch (answer) {
                    case Answer.Ok<Headed<T>>(var headed) -> judge(headed);
                    case Answer.Failed<Headed<T>>(var reason, var detail) ->
                            new Reply<T>(new Answer.Failed<>(reason, detail), LogId.UNKNOWN, false);
                }));
    }

    /** A learner takes nothing from a peer whose level it does not speak or whose members it does not know yet. */
    private <T> Reply<T> judge(Headed<T> headed) {
        Memberships theirs = headed.memberships;
        boolean speaks = host.node().settings().levels().speaks(theirs.newest().level());
        if (speaks && theirs.number() <= host.node().memberships().number()) {
            return new Reply<>(new Answer.Ok<>(headed.body), headed.log, false);
        }
        return new Reply<>(new Answer.Failed<>(Refusal.Reason.UNAVAILABLE,
                "it knows membership " + theirs.number() + " of level " + theirs.newest().level()), headed.log, speaks);
    }
}
