package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Aggregate;
import io.synod.AggregateEvent;
import io.synod.Append;
import io.synod.Codec;
import io.synod.Decision;
import io.synod.Log;
import io.synod.RepeatedCommandException;
import io.synod.StreamEntry;
import io.synod.Synod;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** An aggregate decides as a plain fold of its stream does. */
@Timeout(60)
class AggregateFoldTests {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private static Path directory;
    @SuppressWarnings("NullAway.Init") // set before all tests
    private static Synod synod;

    private final Log<String> log = synod.log(Codec.TEXT);
    private final String stream = UUID.randomUUID().toString();

    @BeforeAll
    static void start() {
        synod = EmbeddedSynod.single().directory(directory).start();
    }

    @AfterAll
    static void stop() {
        synod.close();
    }

    private static final class Show {
        final List<String> sold = new ArrayList<>();
        final List<String> view = Collections.unmodifiableList(sold);

        Show after(String seat) {
            sold.add(seat);
            return this;
        }
    }

    private record Box<V>(V content) {}

    private record Sum(long total, Optional<String> last) {}

    private record Cart(List<String> lines, Map<String, Integer> counts) {}

    record Kind<S>(String name, boolean isImmutable, Supplier<S> initial, BiFunction<S, String, S> evolve,
            Function<S, Object> shown) {

        static <S> Kind<S> changing(String name, Supplier<S> initial, BiConsumer<S, String> change) {
            return new Kind<>(name, false, initial, (state, event) -> {
                change.accept(state, event);
                return state;
            }, state -> state);
        }

        String show(S state) {
            return shown.apply(state).toString();
        }

        String fold(List<String> events) {
            S state = initial.get();
            for (String event : events) {
                state = evolve.apply(state, event);
            }
            return show(state);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Kind<?>> kinds() {
        return Stream.of(new Kind<String>("text", true, () -> "", String::concat, text -> text),
                new Kind<Sum>("record", true, () -> new Sum(0, Optional.empty()),
                        (sum, event) -> new Sum(sum.total() + Long.parseLong(event), Optional.of(event)), sum -> sum),
                new Kind<Optional<String>>("optional", true, Optional::empty, (_, event) -> Optional.of(event),
                        last -> last),
                new Kind<int[]>("array", false, () -> new int[10], (counts, event) -> {
                    counts[Integer.parseInt(event)]++;
                    return counts;
                }, Arrays::toString),
                Kind.<List<String>>changing("list", ArrayList::new, List::add),
                Kind.<Set<String>>changing("sorted", () -> new TreeSet<>(Comparator.reverseOrder()), Set::add),
                Kind.<Cart>changing("nested", () -> new Cart(new ArrayList<>(), new TreeMap<>()), (cart, one) -> {
                    cart.lines().add(one);
                    cart.counts().merge(one, 1, Integer::sum);
                }),
                new Kind<Show>("view of what never changes", false, Show::new,
                        (show, seat) -> new Show().after(show.view + seat), show -> show.view),
                new Kind<Show>("view", false, Show::new, Show::after, show -> show.view),
                Kind.<Queue<String>>changing("heap", PriorityQueue::new, Queue::add),
                Kind.<Box<List<String>>>changing("generic", () -> new Box<>(new ArrayList<>()),
                        (box, event) -> box.content().add(event)),
                new Kind<Supplier<String>>("function", false, () -> () -> "",
                        (before, event) -> () -> before.get() + event, Supplier::get));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    <S> void anyStateIsFoldedInPlace(Kind<S> kind) {
        compare(kind, log.aggregateFrom(kind.initial(), (state, event) -> kind.evolve().apply(state, event.value())));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    <S> void onlyAnImmutableStateIsTakenWithoutAFunctionThatCopies(Kind<S> kind) {
        if (kind.isImmutable()) {
            compare(kind, log.aggregate(kind.initial().get(), kind.evolve()));
        } else {
            assertThatThrownBy(() -> log.aggregate(kind.initial().get(), kind.evolve()))
                    .isInstanceOf(IllegalArgumentException.class).hasMessageContainingAll("aggregateFrom", "'copy'");
        }
    }

    @Test
    void aMutableStateIsCopiedByTheFunctionOfTheApplication() {
        Kind<List<String>> lists = Kind.changing("list", ArrayList::new, List::add);

        compare(lists, log.aggregate(new ArrayList<>(), lists.evolve(), ArrayList::new));
    }

    @Test
    void aMutableStateThatFollowsAnImmutableOneIsRefusedBeforeItsEventIsWritten() {
        Aggregate<Optional<Show>, String> shows = log.aggregate(Optional.empty(),
                (show, seat) -> Optional.of(show.orElseGet(Show::new).after(seat)));

        assertThatThrownBy(() -> shows.update(stream, _ -> Append.of("7")))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("Show");
        assertThatThrownBy(() -> shows.ifErased(Optional.of(new Show()))).isInstanceOf(IllegalArgumentException.class);
        assertThat(log.stream(stream).read().values()).isEmpty();
    }

    private <S> void compare(Kind<S> kind, Aggregate<S, String> aggregate) {
        Random random = new Random(kind.name().hashCode());
        List<String> events = new ArrayList<>();
        Set<String> used = new HashSet<>();
        for (int step = 0; step < 30; step++) {
            String key = random.nextBoolean() ? null : stream + random.nextInt(8);
            String event = "" + random.nextInt(10);
            int choice = random.nextInt(5);
            AtomicBoolean hasRival = new AtomicBoolean(choice == 2);
            Supplier<String> call = () -> aggregate.decide(stream, key, state -> {
                if (choice == 0) {
                    throw new IllegalStateException(kind.show(state));
                }
                if (hasRival.getAndSet(false)) {
                    log.append(Append.of("7").to(stream)).join();
                    events.add("7");
                }
                return Decision.of(kind.show(state), choice == 1 ? Append.<String>empty() : Append.of(event));
            });
            if (key != null && used.contains(key)) {
                assertThatThrownBy(call::get).isInstanceOf(RepeatedCommandException.class);
                assertThat(kind.show(aggregate.read(stream))).isEqualTo(kind.fold(events));
            } else if (choice == 0) {
                assertThatThrownBy(call::get).hasMessage(kind.fold(events));
            } else {
                assertThat(call.get()).isEqualTo(kind.fold(events));
                if (choice > 1) {
                    events.add(event);
                    used.add(String.valueOf(key));
                }
            }
        }
        assertThat(log.stream(stream).read().values()).isEqualTo(events);
    }

    private Aggregate<List<String>, String> lists(Consumer<AggregateEvent<String>> onFolded) {
        return log.aggregateFrom(ArrayList::new, (state, event) -> {
            state.add(event.value());
            onFolded.accept(event);
            return state;
        });
    }

    @Test
    void theFoldSeesEachEntryOnceAsTheLogHasItEvenAfterAConflict() {
        List<AggregateEvent<String>> seen = new ArrayList<>();
        Aggregate<List<String>, String> lists = lists(seen::add);
        var _ = lists.update(stream, _ -> Append.of("transfer").to("other", stream).header("user", "ann"));
        var _ = lists.update(stream, state -> {
            if (state.size() == 1) {
                log.append(Append.of("rival").to(stream)).join();
            }
            return Append.of("own");
        });

        assertThat(lists.read(stream)).containsExactly("transfer", "rival", "own");
        assertThat(seen).isEqualTo(log.stream(stream).read().entries().stream()
                .map(one -> new AggregateEvent<>(stream, one.position(), one.streams(), one.headers(), one.value()))
                .toList());
    }

    @Test
    void aStateIsDroppedIfItsFoldThrowsOrItsReaderGetsIt() {
        AtomicBoolean fails = new AtomicBoolean(true);
        Aggregate<List<String>, String> lists = lists(_ -> {
            if (fails.getAndSet(false)) {
                throw new IllegalStateException("halfway");
            }
        });
        var _ = lists.update(stream, _ -> Append.of("a"));
        assertThatThrownBy(() -> lists.read(stream)).hasMessage("halfway");
        List<String> read = lists.read(stream);
        List<String> result = lists.decide(stream, state -> Decision.of(state, Append.of("b")));

        assertThat(lists.read(stream)).containsExactly("a", "b");
        assertThat(read).containsExactly("a").isEqualTo(result);
    }

    @Test
    void concurrentCommandsTakeTurnsWithTheState() {
        Aggregate<List<String>, String> lists = lists(_ -> {});
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            for (int i = 0; i < 100; i++) {
                String key = stream + i / 2;
                threads.execute(() -> lists.update(stream, key, state -> Append.of("" + state.size())));
            }
        }

        assertThat(lists.read(stream)).isEqualTo(IntStream.range(0, 50).mapToObj(i -> "" + i).toList());
    }

    /** Runs commands from eight threads, each of which appends the text of its state, and returns the stream. */
    private List<StreamEntry<String>> contend(Aggregate<?, String> aggregate) {
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            IntStream.range(0, 200).mapToObj(_ -> CompletableFuture
                    .runAsync(() -> aggregate.update(stream, state -> Append.of(state.toString())), threads)).toList()
                    .forEach(CompletableFuture::join);
        }
        return log.stream(stream).read().entries();
    }

    @Test
    void t19CommandsOnAnImmutableStateShareAppends() {
        List<StreamEntry<String>> written = contend(log.aggregateFrom(() -> 0, (count, _) -> count + 1));

        assertThat(written).map(StreamEntry::value).isEqualTo(IntStream.range(0, 200).mapToObj(i -> "" + i).toList());
        assertThat(written.stream().map(one -> one.position().instance()).distinct()).hasSizeLessThan(200);
    }

    static Stream<Function<AggregateEvent<String>, String>> usesOfThePosition() {
        return Stream.of(event -> event.position().toString(), event -> "" + event.toString().hashCode(),
                event -> "" + event.hashCode(), event -> {
                    try {
                        return event.position().toString();
                    } catch (IllegalStateException _) {
                        return "swallowed";
                    }
                });
    }

    @ParameterizedTest
    @MethodSource("usesOfThePosition")
    void t19NoDecisionRestsOnAPositionThatTheLogHasNotGiven(Function<AggregateEvent<String>, String> use) {
        List<StreamEntry<String>> written = contend(log.aggregateFrom(() -> "", (_, event) -> use.apply(event)));

        assertThat(written.stream().skip(1).map(StreamEntry::value)).hasSize(199).isEqualTo(written.stream().limit(199)
                .map(one -> new AggregateEvent<>(stream, one.position(), one.streams(), one.headers(), one.value()))
                .map(use).toList());
    }

    @ParameterizedTest
    @CsvSource({"own", "keyed", "foreign"})
    void t19AMutableStateThatFollowsAnImmutableOneGetsNoEventOfAFailedAppend(String firstEvent) {
        Aggregate<Optional<Show>, String> shows = log.aggregateFrom(Optional::empty,
                (show, seat) -> Optional.of(show.orElseGet(Show::new).after(seat.value())));
        if (firstEvent.equals("foreign")) {
            log.append(Append.of("1").to(stream)).join();
        } else {
            var _ = shows.update(stream, firstEvent.equals("keyed") ? stream : null, _ -> Append.of("1"));
        }
        var _ = shows.update(stream, show -> {
            if (show.orElseThrow().sold.size() == 1) {
                log.append(Append.of("rival").to(stream)).join();
            }
            return Append.of("2");
        });

        assertThat(shows.read(stream).orElseThrow().sold).containsExactly("1", "rival", "2");
    }

    @ParameterizedTest
    @CsvSource({"true,false", "false,false", "true,true"})
    void anInterruptedLoadKeepsItsProgressUntilAnErasure(boolean isInPlace, boolean erases) {
        int events = 24;
        for (int i = 0; i < events; i++) {
            log.append(Append.of("x".repeat(250_000)).to(stream, stream + i)).join();
        }
        var _ = log.erase("a stranger before the load");
        AtomicInteger folded = new AtomicInteger();
        BiFunction<Integer, Object, Integer> evolve = (count, _) -> {
            if (folded.incrementAndGet() == 1) {
                Thread.currentThread().interrupt();
            }
            return count + 1;
        };
        Aggregate<Integer, String> counts =
                isInPlace ? log.aggregateFrom(() -> 0, evolve::apply) : log.aggregate(0, evolve);
        assertThatThrownBy(() -> counts.read(stream)).hasMessageContaining("interrupted");
        assertThat(Thread.interrupted()).isTrue();
        assertThat(folded).hasValueBetween(1, events - 1);

        if (erases) {
            var _ = log.erase(stream + 0);
            assertThatThrownBy(() -> counts.read(stream)).as("only a new load finds the erased first event")
                    .hasMessageContaining("ifErasedFrom");
        } else {
            assertThat(counts.read(stream)).isEqualTo(events).isEqualTo(folded.get());
        }
    }
}
