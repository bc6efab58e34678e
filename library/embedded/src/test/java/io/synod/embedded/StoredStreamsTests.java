package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Codec;
import io.synod.History;
import io.synod.Log;
import io.synod.LogGoneException;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.StreamPage;
import io.synod.StreamSummary;
import io.synod.Synod;
import io.synod.node.learner.index.StreamIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Streams and consumers meet the learner's disk: its index, its retention, and catch-up from a snapshot. */
@Timeout(120)
@Tag("slow")
class StoredStreamsTests {

    private static final int STREAMS = 40;

    @TempDir
    Path directory;

    @Test
    void aStreamReadsTheSameWithItsIndexAfterARestartAndWithADamagedOne() throws IOException {
        Map<String, List<String>> written = new TreeMap<>();
        Random random = new Random(7);
        for (int round = 0; round < 3; round++) {
            try (Synod synod = EmbeddedSynod.open(directory)) {
                Log<String> log = synod.log(Codec.TEXT);
                for (int i = 0; i < 200; i++) {
                    String stream = "s-" + random.nextInt(STREAMS);
                    String value = round + "/" + i;
                    written.computeIfAbsent(stream, _ -> new ArrayList<>()).add(value);
                    log.append(Append.of(value).to(stream, "all-" + round)).join();
                }
                written.forEach((stream, values) -> {
                    assertThat(log.stream(stream).read().values()).isEqualTo(values);
                    assertThat(log.stream(stream).readLast(100)).extracting(StreamEntry::value)
                            .isEqualTo(values.reversed());
                });
                assertThat(log.streamsWithPrefix("all-0").read().values()).hasSize(200);
                assertThat(log.streamsWithPrefix("s-1").read().values()).hasSize(written.entrySet().stream()
                        .filter(one -> one.getKey().startsWith("s-1")).mapToInt(one -> one.getValue().size()).sum());
            }
            if (round == 1) {
                Files.writeString(index().resolve("CURRENT"), "nonsense");
            }
        }
    }

    private Path index() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(path -> path.endsWith(StreamIndex.DIRECTORY)).findFirst().orElseThrow();
        }
    }

    @Test
    void aListHasTheCallersOwnWritesInPages() throws Exception {
        try (Members members = new Members(directory, 1)) {
            members.startAll(node -> node);
            Log<String> log = members.synod(0).log(Codec.TEXT);
            assertThat(log.listStreams("")).isEqualTo(new StreamPage(List.of(), null, true));
            log.append(Append.of("1").to("a-2", "b").and("2").to("a-1").and("3").to("a-2")).join();

            StreamPage first = log.listStreams("a-*", null, 1);
            StreamPage second = log.listStreams("a-", first.next(), 1);
            List<StreamEntry<String>> entries = log.streamsWithPrefix("a-").read().entries();
            assertThat(first.streams())
                    .containsExactly(new StreamSummary("a-1", entries.get(1).position(), entries.get(1).time()));
            assertThat(second.streams())
                    .containsExactly(new StreamSummary("a-2", entries.get(2).position(), entries.get(2).time()));
            assertThat(second.next()).isNull();
            assertThatThrownBy(() -> log.listStreams("", null, 1_001)).isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("between 1 and 1000");
        }
    }

    @Test
    void aMemberThatCatchesUpFromASnapshotJudgesAsTheOthersAndReadersAreToldWhatIsGone() throws Exception {
        UnaryOperator<EmbeddedSynod.Builder> settings = node -> node.property("paxos.learner.retention.bytes", "40MB")
                .property("paxos.learner.retention.age", "unlimited")
                .property("paxos.learner.retention.instances", "Unlimited");
        try (Members members = new Members(directory, 3)) {
            members.startAll(settings);
            members.synod(2).log(Codec.TEXT).append("formed").join();
            members.synod(2).close();
            Log<String> log = members.synod(0).log(Codec.TEXT);
            History<String> empty = log.stream("seat").read();
            Position sold = log.append(Append.of("sold").to("seat").ifUnchanged(empty)).join();
            log.append(Append.<String>empty().moving("billing", null, sold)).join();
            assertThat(members.call(0, "/api/consumers", null).body()).contains("\"name\":\"billing\"",
                    "\"valuesBehind\":1", "\"retained\":true");
            await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(1)).until(() -> {
                IntStream.range(0, 5).forEach(_ -> log.append("x".repeat(1 << 20)).join());
                return !members.call(0, "/api/values?stream=seat", null).body().contains("\"complete\":true")
                        && !members.call(1, "/api/values?stream=seat", null).body().contains("\"complete\":true");
            });

            Log<String> late = members.start(2, settings).log(Codec.TEXT);
            History<String> rest = log.stream("seat").readRetained();
            assertThat(rest.isComplete()).isFalse();
            assertThat(rest.values()).isEmpty();
            assertThat(members.call(0, "/api/values?stream=seat", null, "Accept", "application/x-ndjson").headers()
                    .firstValue("Synod-Complete")).hasValue("false");
            assertThat(late.consumer("billing").position()).isEqualTo(sold);
            await().until(() -> members.call(2, "/api/values?stream=new", null).body()
                    .matches(".*\"firstInstance\":(?!1,).*\"complete\":true,\"erased\":false.*"));
            assertThat(members.call(2, "/api/values?stream=seat", null).body()).contains("\"complete\":false");
            assertThatThrownBy(() -> log.consumer("billing").forEach(_ -> {})).isInstanceOf(LogGoneException.class);
            assertThatThrownBy(late.append(Append.of("again").to("seat").ifUnchanged(empty))::join)
                    .hasCauseInstanceOf(LogGoneException.class);
            assertThat(log.listStreams("")).isEqualTo(new StreamPage(List.of(), null, false));
            Position freed = late.append(Append.of("freed").to("seat").ifUnchanged(rest)).join();
            assertThat(late.listStreams("s").streams()).extracting(StreamSummary::position).containsExactly(freed);
            assertThat(late.stream("seat").read(rest.next()).values()).containsExactly("freed");
            assertThat(members.call(0, "/api/consumers", null).body()).contains("\"retained\":false");
            try (LogReader<String> all = log.stream("seat").followAll();
                    LogReader<String> later = log.stream("seat").follow(rest.next())) {
                assertThat(all.iterator().next().value()).isEqualTo("freed");
                assertThat(all.isComplete()).isFalse();
                assertThat(later.iterator().next().value()).isEqualTo("freed");
                assertThat(later.isComplete()).isTrue();
            }
        }
    }
}
