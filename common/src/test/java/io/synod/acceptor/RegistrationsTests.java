package io.synod.acceptor;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.BatchOutline;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.Envelopes;
import io.synod.protocol.message.Accepted;
import io.synod.role.Effects;
import io.synod.role.Effects.Outgoing;
import io.synod.role.Sender;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RegistrationsTests {

    private static final SessionId OWN = new SessionId(1, 0);
    private static final SessionId OTHER = new SessionId(2, 0);
    private static final Sender CLIENT = AcceptorBench.client(40);
    private static final Sender LEARNER = AcceptorBench.learner(0);
    private static final Bytes VALUE = Bytes.wrap(new byte[1_000]);

    private final Registrations registrations = new Registrations(10, List.of());

    @BeforeEach
    void register() {
        registrations.register(CLIENT, LogId.UNKNOWN, true, true, 1);
        registrations.register(LEARNER, LogId.UNKNOWN, true, false, 1);
    }

    private static Bytes valuesOf(SessionId... sessions) {
        EntryWriter writer = new EntryWriter(64);
        for (SessionId session : sessions) {
            writer.beginValues(session, 1).value(VALUE).endValues();
        }
        return writer.take();
    }

    private List<Outgoing> send(Bytes batch) {
        Effects effects = new Effects();
        registrations.send(new Accepted(new Ballot(1, 0, 5), 9, batch.checksum(), batch),
                AcceptorBench.LAYOUT.proposer(0), effects);
        return effects.afterCommit();
    }

    private List<NodeId> toldAtOnce(Bytes batch) {
        return send(batch).stream().filter(vote -> !vote.mayWait()).map(Outgoing::to).toList();
    }

    @Test
    void aClientThatNamesNoSessionsGetsEveryVoteAtOnceAndNoSummary() {
        Bytes batch = valuesOf(OTHER);

        assertThat(toldAtOnce(batch)).containsExactly(CLIENT.node());
        assertThat(((Accepted) send(batch).getFirst().message()).value()).isEqualTo(Envelopes.of(batch));
    }

    @Test
    void namedSessionsOutlastARenewalAndLetVotesForOtherClientsWait() {
        registrations.nameSessions(CLIENT, List.of(OWN));
        register();
        registrations.useAlways(List.of());

        assertThat(toldAtOnce(valuesOf(OWN))).containsExactly(CLIENT.node());
        assertThat(toldAtOnce(valuesOf(OTHER))).isEmpty();
        assertThat(((Accepted) send(valuesOf(OTHER)).getFirst().message()).value())
                .isEqualTo(new BatchOutline(valuesOf(OTHER)).envelopesFor(List.of(OWN)));
    }

    @Test
    void learnersAreToldAtOnceIfAClientWillAskThemForAPosition() {
        assertThat(toldAtOnce(valuesOf(OTHER, OWN))).contains(LEARNER.node());
        assertThat(toldAtOnce(new EntryWriter(64).keyedValue(OWN, 1, Bytes.ofUtf8("k"), VALUE).take()))
                .contains(LEARNER.node());
    }
}
