package io.synod.torture.workload;

import static io.synod.torture.workload.Scene.LOG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.model.Place;
import io.synod.model.Promise;
import io.synod.model.Read;
import io.synod.model.Selection;
import io.synod.model.Write;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome;
import io.synod.torture.application.Outcome.Kind;
import io.synod.torture.workload.http.Http;
import io.synod.torture.workload.user.Cursor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Users and cursors record so much that the model sees a product that misbehaves. */
class RecordingTests {

    private final Scene scene = new Scene();
    private final Cursor cursor = new Cursor(scene.user, "reader", Selection.ALL, at(LOG, 1));

    private static Mark at(String log, long instance) {
        return new Mark(log, new Place(instance, 0));
    }

    private void write(String id, Outcome outcome) {
        scene.user.end(scene.user.begin(Write.of(Write.Value.of(id))), outcome);
    }

    private void acknowledge(String id, long instance) {
        write(id, Outcome.acknowledged(null, new Place(instance, 0)));
    }

    @Test
    void aValueThatIsLostBetweenTwoAnswersIsSeen() {
        acknowledge("a", 1);
        acknowledge("b", 2);
        cursor.returned(at(LOG, 1), "a");
        cursor.reached(at(LOG, 2));
        assertThat(scene.broken()).isEmpty();
        cursor.reached(at(LOG, 3));
        assertThat(scene.broken()).containsExactly(Promise.ACKNOWLEDGED);
    }

    @Test
    void aLinearizableReadMayMissOnlyWhatCameAfterItsBeginning() {
        Read early = cursor.ask();
        acknowledge("a", 1);
        cursor.endedLinearizable(early);
        assertThat(scene.broken()).isEmpty();
        cursor.endedLinearizable(cursor.ask());
        assertThat(scene.broken()).containsExactly(Promise.LINEARIZABLE_READ);
    }

    @Test
    void aCursorGoesOnInALogThatContinuesItsLog() {
        acknowledge("a", 1);
        acknowledge("dropped", 2);
        cursor.returned(at(LOG, 1), "a");
        scene.history.recovering();
        scene.history.recovered("second", LOG, 1);
        acknowledge("b", 2);
        cursor.returned(at("second", 2), "b");
        assertThat(scene.broken()).isEmpty();
        assertThat(cursor.query()).isEqualTo("from=2:1&log=second");
    }

    @Test
    void aLogThatGoesOnAtAPlaceWhichItHasNotInheritedIsSeen() {
        acknowledge("a", 1);
        acknowledge("dropped", 2);
        cursor.returned(at(LOG, 1), "a");
        cursor.returned(at(LOG, 2), "dropped");
        scene.history.recovering();
        scene.history.recovered("second", LOG, 1);
        cursor.reached(at("second", 3));
        assertThat(scene.broken()).containsExactly(Promise.ONE_LOG);
    }

    @Test
    void aCompleteAnswerThatIsNoJsonIsWrong() {
        assertThatThrownBy(() -> Http.parse("<html>")).isInstanceOfSatisfying(CallFailure.class,
                failure -> assertThat(failure.kind()).isEqualTo(Kind.WRONG));
    }

    @ParameterizedTest
    @CsvSource({"REFUSED,true", "GONE,true", "CONFLICT,true", "UNKNOWN,false"})
    void onlyAnUnknownOutcomeAllowsTheValueInTheLog(Kind kind, boolean isSeen) {
        write("a", Outcome.failed(kind, "why"));
        cursor.returned(at(LOG, 1), "a");
        assertThat(scene.broken().contains(Promise.REFUSED)).isEqualTo(isSeen);
    }

    @Test
    void aPlaceMayBeGoneOnlyAfterALoss() {
        scene.user.failed(Kind.GONE, "before");
        scene.era = 1;
        scene.user.failed(Kind.GONE, "during a recovery");
        assertThat(scene.findings).singleElement().asString().startsWith("safety").endsWith("before");
    }

    @Test
    void aProblemThatNoFaultExplainsIsAFinding() {
        write("a", Outcome.failed(Http.kindOf("urn:synod:problem:overloaded"), "busy"));
        write("b", Outcome.failed(Http.kindOf("key-of-another-value"), "another value"));
        assertThat(scene.findings).singleElement().asString().startsWith("crash").endsWith("another value");
    }
}
