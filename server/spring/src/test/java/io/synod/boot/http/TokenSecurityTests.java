package io.synod.boot.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.access.Caller;
import io.synod.node.access.FailedTries;
import io.synod.node.access.TokenRegistry;
import io.synod.node.api.Api;
import io.synod.node.http.CallServer;
import io.synod.node.http.Guard;
import jakarta.servlet.FilterChain;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/** The guard where tokens are in force, without a server. */
class TokenSecurityTests {

    private static final String READER = "r".repeat(43);
    private static final String SUBMITTER = "s".repeat(43);
    private static final String OPERATOR = "o".repeat(43);

    private final Guard guard = Guard.ofService(new TokenRegistry(PropertyValues.of(Map.of("paxos.security.tokens",
            String.join(",", entry("app", HttpRole.READER, READER), entry("feed", HttpRole.SUBMITTER, SUBMITTER),
                    entry("ops", HttpRole.OPERATOR, OPERATOR)))),
            System::nanoTime), null, List.of(), List.of());
    private final CallFilter chain =
            new CallFilter(new CallServer(Api.TABLE, guard, List.of()), List.of(), ExposedEndpoints.NONE);

    private static String entry(String name, HttpRole role, String token) {
        return name + ":" + role.label() + ":" + HexFormat.of().formatHex(HttpToken.hashOf(token));
    }

    private static MockHttpServletRequest request(String method, String path, @Nullable String token) {
        MockHttpServletRequest request = new MockHttpServletRequest(method, path);
        request.setServletPath(path);
        if (token != null) {
            request.addHeader("Authorization", "Bearer " + token);
        }
        return request;
    }

    private MockHttpServletResponse call(MockHttpServletRequest request) throws Exception {
        MockHttpServletResponse response = new MockHttpServletResponse();
        chain.doFilter(request, response, new MockFilterChain());
        return response;
    }

    private int status(String method, String path, @Nullable String token) throws Exception {
        return call(request(method, path, token)).getStatus();
    }

    @Test
    void withoutATokenWhatNeedsOneIsAnsweredBy401AndSaysWhichRole() throws Exception {
        MockHttpServletResponse response = call(request("POST", "/actuator/trim", null));
        assertThat(response.getStatus()).isEqualTo(401);
        assertThat(response.getHeader("WWW-Authenticate")).isEqualTo("Bearer realm=\"synod\"");
        assertThat(response.getContentType()).isEqualTo("application/problem+json");
        assertThat(response.getContentAsString()).contains("urn:synod:problem:no-token", "role operator");
        assertThat(status("GET", "/api/values", null)).isEqualTo(401);
        assertThat(status("GET", "/actuator/health", null)).isEqualTo(200);
    }

    @Test
    void aWrongTokenIsAnsweredBy401AlsoWhereNoneIsNeeded() throws Exception {
        MockHttpServletResponse response = call(request("GET", "/actuator/health", "x".repeat(43)));
        assertThat(response.getStatus()).isEqualTo(401);
        assertThat(response.getHeader("WWW-Authenticate")).contains("error=\"invalid_token\"");
        assertThat(response.getContentAsString()).contains("urn:synod:problem:wrong-token").doesNotContain("xxx");
        assertThat(status("GET", "/api/values", "short")).isEqualTo(401);
        MockHttpServletRequest basic = request("GET", "/api/values", null);
        basic.addHeader("Authorization", "Basic " + READER);
        assertThat(call(basic).getStatus()).isEqualTo(401);
    }

    @Test
    void aRoleThatDoesNotSufficeIsAnsweredBy403AndTheNeededOneIsNamed() throws Exception {
        MockHttpServletResponse response = call(request("POST", "/actuator/trim", SUBMITTER));
        assertThat(response.getStatus()).isEqualTo(403);
        assertThat(response.getHeader("WWW-Authenticate")).contains("insufficient_scope", "scope=\"operator\"");
        assertThat(response.getContentAsString()).contains("urn:synod:problem:role-too-small",
                "takes the role operator, and the token of feed has the role submitter");
        assertThat(status("POST", "/api/values", READER)).isEqualTo(403);
    }

