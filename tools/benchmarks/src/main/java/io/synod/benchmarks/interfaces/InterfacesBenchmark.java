package io.synod.benchmarks.interfaces;

import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.Child;
import io.synod.benchmarks.harness.ClusterBenchmark;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Testbed;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.property.Ranges;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tools/benchmarks/run interfaces}. */
@Command(name = "interfaces", description = {
        "Does each job through each interface, on a small and on a large input, and shows the processor time of the"
                + " servers and of the application, and the elapsed time.",
        "Needs Linux, Node with the built client for TypeScript, and a Python with httpx and websockets, as python3 or"
                + " in SYNOD_PYTHON."
})
public final class InterfacesBenchmark extends ClusterBenchmark {

    /** Each import takes three of the few consumers for which the lagging ones leave room. */
    private static final int OWN_TURNS_MAX = 5;
    private static final int SMALL_CALLS = 300;
    private static final int SMALL_CONSUMERS = 50;
    /** Each call of the command line starts a JVM. */
    private static final int SMALL_COMMANDS = 2;
    private static final int CONSUMER_LISTS = 3;
    private static final int EMBEDDED_PORT = 7_400;
    /** The learners store and index the last values in this time, which belongs to the job. */
    private static final Duration SETTLING = Duration.ofMillis(100);
    private static final Duration IDLING = Duration.ofSeconds(3);

    @Option(names = "--jobs", split = ",", paramLabel = "JOB",
            description = "Some of ${COMPLETION-CANDIDATES}. Default: all.")
    private List<Job> jobs = List.of(Job.values());

    @Option(names = "--through", split = ",", paramLabel = "INTERFACE",
            description = "Some of ${COMPLETION-CANDIDATES}. Default: all.")
    private List<Interface> interfaces = List.of(Interface.values());

    @Option(names = "--turns", paramLabel = "N",
            description = "Turns after the one that warms up. Default: ${DEFAULT-VALUE}.")
    private int turns = 3;

    private final Map<Interface, Child> programs = new EnumMap<>(Interface.class);
    private final Map<Interface, Integer> orders = new EnumMap<>(Interface.class);
    private Collection<Long> servers = List.of();
    /** How many cores the servers keep busy without any job. */
    private double idleCores;

    @Override
    protected void check() {
        Ranges.within("--turns", turns, 1, OWN_TURNS_MAX);
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        BenchCluster cluster = up(testbed, Jvm.CHECKOUT, 0, List.of("--replicas", "3"), Jvm.asInProduction());
        servers = cluster.services().values();
        for (Interface through : Interface.values()) {
            // The program for Java writes what the others read.
            if (through == Interface.JAVA || interfaces.contains(through)) {
                Child program = start(through, testbed, cluster);
                program.awaitText("takes orders");
                programs.put(through, program);
            }
        }
        turn(0, new Costs(interfaces));
        long before = ProcessorTime.nanosOf(servers);
        Thread.sleep(IDLING);
        idleCores = (double) (ProcessorTime.nanosOf(servers) - before) / IDLING.toNanos();
        Costs costs = new Costs(interfaces);
        try {
            for (int turn = 1; turn <= turns; turn++) {
                turn(turn, costs);
            }
        } finally {
            System.out.print(costs.tables());
        }
    }

