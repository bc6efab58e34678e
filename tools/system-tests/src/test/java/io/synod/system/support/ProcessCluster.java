package io.synod.system.support;

import io.synod.cli.cluster.ClusterProcesses;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.ServiceName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A cluster of real processes, started by {@code synod up} at ports of its own. Processes are named as in the
 * launcher's files, such as {@code acceptor-0}.
 */
public final class ProcessCluster implements AutoCloseable {

    private static final Duration HTTP_MAX = Duration.ofSeconds(10);
    private static final Map<String, Integer> UDP_PORTS = Map.of("replica", 7_500, "proposer", 7_600, "acceptor", 7_700,
            "learner", 7_800, "client", 7_900);
    private static final int HTTP_ABOVE_UDP = 1_000;
    /** Below the ports that systems give to sockets that ask for any. */
    private static final int OFFSET_MIN = 3_000;
    private static final int OFFSET_MAX = 22_000;

    /**
     * Two offsets may share ports if their distance is nearer than this to a multiple of the distance between two
     * roles.
     */
    private static final int OFFSETS_APART = 10;
    private static final int ROLES_APART = 100;
    private static final int PORTS_SPAN = 1_500;
    /** More offsets than are given out while one test runs beside others. */
    private static final int OFFSETS_REMEMBERED = 24;
    private static final Deque<Integer> RECENT_OFFSETS = new ArrayDeque<>();
    /** A new cluster takes all processors while it starts, so tests that run side by side start theirs in turn. */
    private static final Object STARTING = new Object();

    private final Synod synod;
    private final ClusterProcesses processes;
    private final int portOffset;
    private final HttpClient http = HttpClient.newBuilder().connectTimeout(HTTP_MAX).build();
    private volatile String token = "";

    private ProcessCluster(Synod synod, int portOffset) {
        this.synod = synod;
        this.processes = new ClusterProcesses(DataDirectory.of(synod.data()));
        this.portOffset = portOffset;
    }

    /**
     * Starts a cluster and waits until it takes values.
     *
     * @param directory where its files go
     * @param options of {@code synod up}
     */
    public static ProcessCluster up(Path directory, String... options) {
        return up(new Synod(directory), options);
    }

    /** As above, with a launcher that has a directory and an environment already. */
    public static ProcessCluster up(Synod synod, String... options) {
        return start(synod, List.of("up"), options);
    }

    private static ProcessCluster start(Synod synod, List<String> command, String... options) {
        synchronized (STARTING) {
            int offset = freeOffset();
            List<String> arguments = new ArrayList<>(command);
            arguments.addAll(List.of("--port-offset", String.valueOf(offset)));
            arguments.addAll(Arrays.asList(options));
            synod.run(arguments.toArray(String[]::new)).requireOk();
            return new ProcessCluster(synod, offset);
        }
    }

    /** Starts a cluster from the files that one has left, at the ports that it had. */
    public static ProcessCluster resume(Synod synod, int portOffset) {
        synod.run("up").requireOk();
        return new ProcessCluster(synod, portOffset);
    }

    /** Returns a cluster that another process has started. */
    public static ProcessCluster running(Synod synod, int portOffset) {
        return new ProcessCluster(synod, portOffset);
    }

    /** Starts a cluster whose log continues from a backup. */
    public static ProcessCluster restored(Path directory, Path backup, String... options) {
        return start(new Synod(directory), List.of("restore", backup.toString()), options);
    }

    /**
     * Returns an offset at which the ports that a small cluster needs are free. It avoids the ports of recent offsets
     * too, which are free while another test has killed a process.
     */
    public static int freeOffset() {
        synchronized (RECENT_OFFSETS) {
            while (true) {
                int offset = ThreadLocalRandom.current().nextInt(OFFSET_MIN, OFFSET_MAX);
                if (RECENT_OFFSETS.stream().noneMatch(recent -> mayMeet(recent, offset))
                        && UDP_PORTS.values().stream().allMatch(port -> isFree(port + offset))) {
                    RECENT_OFFSETS.addLast(offset);
                    if (RECENT_OFFSETS.size() > OFFSETS_REMEMBERED) {
                        RECENT_OFFSETS.removeFirst();
                    }
                    return offset;
                }
            }
        }
    }

    private static boolean mayMeet(int offset, int other) {
        int distance = Math.abs(offset - other);
        return distance < PORTS_SPAN && (distance + OFFSETS_APART) % ROLES_APART < 2 * OFFSETS_APART;
    }

    private static boolean isFree(int firstPort) {
        return IntStream.range(firstPort, firstPort + 5).allMatch(ProcessCluster::isPortFree);
    }