    @Test
    void eachRoleMayDoWhatItIsFor() throws Exception {
        assertThat(status("GET", "/api/values", READER)).isEqualTo(200);
        assertThat(status("POST", "/api/tickets", READER)).isEqualTo(200);
        assertThat(status("POST", "/api/values", SUBMITTER)).isEqualTo(200);
        assertThat(status("GET", "/peer/log", SUBMITTER)).isEqualTo(200);
        assertThat(status("POST", "/actuator/trim", OPERATOR)).isEqualTo(200);
        assertThat(status("PUT", "/api/checkpoints/1", OPERATOR)).isEqualTo(200);
    }

    @Test
    void whoCallsIsThePrincipalOfTheRequest() throws Exception {
        AtomicReference<String> name = new AtomicReference<>();
        FilterChain seen = (request, _) -> name
                .set(String.valueOf(((jakarta.servlet.http.HttpServletRequest) request).getUserPrincipal().getName()));
        chain.doFilter(request("GET", "/api/values", READER), new MockHttpServletResponse(), seen);
        assertThat(name).hasValue("app");
    }

    @Test
    void noSessionAndNoCookieIsEverMade() throws Exception {
        MockHttpServletRequest request = request("GET", "/api/values", READER);
        MockHttpServletResponse response = call(request);
        assertThat(request.getSession(false)).isNull();
        assertThat(response.getCookies()).isEmpty();
        MockHttpServletRequest refused = request("GET", "/api/values", null);
        call(refused);
        assertThat(refused.getSession(false)).isNull();
    }

    @Test
    void whoTriesTokensIsSlowedDownAndSaidWhenToComeAgain() throws Exception {
        for (int i = 0; i < FailedTries.BURST; i++) {
            assertThat(status("GET", "/api/values", "x".repeat(43))).isEqualTo(401);
        }
        MockHttpServletResponse response = call(request("GET", "/api/values", "x".repeat(43)));
        assertThat(response.getStatus()).isEqualTo(429);
        assertThat(response.getHeader("Retry-After")).isEqualTo("1");
        assertThat(status("GET", "/actuator/health", null)).as("nobody tried a token there").isEqualTo(200);
        assertThat(status("GET", "/api/values", READER)).as("a right one, from the same address").isEqualTo(200);
    }

    @Test
    void aTicketOpensOneWebSocketAndNothingElse() throws Exception {
        String ticket = guard.tickets().give(new Caller("app", HttpRole.READER));
        MockHttpServletRequest read = request("GET", "/api/values", null);
        read.setQueryString("ticket=" + ticket);
        assertThat(call(read).getStatus()).isEqualTo(401);
        MockHttpServletRequest open = request("GET", "/ws/values", null);
        open.setQueryString("ticket=" + ticket);
        assertThat(call(open).getStatus()).as("no WebSocket is opened").isEqualTo(401);
        open.addHeader("Upgrade", "websocket");
        assertThat(call(open).getStatus()).isEqualTo(200);
        MockHttpServletResponse again = call(open);
        assertThat(again.getStatus()).isEqualTo(401);
        assertThat(again.getContentAsString()).contains("urn:synod:problem:wrong-ticket");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/actuator/health/..;/paxos", "/actuator/health/../paxos", "/console/%2E%2e/api/values",
            "//actuator/health", "/actuator/health%2f", "/console/.", "/console/%252e"})
    void aPathThatIsWrittenInAnotherWayIsNotLookedAt(String path) throws Exception {
        MockHttpServletRequest request = request("GET", path, null);
        MockHttpServletResponse response = call(request);
        assertThat(response.getStatus()).isEqualTo(400);
        assertThat(response.getContentType()).isEqualTo("application/problem+json");
    }
}
