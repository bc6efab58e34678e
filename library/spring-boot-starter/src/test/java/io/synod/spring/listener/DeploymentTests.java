package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.synod.Append;
import io.synod.Position;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Instances of different releases beside each other. */
@Tag("slow")
@SuppressWarnings("unused") // The container calls the methods.
class DeploymentTests extends Shops {

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type", defaultImpl = Unknown.class)
    sealed interface Event {}

    record Paid() implements Event {}

    record Unknown() implements Event {}

    @Test
    void aHigherRevisionTakesOverAndRebuildsOnceAndARollbackRebuildsAgain() {
        SynodListeners old = start(manager, new Clearing());
        Position first = append("a");
        reach(old, first);
        properties.put("revision", 2);
        SynodListeners one = start(manager, new Clearing());
        SynodListeners two = start(manager, new Clearing());
        reach(one, first);
        assertThat(rows()).containsExactly("a2");
        one.stop();
        two.stop();
        two.start();
        reach(two, append("b"));
        assertThat(rows()).containsExactly("a2", "b2");
        assertThat(clearings).hasValue(1);
        assertThat(old.status("c").state()).isEqualTo(ListenerStatus.State.STANDBY);

        two.stop();
        until(() -> rows().equals(List.of("a", "b")));
        assertThat(clearings).hasValue(2);
    }

    @Test
    void aRevisionRebuildsAfterAnOwnerThatKnowsNoRevisions() {
        properties.put("revision", 1);
        fill(new Clearing());
        long instance = append("b").instance();
        jdbc.update("INSERT INTO shop.orders VALUES ('s', ?, 'b')", instance);
        jdbc.update("UPDATE synod_consumers SET next_instance = ?, next_index = 1 WHERE consumer = 'c'", instance);
        reach(start(manager, new Clearing()), append("c"));
        assertThat(rows()).containsExactly("a1", "b1", "c1");
    }

    @Test
    void aRollbackThatCannotRebuildWaitsForAnOperator() {
        properties.put("revision", 1);
        fill(new Clearing());
        properties.clear();
        SynodListeners old = start(manager, new Orders());
        awaitProblem(old, "another revision than 0");
        takeLastAdvice(old);
        reach(old, append("b"));
        assertThat(rows()).containsExactly("a1", "b");
    }

    @Test
    void aReleaseThatAddsAStreamIsStuckAtAnEventThatWasPassedUntilItRebuilds() {
        fill(new Clearing());
        Position refund = appendTo("refund-1", "r");
        fill(new Clearing());
        properties.put("added", "refund-*");
        SynodListeners next = start(manager, new Clearing());
        awaitProblem(next, "has passed the event at " + refund, "refund-1");
        next.reset("c");
        reach(next, append("b"));
        assertThat(rows()).containsExactly("a", "r", "a", "b");
    }

    @Test
    void anOperatorMayGoOnWithoutThePassedEventsOfAnAddedStream() {
        appendTo("refund-1", "r");
        fill(new Orders());
        properties.put("added", "refund-*");
        SynodListeners next = start(manager, new Orders());
        awaitProblem(next, "has passed the event");
        takeLastAdvice(next);
        reach(next, appendTo("refund-1", "q"));
        assertThat(rows()).containsExactly("a", "q");
    }

    @Test
    void releasesWithDifferentStreamsTakeTurnsUntilOnePassesAnEventOfTheOther() {
        String refunds = "refunds&fees=" + "ü".repeat(40);
        log.append(Append.of("both").to("s", refunds)).join();
        SynodListeners former = start(manager, new Orders());
        reach(former, append("a"));
        former.stop();
        properties.put("added", refunds);
        SynodListeners next = start(manager, new Orders());
        reach(next, appendTo(refunds, "r"));
        next.stop();
        handleAndStop(former, "b");
        handleAndStop(next, "c");
        assertThat(rows()).containsExactly("both", "a", "r", "b", "c");
        assertThat(next.status("c").lastError()).isNull();

        Position passed = appendTo(refunds, "q");
        handleAndStop(former, "d");
        next.start();
        awaitProblem(next, "has passed the event at " + passed);
    }

    private void handleAndStop(SynodListeners release, String value) {
        release.start();
        reach(release, append(value));
        release.stop();
    }

    @Test
    void aParkedEventStaysParkedUnderAReleaseWithoutItsStream() {
        properties.putAll(Map.of("added", "refund-*", "park", 1));
        Position refund = appendTo("refund-1", "bad");
        Orders failing = new Orders();
        failing.afterWrite = value -> assertThat(value).isNotEqualTo("bad");
        fill(failing);
        properties.clear();
        SynodListeners former = start(manager, new Orders());
        reach(former, append("b"));
        operate("retry", refund);
        until(() -> String.valueOf(former.status("c").lastError()).contains("only another release reads"));
        assertThat(former.status("c").parked()).isOne();
    }

    @Test
    void aStuckOwnerGivesWayToAStandby() {
        Orders failing = new Orders();
        failing.afterWrite = _ -> {
            throw new IllegalStateException("unknown event");
        };
        Position written = append("a");
        awaitProblem(start(manager, failing), "unknown event");
        reach(start(manager, new Orders()), written);
        assertThat(rows()).containsExactly("a");
    }

    @Test
    void theNextReleaseWarnsOfAnEventThatWasPassedAsUnknownUntilItRebuilds() {
        Position refund = append("{\"type\":\"Refunded\"}");
        SynodListeners old = start(manager, new Object() {
            @SynodListener(consumer = "c")
            void on(Paid paid) {}

            @SynodErasure
            void erase(String stream, Position before) {}
        });
        reach(old, refund);
        old.stop();
        SynodListeners next = start(manager, new Clearing());
        awaitHealth(next, "UP", "did not know, the last at " + refund);
        next.reset("c");
        until(() -> !health(next).contains("warning"));
    }

    @Test
    void onlyAStandbyWithAnotherDatabaseIsDown() {
        reach(start(manager, new Orders()), append("a"));
        SynodListeners same = start(manager, new Orders());
        SynodListeners other =
                start(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")), new Orders());
        awaitHealth(other, "DOWN", "a consumer of its own");
        assertThat(health(same)).startsWith("UP");
    }

    @Test
    void everyInstanceWarnsUntilARebuildHasEnded() {
        SynodListeners old = start(manager, new Clearing());
        reach(old, append("a"));
        properties.put("revision", 1);
        Clearing failing = new Clearing();
        failing.afterWrite = _ -> {
            throw new IllegalStateException("unexpected");
        };
        SynodListeners next = start(manager, failing);
        awaitHealth(old, "UP", "tables are incomplete");
        awaitHealth(next, "DOWN", "tables are incomplete");
        failing.afterWrite = _ -> {};
        until(() -> !(health(old) + health(next)).contains("warning"));
        assertThat(rows()).containsExactly("a1");
    }
}
