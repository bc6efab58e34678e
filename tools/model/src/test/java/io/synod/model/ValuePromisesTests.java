package io.synod.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.model.Write.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each test shows a history that keeps a promise about values, and the smallest step by which it breaks it. */
class ValuePromisesTests {

    private final Scene scene = new Scene();
    private final History history = scene.history;

    @Test
    void readersAgree() {
        scene.submit("a");
        scene.submit("b");
        scene.readAll("L1", "a", "b");
        assertThat(scene.broken()).isEmpty();
        scene.readAll("L1", "b");
        assertThat(scene.broken()).containsExactly(Promise.ONE_LOG);
    }

    @Test
    void twoCallersAreNotToldOnePlace() {
        WriteCall first = scene.submit("a");
        WriteCall second = scene.submit("b");
        first.acknowledged(null, Scene.at(1));
        second.acknowledged(null, Scene.at(1));
        assertThat(scene.broken()).containsExactly(Promise.ACKNOWLEDGED);
    }

    @Test
    void anAcknowledgedValueIsUnreadUntilAReaderReturnsItOrPassesOverIt() {
        scene.submit("a").acknowledged("L1", Scene.at(1));
        assertThat(history.judge()).isEqualTo(new History.Verdict(List.of(), 1, List.of("'a' at 1:0")));
        scene.readAll("L1", "");
        assertThat(history.judge().violations()).singleElement().hasToString(
                "acknowledged: writer was told 'a' at 1:0, and reader, which reads the log, does not return it");
    }

    @Test
    void anAcknowledgementWithoutAnIndexStillNamesTheInstance() {
        WriteCall first = scene.submit("a");
        WriteCall second = scene.submit("b");
        first.acknowledged(null, new Place(1, Place.INDEX_UNKNOWN));
        scene.readAll("L1", "a", "b");
        assertThat(scene.broken()).isEmpty();
        second.acknowledged(null, new Place(1, Place.INDEX_UNKNOWN));
        assertThat(scene.broken()).containsExactly(Promise.ACKNOWLEDGED);
    }

    @Test
    void anAcknowledgementWithoutAnIndexCountsAsUnreadAndOrdersLaterWrites() {
        scene.submit("a").acknowledged(null, new Place(2, Place.INDEX_UNKNOWN));
        assertThat(history.judge().unread()).containsExactly("'a' at 2:?");
        scene.submit("b");
        scene.readAll("L1", "b", "a");
        assertThat(history.judge().unread()).isEmpty();
        assertThat(scene.broken()).containsExactly(Promise.ORDER);
    }

    @Test
    void aWriteIsTakenWhole() {
        history.write("writer", Write.of(Value.of("a"), Value.of("b")));
        Read read = history.read("reader", Selection.ALL).from("L1", Place.FIRST);
        read.returned(Scene.at(1), "a");
        assertThat(scene.broken()).isEmpty();
        read.reached(Scene.at(2));
        assertThat(scene.broken()).containsExactly(Promise.ACKNOWLEDGED);
    }

    @Test
    void aRefusedValueIsNotInTheLog() {
        WriteCall call = scene.submit("a");
        scene.readAll("L1", "a");
        assertThat(scene.broken()).isEmpty();
        call.refused();
        assertThat(scene.broken()).containsExactly(Promise.REFUSED);
    }

    @Test
    void theLogHasNoValueThatNobodySubmitted() {
        scene.readAll("L1", "a");
        assertThat(scene.broken()).containsExactly(Promise.REFUSED);
    }

    @Test
    void attemptsUnderOneKeyAreWrittenOnceUnlessTheKeyMayBeForgotten() {
        Write write = Write.of(Value.of("a")).withKey("k");
        history.write("writer", write);
        WriteCall again = history.write("writer", write);
        scene.readAll("L1", "a", "a");
        assertThat(scene.broken()).containsExactly(Promise.ONCE);
        again.keyMayBeForgotten();
        assertThat(scene.broken()).isEmpty();
    }

    @Test
    void aKeyStandsForOneWrite() {
        history.write("writer", Write.of(Value.of("a")).withKey("k"));
        history.write("writer", Write.of(Value.of("b")).withKey("k"));
        scene.readAll("L1", "a", "b");
        assertThat(scene.broken()).containsExactly(Promise.ONCE);
    }

    @Test
    void aWriteLiesBehindWhatWasKnownWhenItBegan() {
        WriteCall concurrent = scene.submit("a");
        scene.submit("b").acknowledged(null, Scene.at(3));
        concurrent.acknowledged(null, Scene.at(1));
        assertThat(scene.broken()).isEmpty();
        scene.submit("c").acknowledged(null, Scene.at(2));
        assertThat(scene.broken()).containsExactly(Promise.ORDER);
    }

    @Test
    void theWritesOfASessionAreInOrder() {
        for (int number = 1; number <= 3; number++) {
            history.write("writer", Write.of(Value.of("v" + number)).inSession("session", number));
        }
        scene.readAll("L1", "v1", "v3");
        assertThat(scene.broken()).isEmpty();
        scene.readAll("L1", "v1", "v3", "v2");
        assertThat(scene.broken()).containsExactly(Promise.ORDER);
    }

    @Test
    void aConditionHoldsAtThePlaceOfItsWrite() {
        scene.submit("old", "seat");
        scene.submit("other", "row");
        history.write("writer", Write.of(Value.of("a", "seat")).ifUnchanged("seat", Scene.at(2)));
        history.write("writer", Write.of(Value.of("b", "seat")).ifUnchanged("seat", Scene.at(2)));
        scene.readAll("L1", "old", "other", "a");
        assertThat(scene.broken()).isEmpty();
        scene.readAll("L1", "old", "other", "a", "b");
        assertThat(scene.broken()).containsExactly(Promise.CONDITION);
    }

