package io.synod.client;

import static io.synod.client.ScriptedCluster.LOG;
import static io.synod.client.ScriptedCluster.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.ScriptedCluster.KeyAsked;
import io.synod.client.ScriptedCluster.Sent;
import io.synod.client.output.ClientOutput;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.message.KeyLocated;
import io.synod.protocol.message.LocateKey;
import io.synod.protocol.message.SubmitRefused;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Values with an idempotency key: what stands under the key is the outcome, and only a learner can tell. */
class KeyedValueTests {

    private final ScriptedCluster cluster = ScriptedCluster.open(SETTINGS);

    private KeyAsked submitAndDecide(String key, String value) {
        cluster.submitKeyed(key, value);
        cluster.decide(cluster.takeOne());
        return cluster.takeKeysAsked().getFirst();
    }

    @Test
    void aValueWithAKeyIsAnEntryOfItsOwn() {
        cluster.submit("a");
        cluster.takeOne();
        cluster.submit("b");
        cluster.submitKeyed("k", "c");
        cluster.submit("d");
        List<LogEntry> entries = cluster.takeSent().stream().flatMap(sent -> sent.entries().stream()).toList();
        assertThat(entries).filteredOn(LogEntry.KeyedValue.class::isInstance).singleElement()
                .isInstanceOfSatisfying(LogEntry.KeyedValue.class, keyed -> {
                    assertThat(keyed.key()).isEqualTo(Bytes.ofUtf8("k"));
                    assertThat(keyed.value().firstNumber()).isEqualTo(3);
                });
        assertThat(entries).hasSize(3);
    }

    @Test
    void theOutcomeIsWhereTheKeyStands() {
        KeyAsked asked = submitAndDecide("k", "a");
        assertThat(asked.locate().key()).isEqualTo(Digest.of(Bytes.ofUtf8("k")));
        assertThat(asked.locate().instance()).isEqualTo(cluster.instance());
        assertThat(cluster.outputs).isEmpty();
        cluster.locate(asked, 1, 4, "a");
        assertThat(cluster.outputs).containsExactly(new ClientOutput.Decided(0, 1, 1, LOG, 1, 4, 0));
        assertThat(cluster.client.view(cluster.nowNanos()).counts().decided()).isEqualTo(1);
    }

    @Test
    void anOutcomeThatHasWaitedBehindAKeyNamesTheLogThatDeliveredItsValue() {
        submitAndDecide("k", "a");
        cluster.submit("b");
        cluster.decide(cluster.takeOne());

        cluster.beginOtherLog();
        cluster.pass(3_000);

        assertThat(cluster.client.logId()).isNotEqualTo(LOG);
        assertThat(cluster.outputs).filteredOn(ClientOutput.Decided.class::isInstance).singleElement()
                .isInstanceOfSatisfying(ClientOutput.Decided.class, late -> assertThat(late.log()).isEqualTo(LOG));
    }

    @Test
    void anotherValueUnderTheKeyIsARefusal() {
        cluster.locate(submitAndDecide("k", "a"), 1, 0, "b");
        assertThat(cluster.outputs)
                .containsExactly(new ClientOutput.Refused(0, 1, 1, RefusalReason.KEY_OF_ANOTHER_VALUE));
    }

    @Test
    void aKeyThatIsForgottenOrTakenLaterTellsNothing() {
        cluster.locate(submitAndDecide("k", "a"), KeyLocated.NOWHERE, 0, "");
        cluster.submitKeyed("l", "a");
        cluster.decide(cluster.takeOne());
        cluster.pass(5);
        cluster.locate(cluster.takeKeysAsked().getFirst(), cluster.instance() + 1, 0, "a");
        assertThat(cluster.outputs)
                .containsExactly(
                        new ClientOutput.Unknown(0, 1, 1, cluster.session(), 1),
                        new ClientOutput.Unknown(0, 2, 1, cluster.session(), 2));
    }

