package io.synod.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.ScriptedCluster.Sent;
import io.synod.client.output.ClientOutput;
import io.synod.client.output.EnvelopesNeeded;
import io.synod.client.output.RefusalReason;
import io.synod.learner.output.Decided;
import io.synod.learner.output.LearnerStarted;
import io.synod.learner.output.LearnerStopped;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.entry.EnvelopePage.Instance;
import io.synod.protocol.entry.EnvelopePage.Place;
import io.synod.protocol.entry.Envelopes;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.ValueDigests;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** S14: a client that a trim has passed takes the outcomes of its values from a learner. */
class ClientCatchUpTests {

    private static final Instance EMPTY = new Instance(Bytes.EMPTY.checksum(), Bytes.EMPTY, List.of());
    private static final AtomicAppend.Value VALUE = new AtomicAppend.Value(Labels.NONE, Bytes.ofUtf8("v"));

    private final ScriptedCluster cluster = ScriptedCluster.open(ScriptedCluster.SETTINGS);
    private final SessionId session = cluster.session();
    private final long first = cluster.instance() + 1;

    @BeforeEach
    void enable() {
        cluster.client.enableCatchUp();
    }

    private Sent send(String... values) {
        cluster.submit(values);
        return cluster.takeOne();
    }

    private Sent append(List<AtomicAppend.Value> values, List<AtomicAppend.Move> moves) {
        cluster.useLevel(Levels.BOUND);
        ValueKey standIn = new ValueKey(AtomicAppend.STAND_IN_KEY, Digest.of(AtomicAppend.STAND_IN_KEY),
                new ValueDigests(Digest.NONE, Digest.NONE));
        cluster.client.submit(0, standIn, AtomicAppend.of(false, values, moves, List.of()).toBytes(),
                cluster.nowNanos());
        cluster.round();
        return cluster.takeOne();
    }

    private static Instance instanceOf(Sent sent, Place... places) {
        Bytes batch = sent.submit().entries();
        return new Instance(batch.checksum(), Envelopes.withoutValues(batch), List.of(places));
    }

    private void give(Instance... instances) {
        EnvelopesNeeded request = cluster.needed.getLast();
        cluster.client.onEnvelopes(request, new EnvelopePage(request.log(), request.first(), List.of(instances)));
        cluster.round();
    }

    private static ClientOutput decided(long serial, int count, long instance, int index) {
        return new ClientOutput.Decided(0, serial, count, ScriptedCluster.LOG, instance, index, 0);
    }

    @Test
    void deliveredValuesGetTheirPositionsAndTheOthersAreSentAgainInTheSameSession() {
        Sent delivered = send("a", "b");
        Sent lost = send("c");
        cluster.trimUnseen(2);

        give(EMPTY);
        give(instanceOf(delivered, new Place(session, 1, 0)));

        assertThat(cluster.needed).extracting(EnvelopesNeeded::first).containsExactly(first, first + 1);
        assertThat(cluster.outputs).containsExactly(decided(1, 2, first + 1, 0));
        cluster.pass(100);
        assertThat(cluster.takeSent()).isNotEmpty().extracting(Sent::values).containsOnly(lost.values());
        cluster.decide(lost);
        assertThat(cluster.outputs).hasSize(2).last().isInstanceOf(ClientOutput.Decided.class);
    }

    @Test
    void thePlacesGiveTheVerdictsOfAppendsWhichLearnersMayHaveForgotten() {
        Sent held = append(List.of(VALUE), List.of());
        Sent refused = append(List.of(VALUE), List.of());
        cluster.submitKeyed("k", "v");
        Sent keyed = cluster.takeOne();
        cluster.trimUnseen(3);

        give(instanceOf(held, new Place(session, 1, 7)), instanceOf(refused),
                instanceOf(keyed, new Place(session, 3, 2)));

        assertThat(cluster.outputs).containsExactly(decided(1, 1, first, 7),
                new ClientOutput.Refused(0, 2, 1, RefusalReason.CONFLICT), decided(3, 1, first + 2, 2));
        assertThat(cluster.takeKeysAsked()).isEmpty();
    }

    @Test
    void aMoveOrARepeatHasNoPlaceSoALearnerIsAsked() {
        Sent move = append(List.of(), List.of(new AtomicAppend.Move("c", LogPosition.NOWHERE, new LogPosition(1, 0))));
        cluster.submitKeyed("k", "v");
        Sent repeat = cluster.takeOne();
        cluster.trimUnseen(2);

        give(instanceOf(move), instanceOf(repeat));

        assertThat(cluster.outputs).isEmpty();
        assertThat(cluster.takeKeysAsked()).hasSize(2);
    }

    @Test
    void withoutALearnerOnlyTheValuesThatWereSentAreUnknown() {
        send("a");
        cluster.trimUnseen(1);
        cluster.submit("b");
        cluster.pass(500);
        assertThat(cluster.takeSent()).isEmpty();

        cluster.client.onNoEnvelopes(cluster.needed.getLast(), "no learner gives it");
        cluster.pass(1_100);
        cluster.decideAll();

        assertThat(cluster.outputs).startsWith(new ClientOutput.Unknown(0, 1, 1, session, 1)).last()
                .isInstanceOf(ClientOutput.Decided.class);
        assertThat(cluster.ofLearner).contains(new LearnerStopped(LearnerStopped.Reason.BELOW_TRIM, first - 1,
                "the acceptors have trimmed instance " + first + ", and no learner gives it"));
    }

    @Test
    void theDeadlineEndsACatchUpThatGetsNoAnswerAndALateAnswerIsIgnored() {
        Sent sent = send("a");
        cluster.trimUnseen(1);

        cluster.pass(10_000);
        give(instanceOf(sent, new Place(session, 1, 0)));

        assertThat(cluster.outputs).containsExactly(new ClientOutput.Unknown(0, 1, 1, session, 1),
                new ClientOutput.SessionLost(0, session));
    }

    @Test
    void aLongGapIsSkippedOnceNoValueWaitsForIt() {
        Sent sent = send("a");
        cluster.trimUnseen(1_000_000);
        give(instanceOf(sent, new Place(session, 1, 0)));

        cluster.pass(1_000);

        assertThat(cluster.outputs).containsExactly(decided(1, 1, first, 0), new ClientOutput.SessionLost(0, session));
    }

    @Test
    void aClientWithoutOutstandingValuesAsksNoLearner() {
        cluster.trimUnseen(1);

        assertThat(cluster.needed).isEmpty();
        assertThat(cluster.outputs).containsExactly(new ClientOutput.SessionLost(0, session));
    }

    @Test
    void anApplicationThatReadsTheLogIsToldOfTheGapAndGetsNoEnvelopes() {
        cluster.client.follow(true);
        Sent sent = send("a");
        cluster.trimUnseen(1);

        give(instanceOf(sent, new Place(session, 1, 0)));

        assertThat(cluster.ofLearner).contains(new LearnerStarted(ScriptedCluster.LOG, first + 1))
                .doesNotHaveAnyElementsOfTypes(Decided.class);
    }
}
