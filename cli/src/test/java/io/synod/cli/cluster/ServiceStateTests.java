package io.synod.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.NodeType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class ServiceStateTests {

    /** An acceptor that is out because learners are of another log names no remedy, and never votes by itself either. */
    @ParameterizedTest
    @CsvSource({"OUT, NONE, REJOIN, true", "OUT, NONE, NONE, true", "OUT, ASKING, NONE, false",
            "FORMING, NONE, NONE, false", "VOTING, NONE, NONE, false"})
    void aStartDoesNotWaitForAnAcceptorThatStaysOut(String status, String stage, String remedy, boolean staysOut) {
        String view = """
                {"roles": {"acceptor": {"status": "%s", "rejoin": {"stage": "%s", "remedy": "%s"}}}}
                """.formatted(status, stage, remedy);
        ServiceState state =
                ServiceState.elsewhere(new ServiceName(NodeType.ACCEPTOR, 0), true, new JsonMapper().readTree(view));
        assertThat(state.staysOut()).isEqualTo(staysOut);
    }
}
