package io.synod.torture.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.model.Place;
import io.synod.model.Promise;
import io.synod.model.Selection;
import io.synod.model.Write;
import io.synod.torture.application.LogCalls;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome;
import io.synod.torture.application.StreamCalls;
import io.synod.torture.application.StreamCalls.Decision;
import io.synod.torture.application.StreamCalls.Form;
import io.synod.torture.application.StreamCalls.Seen;
import io.synod.torture.application.StreamCalls.Step;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The test plays a library whose stream has got the value of a rival in instance 1, before each call. */
class UpdateWorkloadTests {

    private static final Selection STREAM = Selection.of("account");
    private static final Seen WITHOUT_RIVAL = new Seen(at(1), new LogCalls.Page(List.of(), at(1)));
    private static final Step STALE = new Step(WITHOUT_RIVAL, null);
    private static final Step FRESH = new Step(new Seen(at(1),
            new LogCalls.Page(List.of(new LogCalls.Item(at(1), "rival", STREAM.streams())), at(2))), null);
    private static final Step WON = new Step(null, Outcome.acknowledged(Scene.LOG, at(2).place()));
    private static final Step ENDED = new Step(null, null);

    private record Script(Iterator<Step> steps) implements StreamCalls {
        @Override
        public Seen readStreams(Selection streams) {
            return Objects.requireNonNull(steps.next().seen());
        }

        @Override
        public Step beginUpdate(String caller, Selection streams, Form form, Mark from) {
            return steps.next();
        }

        @Override
        public Step decide(String caller, Decision decision, String id) {
            return steps.next();
        }
    }

    private final Scene scene = new Scene();
    private final UpdateWorkload workload = new UpdateWorkload(scene.user, ApplicationHost.inMember(scene, 0));

    private static Mark at(long instance) {
        return new Mark(Scene.LOG, new Place(instance, 0));
    }

    @BeforeEach
    void aRivalWins() {
        scene.history.write("rival", Write.of(Write.Value.of("rival", "account"))).acknowledged(Scene.LOG,
                at(1).place());
    }

    private List<Promise> brokenBy(Decision decision, Step... steps) throws Exception {
        workload.update(new Script(List.of(steps).iterator()), STREAM, Form.WHOLE, at(1), () -> decision);
        return scene.broken();
    }

    @Test
    void aStaleReadIsSeen() throws Exception {
        workload.read(new Script(List.of(STALE).iterator()), STREAM);
        assertThat(scene.broken()).containsExactly(Promise.LINEARIZABLE_READ);
    }

    @ParameterizedTest
    @EnumSource(names = {"NOTHING", "THROW"})
    void onlyTheLastHistoryMustBeFresh(Decision decision) throws Exception {
        assertThat(brokenBy(decision, STALE, FRESH, ENDED)).isEmpty();
        assertThat(brokenBy(decision, STALE, ENDED)).containsExactly(Promise.LINEARIZABLE_READ);
    }

    @Test
    void aSecondWinnerIsSeen() throws Exception {
        assertThat(brokenBy(Decision.APPEND, STALE, WON)).containsExactly(Promise.CONDITION);
    }

    @Test
    void anEarlierDecisionMustNotBeWritten() throws Exception {
        assertThat(brokenBy(Decision.APPEND, STALE, FRESH, WON)).isEmpty();
        scene.history.read("reader", STREAM).from(Scene.LOG, at(3).place()).returned(at(3).place(), "user#1");
        assertThat(scene.broken()).contains(Promise.REFUSED);
    }

    @Test
    void anEarlierHistoryMustHaveNoGap() throws Exception {
        Step withGap = new Step(new Seen(at(1), new LogCalls.Page(List.of(), at(2))), null);
        assertThat(brokenBy(Decision.NOTHING, withGap, FRESH, ENDED)).containsExactly(Promise.COMPLETE_READ);
    }
}
