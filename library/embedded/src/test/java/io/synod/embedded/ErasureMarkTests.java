package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Aggregate;
import io.synod.Append;
import io.synod.Codec;
import io.synod.Decision;
import io.synod.Log;
import io.synod.Position;
import io.synod.Synod;
import io.synod.protocol.stream.StreamLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One application runs commands by URL, and a member erases behind its back (rules E13 and T16 to T18). */
@Timeout(60)
class ErasureMarkTests {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path directory;
    @SuppressWarnings("NullAway.Init") // set by start
    private Members members;
    @SuppressWarnings("NullAway.Init") // set by start
    private Synod application;
    private final AtomicInteger folded = new AtomicInteger();

    private Log<String> start(int level) {
        members = new Members(directory, 1);
        // A log without a disk keeps its level. It then offers no mark, like a log that has too many consumers.
        String storage = level < 7 ? "memory" : "durable";
        members.startAll(member -> member.property("paxos.cluster.forming-level", "" + level)
                .property("paxos.acceptor.storage", storage).property("paxos.learner.storage", storage)
                .property("paxos.limits.value-bytes-max", "2KB").property("paxos.timing.learner-lease", "1s"));
        // A learner that does not know the level yet offers no mark, and then the command would ask for none.
        await().until(() -> level < 7 || get("/api/values?stream=first").contains("erasureMark"));
        application = Synod.connect("synod://127.0.0.1:" + members.httpPort(0));
        Log<String> log = application.log(Codec.TEXT);
        var _ = log.stream("first").update(_ -> Append.of("asks for a mark"));
        await().until(() -> level < 7 || get("/api/values?stream=first").matches(".*\"erasureMark\":[1-9].*"));
        return log;
    }

    @AfterEach
    void stop() {
        application.close();
        members.close();
    }

    private String get(String path) throws IOException, InterruptedException {
        return members.call(0, path, null).body();
    }

    private Log<String> other() {
        return members.synod(0).log(Codec.TEXT);
    }

    private String fold(String state, String event) {
        folded.incrementAndGet();
        return state + event;
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 7})
    void noDecisionThatCountsRestsOnAnErasedValue(int level) {
        Log<String> log = start(level);
        for (Aggregate<String, String> strict : List.of(log.aggregate("", this::fold),
                log.aggregateFrom(() -> "", (state, event) -> fold(state, event.value())))) {
            Aggregate<String, String> texts = strict.ifErasedFrom(() -> "");
            for (String kind : List.of("plain", "keyed", "declining")) {
                String stream = kind + folded.get();
                var _ = texts.update(stream, _ -> Append.of("secret").to(stream, "user"));
                var _ = texts.update(stream, _ -> Append.of("kept"));
                var _ = other().erase("user");
                List<String> seen = new ArrayList<>();

                String result = texts.decide(stream, kind.equals("keyed") ? stream : null, state -> {
                    seen.add(state);
                    return kind.equals("declining") ? Decision.of(state) : Decision.of(state, Append.of(state));
                });

                assertThat(result).isEqualTo("kept");
                assertThat(log.stream(stream).read().values()).containsOnly("kept");
                assertThat(seen).as("only a mark lets a command try its kept state").hasSize(level < 7 ? 1 : 2);
            }
        }
    }

    @Test
    void onlyTheStreamsThatHaveLostAValueAreFoldedAgain() {
        Log<String> log = start(7);
        Aggregate<String, String> texts =
                log.aggregateFrom(() -> "", (state, event) -> fold(state, event.value())).ifErasedFrom(() -> "");
        log.append(Append.of("a").to("account").and("b").to("account").and("c").to("shared", "user")).join();
        assertThat(texts.read("account") + texts.read("shared")).isEqualTo("abc");
        var _ = other().erase("user");

        var _ = texts.update("account", _ -> Append.of("d"));

        assertThat(texts.read("account") + texts.read("shared")).isEqualTo("abd");
        assertThat(folded).as("a, b and c once, and d for each of its two attempts").hasValue(5);
    }

    @Test
    void aRefusedCommandLeavesNoErasedValueInAFile() throws Exception {
        Aggregate<String, String> texts = start(7).aggregate("", this::fold).ifErasedFrom(() -> "");
        var _ = texts.update("user", _ -> Append.of("Elm Street 13"));
        assertThat(filesWith("Elm Street")).isNotEmpty();
        other().erase("user").awaitCompletion(Duration.ofSeconds(30));
        List<String> seen = new ArrayList<>();

        var _ = texts.update("user", state -> {
            seen.add(state);
            return Append.of("lives at " + state);
        });

        assertThat(seen).containsExactly("Elm Street 13", "");
        await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> filesWith("Elm Street").isEmpty());
    }

    private List<Path> filesWith(String text) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(text)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    @Test
    void noReaderAndNoLimitNoticesTheMark() throws Exception {
        Log<String> log = start(7);
        Aggregate<String, String> texts = log.aggregate("", this::fold).ifErasedFrom(() -> "");
        Position at = texts.update("user", _ -> Append.of("secret")).orElseThrow();
        assertThat(get("/api/consumers")).contains("\"consumers\":[]");
        assertThat(log.stream().read().values()).containsExactly("asks for a mark", "secret");

        List<CompletableFuture<Position>> moved = new ArrayList<>();
        for (int next = 0; next < StreamLimits.CONSUMERS_MAX;) {
            Append<String> moves = Append.empty();
            for (int i = 0; i < StreamLimits.MOVES_MAX; i++) {
                moves = moves.moving("c" + next++, null, at);
            }
            moved.add(log.append(moves));
        }
        moved.forEach(CompletableFuture::join);
        var _ = other().erase("user");

        assertThat(texts.<String>decide("user", state -> Decision.of(state, Append.of("later")))).isEmpty();
    }

    @Test
    void theLargestAppendStillFitsWithoutItsMark() {
        Log<String> log = start(7);
        Position now = log.stream("s").read().next();
        int bytes = 2_048;
        while (other().append(Append.of("x".repeat(bytes)).to("t").ifUnchanged("s", now))
                .handle((_, failure) -> failure != null).join()) {
            bytes--;
        }
        Append<String> largest = Append.of("x".repeat(bytes));
        Aggregate<String, String> texts = log.aggregate("", this::fold);

        for (int turn = 0; turn < 2; turn++) {
            assertThat(log.stream("s").update(_ -> largest)).isPresent();
            assertThat(texts.update("t", _ -> largest)).isPresent();
        }
    }
}
