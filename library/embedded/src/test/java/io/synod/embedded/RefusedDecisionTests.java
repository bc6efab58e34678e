package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Aggregate;
import io.synod.Append;
import io.synod.Codec;
import io.synod.Decision;
import io.synod.History;
import io.synod.Log;
import io.synod.LogConsumer;
import io.synod.LogGoneException;
import io.synod.LogStream;
import io.synod.Position;
import io.synod.Synod;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A decision that would go wrong in silence is refused, and the right program next to it runs (rule T21). */
@Timeout(60)
class RefusedDecisionTests {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private static Path directory;
    @SuppressWarnings("NullAway.Init") // set before all tests
    private static Synod synod;

    private final Log<String> log = synod.log(Codec.TEXT);
    private final String seat = "seat-" + UUID.randomUUID();
    private final String guest = "guest-" + UUID.randomUUID();
    private final LogStream<String> view = log.stream(seat);

    enum Form {
        IN_PLACE, SHARING, STREAM
    }

    @BeforeAll
    static void start() {
        synod = EmbeddedSynod.single().directory(directory).start();
    }

    @AfterAll
    static void stop() {
        synod.close();
    }

    private Aggregate<Integer, String> counts(Form form) {
        return form == Form.IN_PLACE ? log.aggregateFrom(() -> 0, (count, _) -> count + 1)
                : log.aggregate(0, (count, _) -> count + 1);
    }

    private Optional<Position> update(Form form, @Nullable String key, Append<String> append) {
        return form == Form.STREAM ? view.update(key, _ -> append) : counts(form).update(seat, key, _ -> append);
    }

    private Position bookAndErase() {
        Position booked = log.append(Append.of("booked").to(seat, guest)).join();
        var _ = log.erase(guest);
        return booked;
    }

    private void assertGone(String remedy, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(LogGoneException.class).hasMessageContainingAll(seat, "erased", remedy);
    }

    @Test
    void anUpdateThatHasNotAskedAboutAnErasureCountsForNothing() {
        Position booked = bookAndErase();

        assertGone("hasErased", () -> view.update(_ -> Append.of("again")));
        assertGone("hasErased", () -> view.update(_ -> Append.empty()));
        assertGone("hasErased", () -> view.update(seat, _ -> Append.of("again")));
        assertGone("hasErased", () -> view.update(booked, _ -> Append.of("again")));
        assertGone("hasErased", () -> view.update(history -> Append.of(history.values().getFirst())));
        assertThat(view.read().values()).isEmpty();

        assertThat(view.update(history -> Append.of("erased: " + history.hasErased()))).isPresent();
        assertThat(view.updateRetained(_ -> Append.of("left"))).isPresent();
        assertThat(view.update(booked.next(), _ -> Append.of("later"))).isPresent();
        assertThat(view.read().values()).containsExactly("erased: true", "left", "later");
    }

    @Test
    void eachRunOfTheFunctionMustAskAnew() {
        AtomicInteger runs = new AtomicInteger();

        assertGone("hasErased", () -> view.update(history -> {
            if (runs.incrementAndGet() == 1 && !history.hasErased()) {
                var _ = bookAndErase();
            }
            return Append.of("again");
        }));

        assertThat(view.read().values()).isEmpty();
    }

    @Test
    void aConditionOnAHistoryNeedsTheQuestionToo() {
        var _ = bookAndErase();
        History<String> history = view.read();
        assertGone("hasErased", () -> Append.of("again").to(seat).ifUnchanged(history));
        assertGone("hasErased", () -> Append.of("again").to(seat).ifUnchanged(view.readRetained()));

        assertThat(history.hasErased()).isTrue();
        log.append(Append.of("asked").to(seat).ifUnchanged(history)).join();

        History<String> cut = new History<>(List.of(seat), List.of(), view.read().next(), false, false);
        assertThatThrownBy(() -> Append.of("again").ifUnchanged(cut)).isInstanceOf(LogGoneException.class)
                .hasMessageContainingAll(seat, "retention", "isComplete");
        assertThat(cut.isComplete()).isFalse();
        log.append(Append.of("asked again").to(seat).ifUnchanged(cut)).join();
    }

