package io.synod.proposer;

import static io.synod.proposer.ProposerRig.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.proposer.pipeline.Pipeline;
import io.synod.proposer.setup.ProposerRules;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.Accepted;
import io.synod.role.Effects;
import io.synod.role.ScriptedLink;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How the links to the acceptors limit what a leader sends. The link to acceptor 0 has no limits. */
class PipelineOverLinksTests {

    private static final Ballot BALLOT = new Ballot(1, 0, 7);
    private static final Bytes BATCH = Bytes.wrap(new byte[10_000]);

    private final List<ScriptedLink> links = List.of(new ScriptedLink(), new ScriptedLink(), new ScriptedLink());
    private final Pipeline pipeline = new Pipeline(ProposerRig.three(), new ProposerRules());
    private final Effects out = new Effects();

    @BeforeEach
    void lead() {
        pipeline.useLinks(ScriptedLink.links(node -> links.get(node.id())));
        pipeline.begin(BALLOT, 1);
        pipeline.setMembers(0b111, 0);
    }

    private int proposeWhileThereIsRoom() {
        while (pipeline.hasRoom(true)) {
            pipeline.propose(BATCH, 0, out);
        }
        return pipeline.undecided();
    }

    private void vote(int acceptor, long instance) {
        pipeline.onAccepted(acceptor, new Accepted(BALLOT, instance, BATCH.checksum(), null), MILLI);
    }

    @Test
    void theSlowestLinkOfTheQuickestQuorumSetsTheSizeOfBatches() {
        links.get(1).batchBytes = 70_000;
        links.get(2).batchBytes = 90_000;

        assertThat(pipeline.batchBytes()).isEqualTo(90_000);
    }

    @Test
    void theSameLinkLimitsTheUndecidedBytesButAlwaysAllowsTwoBatches() {
        links.get(1).backlogBytes = 1;
        links.get(2).backlogBytes = 1;
        assertThat(proposeWhileThereIsRoom()).isEqualTo(2);

        links.get(2).backlogBytes = 5 * BATCH.length();

        assertThat(proposeWhileThereIsRoom()).isEqualTo(5);
    }

    @Test
    void anOverdueDecisionIsNotKeptWaitingByRepeatsOfDecidedInstances() {
        for (long instance = 1; instance <= 3; instance++) {
            pipeline.propose(BATCH, 0, out);
            vote(0, instance);
        }
        vote(1, 1);
        vote(1, 2);
        out.clear();

        pipeline.onRound(1_000 * MILLI, out);

        assertThat(out.now()).filteredOn(sent -> sent.to().id() == 2).extracting(Effects.Outgoing::message)
                .containsExactly(new Accept(BALLOT, 3, BATCH));
    }
}
