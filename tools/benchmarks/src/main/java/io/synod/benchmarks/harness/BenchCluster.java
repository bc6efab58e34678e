package io.synod.benchmarks.harness;

import io.synod.cli.cluster.ClusterProcesses;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.ServiceName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A local cluster of a {@link Testbed}. The script {@code synod} of a checkout starts, loads and stops it, as a user
 * would.
 */
public final class BenchCluster {

    private static final int STOP_SECONDS_MAX = 60;

    private final Testbed testbed;
    private final Path checkout;
    private final Path data;
    private final int portOffset;
    private final List<String> upOptions;
    private final Map<String, String> environment;
    private String startLine = "";

    BenchCluster(Testbed testbed, Path checkout, Path data, int portOffset, List<String> upOptions,
            Map<String, String> environment) {
        this.testbed = testbed;
        this.checkout = checkout;
        this.data = data;
        this.portOffset = portOffset;
        this.upOptions = upOptions;
        this.environment = new HashMap<>(environment);
        this.environment.putAll(
                Map.of("SYNOD_BUILD", "skip", "SYNOD_DATA", data.toString(), "SYNOD_URL", "", "SYNOD_CLUSTER", ""));
    }

    void up() throws IOException, InterruptedException {
        List<Object> arguments = new ArrayList<>(List.of("--port-offset", portOffset));
        arguments.addAll(upOptions);
        Child up = start("up", arguments.toArray());
        startLine = (up.await(Span.NONE) + up.errors()).lines().filter(line -> line.contains("takes values"))
                .findFirst().orElse("").strip();
    }

    /** Returns the line in which {@code synod up} said how long the start took. */
    public String startLine() {
        return startLine;
    }

    /** Stops all processes; does nothing if the cluster was never made. */
    public void stop() throws IOException {
        if (Files.exists(file())) {
            try (Child stop = start("stop")) {
                if (!stop.endsWithin(STOP_SECONDS_MAX) || !stop.hasSucceeded()) {
                    throw new IOException("the cluster in " + data + " did not stop: " + stop.errors());
                }
            }
        }
    }

    /** Starts a command of {@code synod} on this cluster. */
    public Child start(String command, Object... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(checkout.resolve("synod").toString(), command));
        Stream.of(arguments).map(Object::toString).forEach(words::add);
        return testbed.start("synod " + command, words, environment);
    }

    /** Starts {@code synod bench}, whose standard output is what {@link Figure#read} takes. */
    public Child startBench(Point point, Timing timing) throws IOException {
        return start("bench", "-o", point.outstanding(), "-v", point.valueBytes(), "--warmup", timing.warmup(),
                "--duration", timing.duration(), "--format", "json");
    }

    /** Runs {@code synod bench}. */
    public Figure bench(Point point, Timing timing) throws IOException, InterruptedException {
        return Figure.read(startBench(point, timing).await(timing.total()));
    }

    /** Loads the cluster without measuring, so that its services compile their code; does nothing for no time. */
    public void warm(Point point, Span time) throws IOException, InterruptedException {
        if (time.millis() > 0) {
            bench(point, Timing.cold(time));
        }
    }

    /** Returns this cluster for commands that are to have one more variable in their environment. */
    public BenchCluster with(String variable, String value) {
        Map<String, String> more = new HashMap<>(environment);
        more.put(variable, value);
        return new BenchCluster(testbed, checkout, data, portOffset, upOptions, more);
    }

    public Path data() {
        return data;
    }

    /** Returns the file by which applications connect. */
    public Path file() {
        return data.resolve("cluster.properties");
    }

    /** Returns the connection string of applications. */
    public String url() throws IOException {
        return Files.readString(data.resolve("url")).strip();
    }

    /** Returns the process id of each running service, by names such as {@code acceptor-0}. */
    public SortedMap<String, Long> services() {
        SortedMap<String, Long> services = new TreeMap<>();
        ClusterProcesses processes = new ClusterProcesses(DataDirectory.of(data));
        processes.data().living().forEach(service -> services.put(service.toString(), processes.pid(service)));
        return services;
    }

    /** Returns the process id of a service such as {@code acceptor-0}. */
    public long pid(String service) throws IOException {
        Long pid = services().get(service);
        if (pid == null) {
            throw new IOException("this benchmark needs " + service + ", which the cluster does not have");
        }
        return pid;
    }

    /** Returns where a service such as {@code client-0} answers HTTP, as host:port. */
    public String http(String service) {
        ServiceName name = ServiceName.parse(service);
        return "127.0.0.1:" + (name.type().httpPort(name.id()) + portOffset);
    }

    /**
     * Returns a figure of a service's memory in MB, as Linux tells it.
     *
     * @param kind {@code Rss} for resident memory, or {@code Pss}, which divides shared pages among the processes
     */
    public long megabytes(String service, String kind) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid(service) + "/smaps_rollup")).stream()
                .filter(line -> line.startsWith(kind + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10).sum();
    }
}
