package io.synod.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;

/** Provokes the errors of the calls about one consumer, for {@link ErrorsIT}. */
final class ConsumerErrors {

    private static final String PATH = "/api/consumers/";
    /** These are many more callers than a service has HTTP workers. */
    private static final int CROWD = 200;

    private final HttpClient http;
    private final DescribedErrors errors;
    private final String learner;
    /** For each call, a query that would succeed. Each call has a consumer of its own name. */
    private final Map<String, String> valid = new TreeMap<>();

    ConsumerErrors(HttpClient http, DescribedErrors errors, int port) {
        this.http = http;
        this.errors = errors;
        this.learner = "http://127.0.0.1:" + port;
    }

    /** Needs a cluster that works, and has dropped its second instance. */
    void refusals() {
        // A renewal needs a leader only if it reports a failure, since learners keep the others in memory.
        Map.of("claim", "&owner=a", "renew", "EPOCH&position=1:0&hung", "release", "&owner=a",
                "park", "EPOCH&position=1:0", "unpark",
                "EPOCH&position=1:0", "reset", "&from=latest", "delete", "", "skip", "&position=1:0", "retry", "",
                "state", "").forEach((verb, rest) -> {
                    String claimed = call("claim", "name=" + verb + "&owner=a&leaseMillis=600000").join().body();
                    String epoch = "&epoch=" + JsonMapper.shared().readTree(claimed).path("epoch");
                    assertThat(call("park", "name=" + verb + epoch + "&position=1:0").join().statusCode())
                            .isEqualTo(200);
                    valid.put(verb, "name=" + verb + rest.replace("EPOCH", epoch));
                    expect(verb, 400, call(verb, "name=" + "x".repeat(256) + rest.replace("EPOCH", epoch)), "255");
                });
        expect("claim", 409, call("claim", "name=claim&owner=b"), "is owned by a");
        for (String verb : List.of("renew", "park", "unpark")) {
            expect(verb, 409, call(verb, "name=claim&epoch=1&position=1:0"), "is not owned at the epoch 1");
        }
        for (String verb : List.of("skip", "retry")) {
            expect(verb, 404, call(verb, "name=none&position=1:0"), "no consumer 'none'");
            expect(verb, 409, call(verb, "name=claim&position=2:0"), "2:0");
        }
        expect("delete", 404, call("delete", "name=none"), "no consumer 'none'");
        expect("reset", 409, call("reset", "name=none&from=latest&log=00000000000000ff"), "00000000000000ff");
        expect("reset", 410, call("reset", "name=none&from=2"), "no longer retained");
    }

    void whileNobodyLeads() {
        Map<String, CompletableFuture<HttpResponse<String>>> answers = callAll();
        answers.keySet().remove("state");
        answers.forEach((verb, answer) -> expect(verb, 504, answer, "may be decided"));
    }

    /** Each call waits for three seconds, and a crowd of such calls must hold up neither a probe nor each other. */
    void withoutAQuorum() {
        Map<String, CompletableFuture<HttpResponse<String>>> answers = callAll();
        CompletableFuture<Void> crowd = CompletableFuture.allOf(IntStream.range(0, CROWD)
                .mapToObj(i -> i % 2 == 0 ? call("claim", "name=c&owner=" + i) : call("renew", "name=c&epoch=" + i))
                .toArray(CompletableFuture<?>[]::new));
        HttpRequest probe = HttpRequest.newBuilder(URI.create(learner + "/actuator/health/liveness"))
                .timeout(Duration.ofMillis(2_500)).build();
        Await.until("the crowd is answered", Duration.ofSeconds(15), () -> {
            assertThat(http.sendAsync(probe, HttpResponse.BodyHandlers.discarding()))
                    .succeedsWithin(Duration.ofSeconds(3)).extracting(HttpResponse::statusCode).isEqualTo(200);
            return crowd.isDone();
        });
        crowd.join();
        answers.forEach((verb, answer) -> expect(verb, 503, answer, "only 1 of the 2 required"));
    }

    private Map<String, CompletableFuture<HttpResponse<String>>> callAll() {
        return valid.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, one -> call(one.getKey(), one.getValue())));
    }

    private CompletableFuture<HttpResponse<String>> call(String verb, String query) {
        return http.sendAsync(HttpRequest.newBuilder(URI.create(learner + PATH + verb + "?" + query))
                .method(methodOf(verb), HttpRequest.BodyPublishers.noBody()).timeout(Duration.ofSeconds(30)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static String methodOf(String verb) {
        return verb.equals("state") ? "GET" : "POST";
    }

    private void expect(String verb, int status, CompletableFuture<HttpResponse<String>> answer, String words) {
        errors.expect(methodOf(verb) + " " + PATH + verb + " " + status, answer.join(), words);
    }
}
