package io.synod.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.synod.acceptor.view.AcceptorView;
import io.synod.cluster.http.HttpStreamCalls;
import io.synod.learner.output.ValueRun;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.peer.BufferedExchange;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.StreamChecks;
import io.synod.protocol.Bytes;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.runtime.loop.EventLoop;
import io.synod.submission.outcome.ValueOutcome;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A cluster of {@link ServerNode}s in this JVM, at free ports of the loopback, with one client. */
public final class InProcessCluster implements AutoCloseable {

    /** How many values are under way at most. */
    private static final int OUTSTANDING = 256;
    private static final Duration WAIT_MAX = Duration.ofSeconds(12);
    /**
     * A node's port is unbound before the node starts and while it is stopped. So each JVM of the tests has ports of
     * its own, below those that the system gives to a socket that asks for any.
     */
    private static final int PORTS = 300;
    private static final int FIRST_PORT = 26_000 + PORTS * Integer.getInteger("synod.fork", 0);
    private static final AtomicInteger PORTS_TRIED = new AtomicInteger(ThreadLocalRandom.current().nextInt(PORTS));

    private final Path directory;
    private final Map<String, String> shared;
    private final Map<String, ServerNode> running = new ConcurrentHashMap<>();
    /** Each learner serves its peers, and the client's lookups of keys, at its usual HTTP port. */
    private final Map<String, HttpServer> peerPorts = new HashMap<>();
    private final Map<String, Integer> refusals = new ConcurrentHashMap<>();
    private int submitted;

    /**
     * Starts all nodes.
     *
     * @param counts how many nodes there are of each type
     * @param pairs further properties of all nodes, as {@link LoneNode#properties} takes them
     */
    public InProcessCluster(Path directory, Map<NodeType, Integer> counts, String... pairs) throws IOException {
        this.directory = directory;
        this.shared = LoneNode.properties(pairs);
        List<String> addresses = freeAddresses(counts.values().stream().mapToInt(count -> count).sum());
        List<String> names = new ArrayList<>();
        for (Map.Entry<NodeType, Integer> count : new TreeMap<>(counts).entrySet()) {
            shared.put("paxos.cluster." + count.getKey() + "s",
                    String.join(",", addresses.subList(names.size(), names.size() + count.getValue())));
            for (int id = 0; id < count.getValue(); id++) {
                names.add(count.getKey() + "-" + id);
                if (count.getKey().hosts(RoleType.LEARNER)) {
                    servePeersOf(names.getLast(), addresses.get(names.size() - 1));
                }
            }
        }
        names.forEach(this::start);
        start("client-0");
    }

