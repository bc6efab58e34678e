package io.synod.cluster.http;

import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.TextFile;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Makes HTTP calls to a service on behalf of a command, an application or another service. A call uses TLS if trusted
 * certificates are configured. The call's token comes from a file. That file is read again for each call, so the token
 * may change. Thread-safe.
 */
public final class ServiceCalls {

    /** The environment variable that names the token file. */
    public static final String TOKEN_FILE = "SYNOD_TOKEN_FILE";
    /** The environment variable that names the PEM file with the certificates of the authorities to trust. */
    public static final String CA_FILE = "SYNOD_CA_FILE";

    private static final Duration CONNECT_MAX = Duration.ofSeconds(2);
    private static final int TOKEN_BYTES_MAX = 16 << 10;
    private static final String ACCEPTED = "application/json, application/problem+json";

    /**
     * The response to a call.
     *
     * @param status the HTTP status
     * @param body empty if there is none
     */
    public record Response(int status, byte[] body) {}

    /** Carries calls in place of the sockets of the operating system. */
    @FunctionalInterface
    public interface Connector {
        /** Returns a connection to a URL, which is not open yet. */
        HttpURLConnection to(URL url);
    }

    private final @Nullable Connector connector;
    private final @Nullable Path tokenFile;
    private final @Nullable SSLContext tls;
    /**
     * The socket factory for all TLS calls. The JDK reuses a connection only for a call with the same factory object.
     * An {@code SSLContext} creates a new factory each time it is asked, so one factory is stored here and shared.
     */
    private final @Nullable SSLSocketFactory sockets;
    private @Nullable HttpClient client;

    /**
     * Creates an object that makes calls with the given token file and TLS context.
     *
     * @param tokenFile the file with the token; null for no token
     * @param tls the context with the certificates to trust; null for no TLS
     */
    public ServiceCalls(@Nullable Path tokenFile, @Nullable SSLContext tls) {
        this(null, tokenFile, tls);
    }

    private ServiceCalls(@Nullable Connector connector, @Nullable Path tokenFile, @Nullable SSLContext tls) {
        this.connector = connector;
        this.tokenFile = tokenFile;
        this.tls = tls;
        this.sockets = tls == null ? null : new NamingSocketFactory(tls);
    }

    /** Returns an object whose calls use neither a token nor TLS. */
    public static ServiceCalls plain() {
        return new ServiceCalls(null, null);
    }

    /**
     * Returns an object whose calls go through a connector, without TLS. The object has no {@link #client}.
     *
     * @param tokenFile the file with the token; null for no token
     */
    public static ServiceCalls over(Connector connector, @Nullable Path tokenFile) {
        return new ServiceCalls(connector, tokenFile, null);
    }

    /**
     * Returns an object whose calls use the given files, which must exist. Both may be replaced later.
     *
     * @param tokenFile the file with the token; null for no token
     * @param caFile the PEM file with the certificates of the authorities to trust; null for no TLS
     * @throws ConfigurationException if one of the files cannot be used
     */
    public static ServiceCalls of(@Nullable Path tokenFile, @Nullable Path caFile) {
        if (tokenFile != null) {
            try {
                readToken(tokenFile);
            } catch (IOException e) {
                throw ConfigurationException.unreadable("the token file " + tokenFile, why(e));
            }
        }
        return new ServiceCalls(tokenFile, caFile == null ? null : trusting(caFile));
    }

    private static SSLContext trusting(Path file) {
        try {
            return new RenewableTls(new AuthorityFile(file));
        } catch (IOException e) {
            throw ConfigurationException.unreadable("the file of certificates " + file, why(e));
        } catch (GeneralSecurityException e) {
            throw ConfigurationException.unreadable("the file of certificates " + file,
                    "it holds no certificates as PEM: " + e.getMessage());
        }
    }

    private static String why(IOException failure) {
        return failure instanceof NoSuchFileException ? "there is no such file"
                : "it cannot be read: " + failure.getMessage();
    }

    /**
     * Reads the token from a file.
     *
     * @throws IOException if the file cannot be read, or holds no token
     */
    public static String readToken(Path file) throws IOException {
        String token = TextFile.read(file, TOKEN_BYTES_MAX).strip();
        if (!ConnectionString.isToken(token)) {
            throw new IOException("it holds no token, which is one line of printable ASCII");
        }
        return token;
    }

    /** Returns the scheme of the services' URLs: {@code http} or {@code https}. */
    public String scheme() {
        return tls == null ? "http" : "https";
    }

    /**
     * Returns the value of the {@code Authorization} header; null if there is no token.
     *
     * @throws IOException if the token cannot be read
     */
    public @Nullable String authorization() throws IOException {
        return tokenFile == null ? null : "Bearer " + readToken(tokenFile);
    }

    /**
     * Adds the token to a request.
     *
     * @throws IOException if the token cannot be read
     */
    public HttpRequest.Builder authorize(HttpRequest.Builder request) throws IOException {
        String authorization = authorization();
        return authorization == null ? request : request.header("Authorization", authorization);
    }

