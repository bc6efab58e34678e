package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Aggregate;
import io.synod.Append;
import io.synod.Codec;
import io.synod.Decision;
import io.synod.Log;
import io.synod.Position;
import io.synod.RefusedException;
import io.synod.RepeatedCommandException;
import io.synod.Synod;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A repeat never gets the answer of a decision that was not written (rule T20). */
@Timeout(60)
class RepeatedCommandTests {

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

    enum Form {
        IN_PLACE, COPYING, STREAM
    }

    private Aggregate<Integer, String> counts() {
        return log.aggregate(0, (count, _) -> count + 1);
    }

    /** Each call is that of another process. The name of the test's stream is also the key. */
    private Optional<Position> update(Form form, Supplier<Append<String>> decide) {
        return switch (form) {
            case IN_PLACE -> log.aggregateFrom(() -> 0, (count, _) -> count).ifErasedFrom(() -> 0)
                    .update(stream, stream, _ -> decide.get());
            case COPYING -> counts().update(stream, stream, _ -> decide.get());
            case STREAM -> log.stream(stream).update(stream, history -> {
                var _ = history.hasErased();
                return decide.get();
            });
        };
    }

    private static Append<String> refuse() {
        throw new IllegalStateException("refused");
    }

    private static void assertRepeats(Optional<Position> first, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(RepeatedCommandException.class,
                repeat -> assertThat(repeat.position()).isEqualTo(first));
    }

    @ParameterizedTest
    @EnumSource
    void aRepeatGetsTheFirstPositionWhateverItWouldDecide(Form form) {
        assertThat(update(form, Append::empty)).isEmpty();
        Optional<Position> first = update(form, () -> Append.of("aside").to("other").and("paid"));

        assertThat(update(form, () -> Append.of("else"))).isPresent().isEqualTo(first);
        assertThat(update(form, Append::empty)).isEqualTo(first);
        assertThat(update(form, RepeatedCommandTests::refuse)).isEqualTo(first);
        assertRepeats(first, () -> counts().decide(stream, stream, Decision::of));
        assertThat(log.stream(stream).read().values()).containsExactly("paid");
    }

    @ParameterizedTest
    @EnumSource
    void ofTwoTwinsWithTheSameEventsOnlyOneGetsItsResult(Form form) {
        assertThatThrownBy(() -> counts().decide(stream, stream, _ -> {
            assertThat(update(form, () -> {
                var _ = update(form, () -> Append.of("paid"));
                return Append.of("paid");
            })).contains(log.stream(stream).read().entries().getFirst().position());
            return Decision.of("mine", Append.of("paid"));
        })).isInstanceOf(RepeatedCommandException.class);
        assertThat(log.stream(stream).read().values()).containsExactly("paid");
    }

    @ParameterizedTest
    @EnumSource(names = {"IN_PLACE", "STREAM"})
    void anErasureHidesOnlyThePosition(Form form) {
        log.append(Append.of("old").to(stream)).join();
        var _ = log.erase(stream);
        assertThat(update(form, Append::empty)).isEmpty();
        assertThat(update(form, () -> Append.of("paid"))).as("the question has not used the key up").isPresent();
        var _ = log.erase(stream);

        assertRepeats(Optional.empty(), () -> update(form, RepeatedCommandTests::refuse));
        assertRepeats(Optional.empty(), () -> update(form, () -> Append.of("paid")));
    }

    @Test
    void aKeyThatNoReadCouldFindIsRefused() {
        assertThatThrownBy(() -> update(Form.STREAM, () -> Append.of("a").to("other")))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> update(Form.COPYING, () -> Append.of("a").withKey("own")))
                .isInstanceOf(IllegalArgumentException.class);
        log.append("elsewhere", stream).join();
        assertThatThrownBy(() -> update(Form.IN_PLACE, () -> Append.of("a"))).isInstanceOf(RefusedException.class);
    }
}
