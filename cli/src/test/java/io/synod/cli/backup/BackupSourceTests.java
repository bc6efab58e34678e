package io.synod.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.remote.NodeResponse;
import io.synod.cluster.http.ServiceCalls;
import io.synod.health.Survey;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A backup must not come unnoticed from a learner that has missed an erasure. */
class BackupSourceTests {

    private final List<String> said = new ArrayList<>();

    private static NodeResponse responseOf(int id, BackupLearner learner) {
        PeerAddress address = PeerAddress.parse("127.0.0.1:" + learner.port());
        return new NodeResponse(NodeId.of(NodeType.LEARNER, id), address, address,
                new Survey.Answer<>(null, null, 200, true, 0));
    }

    private int portChosen(BackupLearner preferred, BackupLearner other) {
        said.clear();
        return BackupSource
                .among(List.of(responseOf(0, preferred), responseOf(1, other)), ServiceCalls.plain(), said::add)
                .learner().address().port();
    }

    @Test
    void aLearnerThatLagsIsPassedOverUnlessAllDo() throws IOException {
        try (BackupLearner preferred = new BackupLearner(); BackupLearner other = new BackupLearner()) {
            assertThat(portChosen(preferred, other)).isEqualTo(preferred.port());
            assertThat(said).isEmpty();

            preferred.lags = true;
            assertThat(portChosen(preferred, other)).isEqualTo(other.port());
            assertThat(String.join("\n", said)).contains("may be behind: no quorum answered", "comes from learner-1");

            other.lags = true;
            assertThat(portChosen(preferred, other)).isEqualTo(preferred.port());
        }
    }
}
