package io.synod.simulation.learner;

import io.synod.learner.CheckpointExchange.Offer;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Memberships;
import io.synod.simulation.world.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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

    private record Begun(String peer, long nanos) {}

    /** The protocol lets a learner go on without a peer that is silent for this long. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long SILENT_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final LearnerHttp http;
    private final Host host;
    private final Consumer<LearnerService> onListing;
    /** The calls that are under way. */
    private final List<Begun> open = new ArrayList<>();
    private final Set<String> failed = new TreeSet<>();

    /** @param onListing is given a peer at the moment at which the peer lists its checkpoints for this learner */
    Peers(LearnerHttp http, Host host, Consumer<LearnerService> onListing) {
        this.http = http;
        this.host = host;
        this.onListing = onListing;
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

    void listCheckpoints(String peer, Consumer<Reply<List<Offer>>> then) {
        callService(peer, service -> {
            onListing.accept(service);
            return service.peerAnswers().checkpoints();
        }, then);
    }

    <T> void call(String peer, Function<PeerAnswers, T> request, Consumer<Reply<T>> then) {
        callService(peer, service -> request.apply(service.peerAnswers()), then);
    }

    private <T> void callService(String peer, Function<LearnerService, T> request, Consumer<Reply<T>> then) {
        Begun begun = new Begun(peer, host.localNanos());
        open.add(begun);
        http.call(host, Integer.parseInt(peer), SILENT_NANOS_MAX, service -> new Headed<>(
                request.apply(service), service.log().logId(), service.host().node().memberships()),
                answer -> {
                    Reply<T> reply = switch (answer) {
                        case Answer.Ok<Headed<T>>(var headed) -> judge(headed);
                        case Answer.Failed<Headed<T>>(var reason, var detail) ->
                                new Reply<T>(new Answer.Failed<>(reason, detail), LogId.UNKNOWN, false);
                    };
                    open.remove(begun);
                    if (isLate(begun) || answer instanceof Answer.Failed<Headed<T>> refused
                            && (refused.reason() == Refusal.Reason.DOWN || refused.reason() == Refusal.Reason.SILENT)) {
                        failed.add(peer);
                    }
                    then.accept(reply);
                });
    }

    private boolean isLate(Begun call) {
        return host.localNanos() - call.nanos >= PATIENCE_NANOS;
    }

    /** Whether a peer was down or silent in a call since {@link #forgetFailures}. */
    boolean hasFailed(int learner) {
        String peer = Integer.toString(learner);
        return failed.contains(peer) || open.stream().anyMatch(call -> call.peer.equals(peer) && isLate(call));
    }

    void forgetFailures() {
        failed.clear();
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
