package io.synod.simulation.learner;

import io.synod.cluster.http.ServiceCalls;
import io.synod.learner.Learner;
import io.synod.learner.output.Delivered;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.protocol.membership.Member;
import io.synod.runtime.Node;
import io.synod.simulation.process.Life;
import io.synod.simulation.process.SimulatedScheduler;
import io.synod.simulation.process.SimulatedThread;
import io.synod.simulation.random.SeededRandom;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Carries a learner's calls to the other learners, and remembers which of those failed to answer. Some answers break
 * off, have wrong batches, are garbled, or are a proxy's error.
 */
final class Peers implements ServiceCalls.Connector {

    private record Begun(int peer, long nanos) {}

    private static final String HOST = "learner-";
    private static final String CATCH_UP_THREAD = "paxos-catch-up";
    private static final String DOWNLOAD_THREAD = "paxos-download";
    /** The protocol lets a learner go on without a peer that is silent for this long. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final int INSTANCES_AN_ANSWER_MAX = 2_000;

    private final class Connection extends HttpURLConnection {

        private @Nullable PeerAnswer answer;

        Connection(URL url) {
            super(url);
        }

        @Override
        public void connect() throws IOException {
            if (answer == null) {
                answer = call(Integer.parseInt(url.getHost().substring(HOST.length())), url.getFile(),
                        TimeUnit.MILLISECONDS.toNanos(getReadTimeout()));
            }
        }

        @Override
        public int getResponseCode() throws IOException {
            connect();
            return Objects.requireNonNull(answer).status();
        }

        @Override
        public @Nullable String getHeaderField(String name) {
            return Objects.requireNonNull(answer).header(name);
        }

        @Override
        public InputStream getInputStream() {
            byte[] body = Objects.requireNonNull(answer).bytes();
            if (body.length == 0 || !random.chance(around.options().learnerFaults().wrongShare() / 3)) {
                return new ByteArrayInputStream(body);
            }
            if (!url.getPath().equals(PeerAnswer.ORIGINS_PATH)) {
                failed.add(Integer.parseInt(url.getHost().substring(HOST.length())));
            }
            return new ByteArrayInputStream(body, 0, random.between(0, body.length - 1));
        }

        @Override
        public void disconnect() {}

        @Override
        public boolean usingProxy() {
            return false;
        }
    }

    private final Surroundings around;
    private final Life life;
    private final SimulatedScheduler scheduler;
    private final SeededRandom random;
    private final Node node;
    private final Learner learner;
    /** The calls that are under way. */
    private final List<Begun> open = new ArrayList<>();
    private final Set<Integer> failed = new TreeSet<>();

    Peers(Surroundings around, OpenedStore opened, Node node, Learner learner) {
        this.around = around;
        this.life = opened.life();
        this.scheduler = opened.scheduler();
        this.random = opened.random().fork("peers");
        this.node = node;
        this.learner = learner;
    }

    static URI addressOf(int learner) {
        return URI.create("http://" + HOST + learner);
    }

    /** The other learners of the newest and the previous membership. */
    PeerAddresses addresses() {
        List<URI> members = others(node.memberships().newest().learners());
        return new PeerAddresses(members,
                others(node.memberships().learners()).stream().filter(peer -> !members.contains(peer)).toList());
    }

    private List<URI> others(List<Member> learners) {
        return learners.stream().filter(other -> other.id() != learner.id()).map(other -> addressOf(other.id()))
                .toList();
    }

    @Override
    public HttpURLConnection to(URL url) {
        return new Connection(url);
    }

