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
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;

/**
 * Fetches a provider's description and its keys. Nimbus's own retriever bounds only the time of each read, so an answer
 * that trickles could hold that retriever for days. This client follows no redirects.
 *
 * @param timeout for each of the two requests, up to the last byte of its answer
 */
record ProviderClient(JwtSettings settings, Duration timeout) {

    private static final int ANSWER_BYTES_MAX = 1 << 20;

    /** @throws IOException with the address that has failed, and the cause */
    JWKSet fetchKeys() throws IOException, InterruptedException {
        HttpClient http = newClient();
        try {
            URI given = settings.keys().url();
            return fetchKeys(http, given == null ? discoverKeys(http) : given);
        } finally {
            http.shutdownNow();
        }
    }

    private JWKSet fetchKeys(HttpClient http, URI url) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(url);
        Path tokenFile = settings.keys().tokenFile();
        if (tokenFile != null) {
            request.header("Authorization", "Bearer " + readToken(tokenFile));
        }
        try {
            return JWKSet.parse(get(http, request.build()));
        } catch (ParseException e) {
            throw new IOException(url + " is no JWK set: " + e.getMessage(), e);
        }
    }

    private static String readToken(Path file) throws IOException {
        String token;
        try {
            token = Files.readString(file).strip();
        } catch (IOException e) {
            throw new IOException(file + " cannot be read: " + e, e);
        }
        // The JDK would quote a malformed header, and so put the token into the log.
        if (!token.matches("[!-~]+")) {
            throw new IOException(file + " must hold one token");
        }
        return token;
    }

    /** Each fetch has a client of its own, so that a new authority counts without a restart. */
    private HttpClient newClient() throws IOException {
        HttpClient.Builder http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout);
        Path caFile = settings.keys().caFile();
        if (caFile != null) {
            try {
                PemSslStore trusted = PemSslStore.of(PemContent.load(caFile).getCertificates(), null);
                http.sslContext(SslBundle.of(new PemSslStoreBundle(null, trusted)).createSslContext());
            } catch (IOException | IllegalStateException e) {
                throw new IOException(caFile + " must hold certificates in PEM: " + e, e);
            }
        }
        return http.build();
    }

    private URI discoverKeys(HttpClient http) throws IOException, InterruptedException {
        URI discovery = settings.discovery();
        Map<String, Object> description = get(http, HttpRequest.newBuilder(discovery).build());
        if (!settings.issuer().equals(description.get("issuer"))) {
            throw new IOException(discovery + " names the issuer '" + description.get("issuer")
                    + "', and paxos.security.jwt.issuer must be exactly the same");
        }
        if (!(description.get("jwks_uri") instanceof String address) || !settings.mayFetchKeysFrom(address)) {
            throw new IOException(discovery + " has no https URL as its jwks_uri");
        }
        return URI.create(address);
    }

    private Map<String, Object> get(HttpClient http, HttpRequest request) throws IOException, InterruptedException {
        URI url = request.uri();
        Future<HttpResponse<String>> pending = http.sendAsync(request,
                BodyHandlers.limiting(BodyHandlers.ofString(), ANSWER_BYTES_MAX));
        try {
            HttpResponse<String> response = pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException(url + " answers with the status " + response.statusCode());
            }
            return JSONObjectUtils.parse(response.body());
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
}
