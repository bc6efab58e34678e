package io.synod.cli.remote;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.http.Endpoint;
import io.synod.cluster.http.HttpEndpoint;
import io.synod.cluster.http.ServiceCalls;
import io.synod.internal.Failure;
import io.synod.internal.read.learner.Learners;
import io.synod.response.Problem;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/** Calls one service over HTTP or within a connection, and reads its responses as JSON. */
public final class JsonCalls {

    private static final JsonMapper JSON = JsonMapper.shared();

    /** What came back; the body is a JSON null if it is no JSON. */
    public record Response(int status, JsonNode body) {

        private static final Response NONE = new Response(0, JsonNodeFactory.instance.nullNode());

        public boolean isOk() {
            return status / 100 == 2;
        }

        /** Returns the body as the record that the node has written ({@link ResponseReader}). */
        public <T extends Record> T as(Class<T> type) {
            return ResponseReader.read(body, type);
        }

        /** Returns the body as {@link #as} does; null unless the response is a success. */
        public <T extends Record> @Nullable T ifOk(Class<T> type) {
            return isOk() ? as(type) : null;
        }

        /** What a problem (RFC 9457) says, or the status if it says nothing. */
        public String problem() {
            String detail = as(Problem.class).detail();
            return (detail != null ? detail : "HTTP status " + status) + hint(status);
        }
    }

    private final String name;
    private final Endpoint endpoint;
    private final Supplier<Learners> asLearner;

    /** Makes calls to a node where it was sighted. */
    public JsonCalls(NodeResponse node, ServiceCalls calls) {
        this(node.node().toString(), node.http(), calls);
    }

    /** @param called how people call the service */
    public JsonCalls(String called, PeerAddress address, ServiceCalls calls) {
        this.name = called + " (" + calls.scheme() + "://" + address + ")";
        this.endpoint = new HttpEndpoint(calls, address);
        this.asLearner = () -> Learners.at(calls, List.of(address));
    }

    /** Makes calls to the learner of a connection. That learner has no {@link #address}, and transfers no files. */
    JsonCalls(Endpoint connection, Learners learner) {
        this.name = connection.toString();
        this.endpoint = connection;
        this.asLearner = () -> learner;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** Returns whether the calls go through a connection, whose failures {@code synod status} cannot explain. */
    public boolean isByUrl() {
        return !(endpoint instanceof HttpEndpoint);
    }

    private HttpEndpoint http() {
        if (endpoint instanceof HttpEndpoint http) {
            return http;
        }
        throw new IllegalStateException(name + " is reached only through a connection");
    }

    /** Returns this service as the only learner that the library reads from. */
    public Learners asLearner() {
        return asLearner.get();
    }

    /** Where the service answers. */
    public PeerAddress address() {
        return http().address();
    }

    /** The service and its address, for people to read. */
    public String name() {
        return name;
    }

    @Override
    public String toString() {
        return name();
    }

    /**
     * Gets a path.
     *
     * @param wait how long to wait for the response
     * @throws IOException if there is none
     */
    public Response get(String path, Duration wait) throws IOException {
        return call(path, null, wait);
    }

    /** Gets a path as {@link #get} does, but returns the status 0 if the service does not answer. */
    public Response tryGet(String path, Duration wait) {
        try {
            return get(path, wait);
        } catch (IOException _) {
            return Response.NONE;
        }
    }

    /**
     * Gets what this learner has, without a quorum, and otherwise as {@link #get}.
     *
     * @param path a read that takes the parameter {@code linearizable}, with a query
     */
    public Response getLocal(String path, Duration wait) throws IOException {
        Response response = get(path + "&linearizable=false", wait);
        // Version 0.7.0 lacks the parameter for erasures, and asks no quorum there.
        return response.status() == HttpURLConnection.HTTP_BAD_REQUEST && response.problem().contains("'linearizable'")
                ? get(path, wait) : response;
    }

    /** Gets as {@link #getLocal} does, but returns the status 0 if the learner does not answer. */
    public Response tryGetLocal(String path, Duration wait) {
        try {
            return getLocal(path, wait);
        } catch (IOException _) {
            return Response.NONE;
        }
    }

    /** Posts JSON, otherwise as {@link #get}. */
    public Response post(String path, String json, Duration wait) throws IOException {
        return call(path, json, wait);
    }

    /**
     * Gets a path, or posts JSON if there is some, for a command that cannot go on without a response.
     *
     * @throws CommandFailure if there is none
     */
    public Response ask(String path, @Nullable String json, Duration wait) {
        try {
            return call(path, json, wait);
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    private Response call(String path, @Nullable String json, Duration wait) throws IOException {
        try {
            return response(endpoint.call(path, json, wait));
        } catch (Failure.Denied e) {
            // Commands treat a connection's refusal like a refusal over HTTP.
            return new Response(HttpURLConnection.HTTP_FORBIDDEN,
                    JsonNodeFactory.instance.objectNode().put("detail", e.getMessage()));
        }
    }

    /**
     * Gets a path, and gives the body to a reader if the status is 200.
     *
     * @param wait for how long nothing may come
     */
    public Response download(String path, ServiceCalls.BodyReader reader, Duration wait) throws IOException {
        return response(http().calls().download(address(), path, reader, wait));
    }

    /** Puts a file, otherwise as {@link #get}. */
    public Response upload(String path, Path file, Duration wait) throws IOException {
        return response(http().calls().upload(address(), path, file, wait));
    }

    private static Response response(ServiceCalls.Response response) {
        try {
            JsonNode node = JSON.readTree(response.body());
            return new Response(response.status(), node.isMissingNode() ? JsonNodeFactory.instance.nullNode() : node);
        } catch (JacksonException _) {
            return new Response(response.status(), JsonNodeFactory.instance.nullNode());
        }
    }

    /** The failure that stands for a service that did not answer. */
    public CommandFailure unreachable(IOException cause) {
        String why = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        return new CommandFailure(ExitStatus.UNREACHABLE, name + " does not answer: " + why
                + (isByUrl() ? "" : "; 'synod status' says what runs"), cause);
    }

    /** What to do about a response that is a matter of the token, to be added to a message; empty for any other. */
    public static String hint(int status) {
        return status == 401
                ? "; --token-file or " + ServiceCalls.TOKEN_FILE + " names the file with a token"
                : "";
    }
}
