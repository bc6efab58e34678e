package io.synod.internal.read.learner;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.synod.cluster.http.ServiceCalls;
import io.synod.protocol.LogId;
import io.synod.read.ReadRequest;
import io.synod.read.ReadStart;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusedConnectionTests {

    @Test
    void theProblemOfARefusedWebSocketIsKept() throws IOException {
        byte[] problem = "{\"detail\":\"too many read here\"}".getBytes(StandardCharsets.UTF_8);
        HttpServer learner = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        learner.createContext("/", exchange -> {
            exchange.sendResponseHeaders(429, problem.length);
            exchange.getResponseBody().write(problem);
            exchange.close();
        });
        learner.start();
        ServiceCalls calls = ServiceCalls.plain();
        try {
            PeerAddress address = new PeerAddress("127.0.0.1", learner.getAddress().getPort());
            assertThatThrownBy(() -> new HttpLearner(calls, address)
                    .subscribe(ReadRequest.of(ReadStart.Edge.EARLIEST, LogId.UNKNOWN, List.of())))
                    .isInstanceOf(LearnerException.class)
                    .hasMessageContainingAll("answers 429", "too many read here");
        } finally {
            calls.closeClient();
            learner.stop(0);
        }
    }
}