    /** Returns different addresses on the loopback whose UDP and HTTP ports were free just now. */
    public static List<String> freeAddresses(int count) {
        List<String> addresses = new ArrayList<>();
        while (addresses.size() < count) {
            int port = FIRST_PORT + PORTS_TRIED.getAndIncrement() % PORTS;
            try (DatagramSocket _ = new DatagramSocket(port, InetAddress.getLoopbackAddress());
                    ServerSocket _ =
                            new ServerSocket(port + NodeType.HTTP_ABOVE_UDP, 1, InetAddress.getLoopbackAddress())) {
                addresses.add("127.0.0.1:" + port);
            } catch (BindException _) {
                // Another program has this port.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return addresses;
    }

    private void servePeersOf(String name, String udpAddress) throws IOException {
        int port = PeerAddress.parse(udpAddress).port() + NodeType.HTTP_ABOVE_UDP;
        HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        http.createContext("/peer", exchange -> {
            try (exchange) {
                Integer status = refusals.get(exchange.getRequestURI().getPath());
                if (status == null) {
                    answer(running.get(name), exchange);
                } else {
                    exchange.sendResponseHeaders(status, -1);
                }
            }
        });
        http.start();
        peerPorts.put(name, http);
    }

    private static void answer(@Nullable ServerNode node, HttpExchange exchange) throws IOException {
        try {
            String path = exchange.getRequestURI().getPath();
            if (node != null) {
                byte[] body = path.equals(HttpStreamCalls.KEYS_PATH)
                        ? new StreamChecks(node.learner()).findKeys(exchange.getRequestBody())
                        : BufferedExchange.ask(node.learner(), exchange);
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, body.length);
                exchange.getResponseBody().write(body);
            }
        } catch (ProblemException e) {
            exchange.sendResponseHeaders(e.status(), -1);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Starts a node, such as {@code replica-1}, on what it had stored.
     *
     * @param pairs properties for this start alone
     */
    public void start(String name, String... pairs) {
        Map<String, String> properties = new HashMap<>(shared);
        properties.putAll(LoneNode.properties(pairs));
        properties.putAll(LoneNode.properties("role=" + name.split("-")[0], "id=" + name.split("-")[1],
                "acceptor.data-directory=" + directory.resolve(name + "/acceptor"),
                "learner.data-directory=" + directory.resolve(name + "/learner"),
                "learner.peers=" + peerPorts.entrySet().stream().filter(peer -> !peer.getKey().equals(name))
                        .map(peer -> "http://127.0.0.1:" + peer.getValue().getAddress().getPort())
                        .collect(Collectors.joining(","))));
        if (name.startsWith("client")) {
            LoneNode.properties("transport.port=0", "client.deadline=" + WAIT_MAX).forEach(properties::putIfAbsent);
        }
        running.put(name, ServerNode.start(properties));
    }

    /** Has all learners answer a call of their peers with a status, until {@link #serve}. */
    public void refuse(String path, int status) {
        refusals.put(path, status);
    }

    /** Has all learners serve a call again. */
    public void serve(String path) {
        refusals.remove(path);
    }

    /** Stops all nodes in good order, and fails if one of them had failed by itself. */
    public void stopAll() {
        Map<String, ServerNode> stopped = Map.copyOf(running);
        stopped.keySet().forEach(this::stop);
        assertThat(stopped).allSatisfy((name, node) -> assertThat(node.loop().failure()).as(name).isNull());
    }

    /** Brings back an acceptor that has started without its store, and waits until it votes. */
    public void rejoin(String name) {
        until(() -> node(name).acceptor().rejoins().standing().status() == Status.OUT);
        var _ = node(name).acceptor().rejoins().rejoin();
        until(() -> node(name).acceptor().rejoins().standing().status() == Status.VOTING);
    }

    /** Stops a node in good order. */
    public void stop(String name) {
        node(name).close();
        running.remove(name);
    }

    /**
     * Stops a node so that it sends nothing more, as one that is killed. Its stores are closed in good order all the
     * same.
     */
    public void crash(String name) {
        EventLoop loop = node(name).loop();
        assertThat(loop.execute((_, _) -> {
            throw new IllegalStateException("the test ends this node");
        })).isTrue();
        until(() -> loop.state() == EventLoop.State.FAILED);
        stop(name);
    }

    /** Puts aside all that a stopped node had stored. */
    public void wipe(String name) throws IOException {
        Files.move(directory.resolve(name), Files.createTempDirectory(directory, "wiped").resolve(name));
    }

    public ServerNode node(String name) {
        return Objects.requireNonNull(running.get(name), name + " does not run");
    }

    /** Returns the newest view of a node's acceptor. */
    public AcceptorView acceptor(String name) {
        return Objects.requireNonNull(node(name).views().current(node(name).acceptor().probe(), AcceptorView.class));
    }

    /** Submits the next numbers, counted from 1, as values, and waits until all are decided. */
    public void submit(int count) {
        Deque<CompletableFuture<ValueOutcome>> underWay = new ArrayDeque<>();
        for (int left = count; left > 0 || !underWay.isEmpty();) {
            if (left > 0 && underWay.size() < OUTSTANDING) {
                byte[] value = String.valueOf(++submitted).getBytes(StandardCharsets.UTF_8);
                CompletableFuture<ValueOutcome> outcome = new CompletableFuture<>();
                node("client-0").client().submissions().submit(List.of(Bytes.wrap(value)), null,
                        (_, _, known) -> outcome.complete(known));
                underWay.add(outcome);
                left--;
            } else {
                assertThat(underWay.remove().join()).isInstanceOf(ValueOutcome.Decided.class);
            }
        }
    }

    /** Returns all values that a learner keeps, once it has delivered all that was decided before this call. */
    public List<String> read(String name) throws InterruptedException {
        LearnerPart learner = node(name).learner();
        long last = learner.calls().readIndexes().await(WAIT_MAX.toMillis()).instance();
        List<String> values = new ArrayList<>();
        for (long instance = learner.log().first(); instance <= last; instance++) {
            for (ValueRun run : Objects.requireNonNull(learner.log().get(instance)).runs()) {
                run.values().forEach(value -> values.add(new String(value.toByteArray(), StandardCharsets.UTF_8)));
            }
        }
        return values;
    }

    /** Has a learner store a snapshot after all values so far, so that no start replays them. */
    public void snapshot(String name) throws InterruptedException {
        LearnerPart learner = node(name).learner();
        long last = learner.calls().readIndexes().await(WAIT_MAX.toMillis()).instance();
        assertThat(node(name).loop().execute(learner.role()::takeSnapshot)).isTrue();
        until(() -> learner.store().snapshots().stream().anyMatch(instance -> instance >= last));
    }

    /** Has a learner store all values so far, and begin a new segment for later ones. A backup does that. */
    public void endSegment(String name) throws InterruptedException {
        LearnerPart learner = node(name).learner();
        var _ = learner.calls().readIndexes().await(WAIT_MAX.toMillis());
        var _ = learner.backups().take("end", true);
        learner.backups().release("end");
    }

    /** Returns all that {@link #submit} has submitted, in its order. */
    public List<String> submitted() {
        return IntStream.rangeClosed(1, submitted).mapToObj(String::valueOf).toList();
    }

    /** Waits up to a minute for a condition. */
    public static void until(Callable<Boolean> condition) {
        await().atMost(WAIT_MAX).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10)).until(condition);
    }

    /** Stops all nodes, and fails if one of them had failed by itself. */
    @Override
    public void close() {
        running.values().forEach(ServerNode::close);
        peerPorts.values().forEach(http -> http.stop(0));
        assertThat(running).allSatisfy((name, node) -> assertThat(node.loop().failure()).as(name).isNull());
    }
}
