package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.Synod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A library on UDP reads streams over a lasting connection, at three members on real sockets. */
@Timeout(60)
class LastingReadsTests {

    @TempDir
    Path directory;

    private static void readSideBySide(Log<String> log, int values) {
        try (ExecutorService threads = Executors.newFixedThreadPool(64)) {
            IntStream.range(0, 640)
                    .mapToObj(_ -> CompletableFuture.supplyAsync(() -> log.stream("a").read().values(), threads))
                    .toList().forEach(read -> assertThat(read.join()).hasSize(values));
        }
    }

    @Test
    void readsOpenNoFurtherConnectionsAndOutlastASilentOrBrokenOne() throws IOException {
        try (Members members = new Members(directory, 3); Balancer balancer = new Balancer(members, 3)) {
            members.startAll(member -> member);
            Log<String> writer = members.synod(0).log(Codec.TEXT);
            writer.append(Append.of("one").to("a")).join();
            try (Synod synod = Synod.connect(Map.of("paxos.cluster.replicas", members.addresses(),
                    "synod.http.replica-0", balancer.address(), "synod.http.replica-1", balancer.address(),
                    "synod.http.replica-2", balancer.address()))) {
                Log<String> log = synod.log(Codec.TEXT);
                // Requests of their own would need new connections in every round, since the JDK keeps only five.
                await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                    int before = balancer.connections();
                    readSideBySide(log, 1);
                    assertThat(balancer.connections()).isPositive().isEqualTo(before);
                });

                List<String> pages = Stream.of("x", "y", "z").map(letter -> letter.repeat(700_000)).toList();
                pages.forEach(value -> writer.append(Append.of(value).to("large")).join());
                assertThat(log.stream("large").read().values()).isEqualTo(pages);

                writer.append(Append.of("two").to("a")).join();
                balancer.dropAnswers();
                long answered = balancer.answeredBytes();
                var waiting = CompletableFuture.supplyAsync(() -> log.stream("a").read().values());
                await().until(() -> balancer.answeredBytes() > answered);
                balancer.breakAll();
                assertThat(waiting.join()).containsExactly("one", "two");
                readSideBySide(log, 2);
            }
        }
    }
}