    private Child start(Interface through, Testbed testbed, BenchCluster cluster) throws IOException {
        Jvm jvm = Jvm.PLAIN.asComparedClient().with("--enable-native-access=ALL-UNNAMED");
        String members = IntStream.range(0, 3).mapToObj(id -> "127.0.0.1:" + (EMBEDDED_PORT + portOffset() + id))
                .collect(Collectors.joining(","));
        Map<String, String> environment = Map.of("EVENT", Job.EVENT, "SYNOD_URL", cluster.url(), "SYNOD_BUILD", "skip",
                "SYNOD_CLUSTER", "", "PYTHONPATH", inCheckout("clients/python/src"));
        return switch (through) {
            case JAVA -> testbed.start(jvm, LibraryJobs.class.getName(), List.of(cluster.url()));
            case EMBEDDED -> testbed.start(jvm.with("-Xmx2g"), LibraryJobs.class.getName(),
                    List.of(members, testbed.directory().resolve("embedded")));
            case HTTP -> testbed.start(jvm, HttpJobs.class.getName(), List.of("http://" + cluster.http("replica-0")));
            case TYPESCRIPT -> testbed.start("the jobs in TypeScript",
                    List.of("node", inCheckout("clients/typescript/bench/jobs.mjs")), environment);
            case PYTHON -> testbed.start("the jobs in Python", List.of(System.getenv().getOrDefault("SYNOD_PYTHON",
                    "python3"), inCheckout("clients/python/benchmarks/jobs.py")), environment);
            case CLI -> testbed.start("the jobs of the command line",
                    List.of(inCheckout("tools/benchmarks/command-jobs")), environment);
        };
    }

    private static String inCheckout(String path) {
        return Jvm.CHECKOUT.resolve(path).toAbsolutePath().toString();
    }

    private void turn(int turn, Costs costs) throws IOException, InterruptedException {
        for (Job job : jobs) {
            for (boolean isLarge : job.small == 0 ? List.of(true) : List.of(false, true)) {
                String row = job.title + (isLarge ? String.format(Locale.ROOT, ", each of %,d", job.large)
                        : ", a call with " + job.small);
                for (Interface through : turn % 2 == 0 ? interfaces : interfaces.reversed()) {
                    if (through.has(job)) {
                        Costs.Cost cost = measure(job, isLarge, through);
                        System.err.printf(Locale.ROOT,
                                "%-38s %-10s servers %,9.1f us, application %,11.1f us, elapsed %,11.1f us%n", row,
                                through, cost.servers(), cost.client(), cost.elapsed());
                        costs.add(row, through, cost);
                    }
                }
            }
        }
    }

    private static int callsOf(Job job, boolean isLarge, Interface through) {
        if (isLarge) {
            return job == Job.CONSUMERS ? CONSUMER_LISTS : 1;
        }
        return through == Interface.CLI ? SMALL_COMMANDS : job == Job.CONSUME ? SMALL_CONSUMERS : SMALL_CALLS;
    }

    private Costs.Cost measure(Job job, boolean isLarge, Interface through) throws IOException, InterruptedException {
        Child program = Objects.requireNonNull(programs.get(through));
        int order = orders.merge(through, 1, Integer::sum);
        int calls = callsOf(job, isLarge, through);
        long items = isLarge ? job.large : job.small;
        String prefix = job.writes() ? through + "-" + order + "-" : isLarge ? Job.LONG : Job.SHORT;
        long begunNanos = System.nanoTime();
        long serverNanos = ProcessorTime.nanosOf(servers);
        long clientNanos = ProcessorTime.nanosOf(List.of(program.pid()));
        program.tell(job + " " + prefix + " " + calls + " " + items);
        program.awaitText(" done " + order + ";");
        Thread.sleep(SETTLING);
        serverNanos = ProcessorTime.nanosOf(servers) - serverNanos;
        clientNanos = ProcessorTime.nanosOf(List.of(program.pid())) - clientNanos;
        double idleNanos = idleCores * (double) (System.nanoTime() - begunNanos);
        String[] result = program.output().strip().lines().toList().getLast().split(" ", -1);
        if (Long.parseLong(result[0]) != calls * items) {
            throw new CommandFailure(ExitStatus.FAILED,
                    job + " through " + through + " has handled " + result[0] + " items of " + calls * items);
        }
        double divisor = 1_000.0 * calls * (isLarge ? (double) items : 1);
        return new Costs.Cost(Math.max(0, (double) serverNanos - idleNanos) / divisor, (double) clientNanos / divisor,
                Double.parseDouble(result[1]) / divisor);
    }
}