    private PeerAnswer call(int peer, String target, long timeoutNanos) throws IOException {
        SimulatedThread caller = Objects.requireNonNull(scheduler.running());
        boolean catchesUp = caller.name().equals(CATCH_UP_THREAD);
        // Each other call has a thread of its own, and the learner's wait has begun when it started that thread.
        Begun begun = new Begun(peer, catchesUp ? scheduler.nanoTime() : caller.startedNanos());
        // A call for the origins of streams excuses nothing that the learner owes.
        boolean counts = !target.startsWith(PeerAnswer.ORIGINS_PATH);
        if (counts) {
            open.add(begun);
        }
        Answer<PeerAnswer> carried = carry(peer, target, timeoutNanos);
        if (counts && open.remove(begun)
                && (isLate(begun) || carried instanceof Answer.Failed<PeerAnswer>(Refusal.Reason reason, _)
                        && (reason == Refusal.Reason.DOWN || reason == Refusal.Reason.SILENT))) {
            failed.add(peer);
        }
        return switch (carried) {
            case Answer.Ok<PeerAnswer>(PeerAnswer answer) ->
                    disturbed(peer, caller.name().equals(DOWNLOAD_THREAD) ? spoiled(answer) : answer);
            case Answer.Failed<PeerAnswer>(Refusal.Reason reason, String detail) ->
                    throw reason == Refusal.Reason.SILENT ? new SocketTimeoutException(detail)
                            : new ConnectException(detail);
        };
    }

    private Answer<PeerAnswer> carry(int peer, String target, long timeoutNanos) throws IOException {
        if (!life.isOn()) {
            throw new ConnectException("this process is ending");
        }
        CompletableFuture<Answer<PeerAnswer>> carried = new CompletableFuture<>();
        around.http().<PeerAnswer>call(life.host(), peer, timeoutNanos, service -> serve(service, target),
                carried::complete);
        try {
            return scheduler.await(carried, Long.MAX_VALUE);
        } catch (InterruptedException | ExecutionException | TimeoutException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("this process is ending");
        }
    }

    /** Runs at the peer. A simulated log never has the bytes at which the product ends an answer, so this ends it. */
    private PeerAnswer serve(HostedLearner peer, String target) {
        PeerAnswer answer = new PeerAnswer(target);
        if (answer.listsCheckpoints()) {
            around.vouchingCheck().listed(learner.id(), peer);
        }
        answer.serve(peer.part());
        List<Delivered> instances = answer.instances();
        int instancesMax = random.between(1, INSTANCES_AN_ANSWER_MAX);
        if (instances.size() > instancesMax) {
            instances = instances.subList(instances.size() - instancesMax, instances.size());
            answer.replaceInstances(instances);
        }
        if (!instances.isEmpty()) {
            around.erasureCheck().served(peer.host(), peer.log(), instances.getFirst().instance(),
                    instances.stream().map(Delivered::batch).toList());
        }
        return answer;
    }

    /** Sometimes replaces the first batch of which acceptors have shown the learner what was decided. */
    private PeerAnswer spoiled(PeerAnswer answer) {
        List<Delivered> instances = new ArrayList<>(answer.instances());
        around.faults().erasures.replayed +=
                instances.stream().filter(one -> RewrittenBatch.headLength(one.batch()) > 0).count();
        if (random.chance(around.options().learnerFaults().wrongShare())) {
            for (int at = 0; at < instances.size(); at++) {
                Delivered right = instances.get(at);
                if (learner.knowsDecision(right.instance())) {
                    around.faults().wrongBatches++;
                    instances.set(at, new Delivered(right.instance(),
                            right.batch().isEmpty() ? Bytes.ofUtf8("wrong") : Bytes.EMPTY, List.of()));
                    answer.replaceInstances(instances);
                    break;
                }
            }
        }
        return answer;
    }

    private PeerAnswer disturbed(int peer, PeerAnswer answer) {
        double share = around.options().learnerFaults().history().failedCallShare();
        if (share > 0 && around.events().nowNanos() < around.options().faultyNanos() && random.chance(share)) {
            around.faults().countHistory("failed calls");
            failed.add(peer);
            answer.disturb(random);
        }
        return answer;
    }

    private boolean isLate(Begun call) {
        return scheduler.nanoTime() - call.nanos >= SILENCE_NANOS;
    }

    /** Whether a peer was down or silent in a call, or has broken an answer off, since {@link #forgetFailures}. */
    boolean hasFailed(int peer) {
        return failed.contains(peer) || open.stream().anyMatch(call -> call.peer == peer && isLate(call));
    }

    void forgetFailures() {
        failed.clear();
    }
}
