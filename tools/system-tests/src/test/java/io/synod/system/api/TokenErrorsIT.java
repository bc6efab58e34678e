package io.synod.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Http;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.system.support.http.Guarded;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Provokes every error of tokens that the description of the API lists, on a real cluster that requires tokens. */
@Tag(Tags.API)
class TokenErrorsIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private final HttpClient http = HttpClient.newHttpClient();
    private final DescribedErrors errors = new DescribedErrors();

    @Test
    void everyErrorThatIsDescribedOfTokensIsAProblemThatNamesWhatWasWrong() throws IOException {
        Guarded guarded = Guarded.make(directory, null);
        Synod.Result limited = new Synod(directory).run("token", "shop", "reader", "read:stream:orders-");
        limited.requireOk();
        Files.writeString(guarded.entries(), limited.out(), StandardOpenOption.APPEND);
        String small = "Bearer " + Files.readString(guarded.tokenFile("shop")).strip();
        String wrong = "Bearer " + "x".repeat(43);
        try (ProcessCluster cluster =
                ProcessCluster.up(new Synod(directory, guarded.environment()), "--acceptors", "1")) {
            for (String error : errors.described(true)) {
                switch (errors.typeOf(error)) {
                    case DescribedErrors.NO_TOKEN ->
                            errors.expect(error, call(cluster, error, ""), "takes a token of the role ");
                    case DescribedErrors.ROLE_TOO_SMALL -> {
                        Await.until("tokens of this address are looked at again", SOON,
                                () -> call(cluster, error, small).statusCode() != 429);
                        errors.expect(error, call(cluster, error, small),
                                errors.detailOf(error).contains("is limited to") ? "the token of shop may not"
                                        : "the token of shop has the role reader");
                    }
                    default -> {
                        // The limit relents with time, so a further call might be looked at again.
                        AtomicReference<HttpResponse<String>> last = new AtomicReference<>();
                        Await.until("too many wrong tokens came", SOON, () -> {
                            last.set(call(cluster, error, wrong));
                            return last.get().statusCode() == 429;
                        });
                        errors.expect(error, last.get(), "too many wrong tokens came from your address");
                    }
                }
            }
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
        assertThat(errors.provoked()).isEqualTo(errors.described(true));
    }

    /** Calls what an error is described of, with a token or without. */
    private HttpResponse<String> call(ProcessCluster cluster, String error, String authorization) {
        String[] parts = error.split(" ");
        URI uri =
                URI.create("http://127.0.0.1:" + cluster.httpPort("learner-0") + parts[1].replaceAll("\\{\\w+}", "1")
                        + (parts[1].endsWith("/preview") ? "?stream=other" : "")
                        + (parts[1].startsWith("/api/consumers/") ? "?name=other" : ""));
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(30))
                .method(parts[0], parts[0].equals("GET") ? BodyPublishers.noBody() : BodyPublishers.ofString("{}"))
                .header("Content-Type", "application/json");
        return Http.send(http,
                (authorization.isEmpty() ? request : request.header("Authorization", authorization)).build());
    }
}
