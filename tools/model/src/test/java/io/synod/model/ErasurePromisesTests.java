package io.synod.model;

import static io.synod.model.Scene.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.model.Write.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An erasure takes the bytes of the values that it reaches, and changes nothing else. */
class ErasurePromisesTests {

    private final Scene scene = new Scene();
    private final History history = scene.history;

    private void write(long instance, String id, String... streams) {
        scene.submit(id, streams).acknowledged("L1", at(instance));
    }

    private Read readErased(long instance, String... streams) {
        Read read = history.read("reader", Selection.ALL).from("L1", at(instance));
        read.returnedErased(at(instance), List.of(streams));
        return read;
    }

    private void readAfter(long delivered, String log, long instance, String id) {
        Read read = history.read("reader", Selection.ALL).from(log, at(instance));
        read.servedAfter(delivered);
        read.returned(at(instance), id);
    }

    @Test
    void aValueIsErasedOnlyAfterAnErasureHasBegun() {
        write(1, "a", "s");
        write(2, "b", "s");
        readErased(1, "s");
        history.erase("operator", "s", null);
        readErased(2, "s");
        assertThat(history.judge().violations()).singleElement()
                .hasToString("erasure: reader is told that 'a' at 1:0 is erased, and no erasure reaches it");
    }

    @Test
    void noUpdateDecidesOnAValueWhoseErasureWasAcknowledgedBeforeItsCall() {
        Selection seat = Selection.of("seat");
        write(1, "a", "user", "seat");
        write(2, "b", "seat");
        Read kept = scene.read(seat, "L1", "a", "b");
        ErasureCall call = history.erase("operator", "user", null);
        Read early = history.read("an early update", seat);
        call.acknowledged("L1", 3);
        Read late = history.read("a late update", seat);
        scene.read(seat, "L1", "a", "b").decidedOnIn(early);
        scene.read(seat, "L1", "", "b").decidedOnIn(late);
        assertThat(scene.broken()).isEmpty();
        kept.decidedOnIn(late);
        assertThat(scene.broken()).containsExactly(Promise.ERASURE);
    }

    @Test
    void anErasureReachesOnlyItsStreamBeforeItsPlace() {
        write(1, "a", "s", "t");
        write(2, "b", "t");
        write(3, "c", "s");
        history.erase("operator", "s", at(3));
        readErased(1, "t", "s");
        assertThat(scene.broken()).isEmpty();
        assertThat(history.judge().unread()).containsExactly("'b' at 2:0", "'c' at 3:0");
        readErased(2, "t");
        readErased(3, "s");
        assertThat(scene.broken()).containsExactly(Promise.ERASURE, Promise.ERASURE);
    }

    @Test
    void anErasureWithoutAPlaceEndsAtItsInstance() {
        ErasureCall call = history.erase("operator", "s", null);
        write(1, "a", "s");
        write(3, "b", "s");
        call.acknowledged("L1", 2);
        readErased(1, "s");
        assertThat(scene.broken()).isEmpty();
        readErased(3, "s");
        assertThat(scene.broken()).containsExactly(Promise.ERASURE);
    }

    @Test
    void aReadPassesForWholeOnlyIfItsStreamHasLostNothingToTheErasureOfAnother() {
        write(1, "a", "user", "seat");
        history.erase("operator", "user", null);
        scene.read(Selection.of("seat"), "L1", "");
        scene.read(Selection.of("other"), "L1", "").toldUnerased();
        assertThat(scene.broken()).isEmpty();
        scene.read(Selection.of("seat"), "L1", "").toldUnerased();
        assertThat(scene.broken()).containsExactly(Promise.COMPLETE_READ);
    }

    @Test
    void aReadPassesForWholeOnlyIfItsStreamHasLostNothingToRetention() {
        write(1, "a", "old");
        write(2, "b", "new");
        history.read("reader", Selection.of("new")).from("L1", at(2)).toldComplete(at(2));
        assertThat(scene.broken()).isEmpty();
        history.read("reader", Selection.of("old")).from("L1", at(2)).toldComplete(at(2));
        assertThat(scene.broken()).containsExactly(Promise.COMPLETE_READ);
    }

    @Test
    void aRefusedErasureErasesNothing() {
        write(1, "a", "s");
        ErasureCall call = history.erase("operator", "s", null);
        readErased(1, "s");
        assertThat(scene.broken()).isEmpty();
        call.refused();
        assertThat(scene.broken()).containsExactly(Promise.ERASURE);
    }

    @Test
    void aLearnerThatHasDeliveredTheErasureGivesNoBytes() {
        write(1, "a", "s", "t");
        write(2, "b", "s");
        history.erase("operator", "s", at(2)).acknowledged("L1", 3);
        readAfter(2, "L1", 1, "a");
        readAfter(3, "L1", 2, "b");
        assertThat(scene.broken()).isEmpty();
        Read other = history.read("reader", Selection.of("t")).from("L1", at(1));
        other.servedAfter(3);
        other.returned(at(1), "a");
        assertThat(scene.broken()).containsExactly(Promise.ERASURE);
    }

    @Test
    void anErasureWithoutAPlaceHidesAllThatWasKnownWhenItBegan() {
        write(1, "a", "s");
        ErasureCall call = history.erase("operator", "s", null);
        write(2, "b", "s");
        call.acknowledged("L1", 3);
        readAfter(3, "L1", 2, "b");
        assertThat(scene.broken()).isEmpty();
        readAfter(3, "L1", 1, "a");
        assertThat(scene.broken()).containsExactly(Promise.ERASURE);
    }

