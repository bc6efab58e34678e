package io.synod.boot.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.Logged;
import io.synod.node.access.AuditTrail;
import io.synod.node.access.TokenRegistry;
import io.synod.node.api.Api;
import io.synod.node.http.Binding;
import io.synod.node.http.CallServer;
import io.synod.node.http.Guard;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/** The parts of the guard, without a server. */
class GuardTests {

    private final AtomicLong nanos = new AtomicLong();

    @ParameterizedTest
    @CsvSource({"GET,/actuator/health,", "GET,/actuator/health/readiness,", "HEAD,/actuator/info,",
            "GET,/actuator/prometheus,", "GET,/,", "GET,/console/console.js,", "GET,/openapi.json,",
            "GET,/api/values,READER", "GET,/peer/log,READER", "GET,/ws/values,READER", "GET,/ws/submit,SUBMITTER",
            "GET,/actuator/paxos,READER",
            "GET,/actuator/loggers,READER", "GET,/actuator/healthy,READER", "GET,/actuator,READER",
            "GET,/anything/new,READER", "POST,/api/values,SUBMITTER", "POST,/api/tickets,READER",
            "PUT,/api/checkpoints/7,OPERATOR", "POST,/actuator/trim,OPERATOR", "POST,/actuator/loggers/x,OPERATOR",
            "POST,/actuator/health,OPERATOR", "DELETE,/api/values,OPERATOR", "POST,/anything/new,OPERATOR"})
    void aCallTakesItsRoleAndOneThatNobodyThoughtOfTakesTheMost(String method, String path, @Nullable HttpRole role)
            throws Exception {
        MockHttpServletRequest request = new MockHttpServletRequest(method, path);
        request.setServletPath(path);
        MockHttpServletResponse response = guarded(false, request);

        assertThat(response.getStatus()).isEqualTo(role == null ? 200 : 401);
        if (role != null) {
            assertThat(response.getContentAsString()).contains("takes a token of the role " + role.label());
        }
    }

    private static MockHttpServletResponse guarded(boolean checkHost, MockHttpServletRequest request)
            throws Exception {
        MockHttpServletResponse response = new MockHttpServletResponse();
        String token = new HttpToken("app", HttpRole.READER, HttpToken.hashOf("r".repeat(43))).entry();
        TokenRegistry tokens = checkHost ? null
                : new TokenRegistry(PropertyValues.of(Map.of("paxos.security.tokens", token)), System::nanoTime);
        List<String> origins = List.of("https://console.example");
        Guard guard = Guard.ofService(tokens, null, origins, List.of("learner-0.synod.internal"));
        new CallFilter(new CallServer(Api.TABLE, guard, List.of()), origins, ExposedEndpoints.NONE).doFilter(request,
                response,
                new MockFilterChain());
        return response;
    }

    private static MockHttpServletRequest request(String method, String host, @Nullable String origin) {
        MockHttpServletRequest request = new MockHttpServletRequest(method, "/actuator/info");
        request.setServletPath("/actuator/info");
        request.setServerName(host);
        request.setServerPort(8800);
        if (origin != null) {
            request.addHeader("Origin", origin);
        }
        return request;
    }

    @ParameterizedTest
    @CsvSource({"POST,,200", "POST,http://127.0.0.1:8800,200", "POST,https://console.example,200",
            "POST,http://127.0.0.1:3000,403", "POST,https://elsewhere.example,403", "POST,null,403", "PUT,null,403",
            "DELETE,https://127.0.0.1:8800,403", "GET,https://elsewhere.example,200"})
    void aPageOfAForeignOriginChangesNothing(String method, @Nullable String origin, int status) throws Exception {
        MockHttpServletResponse response = guarded(true, request(method, "127.0.0.1", origin));
        assertThat(response.getStatus()).isEqualTo(status);
        if (status == 403) {
            assertThat(response.getContentType()).isEqualTo("application/problem+json");
            assertThat(response.getContentAsString()).contains("urn:synod:problem:foreign-origin");
        }
    }

    @ParameterizedTest
    @CsvSource({"cross-site,403", "same-site,403", "same-origin,200", "none,200"})
    void aBrowserThatNamesNoOriginIsBelievedWhatItSaysOfTheSite(String site, int status) throws Exception {
        MockHttpServletRequest request = request("POST", "127.0.0.1", null);
        request.addHeader("Sec-Fetch-Site", site);
        assertThat(guarded(true, request).getStatus()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1,200", "localhost,200", "LocalHost,200", "synod.localhost,200", "[::1],200",
            "console.example,200", "10.0.0.1,200", "learner-0,200", "learner-0.synod.internal,200",
            "elsewhere.example,403",
            "localhost.elsewhere.example,403"})
    void withoutTokensAServiceAnswersToNamesThatNoForeignSiteCanHave(String host, int status) throws Exception {
        assertThat(guarded(true, request("GET", host, null)).getStatus()).isEqualTo(status);
        assertThat(guarded(false, request("GET", host, null)).getStatus()).isEqualTo(200);
    }

    @Test
    void everyAnswerTellsBrowsersWhatNotToDoWithIt() throws Exception {
        MockHttpServletResponse response = guarded(true, request("GET", "127.0.0.1", null));
        assertThat(response.getHeader("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(response.getHeader("Referrer-Policy")).isEqualTo("no-referrer");
        assertThat(response.getHeader("X-Frame-Options")).isEqualTo("DENY");
        assertThat(response.getHeader("Cross-Origin-Resource-Policy")).isEqualTo("same-origin");
        assertThat(response.getHeader("Cache-Control")).isEqualTo("no-store");
        assertThat(response.getHeader("Content-Security-Policy")).contains("default-src 'none'",
                "frame-ancestors 'none'");
    }

    @Test
    void theAuditLogSaysWhoDidWhatInOneLineWithoutAnySecret() throws IOException {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", "/actuator/trim\r\nx=\"1\"");
        request.setServletPath("/actuator/trim");
        request.setQueryString("password=secret");
        request.addHeader("Authorization", "Bearer " + "secret".repeat(8));
        String token = new HttpToken("ops", HttpRole.OPERATOR, HttpToken.hashOf("secret".repeat(8))).entry();
        Guard guard = Guard.ofService(
                new TokenRegistry(PropertyValues.of(Map.of("paxos.security.tokens", token)), nanos::get), null,
                List.of(),
                List.of());
        Binding trim = new Binding(Objects.requireNonNull(Api.TABLE.find("POST", "/actuator/trim")), allowed -> {
            allowed.audit("instance=100");
            allowed.empty(200);
        });

        try (Logged logged = new Logged(AuditTrail.NAME)) {
            new CallFilter(new CallServer(Api.TABLE, guard, List.of(trim)), List.of(), ExposedEndpoints.NONE).doFilter(
                    request,
                    new MockHttpServletResponse(), new MockFilterChain());

            assertThat(logged.lines()).singleElement().asString().matches(Pattern.quote("event=call who=ops"
                    + " role=operator from=127.0.0.1 method=POST path=/actuator/trim??x=?1? what=\"instance=100\""
                    + " status=200 millis=") + "[0-9]+");
        }
    }
}
