package io.synod.boot.jwt;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.text.ParseException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Fetches a provider's description and its keys. Nimbus's own retriever bounds only the time of each read, so an answer
 * that trickles could hold that retriever for days. This client follows no redirects.
 */
final class ProviderClient implements AutoCloseable {

    private static final int ANSWER_BYTES_MAX = 1 << 20;

    private final JwtSettings settings;
    private final Duration timeout;
    private final HttpClient http;

    /** @param timeout for each of the two requests, up to the last byte of its answer */
    ProviderClient(JwtSettings settings, Duration timeout) {
        this.settings = settings;
        this.timeout = timeout;
        this.http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout).build();
    }

    /** @throws IOException with the address that has failed, and the cause */
    JWKSet fetchKeys() throws IOException, InterruptedException {
        URI discovery = settings.discovery();
        Map<String, Object> description = get(discovery);
        if (!settings.issuer().equals(description.get("issuer"))) {
            throw new IOException(discovery + " names the issuer '" + description.get("issuer")
                    + "', and paxos.security.jwt.issuer must be exactly the same");
        }
        if (!(description.get("jwks_uri") instanceof String address) || !settings.mayFetchKeysFrom(address)) {
            throw new IOException(discovery + " has no https URL as its jwks_uri");
        }
        try {
            return JWKSet.parse(get(URI.create(address)));
        } catch (ParseException e) {
            throw new IOException(address + " is no JWK set: " + e.getMessage(), e);
        }
    }

    private Map<String, Object> get(URI url) throws IOException, InterruptedException {
        Future<HttpResponse<String>> pending = http.sendAsync(HttpRequest.newBuilder(url).build(),
                BodyHandlers.limiting(BodyHandlers.ofString(), ANSWER_BYTES_MAX));
        try {
            HttpResponse<String> answer = pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (answer.statusCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException(url + " answers with the status " + answer.statusCode());
            }
            return JSONObjectUtils.parse(answer.body());
        } catch (ParseException e) {
            throw new IOException(url + " answers with no JSON object", e);
        } catch (TimeoutException e) {
            throw new IOException(url + " has not answered within " + timeout.toMillis() + " ms", e);
        } catch (ExecutionException e) {
            throw new IOException(url + " cannot be read: " + e.getCause(), e);
        } finally {
            pending.cancel(true);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
