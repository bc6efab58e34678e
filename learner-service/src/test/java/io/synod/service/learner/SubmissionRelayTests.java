package io.synod.service.learner;

import static org.hamcrest.Matchers.containsString;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.header;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.sun.net.httpserver.HttpServer;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.key.Grant;
import io.synod.cluster.key.HttpRole;
import io.synod.node.access.Caller;
import io.synod.node.access.Rights;
import io.synod.node.api.SubmitApi;
import io.synod.node.http.Binding;
import io.synod.node.http.Guard;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.Labels;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.RequestBuilder;

@Timeout(30)
class SubmissionRelayTests {

    private static final PeerAddress NOBODY = new PeerAddress("127.0.0.1", 1);

    private HttpServer service;

    /** A client-service that says what it got, or is overloaded by a value that asks for it. */
    @BeforeEach
    void start() throws IOException {
        service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.createContext("/api/", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            String text = new String(body, StandardCharsets.UTF_8);
            boolean overloaded = text.equals("too much");
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.getResponseHeaders().add("Retry-After", "1");
            byte[] answer = ("{\"at\":\"" + exchange.getRequestURI() + "\",\"got\":\"" + text + "\",\"key\":\""
                    + exchange.getRequestHeaders().getFirst("Idempotency-Key") + "\",\"log\":\""
                    + exchange.getRequestHeaders().getFirst("Synod-Log") + "\"}")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(overloaded ? 429 : 201, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        service.start();
    }

    @AfterEach
    void stop() {
        service.stop(0);
    }

    private PeerAddress there() {
        return new PeerAddress("127.0.0.1", service.getAddress().getPort());
    }

    private static MockMvc learner(PeerAddress... services) {
        SubmissionRelay relay = new SubmissionRelay(() -> List.of(services), ServiceCalls.plain(), 100);
        return MockService.of(new Binding(SubmitApi.VALUE, relay::submit),
                new Binding(SubmitApi.APPEND, relay::append));
    }

    @Test
    void theLearnerItselfChecksALimitedTokenAndScopesItsKey() throws Exception {
        Caller shop = new Caller("shop", HttpRole.SUBMITTER, Grant.parse(List.of("write:stream:own")), () -> true);
        SubmissionRelay relay = new SubmissionRelay(() -> List.of(there()), ServiceCalls.plain(), 100);
        MockMvc learner = MockService.of(Guard.ofService(null, _ -> shop, List.of(), List.of()),
                new Binding(SubmitApi.VALUE, relay::submit), new Binding(SubmitApi.APPEND, relay::append));
        Bytes key = Rights.of(shop).keyFor(Bytes.ofUtf8("k"),
                new Labels(List.of("own"), Map.of()).attachTo(Bytes.EMPTY));
        String append = "{\"values\":[{\"value\":\"v\",\"streams\":[\"own\"]}]}";

        learner.perform(withToken("/api/values?stream=own", "v")).andExpect(jsonPath("$.got").value("v"))
                .andExpect(jsonPath("$.key").value(key.utf8()));
        learner.perform(withToken("/api/appends", append)).andExpect(status().isCreated());
        learner.perform(withToken("/api/values?stream=foreign", "v")).andExpect(status().isForbidden());
        learner.perform(withToken("/api/appends", append.replace("own", "foreign"))).andExpect(status().isForbidden());
        learner.perform(withToken("/api/values?stream=own", "v".repeat(101))).andExpect(status().is(413));
    }

    private static RequestBuilder withToken(String target, String body) {
        return post(target).content(body).header("Authorization", "Bearer t").header("Idempotency-Key", "k");
    }

    @Test
    void aValueIsHandedToTheFirstThatAnswersAndItsAnswerBack() throws Exception {
        learner(NOBODY, there()).perform(post("/api/values").content("a value").header("Idempotency-Key", "k"))
                .andExpect(status().isCreated())
                .andExpect(content().json("{\"got\":\"a value\",\"key\":\"k\"}"));
        learner(there()).perform(post("/api/values")).andExpect(jsonPath("$.got").value(""));
        learner(there()).perform(post("/api/values").content("too much"))
                .andExpect(status().isTooManyRequests())
                .andExpect(header().string("Retry-After", "1"));
    }

    @Test
    void aServiceThatAcceptsConnectionsAndHangsGetsNoValue() throws Exception {
        try (ServerSocket hung = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            learner(new PeerAddress("127.0.0.1", hung.getLocalPort()), there())
                    .perform(post("/api/values").content("v")).andExpect(status().isCreated());
        }
    }

    @Test
    void streamsHeadersAndAppendsAreHandedOn() throws Exception {
        String labeled = "/api/values?stream=a%26b&stream=c&header=type:Paid";
        learner(there()).perform(post(URI.create(labeled)).content("v")).andExpect(jsonPath("$.at").value(labeled));
        learner(there()).perform(post("/api/appends").content("{}")).andExpect(jsonPath("$.at").value("/api/appends"))
                .andExpect(jsonPath("$.got").value("{}"));
        learner(there()).perform(post("/api/values").content("v").with(request -> {
            request.setQueryString("stream=100%");
            return request;
        })).andExpect(status().isBadRequest());
    }

    @Test
    void aQueryThatWouldLoseItsEndOnTheWayIsRefused() throws Exception {
        for (String query : List.of("header=a:b#&stream=own", "stream=own#")) {
            learner(there()).perform(post("/api/values").content("v").with(request -> {
                request.setQueryString(query);
                return request;
            })).andExpect(status().isBadRequest()).andExpect(jsonPath("$.detail", containsString("%23")));
        }
        String escaped = "/api/values?stream=own%23";
        learner(there()).perform(post(URI.create(escaped)).content("v")).andExpect(jsonPath("$.at").value(escaped));
    }

    @Test
    void theLogThatAnAppendNamesInAHeaderIsHandedOn() throws Exception {
        learner(there()).perform(post("/api/appends").content("{}").header("Synod-Log", "0000000000000abc"))
                .andExpect(jsonPath("$.log").value("0000000000000abc"));
    }

    @Test
    void aKeyThatIsNotAllowedIsNotHandedOn() throws Exception {
        for (String key : List.of("", "a b", "caf\u00e9", "k".repeat(65))) {
            learner(there()).perform(post("/api/values").content("v").header("Idempotency-Key", key))
                    .andExpect(status().isBadRequest())
                    .andExpect(jsonPath("$.type").value("urn:synod:problem:bad-idempotency-key"));
        }
    }

    @Test
    void whereNobodyTakesItTheAnswerIsThatItIsCertainlyNotSubmitted() throws Exception {
        learner().perform(post("/api/values").content("v"))
                .andExpect(status().isServiceUnavailable())
                .andExpect(content().contentType("application/problem+json"))
                .andExpect(jsonPath("$.detail", containsString("paxos.learner.client-services")));
        learner(NOBODY).perform(post("/api/values").content("v"))
                .andExpect(status().isServiceUnavailable())
                .andExpect(jsonPath("$.detail", containsString("127.0.0.1:1 does not answer")));
    }
}
