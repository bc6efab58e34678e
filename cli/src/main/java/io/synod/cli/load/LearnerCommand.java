package io.synod.cli.load;

import io.synod.cli.remote.ClusterOption;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Durations;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.Ranges;
import io.synod.protocol.SessionId;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code synod learner}: the user_app of Kernel_Paxos with {@code -l}, an application that only receives. It reads a
 * learner's WebSocket, prints statistics each second, and asks for a trim every so many instances.
 */
@Command(
        name = "learner",
        description = {
                "Receives every delivered value from a learner, and prints statistics each second and a table at the "
                        + "end.",
                "If the learner restarts, the command continues where the connection ended."
        })
public final class LearnerCommand extends Subcommand {

    @Mixin
    private ClusterOption cluster = new ClusterOption();

    @Option(
            names = {"-l", "--trim-every"},
            paramLabel = "TRIM",
            description = "Ask for a trim every TRIM instances. Default: never.")
    private long trimEvery;

    @Option(
            names = {"-d", "--learner"},
            paramLabel = "LEARNER",
            description = "The learner (or replica) to read from, given as an id or an HTTP host:port. Default: the "
                    + "cluster's trimmer, or any available learner.")
    private @Nullable String learner;

    @Option(
            names = "--from",
            paramLabel = "N|earliest|latest",
            description = "Where to begin: an instance, earliest (the oldest retained value) or latest (the present), "
                    + "as for 'tail'. Default: ${DEFAULT-VALUE}.")
    private String from = "latest";

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            converter = Durations.class,
            description = "Stop after this time. Default: on Ctrl-C.")
    private @Nullable Duration duration;

    @Option(names = "--stats", paramLabel = "FILE", description = "Where to write the statistics.")
    private @Nullable Path stats;

    private final CountDownLatch end = new CountDownLatch(1);
    private final Received received = new Received();

    @Override
    protected void execute() throws InterruptedException, IOException {
        if (isGiven("-l")) {
            Ranges.atLeast("--trim-every", trimEvery, 1);
        }
        ClusterFile file = cluster.read();
        PeerAddress address = address(file);
        StringBuilder lines = new StringBuilder();
        ServiceCalls calls = cluster.calls(file);
        try (OnSignal _ = OnSignal.end(end::countDown);
                ReaderThread _ = new ReaderThread(address, calls, from, null, received);
                TrimEvery trims = new TrimEvery(trimEvery, address, calls, err())) {
            print(trims, lines);
            if (received.failure != null) {
                throw received.failure;
            }
        } finally {
            if (stats != null) {
                Files.writeString(stats, lines);
            }
        }
    }

    private PeerAddress address(ClusterFile file) {
        if (learner != null) {
            return LearnerAddress.of(learner,
                    learner.contains(":") ? file : Roster.find(file, cluster.calls(file)).file());
        }
        Roster roster = cluster.roster(file);
        return roster.learners().stream()
                .filter(one -> one.node().id() == file.trimmer() && roster.serves(one)).findAny()
                .orElseGet(() -> roster.learner(null)).http();
    }

    private void print(TrimEvery trims, StringBuilder lines) throws InterruptedException {
        long start = System.nanoTime();
        long stop = duration == null ? Long.MAX_VALUE : duration.toNanos();
        Totals before = received.totals;
        long lineNanos = start;
        for (long second = 1; end.getCount() > 0 && System.nanoTime() - start < stop; second++) {
            long next = Math.min(stop, TimeUnit.SECONDS.toNanos(second));
            end.await(Math.max(0, start + next - System.nanoTime()), TimeUnit.NANOSECONDS);
            Totals now = received.totals;
            long nowNanos = System.nanoTime();
            String line = now.since(before, (nowNanos - lineNanos) / 1e9).line(second);
            lines.append(line).append('\n');
            out().println(line);
            trims.delivered(now.instance);
            before = now;
            lineNanos = nowNanos;
        }
        String table = received.totals.since(Totals.NONE, (System.nanoTime() - start) / 1e9).table();
        lines.append(table);
        out().print(table);
        out().flush();
    }

    /** What came so far, or in a time; {@code seconds} is 0 for the former. */
    private record Totals(long values, long bytes, long instance, double seconds) {

        static final Totals NONE = new Totals(0, 0, 0, 0);

        Totals since(Totals before, double time) {
            return new Totals(values - before.values, bytes - before.bytes, instance, time);
        }

        private double perSecond() {
            return seconds <= 0 ? 0 : values / seconds;
        }

        private double mbps() {
            return seconds <= 0 ? 0 : bytes * 8 / 1e6 / seconds;
        }

        String line(long second) {
            return String.format(Locale.ROOT, "%4d s  %,11.0f values/s  %9.2f Mbit/s  instance %,d", second,
                    perSecond(),
                    mbps(), instance);
        }

        String table() {
            return String.format(Locale.ROOT, """
                    values/s   %,15.0f    over %.1f s
                    Mbit/s     %,15.2f
                    received   %,15d
                    instance   %,15d    the last
                    """, perSecond(), seconds, mbps(), values, instance);
        }
    }

    /** Counts what comes; written by the reader's thread, read by another. */
    private final class Received implements ReaderThread.Sink {
        private long values;
        private long bytes;
        private long instance;
        private volatile Totals totals = Totals.NONE;
        private volatile @Nullable CommandFailure failure;

        @Override
        public void onValue(SessionId session, long valueInstance, ByteBuffer value) {
            values++;
            bytes += value.remaining();
            instance = valueInstance;
        }

        @Override
        public void onBatch() {
            totals = new Totals(values, bytes, instance, 0);
        }

        @Override
        public void onEnd(CommandFailure why) {
            failure = why;
            end.countDown();
        }
    }
}
