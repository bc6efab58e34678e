package io.synod.service.learner.console;

import io.synod.cluster.http.ServiceCalls;
import io.synod.health.ClusterReport;
import io.synod.health.ServiceReport;
import io.synod.health.ServiceView;
import io.synod.health.Survey;
import io.synod.health.Verdict;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.udp.address.PeerAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The cluster as this learner sees it, with the verdict, so that a page need speak to no other service. The learner
 * asks only members and configured client-services, about once a second however many pages are open, and not at all
 * while none is. All pages share each look and its history, so they show the same verdict. Thread-safe.
 */
public final class ClusterView {

    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(900);
    /**
     * Counters are compared with the oldest look within this time. The look just before would not do: with several
     * pages open, each page misses some looks, and would miss the refusals in them.
     */
    private static final long HISTORY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final Duration ANSWER_MAX = Duration.ofMillis(800);
    private static final int ANSWER_BYTES_MAX = 256 << 10;
    private static final String TOKEN_FILE = "paxos.security.http-token-file";
    private static final JsonMapper JSON = JsonMapper.shared();

    /**
     * The learner that looks, which is not asked over HTTP.
     *
     * @param node its name
     * @param view gives its answer to {@code GET /actuator/paxos}
     * @param ready tells whether its readiness probe is up
     */
    public record Self(NodeId node, Supplier<JsonNode> view, BooleanSupplier ready) {}

    /**
     * One member or client-service.
     *
     * @param node its name, such as {@code acceptor-0}
     * @param kind the type of its node
     * @param id its id; -1 if this learner knows none
     * @param address where it answers over HTTP
     * @param self whether it is this very process
     * @param problem why there is no view of it; null if there is one
     * @param view its loop, its roles and what it keeps of the log, as {@code /actuator/paxos} has them
     * @param lag how many instances its learner lacks; null without a learner that follows the log
     * @param behind whether it is a learner that lacks too many
     */
    record Member(String node, String kind, int id, String address, boolean self, @Nullable String problem,
            @Nullable JsonNode view, @Nullable Long lag, boolean behind) {}

    /** What one survey, begun at {@code startNanos} and over at {@code endNanos}, has found. */
    record Look(long startNanos, long endNanos, ClusterReport report, List<Member> members, Verdict verdict,
            @Nullable Double decideMillis, @Nullable Double clientMillis) {}

    private record Target(String name, NodeType type, int id, PeerAddress http, boolean self) {}

    private final Self self;
    private final Supplier<Map<NodeId, PeerAddress>> addresses;
    private final Supplier<Quorums> quorums;
    private final Supplier<List<PeerAddress>> clientServices;
    private final Survey<JsonNode> survey;
    private final LongSupplier clock;
    private final ReentrantLock lock = new ReentrantLock();
    /** The recent looks, oldest first; guarded by the lock. */
    private final Deque<Look> history = new ArrayDeque<>();

    /**
     * @param addresses tells where the datagrams of each present member go
     * @param quorums tells the quorums of the present members
     * @param clientServices tells where client-services answer over HTTP
     * @param calls how the other services are called
     * @param clock gives nanoseconds, as {@link System#nanoTime} does
     */
    public ClusterView(Self self, Supplier<Map<NodeId, PeerAddress>> addresses, Supplier<Quorums> quorums,
            Supplier<List<PeerAddress>> clientServices, ServiceCalls calls, LongSupplier clock) {
        this.self = self;
        this.addresses = addresses;
        this.quorums = quorums;
        this.clientServices = clientServices;
        this.survey = new Survey<>(calls, TOKEN_FILE, ANSWER_MAX, ANSWER_BYTES_MAX, JSON::readTree,
                Thread.ofVirtual().factory());
        this.clock = clock;
    }

    /** Returns a look that began within the last second, or that was under way when the caller came. */
    Look look() throws InterruptedException {
        long calledNanos = clock.getAsLong();
        lock.lockInterruptibly();
        try {
            Look last = history.peekLast();
            if (last == null || (calledNanos - last.startNanos() >= FRESH_NANOS && calledNanos - last.endNanos() > 0)) {
                last = lookAnew();
                history.addLast(last);
            }
            return last;
        } finally {
            lock.unlock();
        }
    }

    private Look lookAnew() throws InterruptedException {
        long startNanos = clock.getAsLong();
        List<Target> targets = targets();
        Iterator<Survey.Answer<JsonNode>> others =
                survey.ask(targets.stream().filter(target -> !target.self()).map(Target::http).toList()).iterator();
        List<Survey.Answer<JsonNode>> answers = new ArrayList<>();
        List<ServiceReport> services = new ArrayList<>();
        for (Target target : targets) {
            answers.add(target.self() ? ownAnswer() : others.next());
            services.add(report(target, answers.getLast()));
        }
        ClusterReport now = new ClusterReport(services, quorums.get());
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < targets.size(); i++) {
            members.add(member(targets.get(i), services.get(i), answers.get(i).view(), now));
        }
        // The counters of a former leader say nothing about the present one.
        history.removeIf(look -> startNanos - look.endNanos() > HISTORY_NANOS
                || !Objects.equals(look.report().leaderName(), now.leaderName()));
        ClusterReport before = history.isEmpty() ? now : history.getFirst().report();
        return new Look(startNanos, clock.getAsLong(), now, members, Verdict.of(now, before),
                Latencies.decideMillis(now, before), Latencies.clientMillis(now, before));
    }

    private List<Target> targets() {
        List<Target> all = new ArrayList<>();
        addresses.get().forEach((node, udp) -> all.add(new Target(node.toString(), node.type(), node.id(),
                new PeerAddress(udp.host(), udp.port() + NodeType.HTTP_ABOVE_UDP), node.equals(self.node()))));
        clientServices.get()
                .forEach(http -> all.add(new Target("client at " + http, NodeType.CLIENT, -1, http, false)));
        return all;
    }

    private Survey.Answer<JsonNode> ownAnswer() {
        return new Survey.Answer<>(self.view().get(), null, 0, self.ready().getAsBoolean(), System.nanoTime());
    }

    private static ServiceReport report(Target target, Survey.Answer<JsonNode> answer) {
        JsonNode view = answer.view();
        String problem = !answer.wantsToken() ? answer.problem()
                : answer.problem() + " to this learner: " + TOKEN_FILE + " must hold a token that is a reader's there";
        return new ServiceReport(target.name(), target.type(), target.id(), ServiceReport.Presence.UNSEEN, problem,
                answer.ready(), view == null ? ServiceView.NONE : pointer -> view.at(pointer).asString(""),
                answer.isLate());
    }

    private static Member member(Target target, ServiceReport service, @Nullable JsonNode view, ClusterReport now) {
        long lag = now.lag(service);
        return new Member(target.name(), target.type().label(), target.id(), target.http().toString(), target.self(),
                service.absence(), view == null ? null : essence(view), lag < 0 ? null : lag, now.isBehind(service));
    }

    /** Returns what a page needs of a view. The transport and the peers stay out. */
    private static JsonNode essence(JsonNode view) {
        ObjectNode essence = JSON.createObjectNode().set("loop", view.path("loop")).set("roles", view.path("roles"));
        Stream.of("log", "history", "sharing").filter(view::has)
                .forEach(part -> essence.set(part, view.path(part)));
        return essence;
    }
}
