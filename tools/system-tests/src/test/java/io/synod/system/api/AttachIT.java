package io.synod.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Feed;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Tags;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applications attached from outside see each value once and in order, whatever cuts them off (rule S8, fault F22). */
@Tag(Tags.API)
class AttachIT {

    private static final int VALUES = 100_000;
    private static final int CUTS = 20;
    private static final int CHUNK = 5_000;

    @TempDir
    private Path directory;

    @Test
    @Tag(Tags.SLOW)
    void f22AClientThatIsCutOffAndWhoseLearnerRestartsSeesEachValueOnceInOrder() {
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "1")) {
            Feed feed = Feed.start(cluster.synod());
            while (feed.lines() < VALUES) {
                feed.write(CHUNK);
            }
            feed.end().requireOk();
            AttachedClient client = new AttachedClient(cluster.httpPort("replica-0"));
            for (int cut : cuts()) {
                client.readUntil(cut);
            }
            client.readUntil(VALUES);
            assertThat(client.values()).isEqualTo(numbers(VALUES));

            Thread stop = Thread.ofVirtual().start(() -> cluster.synod().run("stop", "replica", "0").requireOk());
            assertThat(client.readUntilClosed()).isEqualTo(1_001);
            join(stop);
            cluster.synod().run("start", "replica", "1").requireOk();
            cluster.synod().run("submit", String.valueOf(VALUES + 1)).requireOk();
            client.readUntil(VALUES + 1);
            assertThat(client.values()).isEqualTo(numbers(VALUES + 1));
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    private static Set<Integer> cuts() {
        SplittableRandom random = new SplittableRandom(42);
        Set<Integer> cuts = new TreeSet<>();
        while (cuts.size() < CUTS) {
            cuts.add(random.nextInt(1, VALUES));
        }
        return cuts;
    }

    private static List<String> numbers(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(String::valueOf).toList();
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }
}