    @Test
    void othersDoNotWaitForAKey() {
        cluster.submitKeyed("k", "a");
        Sent first = cluster.takeOne();
        cluster.submit("b");
        Sent second = cluster.takeOne();
        cluster.decide(first);
        cluster.decide(second);
        assertThat(cluster.outputs).singleElement()
                .isInstanceOfSatisfying(ClientOutput.Decided.class, it -> assertThat(it.firstSerial()).isEqualTo(2));
        cluster.locate(cluster.takeKeysAsked().getFirst(), 2, 0, "a");
        assertThat(cluster.outputs).hasSize(2);
    }

    @Test
    void whatNobodyAnswersIsUnknownAtTheDeadline() {
        submitAndDecide("k", "a");
        cluster.pass(9_999);
        assertThat(cluster.outputs).isEmpty();
        assertThat(cluster.takeKeysAsked()).hasSizeGreaterThan(20);
        cluster.pass(1);
        assertThat(cluster.outputs).containsExactly(new ClientOutput.Unknown(0, 1, 1, cluster.session(), 1));
    }

    @Test
    void whatWasAskedOfALogThatEndedIsUnknownBeforeTheDeadline() {
        SessionId session = cluster.session();
        submitAndDecide("k", "a");
        cluster.beginOtherLog();
        cluster.pass(5_000);
        assertThat(cluster.outputs).contains(new ClientOutput.Unknown(0, 1, 1, session, 1));
    }

    @Test
    void anAnswerThatComesTwiceOrLateIsOfNoMatter() {
        KeyAsked asked = submitAndDecide("k", "a");
        cluster.locate(asked, 1, 4, "a");
        cluster.locate(asked, 1, 4, "a");
        cluster.pass(20_000);
        assertThat(cluster.outputs).hasSize(1);
    }

    @Test
    void aClientThatStopsCallsUnknownWhatItDoesNotKnow() {
        submitAndDecide("k", "a");
        cluster.stop();
        assertThat(cluster.outputs).singleElement().isInstanceOf(ClientOutput.Unknown.class);
    }

    @Test
    void t11AnAppendThatWaitsWhileTheLogChangesIsNotSentToTheNewLog() {
        cluster.beginOtherLog();
        // An append waits while the client has no session.
        assertThat(cluster.outputs).anyMatch(ClientOutput.SessionLost.class::isInstance);
        Bytes append = AtomicAppend
                .of(true, List.of(), List.of(), List.of(new AtomicAppend.Condition("s", new LogPosition(40, 0))))
                .toBytes();
        var unused = cluster.client.submit(0, ValueKey.of(Bytes.ofUtf8("k"), append), append, cluster.nowNanos());

        cluster.pass(3_000);

        assertThat(cluster.outputs).contains(new ClientOutput.Refused(0, 1, 1, RefusalReason.NOT_SENT));
    }

    @Test
    void t11AClientThatHasGoneOnToANewLogTakesNoAppendForTheFormerOne() {
        assertThat(cluster.client.expectLog(ScriptedCluster.LOG)).isTrue();

        cluster.beginOtherLog();
        cluster.pass(3_000);

        assertThat(cluster.client.expectLog(ScriptedCluster.LOG)).isFalse();
    }

    @Test
    void t12AnAppendAndTheValuesBehindItWaitUntilTheLevelIsRaised() {
        cluster.useLevel(Levels.LINKS);
        Bytes append = AtomicAppend.of(true, List.of(new AtomicAppend.Value(Labels.NONE, Bytes.ofUtf8("a"))),
                List.of(), List.of()).toBytes();
        var unused = cluster.client.submit(0, ValueKey.of(Bytes.ofUtf8("k"), append), append, cluster.nowNanos());
        cluster.submit("behind");
        cluster.pass(1_000);
        assertThat(cluster.takeSent()).isEmpty();

        cluster.useLevel(Levels.BOUND);

        assertThat(cluster.takeSent()).singleElement().satisfies(sent -> assertThat(sent.entries()).hasSize(2));
    }

