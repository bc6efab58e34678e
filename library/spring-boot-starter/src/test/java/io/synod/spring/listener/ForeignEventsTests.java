package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Listeners whose streams have types of events that they do not declare. */
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings({"unused", "EffectivelyPrivate"}) // The container calls the methods.
class ForeignEventsTests extends Applications {

    private static final String CANCELLED = "{\"order\":1,\"type\":\"Cancelled\"}";
    private static final String PAID = "{\"type\":\"Paid\",\"order\":2}";

    record Paid(int order) {}

    @JsonTypeName("Paid")
    record Declared(int order) {}

    record View(int order) {}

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
    void aClassWhoseNameIsInTheStreamsGetsNoOtherTypeAlsoAfterARestart(CapturedOutput output) {
        run(new Taking<Paid>() {}, CANCELLED, PAID, "{\"order\":3}");
        run(new Taking<Paid>() {}, CANCELLED);
        assertThat(got).containsExactly(new Paid(2), new Paid(3));
        assertThat(output).contains("'c' passes the values of the type 'Cancelled'");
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
    void aViewOfAllTypesGoesOnWithAWarning(CapturedOutput output) {
        run(new Taking<View>() {}, CANCELLED, PAID, CANCELLED);
        assertThat(got).containsExactly(new View(1), new View(2), new View(1));
        assertThat(output).containsOnlyOnce("'c' reads as View the values of the type 'Cancelled'");
    }

    @Test
    void aClassThatTurnsOutToBeNoViewSaysSoInHealth() {
        SynodListeners listeners = start(new Taking<Paid>() {});
        reach(listeners, append(CANCELLED));
        reach(listeners, append(PAID, CANCELLED));
        assertThat(got).containsExactly(new Paid(1), new Paid(2));
        assertThat(new ListenerHealthIndicator(listeners).health().toString())
                .contains("'c' has read values of other types as Paid");
    }

    @Test
    void healthCountsPassedValuesAndWarnsWhileTheDeclaredTypeDoesNotOccur() {
        SynodListeners listeners = start(new Taking<Declared>() {});
        reach(listeners, append(CANCELLED));
        Shops.awaitHealth(listeners, "UP", "has found no value of the type 'Paid'");
        reach(listeners, append(PAID, CANCELLED));
        assertThat(Shops.health(listeners)).contains("passed={'Cancelled'=2}").doesNotContain("warning");
    }

    @Test
    void healthWarnsOfValuesThatAClassWithoutANamePasses() {
        SynodListeners listeners = start(new Taking<Paid>() {});
        reach(listeners, append(PAID, CANCELLED));
        Shops.awaitHealth(listeners, "UP", "passes the values of the type 'Cancelled'");
    }
}
