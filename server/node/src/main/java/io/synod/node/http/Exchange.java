package io.synod.node.http;

import io.synod.learner.output.ReadIndex;
import io.synod.node.access.Caller;
import io.synod.node.learner.peer.PeerExchange;
import io.synod.node.problem.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One request and its response. Each HTTP server implements it for {@link CallServer}. One thread uses it. */
public interface Exchange extends PeerExchange {

    /** The length of a body that is not known before the body ends. */
    long UNKNOWN_LENGTH = -1;

    String method();

    /** Returns the decoded path, without the query. */
    String path();

    /** Returns the caller's IP address. */
    String source();

    /** Returns what tells callers without a token apart. */
    default Object origin() {
        return source();
    }

    /** Returns how many bytes of the server's buffers count against the readers' budget while a read is open. */
    default int bufferBytes() {
        return 0;
    }

    /** Returns false for a call within a connection by URL. */
    default boolean hasOwnConnection() {
        return true;
    }

    /** Returns the name by which the request calls this host, without a port. */
    String host();

    /** Returns each value of a header of the request. */
    default List<String> requestHeaders(String name) {
        String value = requestHeader(name);
        return value == null ? List.of() : List.of(value);
    }

    /** Returns the length in bytes that the request announces for its body, or {@link #UNKNOWN_LENGTH}. */
    long requestBytes();

    InputStream requestBody() throws IOException;

    /**
     * Begins the response, and returns the stream for its body. The server ends the response.
     *
     * @param length of the body in bytes, or {@link #UNKNOWN_LENGTH}
     */
    OutputStream begin(int status, long length) throws IOException;

    @Override
    default OutputStream body() throws IOException {
        return begin(HttpURLConnection.HTTP_OK, UNKNOWN_LENGTH);
    }

    /** Returns the status of the response; 0 before the response has begun. */
    int status();

    /**
     * Leaves an allowed request to the server itself, which may have pages and endpoints of its own.
     *
     * @throws ProblemException if the server has nothing at the request's path
     */
    void passOn(Request request) throws IOException;

    /** Returns whether the header {@code Origin} names this very server. Only a server with pages has an origin. */
    default boolean isOfOwnOrigin() {
        return false;
    }

    /**
     * Adds the headers of CORS, if the server allows pages of other origins. Returns true if the request was a
     * preflight, which is then answered.
     *
     * @throws ProblemException if the page may not make the request
     */
    default boolean answersPreflight() throws IOException {
        return false;
    }

    /**
     * Closes the connection at once, from any thread and even while a write waits. A servlet container cannot do that,
     * so there the write waits until its own timeout.
     */
    default void abort() {}

    /**
     * Makes the caller's next attempt likely to reach another learner, and returns the refusal to answer with. A
     * balancer of TCP chooses anew only for a new connection.
     */
    default ProblemException sendElsewhere(ProblemException refusal) {
        setHeader("Connection", "close");
        return refusal;
    }

    /** Shortens the time for which a write waits. The guard asks for this if it admits a caller without a token. */
    default void distrust() {}

    /** Returns the caller as handlers see it. A call within a connection outlasts a token that is renewed. */
    default Caller adopt(Caller identified) {
        return identified;
    }

    /** Returns a read index that was asked for after the request had come, and is reached; null if there is none. */
    default @Nullable ReadIndex readIndex() {
        return null;
    }
}