    private static boolean isPortFree(int port) {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (DatagramSocket _ = new DatagramSocket(new InetSocketAddress(loopback, port));
                ServerSocket _ = new ServerSocket(port + HTTP_ABOVE_UDP, 1, loopback)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    public Synod synod() {
        return synod;
    }

    public int udpPort(String service) {
        int dash = service.indexOf('-');
        return Objects.requireNonNull(UDP_PORTS.get(service.substring(0, dash)))
                + Integer.parseInt(service.substring(dash + 1)) + portOffset;
    }

    public List<Integer> udpPorts(String... services) {
        return Arrays.stream(services).map(this::udpPort).toList();
    }

    public int httpPort(String service) {
        return udpPort(service) + HTTP_ABOVE_UDP;
    }

    /** Returns the names of all processes that were started and not stopped. */
    public List<String> services() {
        return processes.data().started().stream().map(ServiceName::toString).sorted().toList();
    }

    public long pid(String service) {
        return processes.pid(living(service));
    }

    /** A test that acts on a process that has ended would check less than it says. */
    private ServiceName living(String service) {
        ServiceName name = ServiceName.parse(service);
        if (processes.pid(name) < 0) {
            throw new AssertionError(service + " does not run");
        }
        return name;
    }

    /** Starts the processes that an earlier test of a shared cluster has killed, if there are any. */
    public void startMissing() {
        if (!processes.data().living().equals(processes.data().started())) {
            synod.run("up").requireOk();
        }
    }

    /** Kills processes, as {@code kill -9} does, and waits until they are gone. */
    public void kill(String... services) {
        processes.kill(Arrays.stream(services).map(this::living).toList());
    }

    /**
     * Deletes what a process that is gone has stored.
     *
     * @param stored a directory among the stores: the process, or such as {@code acceptor-0/store}
     */
    public void wipe(String stored) {
        try (Stream<Path> files = Files.walk(synod.data().resolve("store").resolve(stored))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a process a signal, such as {@code STOP}. */
    public void signal(String service, String signal) {
        processes.signal(living(service), signal);
    }

    /** Has all later HTTP calls of this object show a token. */
    public void useToken(String token) {
        this.token = token;
    }

    public Http.Answer get(String service, String path) {
        return Http.call(http, request(service, path).GET().build());
    }

    public Http.Answer post(String service, String path, String json) {
        return Http.call(http, request(service, path).header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json)).build());
    }

    /** Submits a value under an idempotency key. */
    public Http.Answer submit(String service, String key, String value) {
        return Http.call(http, request(service, "/api/values").header("Idempotency-Key", key)
                .POST(BodyPublishers.ofString(value)).build());
    }

    /** Submits the JSON of an append under an idempotency key. */
    public Http.Answer append(String service, String key, String json) {
        return Http.call(http, request(service, "/api/appends").header("Idempotency-Key", key)
                .header("Content-Type", "application/json").POST(BodyPublishers.ofString(json)).build());
    }

    public Http.Answer put(String service, String path, String text) {
        return Http.call(http, request(service, path).header("Content-Type", "application/octet-stream")
                .PUT(BodyPublishers.ofString(text)).build());
    }

    private HttpRequest.Builder request(String service, String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort(service) + path)).timeout(HTTP_MAX);
        return token.isEmpty() ? request : request.header("Authorization", "Bearer " + token);
    }

    /** Returns what a process says of itself. */
    public JsonNode paxos(String service) {
        Http.Answer answer = get(service, "/actuator/paxos");
        if (answer.status() != 200) {
            throw new AssertionError(service + " answers " + answer.status() + " " + answer.text());
        }
        return answer.json();
    }

    /** Returns the view of a role in a process, which in a replica are several. */
    public JsonNode role(String service, String role) {
        return paxos(service).path("roles").path(role);
    }

    /** Returns the process, of some, whose proposer leads; waits until one does. */
    public String leader(List<String> candidates) {
        String[] leader = new String[1];
        Await.until("one of " + candidates + " leads", Duration.ofSeconds(20), () -> {
            for (String candidate : candidates) {
                if (role(candidate, "proposer").path("state").asString("").equals("LEADER")) {
                    leader[0] = candidate;
                    return true;
                }
            }
            return false;
        });
        return leader[0];
    }

    /** Waits until a process's acceptor has a status, such as {@code VOTING}. */
    public void awaitAcceptor(String service, String status) {
        Await.until("the acceptor of " + service + " is " + status, Duration.ofSeconds(30),
                () -> role(service, "acceptor").path("status").asString("").equals(status), () -> paxos(service));
    }

    /** Returns how far a learner has delivered. */
    public long delivered(String service) {
        return role(service, "learner").path("delivered").asLong(-1);
    }

    /** Returns how many values the log has delivered as far as a learner is; -1 when it does not answer. */
    public long valuesDelivered(String service) {
        return role(service, "learner").path("values").asLong(-1);
    }

    /** Returns all values that a learner has delivered, each as {@code instance:index value}. */
    public List<String> deliveredLog(String service) {
        return deliveredLog(service, 1);
    }

    /** As {@link #deliveredLog(String)}, from an instance on. */
    public List<String> deliveredLog(String service, long first) {
        List<String> lines = new ArrayList<>();
        String from = String.valueOf(first);
        while (true) {
            JsonNode page =
                    get(service, "/api/values?linearizable=false&limit=10000&from=" + from).requireStatus(200).json();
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

    public String log(String service) {
        try {
            return Files.readString(processes.data().logFile(ServiceName.parse(service)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until a process's log has all the texts. A line is written a moment after the event that it tells of. */
    public void awaitLogged(String service, String... texts) {
        Await.until(service + " logs " + List.of(texts), Duration.ofSeconds(30),
                () -> List.of(texts).stream().allMatch(log(service)::contains), () -> log(service));
    }

    /** Returns the lines of all logs that tell of an exception, each with its process. */
    public List<String> exceptionsLogged() {
        List<String> lines = new ArrayList<>();
        for (String service : services()) {
            log(service).lines().filter(line -> line.contains("Exception") || line.matches("\\s+at \\S+\\(.*"))
                    .forEach(line -> lines.add(service + ": " + line));
        }
        return lines;
    }

    /** Stops all processes. */
    @Override
    public void close() {
        synod.run("stop").requireOk();
    }
}
