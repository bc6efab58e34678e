package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Aggregate;
import io.synod.Append;
import io.synod.Codec;
import io.synod.Decision;
import io.synod.History;
import io.synod.Log;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.Synod;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands on kept states have the guarantees of updates (rules T18 and T19). */
@Timeout(60)
class AggregateTests {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private static Path directory;
    @SuppressWarnings("NullAway.Init") // set before all tests
    private static Synod synod;

    private final Log<String> log = synod.log(Codec.TEXT);
    private final AtomicInteger folded = new AtomicInteger();
    private final Aggregate<List<String>, String> lists = log.aggregate(new ArrayList<>(), (state, event) -> {
        folded.incrementAndGet();
        state.add(event);
        if (event.equals("poison")) {
            throw new IllegalStateException("no such event");
        }
        return state;
    }, ArrayList::new);

    @BeforeAll
    static void start() {
        synod = EmbeddedSynod.single().directory(directory).start();
    }

    @AfterAll
    static void stop() {
        synod.close();
    }

    private Position count(String stream) {
        return lists.update(stream, state -> Append.of("" + state.size())).orElseThrow();
    }

    @Test
    void aConflictFoldsOnlyWhatIsNew() {
        IntStream.range(0, 20).forEach(_ -> count("long"));
        assertThat(folded).hasValue(20);
        log.append(Append.of("rival").to("long")).join();

        var _ = count("long");

        assertThat(lists.read("long")).endsWith("19", "rival", "21");
        assertThat(folded).as("the refused event, the rival's, and the written one").hasValue(23);
    }

    @Test
    void aRefusalOnAnOutdatedStateDoesNotCount() {
        var _ = count("stale");
        log.append(Append.of("rival").to("stale")).join();

        assertThat(lists.<String>decide("stale", state -> Decision.of(state.get(1)))).isEqualTo("rival");
        assertThatThrownBy(() -> lists.decide("stale", state -> Decision.of(state.get(2))))
                .isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void neitherAFunctionThatChangesItsArgumentNorOneThatThrowsSpoilsTheState() {
        var _ = lists.update("spoilt", state -> {
            state.add("smuggled");
            return Append.of("one").and("aside").to("other");
        });
        assertThatThrownBy(() -> lists.update("spoilt", _ -> Append.of("two").and("poison")))
                .hasMessage("no such event");
        lists.read("spoilt").clear();

        assertThat(lists.read("spoilt")).containsExactly("one").isEqualTo(log.stream("spoilt").read().values());
    }

    @Test
    void t18NoFunctionGetsWhatWasErasedBeforeItsCall() {
        Aggregate<List<String>, String> marked = lists.ifErased(new ArrayList<>(List.of("erased")));
        var _ = marked.update("seat", _ -> Append.of("secret").to("seat", "user"));
        var _ = marked.update("seat", _ -> Append.of("kept"));
        var _ = log.erase("user");
        List<List<String>> seen = new ArrayList<>();

        var _ = marked.update("seat", state -> {
            seen.add(state);
            return Append.of("later");
        });

        assertThat(seen).containsExactly(List.of("erased", "kept"));
    }

    @Test
    void t19WaitingCommandsShareAnAppendAndEachGetsItsOwnOutcome() throws Exception {
        List<Future<Position>> written = new ArrayList<>();
        List<Future<?>> refused = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            for (int i = 0; i < 200; i++) {
                written.add(threads.submit(() -> count("hot")));
                if (i % 40 == 0) {
                    refused.add(threads.submit(() -> lists.update("hot", _ -> Append.of("poison"))));
                    refused.add(threads.submit(() -> lists.update("hot", _ -> Append.of("x".repeat(2 << 20)))));
                }
            }
        }
        History<String> history = log.stream("hot").read();

        assertThat(history.values()).isEqualTo(IntStream.range(0, 200).mapToObj(i -> "" + i).toList());
        assertThat(written).map(Future::resultNow)
                .hasSameElementsAs(history.entries().stream().map(StreamEntry::position).toList());
        assertThat(refused).allMatch(one -> one.state() == Future.State.FAILED);
        assertThat(history.entries().stream().map(one -> one.position().instance()).distinct()).hasSizeLessThan(200);
    }

    @Test
    void aFunctionMayReadItsOwnStream() {
        assertThat(lists.update("nested", _ -> Append.of("" + lists.read("nested").size()))).isPresent();
    }

    @Test
    void anUpdateDecodesOnlyWhatIsNewAfterAConflict() {
        log.append(Append.of("old").to("decoded")).join();
        List<String> firsts = new ArrayList<>();

        var _ = log.stream("decoded").update(history -> {
            firsts.add(history.values().getFirst());
            if (firsts.size() == 1) {
                log.append(Append.of("rival").to("decoded")).join();
            }
            return Append.of("mine");
        });

        assertThat(firsts.get(1)).isSameAs(firsts.get(0));
    }
}