    @Test
    void onlyALogThatInheritsAnErasureMustHideItsValues() {
        write(1, "a", "s");
        history.erase("operator", "s", null).acknowledged("L1", 2);
        scene.recover("L2", "L1", 1);
        scene.recover("L3", "L1", 2);
        readAfter(5, "L2", 1, "a");
        assertThat(scene.broken()).isEmpty();
        readAfter(5, "L3", 1, "a");
        assertThat(scene.broken()).containsExactly(Promise.ERASURE);
    }

    @Test
    void anErasureDoesNotReachTheValuesOfALaterLog() {
        history.erase("operator", "s", at(5)).acknowledged("L1", 5);
        scene.recover("L2", "L1", 0);
        scene.submit("a", "s");
        history.read("reader", Selection.ALL).from("L2", at(1)).returnedErased(at(1), List.of("s"));
        assertThat(scene.broken()).containsExactly(Promise.ERASURE);
    }

    @Test
    void aReadOfStreamsLeavesOutWhatIsErasedAndNothingElse() {
        write(1, "a", "s", "t");
        write(2, "b", "t");
        history.erase("operator", "s", null);
        scene.read(Selection.of("t"), "L1", "", "b");
        assertThat(scene.broken()).isEmpty();
        scene.read(Selection.of("t"), "L1", "a", "");
        assertThat(scene.broken()).containsExactly(Promise.COMPLETE_READ);
    }

    @Test
    void aLaterErasureDoesNotExcuseARead() {
        write(1, "a", "s");
        scene.read(Selection.of("s"), "L1", "");
        history.erase("operator", "s", null);
        assertThat(scene.broken()).containsExactly(Promise.ACKNOWLEDGED);
    }

    @Test
    void onlyAReadOfTheWholeLogReturnsAnErasedValueAndItMust() {
        write(1, "a", "s");
        history.erase("operator", "s", null);
        readErased(1, "s");
        history.read("reader", Selection.of("s")).from("L1", at(1)).returnedErased(at(1), List.of("s"));
        scene.readAll("L1", "");
        assertThat(scene.broken()).containsExactly(Promise.ERASURE, Promise.COMPLETE_READ);
    }

    @Test
    void anErasedValueKeepsItsStreams() {
        write(1, "a", "s", "t");
        history.erase("operator", "s", null);
        readErased(1, "s");
        assertThat(scene.broken()).containsExactly(Promise.ERASURE);
    }

    @Test
    void aValueThatIsKnownOnlyAsErasedWasSubmittedOnce() {
        scene.submit("a", "s");
        history.erase("operator", "s", null);
        readErased(1, "s");
        assertThat(scene.broken()).isEmpty();
        readErased(2, "s");
        assertThat(scene.broken()).containsExactly(Promise.REFUSED);
    }

    @Test
    void anErasedValueExplainsOneAcknowledgementWithoutAnIndex() {
        WriteCall second = scene.submit("b", "s");
        scene.submit("a", "s").acknowledged("L1", new Place(1, Place.INDEX_UNKNOWN));
        history.erase("operator", "s", null);
        readErased(1, "s").reached(at(2));
        assertThat(history.judge()).isEqualTo(new History.Verdict(List.of(), 1, List.of()));
        second.acknowledged("L1", new Place(1, Place.INDEX_UNKNOWN));
        assertThat(scene.broken()).containsExactly(Promise.ACKNOWLEDGED);
    }

    @Test
    void conditionsCountAValueThatIsKnownOnlyAsErased() {
        scene.submit("a", "s");
        history.erase("operator", "s", null);
        readErased(1, "s");
        history.write("writer", Write.of(Value.of("b")).ifUnchanged("s", at(1))).conflicted();
        assertThat(scene.broken()).isEmpty();
        history.write("writer", Write.of(Value.of("c")).ifUnchanged("s", at(1))).acknowledged("L1", at(3));
        assertThat(scene.broken()).containsExactly(Promise.CONDITION);
    }

    @Test
    void aListGivesTheLastValueOfAStreamEvenIfItIsErased() {
        write(1, "a", "s");
        write(2, "b", "s");
        write(3, "c", "t");
        scene.readAll("L1", "a", "b", "c");
        history.erase("operator", "s", null).acknowledged("L1", 4);
        history.read("lister", Selection.of("s")).listed("L1", at(2)).endedLinearizable();
        assertThat(scene.broken()).isEmpty();
        history.read("lister", Selection.of("s")).listed("L1", at(1)).endedLinearizable();
        history.read("lister", Selection.of("s")).listed("L1", at(3)).endedLinearizable();
        assertThat(scene.broken()).containsExactly(Promise.LINEARIZABLE_READ, Promise.COMPLETE_READ);
    }

    @Test
    void aConsumerSkipsOnlyErasedValues() {
        Write.Consumer consumer = new Write.Consumer("worker", Selection.of("jobs"));
        write(1, "a", "jobs");
        write(2, "b", "jobs", "s");
        write(3, "c", "jobs");
        write(4, "d", "jobs");
        write(5, "e", "jobs");
        history.erase("operator", "s", null);
        for (String input : List.of("a", "c", "e")) {
            history.write("worker", Write.of(Value.of("of " + input).resultOf(consumer, input)));
        }
        scene.readAll("L1", "a", "b", "c", "d", "e", "of a", "of c", "of e");
        assertThat(history.judge().violations()).singleElement()
                .hasToString("consumer: worker has no result for 'd' at 4:0");
    }
}