    @Test
    void aConditionNamesNoPlaceBeyondTheEndOfTheLog() {
        history.write("writer", Write.of(Value.of("a")).ifUnchanged("seat", Scene.at(1)))
                .acknowledged(null, Scene.at(1));
        assertThat(scene.broken()).isEmpty();
        history.write("writer", Write.of(Value.of("b")).ifUnchanged("seat", new Place(2, 1)))
                .acknowledged(null, Scene.at(2));
        assertThat(scene.broken()).containsExactly(Promise.CONDITION);
    }

    @Test
    void aConflictHasACause() {
        scene.submit("a", "seat").acknowledged(null, Scene.at(1));
        history.write("writer", Write.of(Value.of("b")).ifUnchanged("seat", Scene.at(1))).conflicted();
        assertThat(scene.broken()).isEmpty();
        history.write("writer", Write.of(Value.of("c")).ifUnchanged("seat", Scene.at(2))).conflicted();
        scene.submit("late", "seat").acknowledged(null, Scene.at(5));
        assertThat(scene.broken()).containsExactly(Promise.CONDITION);
    }

    @Test
    void aWriteThatReadersRuleOutIsNoCauseOfAConflict() {
        scene.submit("lost", "seat");
        history.write("writer", Write.of(Value.of("a")).ifUnchanged("seat", Scene.at(1))).conflicted();
        scene.submit("later").acknowledged(null, Scene.at(2));
        assertThat(scene.broken()).isEmpty();
        scene.readAll("L1", "", "later");
        assertThat(scene.broken()).containsExactly(Promise.CONDITION);
    }

    @Test
    void aRepeatedWriteDoesNotConflictWithItself() {
        Write write = Write.of(Value.of("a", "seat")).ifUnchanged("seat", Scene.at(1)).withKey("k");
        history.write("writer", write).acknowledged(null, Scene.at(1));
        history.write("writer", write).conflicted();
        assertThat(scene.broken()).containsExactly(Promise.CONDITION);
    }

    @Test
    void aFilteredReadReturnsExactlyItsStreams() {
        scene.submit("a", "seat-1");
        scene.submit("b", "row");
        scene.submit("c", "seat-2");
        scene.readAll("L1", "a", "b", "c");
        scene.read(Selection.of("seat-*"), "L1", "a", "", "c");
        assertThat(scene.broken()).isEmpty();
        scene.read(Selection.of("seat-*"), "L1", "", "", "c");
        scene.read(Selection.of("seat-1"), "L1", "a", "b");
        assertThat(scene.broken()).containsExactly(Promise.COMPLETE_READ, Promise.COMPLETE_READ);
    }

    @Test
    void aLongReadThatSkipsOneValueIsFound() {
        String[] ids = new String[200];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = "v" + i;
            scene.submit(ids[i]);
        }
        scene.readAll("L1", ids);
        ids[130] = "";
        scene.readAll("L1", ids);
        assertThat(scene.broken()).containsExactly(Promise.COMPLETE_READ);
    }

    @Test
    void aReaderIsNotGivenAValueTwice() {
        scene.submit("a");
        scene.readAll("L1", "a").returned(Scene.at(1), "a");
        assertThat(scene.broken()).containsExactly(Promise.COMPLETE_READ);
    }

    @Test
    void aLinearizableReadSeesWhatWasKnownWhenItBegan() {
        WriteCall call = scene.submit("a");
        Read concurrent = history.read("reader", Selection.ALL);
        call.acknowledged(null, Scene.at(1));
        concurrent.from("L1", Place.FIRST).endedLinearizable();
        Read later = scene.readAll("L1");
        assertThat(scene.broken()).isEmpty();
        later.endedLinearizable();
        assertThat(scene.broken()).containsExactly(Promise.LINEARIZABLE_READ);
    }

    @Test
    void aConsumerHasOneResultForEachValue() {
        consume();
        scene.readAll("L1", "a", "b", "c", "a1", "b1", "c1");
        assertThat(scene.broken()).isEmpty();
        scene.readAll("L1", "a", "b", "c", "a1", "b1", "c1", "c2");
        assertThat(scene.broken()).containsExactly(Promise.CONSUMER);
    }

    @Test
    void aConsumerThatLagsHasAResultForEachCopyOfAValue() {
        consume();
        scene.submit("a", "orders");
        scene.readAll("L1", "a", "a", "a1", "a2");
        assertThat(scene.broken()).isEmpty();
    }

    @Test
    void aConsumerSkipsNoValue() {
        consume();
        scene.readAll("L1", "a", "b", "c", "a1", "c1");
        assertThat(scene.broken()).containsExactly(Promise.CONSUMER);
    }

    @Test
    void aConsumerHasNoResultForAValueThatTheLogLacks() {
        consume();
        scene.readAll("L1", "a", "a1", "b1");
        assertThat(scene.broken()).containsExactly(Promise.CONSUMER);
    }

    @Test
    void aMistakeOfTheRecorderIsRefused() {
        WriteCall call = scene.submit("a");
        call.refused();
        assertThatThrownBy(call::refused).hasMessageContaining("two answers");
        assertThatThrownBy(() -> scene.submit("a", "seat")).hasMessageContaining("two different writes");
    }

    private void consume() {
        Write.Consumer billing = new Write.Consumer("billing", Selection.of("orders"));
        for (String input : List.of("a", "b", "c")) {
            scene.submit(input, "orders");
            history.write("billing", Write.of(Value.of(input + 1).resultOf(billing, input)));
            history.write("billing", Write.of(Value.of(input + 2).resultOf(billing, input)));
        }
    }
}
