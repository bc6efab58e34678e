package io.synod.health;

import io.synod.cluster.http.ServiceCalls;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks services over HTTP for their state ({@code /actuator/paxos}) and their readiness. All services are asked in
 * parallel, so that several silent services cost no more time than a single one. Thread-safe.
 *
 * @param <V> the type of the JSON tree that the caller's parser returns
 */
public final class Survey<V> {

    private static final String LATE = "does not answer in time";

    /**
     * The answer of one service.
     *
     * @param <V> the type of the view
     * @param view its answer to {@code GET /actuator/paxos}; null if it gave none
     * @param problem why there is no view, or null if there is a view. The text is worded to follow the service's name,
     *     as in "does not answer in time"
     * @param status the HTTP status of the request for the view; 0 if no usable response arrived
     * @param ready whether the service's readiness probe is up
     * @param nanos when the service answered, by {@link System#nanoTime}
     */
    public record Answer<V>(@Nullable V view, @Nullable String problem, int status, boolean ready, long nanos) {

        /** Returns whether the service has given no answer in time, so that it may only be slow. */
        public boolean isLate() {
            return LATE.equals(problem);
        }

        /** Returns whether the service refused the call because the token is missing or not sufficient. */
        public boolean wantsToken() {
            return status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN;
        }
    }

    private final ServiceCalls calls;
    private final String tokenSetting;
    private final Duration wait;
    private final int bytesMax;
    private final Function<byte[], V> parser;
    private final ThreadFactory threadFactory;

    /**
     * Creates a survey.
     *
     * @param tokenSetting the name of the setting that specifies the token file. It appears in {@link Answer#problem}
     *     if that file cannot be read
     * @param wait how long a service may be silent; the whole survey takes at most three times as long
     * @param bytesMax the size limit of an answer, in bytes
     * @param parser parses JSON, and throws an unchecked exception for any other input
     * @param threadFactory makes a thread for each service that is asked. A long-running process should supply virtual
     *     threads, because a cancelled HTTP call ends at once on a virtual thread, but keeps a platform thread blocked
     */
    public Survey(ServiceCalls calls, String tokenSetting, Duration wait, int bytesMax, Function<byte[], V> parser,
            ThreadFactory threadFactory) {
        this.calls = calls;
        this.tokenSetting = tokenSetting;
        this.wait = wait;
        this.bytesMax = bytesMax;
        this.parser = parser;
        this.threadFactory = threadFactory;
    }

    /**
     * Returns an answer for each HTTP address, in the same order.
     *
     * @throws InterruptedException if the calling thread is interrupted; the calls are then given up
     */
    public List<Answer<V>> ask(List<PeerAddress> services) throws InterruptedException {
        List<Callable<Answer<byte[]>>> questions = new ArrayList<>();
        services.forEach(service -> questions.add(() -> askOne(service)));
        ExecutorService threads = Executors.newThreadPerTaskExecutor(threadFactory);
        try {
            return threads.invokeAll(questions, 3 * wait.toNanos(), TimeUnit.NANOSECONDS).stream().map(this::read)
                    .toList();
        } finally {
            // Do not call close(), which waits for all threads. A thread that is resolving a host name cannot be
            // interrupted.
            threads.shutdownNow();
        }
    }

    private Answer<V> read(Future<Answer<byte[]>> asked) {
        if (asked.state() != Future.State.SUCCESS) {
            return none(asked.isCancelled() ? LATE : "does not answer: " + asked.exceptionNow());
        }
        Answer<byte[]> answer = asked.resultNow();
        byte[] body = answer.view();
        try {
            return new Answer<>(body == null ? null : parser.apply(body), answer.problem(), answer.status(),
                    answer.ready(), answer.nanos());
        } catch (RuntimeException ignored) {
            return new Answer<>(null, "answers with what is no JSON", answer.status(), answer.ready(), answer.nanos());
        }
    }

    private Answer<byte[]> askOne(PeerAddress service) {
        Answer<byte[]> view = get(service, "/actuator/paxos");
        boolean ready = view.status() != 0 && !view.wantsToken()
                && get(service, "/actuator/health/readiness").problem() == null;
        return new Answer<>(view.view(), view.problem(), view.status(), ready, view.nanos());
    }

    /**
     * Sends a GET request. It avoids {@code HttpClient}, because creating that client would take a large part of the
     * running time of a short command.
     */
    private Answer<byte[]> get(PeerAddress service, String path) {
        try {
            HttpURLConnection connection;
            try {
                connection = calls.open(URI.create(calls.scheme() + "://" + service + path));
            } catch (IOException ignored) {
                return none("is not asked: " + tokenSetting + " cannot be read");
            }
            connection.setInstanceFollowRedirects(false);
            connection.setRequestProperty("Accept", "application/json, application/problem+json");
            connection.setConnectTimeout((int) wait.toMillis());
            connection.setReadTimeout((int) wait.toMillis());
            int status = connection.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK) {
                connection.disconnect();
                return new Answer<>(null, "answers with status " + status, status, false, System.nanoTime());
            }
            try (InputStream in = connection.getInputStream()) {
                byte[] body = in.readNBytes(bytesMax + 1);
                return body.length > bytesMax ? none("does not answer: it sends more than " + bytesMax + " bytes")
                        : new Answer<>(body, null, status, false, System.nanoTime());
            }
        } catch (SocketTimeoutException ignored) {
            return none(LATE);
        } catch (ConnectException | NoRouteToHostException | UnknownHostException ignored) {
            return none("does not run, or cannot be reached");
        } catch (IOException e) {
            return none("does not answer: " + e.getMessage());
        }
    }

    private static <T> Answer<T> none(String problem) {
        return new Answer<>(null, problem, 0, false, System.nanoTime());
    }
}