    /** The kept state is the same object before and after the erasure. */
    @ParameterizedTest
    @EnumSource(names = {"IN_PLACE", "SHARING"})
    void anAggregateRefusesAStreamThatHasLostAnEventThroughAnother(Form form) {
        Aggregate<Integer, String> counts = counts(form);
        assertThat(counts.read(seat)).isZero();
        var _ = bookAndErase();

        assertGone("ifErasedFrom", () -> counts.update(seat, _ -> Append.of("again")));
        assertGone("ifErasedFrom", () -> counts.decide(seat, Decision::of));
        assertGone("ifErasedFrom", () -> counts.read(seat));
        assertThat(view.read().values()).isEmpty();

        assertThat(counts.ifErasedFrom(() -> 100).update(seat, count -> Append.of("at " + count))).isPresent();
        assertThat(view.read().values()).containsExactly("at 100");
    }

    @ParameterizedTest
    @EnumSource(names = {"IN_PLACE", "SHARING"})
    void anErasureBetweenTwoAttemptsOfACommandEndsIt(Form form) {
        assertGone("ifErasedFrom", () -> counts(form).update(seat, _ -> {
            var _ = bookAndErase();
            return Append.of("again");
        }));

        assertThat(view.read().values()).isEmpty();
    }

    /** The inner read passes the slow command, and leaves a state that is the same object as the command's. */
    @Test
    void aSlowCommandIsNotWrittenOnAStateThatHasSinceLostAnEvent() {
        Aggregate<Integer, String> counts = counts(Form.SHARING);

        assertGone("ifErasedFrom", () -> counts.update(seat, _ -> {
            var _ = bookAndErase();
            assertGone("ifErasedFrom", () -> counts.read(seat));
            return Append.of("again");
        }));

        assertThat(view.read().values()).isEmpty();
    }

    @Test
    void aFoldThatMissesAnErasedEventReportsTheErasure() {
        var _ = bookAndErase();
        log.append(Append.of("paid").to(seat)).join();
        Aggregate<String, String> strict = log.aggregateFrom(() -> "", (_, event) -> {
            throw new IllegalStateException(event.value() + " without a booking");
        });

        assertGone("ifErasedFrom", () -> strict.read(seat));
    }

    @ParameterizedTest
    @EnumSource
    void aRepeatStillGetsItsPositionAfterAnotherValueIsErased(Form form) {
        Optional<Position> first = update(form, seat, Append.of("paid"));
        var _ = bookAndErase();

        assertThat(update(form, seat, Append.of("paid"))).isPresent().isEqualTo(first);
    }

    @ParameterizedTest
    @EnumSource
    void aDecisionMustWriteToAStreamThatItHasRead(Form form) {
        assertThatIllegalArgumentException().isThrownBy(() -> update(form, null, Append.of("lost").to(guest)))
                .withMessageContainingAll(seat, "Append.to");

        assertThat(update(form, null, Append.of("a").to(guest).and("b"))).isPresent();
        assertThat(update(form, null, Append.of("c").to(guest, seat))).isPresent();
        assertThat(update(form, null, Append.<String>empty().moving(guest, null, view.read().next()))).isPresent();
        assertThat(view.read().values()).containsExactly("b", "c");
        assertThat(log.stream(guest).read().values()).containsExactly("a", "c");
    }

    @ParameterizedTest
    @EnumSource
    void theCallTakesTheKeyAndTheDecisionDoesNot(Form form) {
        assertThatIllegalArgumentException().isThrownBy(() -> update(form, null, Append.of("paid").withKey(seat)))
                .withMessageContaining("give the key to the call");
        assertThat(view.read().values()).isEmpty();

        assertThat(update(form, seat, Append.of("paid"))).isPresent().isEqualTo(update(form, seat, Append.empty()));
    }

    @Test
    void anAppendHasStreamsForAllItsValuesOrForNone() {
        assertThatIllegalArgumentException().isThrownBy(() -> log.append(Append.of("a").and("b").to(seat)))
                .withMessageContainingAll("value 1", "allTo");
        assertThatIllegalArgumentException().isThrownBy(() -> log.append(Append.of("a").to(seat).and("b")))
                .withMessageContaining("value 2");

        log.append(Append.of("c").and("d")).join();
        log.append(Append.of("e").and("f").allTo(seat)).join();
        assertThat(view.read().values()).containsExactly("e", "f");
    }

    @Test
    void aConsumerStaysBeforeAValueWhoseResultIsSuchAMix() {
        Position input = log.append(Append.of("booked").to(seat)).join();

        try (LogConsumer<String> consumer = log.consumer(seat).streams(seat)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> consumer.process(_ -> Append.of("billed").and("mailed").to(guest)))
                    .withMessageContaining("allTo");
            assertThat(Optional.ofNullable(consumer.position()).filter(input::isBefore)).isEmpty();
        }
        assertThat(log.stream(guest).read().values()).isEmpty();
    }
}
