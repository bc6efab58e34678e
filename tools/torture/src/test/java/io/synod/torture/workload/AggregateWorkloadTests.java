package io.synod.torture.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.model.Place;
import io.synod.model.Promise;
import io.synod.model.Write;
import io.synod.torture.application.CommandCalls;
import io.synod.torture.application.Outcome;
import io.synod.torture.application.RequestCalls;
import io.synod.torture.application.StreamCalls.Decision;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The test plays a library whose stream has got the value of a rival before each call. */
class AggregateWorkloadTests {

    private final Scene scene = new Scene();
    private final AggregateWorkload workload = new AggregateWorkload(scene.user, ApplicationHost.inMember(scene, 0));

    private List<Promise> brokenBy(Decision decision, List<List<String>> states) throws Exception {
        scene.history.write("rival", Write.of(Write.Value.of("rival", "cart"))).acknowledged(Scene.LOG,
                new Place(1, 0));
        Outcome outcome = decision == Decision.APPEND ? Outcome.acknowledged(Scene.LOG, new Place(2, 0)) : null;
        workload.command((_, _, _) -> new CommandCalls.Ended(states, outcome), "cart", decision,
                Write.of(Write.Value.of("own", "cart")));
        return scene.broken();
    }

    @ParameterizedTest
    @EnumSource
    void aRepeatThatGetsAResultIsSeen(Decision decision) throws Exception {
        Write write = Write.of(Write.Value.of("own", "cart")).withKey("k");
        scene.history.write("first", write).acknowledged(Scene.LOG, new Place(1, 0));
        workload.request((_, _, _) -> new RequestCalls.Told(null, new Place(1, 0)), "cart", decision, write);
        assertThat(scene.broken()).isEmpty();

        workload.request((_, _, _) -> new RequestCalls.Told(List.of("own"), null), "cart", decision, write);
        assertThat(scene.broken()).containsOnly(Promise.ANSWER);
    }

    @ParameterizedTest
    @EnumSource
    void anEarlierStateMayBeStale(Decision decision) throws Exception {
        assertThat(brokenBy(decision, List.of(List.of(), List.of("rival")))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aStaleLastStateIsSeen(Decision decision) throws Exception {
        assertThat(brokenBy(decision, List.of(List.of()))).containsOnly(Promise.COMMAND);
    }
}
