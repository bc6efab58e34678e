package io.synod.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.NodeType;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceReportTests {

    /** An acceptor that is out because learners are of another log names no remedy, and never votes by itself either. */
    @ParameterizedTest
    @CsvSource({"OUT, NONE, REJOIN, true, true", "OUT, NONE, NONE, true, false", "OUT, ASKING, NONE, false, true",
            "REJOINING, NONE, NONE, false, true", "FORMING, NONE, NONE, false, false",
            "VOTING, NONE, NONE, false, false"})
    void anAcceptorSaysWhetherItStaysOutAndWhetherItLostItsData(String status, String stage, String remedy,
            boolean staysOut, boolean lostData) {
        Map<String, String> view = Map.of("/roles/acceptor/status", status, "/roles/acceptor/rejoin/stage", stage,
                "/roles/acceptor/rejoin/remedy", remedy);
        ServiceReport report = new ServiceReport("acceptor-0", NodeType.ACCEPTOR, 0, ServiceReport.Presence.UNSEEN,
                null, true, pointer -> view.getOrDefault(pointer, ""));
        assertThat(report.staysOut()).isEqualTo(staysOut);
        assertThat(report.hasLostData()).isEqualTo(lostData);
    }
}
