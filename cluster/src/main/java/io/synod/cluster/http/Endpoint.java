package io.synod.cluster.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Makes calls of the table to one service, by whatever carries them. {@code toString} names the service for people. An
 * {@link IOException} says that there is no whole response. Thread-safe.
 */
public interface Endpoint {

    /**
     * The body of a request.
     *
     * @param source gives a new stream of all the bytes at each call, on any thread
     */
    record Body(long bytes, Supplier<InputStream> source) {

        public static final Body NONE = of(new byte[0]);

        public static Body of(byte[] bytes) {
            return new Body(bytes.length, () -> new ByteArrayInputStream(bytes));
        }
    }

    /** @param headers gives a header by its name, or an empty text if the response has none */
    @SuppressWarnings("ArrayRecordComponent") // nobody else has the array
    record Reply(int status, UnaryOperator<String> headers, byte[] body) {}

    /** A request that was sent. One thread at a time waits for its response, and any thread may close it. */
    interface Pending extends AutoCloseable {

        /** Waits once, for at most so many nanoseconds. Returns true if {@link #answer} will not wait. */
        boolean await(long nanos) throws InterruptedException;

        /** @param wait the longest wait for more of the response */
        ServiceCalls.Response answer(Duration wait) throws IOException;

        /** Gives the request up, unless a thread is in {@link #answer}. */
        @Override
        void close();
    }

    /** As {@link ServiceCalls#call}. */
    ServiceCalls.Response call(String path, @Nullable String json, Duration wait) throws IOException;

    /** Sends a GET without waiting, if a lasting connection to a sound service is open. Returns null otherwise. */
    default @Nullable Pending begin(String path) {
        return null;
    }

    /** Makes any request, and waits at most so long for the response. */
    Reply send(String method, String path, Map<String, String> headers, Body body, Duration wait)
            throws IOException, InterruptedException;

    /**
     * Makes a GET, and writes the body of a response with status 200 to a stream.
     *
     * @param wait the longest wait for more of the response
     */
    Reply download(String path, OutputStream into, Duration wait) throws IOException;

    /** Returns the address at which a person can call a path. */
    URI uri(String path);
}
