package io.synod.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A recovery may drop the end of the log, and nothing else. */
class RecoveryPromisesTests {

    private final Scene scene = new Scene();
    private final History history = scene.history;

    @BeforeEach
    void writeTwoValuesWithAnUpdateBeforeEach() {
        history.update("app", "register", "u1").returned(1, "");
        scene.submit("kept").acknowledged(null, Scene.at(1));
        history.update("app", "register", "u2").returned(2, "u1");
        scene.submit("dropped").acknowledged(null, Scene.at(2));
    }

    @Test
    void theNewLogHasTheInheritedPart() {
        scene.recover("L2", "L1", 1);
        scene.submit("new").acknowledged(null, Scene.at(2));
        scene.readAll("L2", "kept", "new");
        scene.readAll("L1", "kept", "dropped");
        assertThat(scene.broken()).isEmpty();
        scene.readAll("L2", "", "new");
        assertThat(scene.broken()).containsExactly(Promise.COMPLETE_READ);
    }

    @Test
    void aReadGoesOnAtAPlaceOfAFormerLogOnlyIfAllBeforeThatPlaceWasInherited() {
        scene.recover("L2", "L1", 1);
        scene.recover("L3", "L1", 1);
        history.read("reader", Selection.ALL).from("L2", Scene.at(2)).naming("L1");
        history.read("reader", Selection.ALL).from("L3", Scene.at(2)).naming("L2");
        assertThat(scene.broken()).isEmpty();
        history.read("within an instance", Selection.ALL).from("L2", Scene.at(2).plus(1)).naming("L1");
        history.read("in a sibling", Selection.ALL).from("L3", Scene.at(3)).naming("L2");
        assertThat(scene.broken()).containsExactly(Promise.ONE_LOG, Promise.ONE_LOG);
    }

    @Test
    void aConditionNamesAPlaceOfAFormerLogOnlyIfAllBeforeThatPlaceWasInherited() {
        scene.recover("L2", "L1", 1);
        history.write("writer", Write.of(Write.Value.of("a")).ifUnchanged("seat", Scene.at(2), "L1"))
                .acknowledged("L2", Scene.at(2));
        history.write("writer", Write.of(Write.Value.of("b")).ifUnchanged("seat", Scene.at(3))).acknowledged("L2",
                Scene.at(3));
        assertThat(scene.broken()).isEmpty();
        history.write("writer", Write.of(Write.Value.of("c")).ifUnchanged("seat", Scene.at(3), "L1"))
                .acknowledged("L2", Scene.at(4));
        scene.recover("L3", "L2", 4);
        assertThat(scene.broken()).containsExactly(Promise.CONDITION);
    }

    @Test
    void aBackupMayBeRestoredTwice() {
        scene.recover("L2", "L1", 1);
        scene.submit("second").acknowledged(null, Scene.at(2));
        scene.recover("L3", "L1", 1);
        scene.submit("third").acknowledged(null, Scene.at(2));
        scene.readAll("L3", "kept", "third");
        assertThat(scene.broken()).isEmpty();
        assertThat(history.judge().entries()).isEqualTo(2);
    }

    @Test
    void aCallThatSpansTheRecoveryMayBeAnsweredByEitherLog() {
        WriteCall first = scene.submit("a");
        WriteCall second = scene.submit("b");
        WriteCall neither = scene.submit("c");
        scene.recover("L2", "L1", 2);
        first.acknowledged(null, Scene.at(3));
        second.acknowledged(null, Scene.at(3));
        scene.readAll("L1", "kept", "dropped", "a");
        scene.readAll("L2", "kept", "dropped", "b");
        assertThat(scene.broken()).isEmpty();
        neither.acknowledged(null, Scene.at(3));
        assertThat(scene.broken()).containsExactly(Promise.ACKNOWLEDGED);
    }

    @Test
    void aLogThatHasEndedTakesNoValueAndServesNoLinearizableRead() {
        scene.recover("L2", "L1", 2);
        scene.submit("late").acknowledged("L1", Scene.at(3));
        scene.readAll("L1", "kept", "dropped", "late").endedLinearizable();
        assertThat(scene.broken()).containsExactly(Promise.ONE_LOG, Promise.LINEARIZABLE_READ);
    }

    @Test
    void noAnswerComesFromALogThatNobodyBegan() {
        scene.readAll("L9", "kept");
        assertThat(scene.broken()).containsExactly(Promise.ONE_LOG);
    }

    @Test
    void anObjectKeepsTheUpdatesBeforeAnInheritedValue() {
        scene.recover("L2", "L1", 1);
        ObjectCall forgetful = history.query("app", "register");
        history.update("app", "register", "u3").returned(2, "u1");
        assertThat(scene.broken()).isEmpty();
        forgetful.returned(0, "");
        assertThat(scene.broken()).containsExactly(Promise.LINEARIZABLE_OBJECT);
    }

    @Test
    void aFencingNumberThatWasDroppedMayBeGivenAgain() {
        LockCall dropped = history.acquire("first", "lock");
        dropped.granted(7);
        scene.recover("L2", "L1", 1);
        history.acquire("second", "lock").granted(7);
        dropped.confirm(() -> true);
        assertThat(scene.broken()).isEmpty();
        history.acquire("third", "lock").granted(7);
        assertThat(scene.broken()).containsExactly(Promise.LOCK);
    }
}