    @Test
    void t12ALabeledValueIsRefusedAsNotSentIfTheLevelStaysLow() {
        ScriptedCluster old = ScriptedCluster.open(ScriptedCluster.SETTINGS.withDeadlineNanos(1_000_000_000));
        Bytes labeled = new Labels(List.of("s"), Map.of()).attachTo(Bytes.ofUtf8("b"));
        var unused = old.client.submit(0, List.of(Bytes.ofUtf8("plain"), labeled), old.nowNanos());
        old.round();
        old.decideAll();

        old.pass(1_001);

        assertThat(old.outputs).hasSize(2).endsWith(new ClientOutput.Refused(0, 2, 1, RefusalReason.NOT_SENT));
    }

    private void announce(long instance, long number, String value) {
        cluster.locate(new KeyAsked(cluster.watches.getLast().to(),
                new LocateKey(LOG, instance, cluster.session(), number, Digest.NONE)), instance, 7, value);
    }

    private void beginWatch() {
        cluster.locate(submitAndDecide("first", "a"), 1, 0, "a");
        cluster.outputs.clear();
    }

    @Test
    void t14AnAnnouncementBeforeOrAfterTheVotesSavesTheQuestion() {
        beginWatch();
        long instance = cluster.instance() + 1;
        cluster.submitKeyed("k", "b");
        announce(instance, 2, "b");
        assertThat(cluster.outputs).isEmpty();
        cluster.decide(cluster.takeOne());
        cluster.submitKeyed("l", "c");
        cluster.decide(cluster.takeOne());
        announce(instance + 1, 3, "c");

        assertThat(cluster.outputs).containsExactly(new ClientOutput.Decided(0, 2, 1, LOG, instance, 7, 0),
                new ClientOutput.Decided(0, 3, 1, LOG, instance + 1, 7, 0));
        assertThat(cluster.takeKeysAsked()).isEmpty();
        assertThat(cluster.watches).hasSize(1);
    }

    @Test
    void t14ALateAnnouncementIsAskedForAndTheWatchIsRenewed() {
        beginWatch();
        cluster.submitKeyed("k", "b");
        cluster.decide(cluster.takeOne());
        cluster.watches.clear();
        cluster.pass(5);
        KeyAsked asked = cluster.takeKeysAsked().getFirst();
        cluster.locate(asked, 1, 1, "b");
        submitAndDecide("l", "c");

        assertThat(cluster.outputs).hasSize(1);
        assertThat(cluster.watches.getLast().to()).isEqualTo(asked.to());
    }

    @Test
    void valuesWithKeysShareAMessageButNotItsRefusalAsTooLarge() {
        Bytes value = Bytes.ofUtf8("a");
        var _ = cluster.client.submit(0, ValueKey.of(Bytes.ofUtf8("k"), value), value, cluster.nowNanos());
        cluster.submitKeyed("l", "too large for the leader");
        Sent both = cluster.takeOne();
        assertThat(both.entries()).hasSize(2);

        cluster.refuse(both, SubmitRefused.Reason.TOO_LARGE);
        cluster.pass(2);

        assertThat(cluster.outputs).isEmpty();
        assertThat(cluster.takeSent()).hasSize(2).allSatisfy(
                sent -> assertThat(sent.entries()).singleElement().isInstanceOf(LogEntry.KeyedValue.class));
    }

    @Test
    void aBurstWaitsForTheLearnersAnswersAndIsNotUnknown() {
        Bytes value = Bytes.ofUtf8("a");
        for (int i = 1; i <= 5_000; i++) {
            var _ = cluster.client.submit(0, ValueKey.of(Bytes.ofUtf8("k" + i), value), value, cluster.nowNanos());
            if (i % 1_000 == 0) {
                cluster.round();
                cluster.decideAll();
            }
        }
        for (int turn = 0; turn < 4; turn++) {
            cluster.pass(5);
            cluster.takeKeysAsked().forEach(asked -> cluster.locate(asked, 1, 0, "a"));
            cluster.decideAll();
        }

        assertThat(cluster.outputs.stream().filter(ClientOutput.Decided.class::isInstance).count()).isEqualTo(5_000);
    }
}
