package io.synod.benchmarks.storage;

import io.synod.benchmarks.harness.Figure;
import io.synod.benchmarks.harness.Point;
import io.synod.benchmarks.harness.Results;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.TestbedBenchmark;
import io.synod.cluster.property.Ranges;
import io.synod.file.StoreFiles;
import io.synod.node.ServerNode;
import io.synod.node.learner.repair.Scrubber;
import io.synod.protocol.Bytes;
import io.synod.submission.outcome.ValueOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tools/benchmarks/run scrub-cost}. */
@Command(name = "scrub-cost", description = {
        "Compares appends while all three replicas scrub with appends while their scrubs rest.",
        "The replicas run in this process, because no command begins a pass at the usual rate."
})
public final class ScrubCostBenchmark extends TestbedBenchmark {

    private static final String REPLICAS = "127.0.0.1:11000,127.0.0.1:11001,127.0.0.1:11002";
    private static final int TURNS_MAX = 100;
    /** A pass over so many bytes outlasts a turn. */
    private static final long STORED_BYTES = 64 << 20;
    private static final Duration WARMUP = Duration.ofSeconds(10);
    private static final Duration TURN = Duration.ofSeconds(2);

    @Option(names = "--turns", paramLabel = "N", description = "Loads of each kind. Default: ${DEFAULT-VALUE}.")
    private int turns = 10;

    private final List<ServerNode> nodes = new ArrayList<>();
    private final List<Scrubber> scrubbers = new ArrayList<>();

    @Override
    protected void check() {
        Ranges.within("--turns", turns, 1, TURNS_MAX);
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        try (Results results = new Results("load", "values/s", "scrubbing", "resting")) {
            start(testbed.directory());
            do {
                var _ = append(Point.of(100), WARMUP);
            } while (StoreFiles.bytesBelow(testbed.directory().resolve("learner-0")) < STORED_BYTES);
            for (Point point : List.of(Point.of(1), Point.of(100))) {
                for (int turn = 0; turn < turns; turn++) {
                    results.turn(point.toString(), () -> measure(point, true), () -> measure(point, false));
                }
            }
        } finally {
            nodes.reversed().forEach(ServerNode::close);
        }
    }

    private void start(Path directory) {
        for (int id = 0; id < 3; id++) {
            nodes.add(ServerNode.start(Map.of("paxos.cluster.replicas", REPLICAS, "paxos.role", "replica", "paxos.id",
                    Integer.toString(id), "paxos.acceptor.data-directory",
                    directory.resolve("acceptor-" + id).toString(),
                    "paxos.learner.data-directory", directory.resolve("learner-" + id).toString())));
            scrubbers.add(Objects.requireNonNull(nodes.getLast().learner().repairs().scrubber()));
        }
        nodes.add(ServerNode
                .start(Map.of("paxos.cluster.replicas", REPLICAS, "paxos.role", "client", "paxos.transport.port",
                        "0")));
    }

    /** Both kinds of turn follow a whole pass, so that they find the machine in the same state. */
    private Figure measure(Point point, boolean scrubs) throws InterruptedException {
        List<Long> awaited = scrubbers.stream().map(Scrubber::request).toList();
        for (int id = 0; id < scrubbers.size(); id++) {
            while (scrubbers.get(id).progress().passes() < awaited.get(id)) {
                Thread.sleep(10);
            }
        }
        if (scrubs) {
            scrubbers.forEach(Scrubber::onDamage);
        }
        Figure figure = append(point, TURN);
        if (scrubbers.stream().anyMatch(scrubber -> scrubber.progress().isRunning() != scrubs)) {
            throw new IllegalStateException("a pass has begun or ended during a turn");
        }
        return figure;
    }

    private Figure append(Point point, Duration time) throws InterruptedException {
        List<Bytes> value = List.of(Bytes.wrap(new byte[point.valueBytes()]));
        Semaphore room = new Semaphore(point.outstanding());
        AtomicLong decided = new AtomicLong();
        long begunNanos = System.nanoTime();
        while (System.nanoTime() - begunNanos < time.toNanos()) {
            room.acquire();
            nodes.getLast().client().submissions().submit(value, null, (_, _, outcome) -> {
                decided.addAndGet(outcome instanceof ValueOutcome.Decided ? 1 : 0);
                room.release();
            });
        }
        room.acquire(point.outstanding());
        return new Figure(decided.get() * 1e9 / (System.nanoTime() - begunNanos), 0);
    }
}
