package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Aggregate;
import io.synod.Append;
import io.synod.Codec;
import io.synod.ConflictException;
import io.synod.History;
import io.synod.Log;
import io.synod.LogGoneException;
import io.synod.LogStream;
import io.synod.Position;
import io.synod.RepeatedCommandException;
import io.synod.Synod;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Updates, and what they know of values that retention or an erasure has taken. */
@Timeout(120)
@Tag("slow")
class UpdateTests {

    @TempDir
    Path directory;

    /** The method of {@code docs/build/streams.md}. */
    private static boolean book(Log<String> log, String seat) {
        return log.stream(seat).update(history -> history.hasErased() || history.values().contains("booked")
                ? Append.empty() : Append.of("booked")).isPresent();
    }

    private static EmbeddedSynod.Builder keepingLittle(EmbeddedSynod.Builder node) {
        return node.property("paxos.learner.retention.bytes", "1MB").property("paxos.learner.memory-bytes", "4MB");
    }

    private Synod open() {
        return keepingLittle(EmbeddedSynod.single().directory(directory)).start();
    }

    private static void fillUntilDropped(Log<String> log, String stream) {
        await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(1)).until(() -> {
            log.append(Append.of("x".repeat(1_000_000)).to("clicks")).join();
            return log.stream(stream).readRetained().values().isEmpty();
        });
    }

    @Test
    void itDecidesAgainAfterAConflictAndSeesWhatAnErasureHasTaken() {
        try (Synod synod = open()) {
            Log<String> log = synod.log(Codec.TEXT);
            List<Integer> seen = new ArrayList<>();
            var _ = log.stream("count").update(history -> {
                seen.add(history.values().size());
                if (seen.size() == 1) {
                    log.append(Append.of("rival").to("count")).join();
                }
                return Append.of("mine").and("aside").to("other");
            });
            assertThat(seen).containsExactly(0, 1);
            assertThat(log.stream("count").read().values()).containsExactly("rival", "mine");

            History<String> stale = log.stream("seat-7").read();
            log.append(Append.of("booked").to("user-17", "seat-7")).join();
            assertThatThrownBy(() -> log.stream("count").update(_ -> Append.of("no").ifUnchanged(stale)))
                    .isInstanceOf(ConflictException.class);
            var _ = log.erase("user-17");
            assertThat(List.of(book(log, "seat-7"), book(log, "seat-8"), book(log, "seat-8")))
                    .containsExactly(false, true, false);
            assertThat(log.stream().read().hasErased()).isTrue();

            assertThatIllegalArgumentException()
                    .isThrownBy(() -> log.streamsWithPrefix("seat-").update(_ -> Append.empty()));
            assertThatIllegalArgumentException().isThrownBy(() -> log.stream().update(_ -> Append.empty()));
        }
    }

    @Test
    void updatesOfOneStreamTakeTurnsAndEachGetsItsOwnBytes() {
        try (Synod synod = open()) {
            AtomicInteger decisions = new AtomicInteger();
            try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
                for (int i = 0; i < 100; i++) {
                    threads.execute(() -> synod.log(Codec.BYTES).stream("count").update(history -> {
                        decisions.incrementAndGet();
                        byte last = history.values().isEmpty() ? 0 : history.values().getLast()[0];
                        byte first = history.values().isEmpty() ? 1 : history.values().getFirst()[0]++;
                        return Append.of(new byte[] {(byte) (last + first)});
                    }));
                }
            }
            assertThat(synod.log(Codec.BYTES).stream("count").read().values().getLast()).containsExactly(100);
            // A turn that a slow machine keeps for a second lets the next update in.
            assertThat(decisions).hasValueBetween(100, 120);
        }
    }

    @Test
    void t16AnExceptionEndsAnUpdateSinceItsFirstHistoryIsConfirmed() {
        try (Synod synod = open()) {
            Log<String> log = synod.log(Codec.TEXT);
            log.append(Append.of("deposit").to("account")).join();
            assertThatThrownBy(() -> log.stream("account").update(history -> {
                log.append(Append.of("later").to("account")).join();
                throw new IllegalStateException(history.values().toString());
            })).hasMessage("[deposit]");
        }
    }

    @Test
    void t17ARetryDoesNotSeeWhatWasErasedMeanwhile() {
        try (Synod synod = open()) {
            Log<String> log = synod.log(Codec.TEXT);
            log.append(Append.of("secret").to("user")).join();
            var _ = log.stream("user").update(history -> {
                if (history.values().equals(List.of("secret"))) {
                    var _ = log.erase("user");
                    log.append(Append.of("rival").to("user")).join();
                }
                return Append.of(history.hasErased() + " " + history.values());
            });
            assertThat(log.stream("user").read().values()).containsExactly("rival", "true [rival]");
        }
    }

    @Test
    void t17AnEarlierErasureMakesNoFunctionRunTwice() {
        try (Synod synod = open()) {
            Log<String> log = synod.log(Codec.TEXT);
            Position from = log.append(Append.of("secret").to("user")).join();
            var _ = log.erase("user");
            AtomicInteger decisions = new AtomicInteger();
            var _ = log.stream("seat").update(from, _ -> {
                decisions.incrementAndGet();
                return Append.empty();
            });
            assertThat(decisions).hasValue(1);
        }
    }

    @Test
    void t20ARepeatIsRecognizedAlsoWhereItsHistoryLacksTheFirstCall() {
        try (Synod synod = open()) {
            Log<String> log = synod.log(Codec.TEXT);
            LogStream<String> wallet = log.stream("wallet");
            Position begin = wallet.read().next();
            assertThat(wallet.update(begin, "pay", _ -> Append.empty())).as("leaves the key unused").isEmpty();
            Position paid = wallet.update(begin, "pay", _ -> Append.of("paid")).orElseThrow();

            assertThat(wallet.update(begin, "pay", _ -> Append.empty())).contains(paid);
            assertThat(wallet.updateRetained("pay", _ -> Append.empty())).contains(paid);
            Position after = wallet.read().next();
            assertThatThrownBy(() -> wallet.update(after, "pay", _ -> Append.empty()))
                    .isInstanceOf(RepeatedCommandException.class);
            fillUntilDropped(log, "wallet");
            assertThatThrownBy(() -> wallet.updateRetained("pay", _ -> Append.empty()))
                    .isInstanceOf(RepeatedCommandException.class);
            assertThatThrownBy(() -> wallet.updateRetained("pay", _ -> Append.of("paid")))
                    .isInstanceOf(RepeatedCommandException.class);
            assertThat(wallet.updateRetained("other", _ -> Append.empty())).isEmpty();
            assertThat(wallet.updateRetained("other", _ -> Append.of("paid"))).isPresent();
        }
    }

    @Test
    void t10RetentionSellsNoSeatTwiceAndANewSeatCanBeBooked() throws IOException {
        try (Synod synod = open()) {
            Log<String> log = synod.log(Codec.TEXT);
            assertThat(book(log, "seat-7")).isTrue();
            fillUntilDropped(log, "seat-7");
            assertThatThrownBy(() -> book(log, "seat-7")).isInstanceOf(LogGoneException.class)
                    .hasMessageContainingAll("seat-7", "updateRetained");
            assertThatThrownBy(() -> log.stream("seat-7").read()).isInstanceOf(LogGoneException.class)
                    .hasMessageContainingAll("seat-7", "readRetained");
            assertThatThrownBy(() -> log.stream().read()).isInstanceOf(LogGoneException.class);
            assertThat(book(log, "seat-8")).isTrue();
            assertThat(log.stream("seat-8").read().values()).containsExactly("booked");
            log.append(Append.of("accepted").ifUnchanged(log.stream("seat-7").readRetained())).join();
        }
        // Without its index, the learner has only the file of the origins.
        Path index = find("stream-index");
        Files.move(index, index.resolveSibling("put-aside"));
        try (Synod synod = open()) {
            Log<String> log = synod.log(Codec.TEXT);
            assertThatThrownBy(() -> book(log, "seat-7")).isInstanceOf(LogGoneException.class);
            assertThat(book(log, "seat-9")).isTrue();
            assertThat(log.stream("seat-7").updateRetained(
                    history -> history.isComplete() ? Append.empty() : Append.of("checked"))).isPresent();
        }
    }

    @Test
    void t18ACommandGoesOnWhenRetentionHasPassedItsKeptState() {
        try (Synod synod = open()) {
            Log<String> log = synod.log(Codec.TEXT);
            Aggregate<Integer, String> counts = log.aggregate(0, (count, _) -> count + 1);
            assertThat(counts.read("seat-9")).isZero();
            assertThat(counts.read("seat-7")).isZero();
            assertThat(book(log, "seat-7")).isTrue();
            fillUntilDropped(log, "seat-7");

            assertThatThrownBy(() -> counts.update("seat-7", _ -> Append.of("twice")))
                    .isInstanceOf(LogGoneException.class);
            assertThat(counts.update("seat-9", _ -> Append.of("booked"))).isPresent();
            assertThat(counts.read("seat-9")).isOne();
        }
    }

    @Test
    void t10TheIndexStandsInForOriginsThatAreDamagedOrWereNeverKept() throws IOException {
        try (Synod synod = open()) {
            Log<String> log = synod.log(Codec.TEXT);
            assertThat(book(log, "seat-7")).isTrue();
            fillUntilDropped(log, "seat-7");
            assertThat(log.listStreams("").streams()).hasSize(1);
        }
        Files.writeString(find(StoreDirectory.ORIGINS), "nonsense of more than sixteen bytes");
        try (Synod synod = open()) {
            Log<String> log = synod.log(Codec.TEXT);
            await().until(() -> log.stream("seat-8").readRetained().isComplete());
            assertThat(log.stream("seat-7").readRetained().isComplete()).isFalse();
        }
    }

    private Path find(String name) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(path -> path.endsWith(name)).findFirst().orElseThrow();
        }
    }
}
