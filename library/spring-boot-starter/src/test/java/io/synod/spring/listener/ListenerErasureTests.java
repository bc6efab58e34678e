package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Position;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;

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

    record Keeping(JdbcTemplate jdbc) {
        @SynodListener(consumer = "c", transactionManager = "${manager:}")
        void on(String value) {}
    }

    static class Mailer {
        @SynodListener(consumer = "c", transactionManager = "none")
        void on(String value) {}
    }

    @Test
    void onlyAListenerWithADatabaseNeedsTheMethod() {
        for (String named : List.of("", "none")) {
            properties.put("manager", named);
            assertThatThrownBy(() -> start(manager, source, jdbc, Keeping.class)).hasMessageContaining("@SynodErasure");
        }
        reach(start(manager, source, jdbc, Mailer.class), append("a"));
    }

    @Test
    void anEmptyMethodKeepsTheRows() {
        fill(new Orders());
        var _ = log.erase("s");
        SynodListeners listeners = start(manager, new Orders());
        reach(listeners, append("b"));
        assertThat(rows()).containsExactly("a", "b");
        assertThat(health(listeners)).startsWith("UP").doesNotContain("warning");
    }

    @Test
    void theMethodGetsTheErasuresThatAnOwnerWithoutOneHasPassed() {
        fill(new Orders());
        var _ = log.erase("s");
        jdbc.update("UPDATE synod_consumers SET next_instance = ?, next_index = 0 WHERE consumer = 'c'",
                log.append("elsewhere").join().instance());
        reach(start(manager, new Erasing()), append("b"));
        assertThat(rows()).containsExactly("b");
    }
}
