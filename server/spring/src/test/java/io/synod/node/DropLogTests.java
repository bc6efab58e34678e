package io.synod.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.runtime.Node;
import io.synod.runtime.NodeCounters;
import io.synod.udp.UdpCounters;
import io.synod.udp.UdpEndpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class DropLogTests {

    /** Otherwise nobody would know why members are lost in a flood. */
    @Test
    void thatKnownSendersGotNoSocketsOfTheirOwnIsWarnedOf(CapturedOutput output) {
        Node node = mock(Node.class);
        when(node.counters()).thenReturn(mock(NodeCounters.class));
        UdpCounters counters = mock(UdpCounters.class);
        UdpEndpoint endpoint = mock(UdpEndpoint.class);
        when(endpoint.counters()).thenReturn(counters);
        when(endpoint.lastError()).thenReturn("Address already in use");
        try (DropLog drops = new DropLog(node, endpoint)) {
            drops.look(0);
            assertThat(output.getOut()).doesNotContain("sockets of their own");
            when(counters.sourceSocketFailures()).thenReturn(2L);
            drops.look(DropLog.LINE_NANOS);
            assertThat(output.getOut()).contains("WARN", "could not have sockets of their own (2 times",
                    "(Address already in use)");
        }
    }
}
