package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.synod.Codec;
import io.synod.spring.JacksonCodec;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.json.JsonMapper;

/** Listeners whose streams have types of events that they do not declare. */
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings({"unused", "EffectivelyPrivate"}) // The container calls the methods.
class ForeignEventsTests extends Applications {

    private static final String CANCELLED = "{\"order\":1,\"type\":\"Cancelled\"}";
    private static final String PAID = "{\"type\":\"Paid\",\"order\":2}";

    record Paid(int order) {}

    @JsonTypeName("Paid")
    record Declared(int order) {}

    sealed interface Order {}

    record Placed(String who) implements Order {}

    interface WithField {
        record Paid(String type) {}
    }

    interface Ignoring {
        @JsonIgnoreProperties("type")
        record Paid(int order) {}
    }

    private final List<Object> got = new CopyOnWriteArrayList<>();

    class Taking<T> {
        @SynodListener(consumer = "c", streams = "s")
        void on(T event) {
            got.add(event);
        }
    }

    private void run(Taking<?> listener, String... values) {
        SynodListeners listeners = start(listener);
        reach(listeners, append(values));
        listeners.stop();
    }

    @Test
    void aClassThatDoesNotSayWhatItTakesIsStuckAtAnotherTypeUntilItDoes() {
        SynodListeners listeners = start(new Taking<Paid>() {});
        append(PAID, "{\"order\":3}");
        append(CANCELLED);
        awaitProblem(listeners, "'Cancelled'", "@JsonTypeName", "@JsonIgnoreProperties");
        assertThat(got).containsExactly(new Paid(2), new Paid(3));
        listeners.stop();

        run(new Taking<Declared>() {}, PAID);
        assertThat(got).containsExactly(new Paid(2), new Paid(3), new Declared(2));
    }

    @Test
    void aClassThatSaysWhatItTakesGetsThatWithoutAWarning(CapturedOutput output) {
        run(new Taking<Declared>() {}, CANCELLED);
        run(new Taking<Declared>() {}, PAID);
        run(new Taking<WithField.Paid>() {}, CANCELLED);
        run(new Taking<Ignoring.Paid>() {}, CANCELLED);
        assertThat(got).containsExactly(new Declared(2), new WithField.Paid("Cancelled"), new Ignoring.Paid(1));
        assertThat(output).doesNotContain("'Cancelled'");
    }

    @Test
    void healthNamesAFieldThatAnotherReleaseHasRenamed() {
        SynodListeners listeners = start(new Taking<Placed>() {});
        reach(listeners, append("{\"type\":\"Placed\",\"buyer\":\"ann\"}"));

        Shops.awaitHealth(listeners, "UP", "may be misread", "buyer");
    }

    @Test
    void healthCountsPassedValues() {
        SynodListeners listeners = start(new Taking<Declared>() {});
        reach(listeners, append(CANCELLED, PAID, CANCELLED));
        assertThat(Shops.health(listeners)).contains("passed={'Cancelled'=2}").doesNotContain("warning");
    }

    interface Open {}

    record Listed() implements Open {}

    record Forgotten() implements Open {}

    static class OpenFamily {
        @Bean
        Codec<Open> codec() {
            return JacksonCodec.events(JsonMapper.shared(), Open.class, Listed.class);
        }
    }

    @Test
    void aMethodForATypeThatItsCodecNeverGivesDoesNotStart() {
        assertThatThrownBy(() -> start(OpenFamily.class, new Taking<Forgotten>() {}))
                .hasMessageContainingAll("can never be called", "$Forgotten");
        reach(start(OpenFamily.class, new Taking<Open>() {}), append("{\"type\":\"Listed\"}"));
        assertThat(got).containsExactly(new Listed());
    }
}
