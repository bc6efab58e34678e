package io.synod.testing;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Ports;
import io.synod.cluster.key.HttpToken;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.SealKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.DockerImageName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A real cluster for tests. It runs in containers and has a network of its own. Use it to test applications that submit
 * or read values, and to see how they behave when parts of the cluster fail. Nodes have the same names as in
 * docker-compose.yml, such as {@code acceptor-0}. Each node can be killed, restarted, cut off or replaced.
 *
 * <p>HTTP ports are mapped to this host. UDP ports are not mapped, so the library connects by {@link #url}, and
 * other programs submit through a client-service. Datagrams are encrypted and authenticated with a key that only this
 * cluster has, and HTTP calls need the cluster's {@link #token}. The containers run the images that the project's
 * Dockerfile builds.
 *
 * {@snippet :
 * try (SynodCluster cluster = SynodCluster.builder().proposers(2).learners(2).start()) {
 *     cluster.submit("a value");
 *     cluster.kill("acceptor-1");
 *     cluster.submit("another");
 *     cluster.awaitDelivered("learner-1", 2);
 * }
 * }
 *
 * <p>Several threads may use a cluster, but only one thread at a time may act on any one node.
 */
public final class SynodCluster implements AutoCloseable {

    /** The first value in the log. {@link Builder#start} submits this value to check that the cluster takes values. */
    public static final String FIRST_VALUE = "the cluster takes values";

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Duration START_MAX = Duration.ofMinutes(2);
    private static final Duration HTTP_MAX = Duration.ofSeconds(15);
    private static final long LOOK_NANOS = 50_000_000;
    private static final int TOKEN_BITS = 256;
    /** The mode of the token file. Everyone may read it, because the container's user is not its owner. */
    private static final int READABLE = 0444;
    private static final int OK = 200;
    private static final int CREATED = 201;

    /** Collects the settings of a cluster. The default is three acceptors and one node of each other role. */
    public static final class Builder {
        private int acceptors = 3;
        private int proposers = 1;
        private int learners = 1;
        private int clients = 1;
        private String imagePrefix = "synod-";
        private String imageTag = "latest";
        private final Map<String, String> environment = new LinkedHashMap<>();

        private Builder() {}

        /** Sets how many acceptors the cluster has. */
        public Builder acceptors(int count) {
            acceptors = count;
            return this;
        }

        /** Sets how many proposers the cluster has. */
        public Builder proposers(int count) {
            proposers = count;
            return this;
        }

        /** Sets the number of learners. Learner 0 may ask the acceptors to trim (drop) old parts of the log. */
        public Builder learners(int count) {
            learners = count;
            return this;
        }

        /** Sets the number of client-services, which are the nodes that take values over HTTP. */
        public Builder clients(int count) {
            clients = count;
            return this;
        }

        /** Sets an environment variable in every container, such as {@code PAXOS_TIMING_LEADERTIMEOUT}. */
        public Builder environment(String name, String value) {
            environment.put(name, value);
            return this;
        }

        /**
         * Selects the images. The name of each image is the prefix, the node's role, a colon and the tag.
         *
         * @param prefix the part of the name before the role, such as {@code registry.example/synod-}
         * @param tag the tag of the images
         */
        public Builder images(String prefix, String tag) {
            imagePrefix = prefix;
            imageTag = tag;
            return this;
        }

        /** Starts all containers, and waits until the cluster takes values. */
        public SynodCluster start() {
            String token = "test_" + new BigInteger(TOKEN_BITS, new SecureRandom()).setBit(TOKEN_BITS)
                    .toString(Character.MAX_RADIX);
            SynodCluster cluster = new SynodCluster(
                    new ContainerPlan(acceptors, proposers, learners, clients,
                            KeyRing.of(SealKey.draw(1, new SecureRandom())),
                            HexFormat.of().formatHex(HttpToken.hashOf(token)), environment),
                    token, imagePrefix, imageTag);
            try {
                cluster.startAll();
            } catch (RuntimeException e) {
                cluster.close();
                throw e;
            }
            return cluster;
        }
    }

    /**
     * Where a value was decided.
     *
     * @param instance the instance at which the value was decided
     * @param node the client-service that took the value
     */
    public record Place(long instance, String node) {}

    private final ContainerPlan plan;
    private final String token;
    private final Network network = Network.newNetwork();
    private final Map<String, GenericContainer<?>> containers = new LinkedHashMap<>();
    /** The cached HTTP address of each node. A node's address is removed when the node does not answer. */
    private final Map<String, URI> addresses = new ConcurrentHashMap<>();
    private final HttpClient http = HttpClient.newBuilder().connectTimeout(HTTP_MAX).build();

    private SynodCluster(ContainerPlan plan, String token, String imagePrefix, String imageTag) {
        this.plan = plan;
        this.token = token;
        for (String node : plan.nodes()) {
            containers.put(node, container(node, imagePrefix + ContainerPlan.role(node) + ":" + imageTag));
        }
    }

    /** Returns a builder for a cluster, with the default settings. */
    public static Builder builder() {
        return new Builder();
    }

    @SuppressWarnings("resource") // the cluster closes its containers
    private GenericContainer<?> container(String node, String image) {
        int port = ContainerPlan.httpPort(node);
        return new GenericContainer<>(DockerImageName.parse(image))
                .withNetwork(network)
                .withNetworkAliases(node)
                .withEnv(plan.environmentOf(node))
                .withCopyToContainer(Transferable.of(token, READABLE), ContainerPlan.TOKEN_FILE)
                .withExposedPorts(port)
                .waitingFor(Wait.forHttp("/actuator/health/liveness").forPort(port).withStartupTimeout(START_MAX));
    }

    private void startAll() {
        Startables.deepStart(containers.values()).join();
        submit(FIRST_VALUE);
    }

    /**
     * Returns the token for HTTP calls. The token has the role of an operator. Send the token in the header
     * {@code Authorization: Bearer TOKEN}.
     */
    public String token() {
        return token;
    }

    /**
     * Returns the connection string for {@code Synod.connect} and {@code synod.url}, with the {@link #token} and the
     * learners. A learner's address changes when that learner is restarted, so ask again afterwards.
     *
     * @throws IllegalStateException if a learner has no address, because it is stopped or cut off
     */
    public String url() {
        return nodes("learner").stream().map(learner -> mapped(learner).getAuthority())
                .collect(Collectors.joining(",", "synod://" + token + "@", ""));
    }

    /** Returns the names of all nodes. */
    public List<String> nodes() {
        return List.copyOf(containers.keySet());
    }

    /** Returns the names of the nodes of a role, such as {@code learner}. */
    public List<String> nodes(String role) {
        return containers.keySet().stream().filter(node -> ContainerPlan.role(node).equals(role)).toList();
    }

    /**
     * Returns the cluster's network, which a test's own containers can join. Inside that network, a node's name is its
     * host name.
     */
    public Network network() {
        return network;
    }

    /** Returns a node's HTTP address inside the cluster's network, as {@code name:port}. */
    public static String addressInside(String node) {
        return node + ":" + ContainerPlan.httpPort(node);
    }

    /** Returns the HTTP address at which this host reaches a node. The address changes when the node is restarted. */
    public URI http(String node) {
        return addresses.computeIfAbsent(node, this::mapped);
    }

    private URI mapped(String node) {
        Ports.Binding[] bindings = docker().inspectContainerCmd(container(node).getContainerId()).exec()
                .getNetworkSettings().getPorts().getBindings().get(ExposedPort.tcp(ContainerPlan.httpPort(node)));
        if (bindings == null || bindings.length == 0) {
            throw new IllegalStateException(node + " cannot be reached: it is stopped or cut off");
        }
        return URI.create("http://" + container(node).getHost() + ":" + bindings[0].getHostPortSpec());
    }

    // --- values ---------------------------------------------------------------------------------------------------

    /** Submits a value through the first client-service. */
    public Place submit(String value) {
        return submit("client-0", value);
    }

    /**
     * Submits a value and waits until it is decided and delivered.
     *
     * @throws IllegalStateException if the client-service answers that the value was refused, or that its outcome is
     *     unknown
     */
    public Place submit(String client, String value) {
        HttpResponse<String> response = post(client, "/api/values", "text/plain", value);
        if (response.statusCode() != CREATED) {
            throw new IllegalStateException(client + " answers " + response.statusCode() + " " + response.body());
        }
        return new Place(JSON.readTree(response.body()).path("instance").asLong(), client);
    }

    /** Returns all values that a learner has delivered and kept, in order, each as {@code instance:index value}. */
    public List<String> delivered(String learner) {
        List<String> lines = new ArrayList<>();
        String from = "earliest";
        while (true) {
            JsonNode page =
                    JSON.readTree(get(learner, "/api/values?linearizable=false&limit=10000&from=" + from).body());
            if (page.path("values").isEmpty()) {
                return lines;
            }
            for (JsonNode value : page.path("values")) {
                lines.add(value.path("instance").asLong() + ":" + value.path("index").asInt() + " "
                        + value.path("value").asString());
            }
            from = page.path("next").asString();
        }
    }

    /** Waits until a learner has delivered an instance. */
    public void awaitDelivered(String learner, long instance) {
        await(learner + " delivers instance " + instance,
                () -> state(learner, "learner").path("delivered").asLong(-1) >= instance);
    }

    /**
     * Returns the state that a node shows for one of its roles at {@code /actuator/paxos}. If the node does not answer,
     * the result is Jackson's {@code MissingNode}.
     */
    public JsonNode state(String node, String role) {
        try {
            HttpResponse<String> response = get(node, "/actuator/paxos");
            return response.statusCode() == OK
                    ? JSON.readTree(response.body()).path("roles").path(role)
                    : JSON.missingNode();
        } catch (UncheckedIOException | IllegalStateException e) {
            return JSON.missingNode();
        }
    }

    /** Sends a {@code GET} to the HTTP port of a node, and returns the answer whatever its status is. */
    public HttpResponse<String> get(String node, String path) {
        return call(node, path, HttpRequest.newBuilder().GET());
    }

    /** Sends a {@code POST} to the HTTP port of a node, and returns the answer whatever its status is. */
    public HttpResponse<String> post(String node, String path, String contentType, String body) {
        return call(node, path, HttpRequest.newBuilder().header("Content-Type", contentType)
                .POST(BodyPublishers.ofString(body)));
    }

    private HttpResponse<String> call(String node, String path, HttpRequest.Builder request) {
        try {
            return http.send(request.uri(http(node).resolve(path)).header("Authorization", "Bearer " + token)
                    .timeout(HTTP_MAX).build(), BodyHandlers.ofString());
        } catch (IOException e) {
            addresses.remove(node);
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    // --- faults ---------------------------------------------------------------------------------------------------

    /** Kills a node's process, as {@code kill -9} does. */
    public void kill(String node) {
        docker().killContainerCmd(container(node).getContainerId()).exec();
    }

    /** Starts a killed or stopped node with its existing volume, and waits until its liveness check passes. */
    public void start(String node) {
        docker().startContainerCmd(container(node).getContainerId()).exec();
        awaitAlive(node);
    }

    /**
     * Shuts a node down cleanly, starts it again with its existing volume, and waits until its liveness check passes.
     */
    public void restart(String node) {
        docker().restartContainerCmd(container(node).getContainerId()).exec();
        awaitAlive(node);
    }

    /**
     * Replaces a node's container with a new one that has an empty volume, and waits until the node's liveness check
     * passes.
     */
    public void replace(String node) {
        GenericContainer<?> container = container(node);
        container.stop();
        addresses.remove(node);
        container.start();
    }

    /** Disconnects a node from the network, which cuts it off from the other nodes and from the test. */
    public void cut(String node) {
        docker().disconnectFromNetworkCmd().withNetworkId(network.getId())
                .withContainerId(container(node).getContainerId()).exec();
    }

    /** Reconnects a node that was cut off, and waits until the node answers. */
    public void heal(String node) {
        docker().connectToNetworkCmd().withNetworkId(network.getId()).withContainerId(container(node).getContainerId())
                .withContainerNetwork(new ContainerNetwork().withAliases(node)).exec();
        awaitAlive(node);
    }

    private void awaitAlive(String node) {
        try {
            await(node + " lives", () -> get(node, "/actuator/health/liveness").statusCode() == OK);
        } catch (IllegalStateException e) {
            throw new IllegalStateException(e.getMessage() + "; its log:\n" + container(node).getLogs(), e);
        }
    }

    // --- the rest -------------------------------------------------------------------------------------------------

    /** Waits for a condition. If an HTTP call throws during the check, the condition counts as false. */
    private static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + START_MAX.toNanos();
        while (!holds(condition)) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("not within " + START_MAX + ": " + what);
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    private static boolean holds(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (UncheckedIOException | IllegalStateException e) {
            return false;
        }
    }

    private GenericContainer<?> container(String node) {
        return Objects.requireNonNull(containers.get(node), () -> "no such node: " + node);
    }

    private DockerClient docker() {
        return containers.values().iterator().next().getDockerClient();
    }

    /** Returns the console output of a node's process. */
    public String log(String node) {
        return container(node).getLogs();
    }

    /** Removes all containers, their volumes and the network. */
    @Override
    public void close() {
        containers.values().parallelStream().forEach(GenericContainer::stop);
        network.close();
    }
}
