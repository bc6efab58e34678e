package io.synod.learner.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.Batches;
import io.synod.learner.LearnerHarness;
import io.synod.learner.setup.LearnerRules;
import io.synod.protocol.Bytes;
import io.synod.protocol.NodeId;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.BatchOutline;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.OwnSessions;
import io.synod.protocol.message.ResendRequest;
import io.synod.role.LinkState;
import io.synod.role.Links;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A client that has named its sessions gets only a summary of the other clients' values. */
class OwnSessionsTests {

    private static final SessionId OWN = new SessionId(1, 0);
    private static final SessionId OTHER = new SessionId(1, 1);
    private static final Bytes OPENING = Batches.batch().open(7, 10).bytes();

    private static ClientSessions table() {
        ClientSessions table = new ClientSessions(SessionLimits.FLOOR, new LearnerRules());
        table.expectNonce(7, -7);
        table.apply(1, OPENING);
        table.useEnvelopes(true);
        return table;
    }

    private static Bytes envelopesFor(SessionId session, Bytes batch) {
        return Objects.requireNonNullElse(new BatchOutline(batch).envelopesFor(List.of(session)), batch);
    }

    @Test
    void summariesGiveTheSameOutcomesAndTheSameCountOfOtherSessionsAsWholeBatches() {
        ClientSessions ofBatches = table();
        ClientSessions ofSummaries = table();
        OwnSession own = ofBatches.open().iterator().next();
        SplittableRandom random = new SplittableRandom(1);
        for (long instance = 2; instance < 3_000; instance++) {
            Batches entries = Batches.batch();
            for (int blocks = random.nextInt(1, 6); blocks > 0; blocks--) {
                SessionId session =
                        random.nextInt(4) == 0 ? OWN : new SessionId(random.nextInt(2, 9), random.nextInt(3));
                long number = Math.max(1, own.next + random.nextInt(-1, 3));
                entries = random.nextInt(5) == 0 ? entries.keyed(session, number, "k", "")
                        : entries.values(session, number, "", "");
            }
            Bytes batch = entries.bytes();

            assertThat(ofSummaries.apply(instance, envelopesFor(OWN, batch)))
                    .isEqualTo(ofBatches.apply(instance, batch));
            assertThat(ofSummaries.events()).isEqualTo(ofBatches.events());
            OwnSession summarized = ofSummaries.open().iterator().next();
            assertThat(summarized.othersUsed).isEqualTo(own.othersUsed);
            assertThat(summarized.sessionsCostThen).isEqualTo(own.sessionsCostThen);
        }
        assertThat(own.next).isGreaterThan(1_000);
    }

    private static LearnerHarness clientWithSession(boolean hasLinks) {
        LearnerHarness client = LearnerHarness.ofClient();
        client.clientLearner().useLinks(new Links() {
            @Override
            public boolean areUsed() {
                return hasLinks;
            }

            @Override
            public LinkState to(NodeId peer) {
                return LinkState.NONE;
            }
        });
        client.start().register(0).clientLearner().expectNonce(7, -7);
        client.forget();
        return client.decide(1, OPENING).round();
    }

    @Test
    void aClientNamesANewSessionToAllAcceptorsAtOnceButNotBelowLevel3() {
        assertThat(clientWithSession(true).sent(OwnSessions.class)).hasSize(3)
                .containsOnly(new OwnSessions(List.of(OWN)));
        assertThat(clientWithSession(false).sent(OwnSessions.class)).isEmpty();
    }

    @Test
    void envelopesThatHideAnOwnSessionAreRequestedAgain() {
        LearnerHarness client = clientWithSession(true);
        Bytes batch = Batches.batch().values(OWN, 1, "mine").values(OTHER, 1, "theirs").bytes();

        client.say(0, new Accepted(LearnerHarness.ballot(1), 2, batch.checksum(), envelopesFor(OTHER, batch), true))
                .vote(1, 2, 1, batch).round().pass(30 * LearnerHarness.MILLIS);

        assertThat(client.clientLearner().delivered()).isEqualTo(1);
        assertThat(client.sentToAcceptor(0, OwnSessions.class)).hasSize(2);
        assertThat(client.sent(ResendRequest.class)).contains(new ResendRequest(2, 2, true, true));
        assertThat(client.value(0, 2, 1, batch).round().deliveredInstances()).containsExactly(2L);
    }
}
