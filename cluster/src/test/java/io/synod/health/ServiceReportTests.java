package io.synod.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.NodeType;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceReportTests {

    /**
     * An acceptor that is out because learners are of another log names no remedy, and never votes by itself either.
     */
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            7      | true  | ""   | ""
            7      | ""    | ""   | ""
            7      | ""    | 0.1  | ""
            100000 | true  | ""   | 'mail' has 100000 values before it
            7      | false | ""   | The retention of learner-0 has passed 'mail'
            7      | true  | 0.5  | 'mail' has 7 values before it, which take 50 % of the retention of learner-0
            """)
    void aConsumerIsJudgedByTheFieldsThatTheServiceSends(String behind, String retained, String used, String expected) {
        Map<String, String> view = Map.of("/log/consumers/0/name", "mail", "/log/consumers/0/valuesBehind", behind,
                "/log/consumers/0/retained", retained, "/log/consumers/0/retentionUsed", used);
        ServiceReport report = new ServiceReport("learner-0", NodeType.LEARNER, 0, ServiceReport.Presence.UNSEEN,
                null, true, pointer -> view.getOrDefault(pointer, ""));
        assertThat(report.lateConsumer()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ""    | ""  | ""
            true  | 0.4 | ""
            true  | 0.5 | The log after the checkpoint 'kv' at instance 7 takes 50 % of the retention of learner-0
            false | 1   | The retention of learner-0 has passed the checkpoint 'kv' at instance 7
            """)
    void aCheckpointIsJudgedLikeAConsumer(String retained, String used, String expected) {
        String at = "/log/oldestCheckpoint/";
        Map<String, String> view =
                Map.of(at + "name", "kv", at + "instance", "7", at + "retained", retained, at + "retentionUsed", used);
        ServiceReport report = new ServiceReport("learner-0", NodeType.LEARNER, 0, ServiceReport.Presence.UNSEEN,
                null, true, pointer -> view.getOrDefault(pointer, ""));
        assertThat(report.lateCheckpoint().split(",", 2)[0]).isEqualTo(expected);
    }
}