    /**
     * Returns the HTTP client for concurrent calls. It is created on first use, because creating it is slow. Its
     * asynchronous calls and its WebSockets need the common pool, so code that runs in an application avoids them.
     *
     * @throws IllegalStateException if the calls go through a {@link Connector}, which that client would pass by
     */
    public synchronized HttpClient client() {
        if (connector != null) {
            throw new IllegalStateException("these calls must not use the sockets of the operating system");
        }
        HttpClient made = client;
        if (made == null) {
            HttpClient.Builder builder =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_MAX);
            made = (tls == null ? builder : builder.sslContext(tls)).build();
            client = made;
        }
        return made;
    }

    /**
     * Returns TLS on top of a connection to a service, or the connection itself if these calls use no TLS.
     *
     * @throws IOException if the handshake fails, for example because the certificate does not name the service's host
     */
    public Socket secure(Socket connected, PeerAddress service) throws IOException {
        if (sockets == null) {
            return connected;
        }
        SSLSocket secured = (SSLSocket) sockets.createSocket(connected, service.host(), service.port(), true);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }

    /** Shuts down the {@link #client}, which ends its calls and its threads. A later call creates a new client. */
    public void closeClient() {
        HttpClient made;
        synchronized (this) {
            made = client;
            client = null;
        }
        if (made != null) {
            made.shutdownNow();
            try {
                made.awaitTermination(CONNECT_MAX);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Returns a connection to an HTTP or HTTPS address, with the token and the trusted certificates. The connection is
     * not open yet.
     *
     * @throws IOException if the token cannot be read
     */
    public HttpURLConnection open(URI address) throws IOException {
        URL url = address.toURL();
        HttpURLConnection connection = connector == null ? (HttpURLConnection) url.openConnection() : connector.to(url);
        if (sockets != null && connection instanceof HttpsURLConnection secured) {
            secured.setSSLSocketFactory(sockets);
        }
        String authorization = authorization();
        if (authorization != null) {
            connection.setRequestProperty("Authorization", authorization);
            connection.setInstanceFollowRedirects(false);
        }
        return connection;
    }

    /**
     * Prepares a request for a path of a service.
     *
     * @param wait the read timeout
     * @throws IOException if the token cannot be read
     */
    public HttpURLConnection open(PeerAddress service, String path, Duration wait) throws IOException {
        HttpURLConnection connection = open(URI.create(scheme() + "://" + service + path));
        connection.setConnectTimeout((int) CONNECT_MAX.toMillis());
        connection.setReadTimeout((int) wait.toMillis());
        return connection;
    }

    /**
     * Gets the resource at a service's URL path, without holding it in memory.
     *
     * @param reader is given the body if the status is 200
     * @param wait the read timeout
     * @return the response, which has a body only if the reader did not get it
     * @throws IOException if there is no response, or if the response ends early
     */
    public Response download(PeerAddress service, String path, BodyReader reader, Duration wait) throws IOException {
        HttpURLConnection connection = open(service, path, wait);
        if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
            return response(connection);
        }
        try (InputStream body = connection.getInputStream()) {
            reader.read(body);
        }
        return new Response(HttpURLConnection.HTTP_OK, new byte[0]);
    }

    /** Takes the body of a download. */
    @FunctionalInterface
    public interface BodyReader {
        void read(InputStream body) throws IOException;
    }

    /**
     * Sends a request to a service's URL path. The request is either a GET, or a POST with a JSON body.
     *
     * @param service the HTTP address of the service
     * @param json the body to post; null for a GET request
     * @param wait how long to wait for the response
     * @throws IOException if there is no answer
     */
    public Response call(PeerAddress service, String path, @Nullable String json, Duration wait) throws IOException {
        HttpURLConnection connection = open(service, path, wait);
        connection.setRequestProperty("Accept", ACCEPTED);
        try {
            if (json != null) {
                connection.setDoOutput(true);
                connection.setRequestProperty("Content-Type", "application/json");
                try (OutputStream body = connection.getOutputStream()) {
                    body.write(json.getBytes(StandardCharsets.UTF_8));
                }
            }
            return response(connection);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Uploads a file to a path of a service, by a PUT request.
     *
     * @param wait how long to wait for the response
     * @throws IOException if there is no answer
     */
    public Response upload(PeerAddress service, String path, Path file, Duration wait) throws IOException {
        HttpURLConnection connection = open(service, path, wait);
        connection.setRequestMethod("PUT");
        connection.setRequestProperty("Accept", ACCEPTED);
        connection.setRequestProperty("Content-Type", "application/octet-stream");
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(Files.size(file));
        try (OutputStream body = connection.getOutputStream()) {
            Files.copy(file, body);
        }
        return response(connection);
    }

    private static Response response(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        try (InputStream body = status >= 400 ? connection.getErrorStream() : connection.getInputStream()) {
            return new Response(status, body == null ? new byte[0] : body.readAllBytes());
        }
    }
}
