package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Position;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Erasures on their way to a listener's tables. */
@Tag("slow")
class ListenerErasureTests extends Shops {

    private final List<String> calls = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void erasuresComeOnceAndInTheOrderOfTheLog(boolean hasManager) {
        Erasing orders = new Erasing();
        orders.afterWrite = calls::add;
        SynodListeners listeners = hasManager ? start(manager, orders) : start(orders);
        Position first = appendTo("s1", "a");
        reach(listeners, first);
        listeners.stop();
        appendTo("s1", "b");
        var _ = log.erase("s1", first);
        appendTo("s2", "c");
        var _ = log.erase("other");
        Position last = appendTo("s1", "d");
        listeners.start();
        reach(listeners, last);
        var _ = log.erase("s2");
        until(() -> rows().equals(List.of("b", "d")));
        listeners.stop();
        listeners.start();
        reach(listeners, append("e"));
        assertThat(calls).containsExactly("a", "b", "-s1", "c", "-other", "d", "-s2", "e");
    }

    @Test
    void anErasureThatFailsIsRolledBackAndHoldsUpLaterValuesWithoutParkingThem() {
        fill(new Erasing());
        var _ = log.erase("s");
        Position last = append("b");
        properties.put("park", 1);
        Erasing orders = new Erasing();
        orders.afterWrite = call -> {
            calls.add(call);
            throw new IllegalStateException("not yet");
        };
        SynodListeners listeners = start(manager, orders);
        until(() -> calls.size() > 2);
        awaitProblem(listeners, "not yet");
        assertThat(rows()).containsExactly("a");
        orders.afterWrite = _ -> {};
        reach(listeners, last);
        assertThat(rows()).containsExactly("b");
    }

    @Test
    void aListenerWithoutTheMethodWarnsUntilARebuildAndALaterReleaseCatchesUp() {
        SynodListeners without = start(manager, new Clearing());
        appendTo("s1", "a");
        reach(without, appendTo("s2", "b"));
        var _ = log.erase("other");
        var _ = log.erase("s1");
        awaitHealth(without, "UP", "erased from 's1'");
        without.reset("c");
        until(() -> !health(without).contains("warning") && rows().equals(List.of("b")));
        var _ = log.erase("s2");
        reach(without, append("c"));
        without.stop();

        start(manager, new Erasing());
        until(() -> rows().equals(List.of("c")));
    }

    @Test
    void anErasureOfAnotherStreamWarnsOnlyIfItHasTakenAValueOfTheListener() {
        append("erased before the listener began");
        var _ = log.erase("s");
        SynodListeners listeners = start(manager, new Orders());
        reach(listeners, append("first"));
        appendTo("bob", "b");
        reach(listeners, log.append(Append.of("a").to("s", "ann")).join());
        var _ = log.erase("bob");
        await().during(Duration.ofMillis(1_500)).until(() -> !health(listeners).contains("warning"));
        // A restart ends the rest after a search.
        listeners.stop();
        var _ = log.erase("ann");
        listeners.start();
        awaitHealth(listeners, "UP", "through another stream");
    }
}
