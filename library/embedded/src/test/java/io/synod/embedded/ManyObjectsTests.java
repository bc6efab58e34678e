package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Codec;
import io.synod.Command;
import io.synod.Log;
import io.synod.Replicated;
import io.synod.Synod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Objects can be added at any time, and in any number. */
@Timeout(180)
@Tag("slow")
class ManyObjectsTests {

    private static final Duration SOON = Duration.ofSeconds(60);

    interface Door {
        @Command
        void pass();
    }

    @TempDir
    private Path directory;

    private static Replicated<Counter> counter(Synod synod, int number) {
        return synod.replicate("counter " + number, Counter.class, new Counter.InMemory());
    }

    private static List<Replicated<Counter>> counters(Synod synod, int count) {
        return IntStream.range(0, count).mapToObj(number -> counter(synod, number)).toList();
    }

    private static void addOne(List<Replicated<Counter>> counters) {
        counters.stream().map(counter -> counter.async(called -> called.add(1))).toList()
                .forEach(CompletableFuture::join);
    }

    @Test
    void aThousandObjectsShareAFewThreadsAndOutliveARestart() {
        Leftovers leftovers = new Leftovers();
        try (Synod synod = EmbeddedSynod.open(directory)) {
            List<Replicated<Counter>> counters = counters(synod, 1_000);
            addOne(counters);
            await().atMost(SOON).untilAsserted(() -> assertThat(leftovers.newThreads()).hasSizeLessThan(30));
            addOne(counters);
            assertThat(synod.copyWarnings()).isEmpty();
        }
        assertThat(leftovers.newThreads()).noneMatch(name -> name.startsWith("synod-"));
        try (Synod synod = EmbeddedSynod.open(directory)) {
            assertThat(counters(synod, 1_000)).allMatch(counter -> counter.read().sum() == 2);
        }
    }

    @Test
    void objectsWhoseCommandsHangHoldNoOtherObjectUp() {
        CompletableFuture<Void> opened = new CompletableFuture<>();
        try (Synod synod = EmbeddedSynod.inMemory()) {
            Replicated<Counter> counter = counter(synod, 0);
            List<CompletableFuture<Boolean>> passed = IntStream.range(0, 40)
                    .mapToObj(number -> synod.replicate("door " + number, Door.class, new Waiting(opened)))
                    .map(door -> door.async(called -> {
                        called.pass();
                        return true;
                    })).toList();

            assertThat(counter.call().add(1)).isEqualTo(1);
            assertThat(passed).noneMatch(CompletableFuture::isDone);
            opened.complete(null);
            passed.forEach(CompletableFuture::join);
        }
    }

    private static final class Waiting implements Door {
        private final transient CompletableFuture<Void> opened;

        Waiting(CompletableFuture<Void> opened) {
            this.opened = opened;
        }

        @Override
        public void pass() {
            opened.join();
        }
    }

    @Test
    void threeMembersStartTheSameNewObjectsAfterRetentionHasDroppedTheBeginning() throws Exception {
        try (Members members = new Members(directory, 3)) {
            members.startAll(node -> node.property("paxos.learner.retention.bytes", "20MB"));
            Log<byte[]> log = members.synod(0).log(Codec.BYTES);
            for (int id = 0; id < 3; id++) {
                while (members.call(id, "/api/values?limit=1&linearizable=false", null).body()
                        .contains("\"firstInstance\":1,")) {
                    IntStream.range(0, 100).mapToObj(_ -> log.append(new byte[100_000])).toList()
                            .forEach(CompletableFuture::join);
                }
            }

            List<List<Replicated<Counter>>> all =
                    IntStream.range(0, 3).mapToObj(id -> counters(members.synod(id), 50)).toList();
            all.forEach(ManyObjectsTests::addOne);

            assertThat(all.getLast()).allMatch(counter -> counter.read().sum() == 3);
            assertThat(all.getFirst().getFirst().snapshot()).isPositive();
            IntStream.range(0, 3).forEach(id -> assertThat(members.synod(id).copyWarnings()).isEmpty());
        }
    }
}
