package io.synod.client.service;

import io.synod.client.RefusalReason;
import io.synod.http.IdempotencyKeyHeader;
import io.synod.http.ProblemJson;
import io.synod.http.Problems;
import io.synod.node.problem.ProblemType;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.Labels;
import io.synod.submission.AppendOutcome;
import io.synod.submission.ByteBudget;
import io.synod.submission.StreamCalls;
import io.synod.submission.Submissions;
import io.synod.submission.Timeouts;
import io.synod.submission.ValueOutcome;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code POST /api/values}: the body is a value, whatever its content type. Answers when it is decided, by 201 and its place,
 * or by a problem (RFC 9457) whose status tells what is certain: 413, 429 and 503 that it is not in the log and never will be,
 * 504 that nobody knows. With an {@code Idempotency-Key} the same value is delivered once, at whatever client it is submitted
 * again, and always answered by the one place; another value under the key is answered by 422. It waits on a virtual thread.
 *
 * <p>The parameters {@code stream} and {@code header} label the value. {@code POST /api/appends} takes an {@link AppendRequest}.
 *
 * <p>A servlet of its own, since Spring's dispatcher would take most of the processor time of a request.
 */
final class ValuesServlet extends HttpServlet {

    static final String PATH = "/api/values";
    static final String APPENDS_PATH = "/api/appends";

    private static final long serialVersionUID = 1;

    private final transient BiFunction<Bytes, @Nullable Bytes, CompletableFuture<ValueOutcome>> submissions;
    private final transient Submissions appends;
    private final transient JsonMapper mapper;
    private final int valueBytesMax;
    private final transient ByteBudget budget;
    private final Duration wait;
    private final transient Timeouts timeouts;
    private final transient ProblemJson problems;

    /**
     * Makes the servlet.
     *
     * @param submissions takes a value, and its idempotency key or null
     * @param valueBytesMax the largest value, in bytes
     * @param budget what all bodies that have no outcome yet may take
     * @param wait how long to wait for an outcome: longer than the client's own deadline, which gives one
     */
    ValuesServlet(
            BiFunction<Bytes, @Nullable Bytes, CompletableFuture<ValueOutcome>> submissions,
            Submissions appends,
            int valueBytesMax,
            ByteBudget budget,
            Duration wait,
            JsonMapper mapper) {
        this.appends = appends;
        this.mapper = mapper;
        this.submissions = submissions;
        this.valueBytesMax = valueBytesMax;
        this.budget = budget;
        this.wait = wait;
        this.timeouts = new Timeouts(wait.toNanos());
        this.problems = new ProblemJson(mapper);
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        if (request.getMethod().equals("POST") || request.getMethod().equals("OPTIONS")) {
            super.service(request, response);
        } else {
            response.setHeader(HttpHeaders.ALLOW, "POST");
            answer(Problems.of(HttpStatus.METHOD_NOT_ALLOWED,
                    "there is no " + request.getMethod() + " of " + pathOf(request) + " here; use POST"), request,
                    response);
        }
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        answer(submit(request), request, response);
    }

    private static String pathOf(HttpServletRequest request) {
        return APPENDS_PATH.equals(request.getServletPath()) ? APPENDS_PATH : PATH;
    }

    /** Writes all at once: with its length known, an answer is one packet. */
    private void answer(Object answer, HttpServletRequest request, HttpServletResponse response) throws IOException {
        byte[] body;
        if (answer instanceof ProblemDetail problem) {
            problem.setInstance(URI.create(pathOf(request)));
            response.setStatus(problem.getStatus());
            response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
            if (problem.getStatus() == HttpStatus.TOO_MANY_REQUESTS.value()) {
                response.setHeader(HttpHeaders.RETRY_AFTER, "1");
            }
            body = problems.write(problem);
        } else {
            response.setStatus(HttpServletResponse.SC_CREATED);
            response.setContentType(MediaType.APPLICATION_JSON_VALUE);
            body = answer.toString().getBytes(StandardCharsets.US_ASCII);
        }
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }

    /** Returns the place as JSON, or a problem. */
    private Object submit(HttpServletRequest request) throws IOException {
        if (!IdempotencyKeyHeader.isAllowed(request)) {
            return IdempotencyKeyHeader.problem(request);
        }
        Bytes key = IdempotencyKeyHeader.key(request);
        long announced = request.getContentLengthLong();
        if (announced > valueBytesMax) {
            // The client would refuse the value too, but only after all of it had been read into memory.
            return tooLarge(announced + " bytes");
        }
        // A body that does not say how long it is may be as long as a value may be.
        long bytes = announced < 0 ? valueBytesMax : announced;
        if (!budget.tryTake(bytes)) {
            return overloaded("Too many bytes of values wait at this client (paxos.client.queue-bytes-max).");
        }
        try {
            return submit(request, key);
        } finally {
            budget.give(bytes);
        }
    }

    private Object submit(HttpServletRequest request, @Nullable Bytes key) throws IOException {
        byte[] value = read(request);
        if (value == null) {
            return tooLarge("more");
        }
        try {
            return pathOf(request).equals(PATH) ? submit(Bytes.wrap(value), labelsOf(request), key)
                    : append(value, key);
        } catch (IllegalArgumentException e) {
            return Problems.of(HttpStatus.BAD_REQUEST, ProblemType.BAD_REQUEST,
                    e.getMessage() + ". Nothing is submitted.");
        } catch (JacksonException e) {
            return Problems.of(HttpStatus.BAD_REQUEST, ProblemType.BAD_REQUEST,
                    "The body is no JSON: " + e.getOriginalMessage());
        } catch (StreamCalls.ImpossibleException e) {
            return AppendProblems.of(e.outcome());
        } catch (TimeoutException _) {
            return unknown("The client's loop gave no outcome in time; the value may be decided.", null, null);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return unknown("This client-service stops; the value may be decided.", null, null);
        } catch (ExecutionException e) {
            throw new IllegalStateException("an outcome is never an exception", e);
        }
    }

    private Object submit(Bytes value, Labels labels, @Nullable Bytes key)
            throws StreamCalls.ImpossibleException, InterruptedException, ExecutionException, TimeoutException {
        Bytes labeled = labels.attachTo(value);
        if (!labels.isEmpty()) {
            appends.requireStreams();
        }
        try {
            // A timed wait would wake the JDK's timer thread twice for each request.
            return outcome(timeouts.limit(submissions.apply(labeled, key)).get());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException late) {
                throw late;
            }
            throw e;
        }
    }

    /** Reads the query itself, because the container would take the body of a form for more parameters. */
    private static Labels labelsOf(HttpServletRequest request) {
        String query = request.getQueryString();
        if (query == null) {
            return Labels.NONE;
        }
        List<String> streams = new ArrayList<>();
        Map<String, String> headers = new LinkedHashMap<>();
        for (String parameter : query.split("&")) {
            String[] parts = parameter.split("=", 2);
            String text = parts.length == 2 && (parts[0].equals("stream") || parts[0].equals("header"))
                    ? URLDecoder.decode(parts[1], StandardCharsets.UTF_8) : "";
            if (parts[0].equals("stream")) {
                streams.add(text);
            } else if (parts[0].equals("header") && text.contains(":")) {
                headers.put(text.substring(0, text.indexOf(':')), text.substring(text.indexOf(':') + 1));
            } else if (parts[0].matches("streams|headers?")) {
                throw new IllegalArgumentException(
                        "the parameters are stream=NAME and header=NAME:TEXT, each as often as needed");
            }
        }
        return new Labels(streams, headers);
    }

    private Object append(byte[] body, @Nullable Bytes key)
            throws InterruptedException, ExecutionException, TimeoutException {
        AppendRequest request = AppendRequest.of(mapper.readTree(body));
        CompletableFuture<AppendOutcome> outcome = new CompletableFuture<>();
        appends.submit(request.toAppend(key != null), key, request.log(), outcome::complete);
        // An append may be tried again until the deadline, and that last attempt has a deadline of its own.
        return switch (outcome.get(2 * wait.toMillis(), TimeUnit.MILLISECONDS)) {
            case AppendOutcome.Submitted submitted -> outcome(submitted.outcome());
            case AppendOutcome.Conflicting conflicting -> AppendProblems.of(conflicting);
            case AppendOutcome.Impossible impossible -> AppendProblems.of(impossible);
        };
    }

    /** Returns the body, or null if it is larger than a value may be. */
    private byte @Nullable [] read(HttpServletRequest request) throws IOException {
        int announced = (int) request.getContentLengthLong();
        byte[] body = announced < 0
                ? request.getInputStream().readNBytes(valueBytesMax + 1)
                : request.getInputStream().readNBytes(announced);
        return body.length > valueBytesMax ? null : body;
    }

    private Object outcome(ValueOutcome outcome) {
        return switch (outcome) {
            // The index is null when values of others come before it in the instance, and no learner told in time how many.
            case ValueOutcome.Decided decided -> "{\"instance\":" + decided.instance() + ",\"index\":"
                    + (decided.index() < 0 ? "null" : String.valueOf(decided.index())) + "}";
            case ValueOutcome.NodeFailed failed ->
                    unknown("This client failed: " + failed.why() + "; the value may be decided.", null, null);
            case ValueOutcome.Refused refused -> refused(refused.reason(), refused.detail());
            case ValueOutcome.Unknown unknown -> unknown(
                    "The deadline passed; the value may be decided, or may yet be.",
                    unknown.session().toString(),
                    unknown.number());
        };
    }

    private ProblemDetail refused(RefusalReason reason, String detail) {
        return switch (reason) {
            case TOO_LARGE -> tooLarge("more");
            case OVERLOADED -> overloaded("The proposers had no room until the deadline.");
            case QUEUE_FULL -> overloaded("Too many values wait at this client.");
            case NO_LEADER -> notSubmitted(reason.name(), "No proposer led until the deadline.");
            case MALFORMED -> notSubmitted(reason.name(), "The proposers did not understand the client.");
            case NOT_SENT -> notSubmitted(reason.name(), "It was not sent until the deadline.");
            case NOT_RUNNING -> notSubmitted(reason.name(), "This client does not run: " + detail);
            case CONFLICT -> notSubmitted(reason.name(), "A condition does not hold.");
            case SESSION_ENDED -> notSubmitted(reason.name(), "The client's session ended before it was delivered.");
            case KEY_OF_ANOTHER_VALUE -> Problems.of(
                    HttpStatus.UNPROCESSABLE_CONTENT,
                    ProblemType.KEY_OF_ANOTHER_VALUE,
                    "Another value was submitted with this Idempotency-Key; this one is not delivered. A key names one value.");
        };
    }

    private ProblemDetail tooLarge(String size) {
        return Problems.of(
                HttpStatus.CONTENT_TOO_LARGE,
                ProblemType.TOO_LARGE,
                "The value has " + size + "; it must have at most " + valueBytesMax
                        + " bytes (paxos.limits.value-bytes-max).");
    }

    private static ProblemDetail overloaded(String text) {
        return Problems.of(HttpStatus.TOO_MANY_REQUESTS, ProblemType.OVERLOADED,
                text + " It is certainly not submitted; try again later.");
    }

    /** Session and number name the value in the log; null when the client's loop is stuck and cannot tell them. */
    private static ProblemDetail unknown(String text, @Nullable String session, @Nullable Long number) {
        ProblemDetail detail = Problems.of(HttpStatus.GATEWAY_TIMEOUT, ProblemType.UNKNOWN, text);
        detail.setProperty("session", session);
        detail.setProperty("number", number);
        return detail;
    }

    private static ProblemDetail notSubmitted(String reason, String text) {
        ProblemDetail detail = Problems.of(HttpStatus.SERVICE_UNAVAILABLE, ProblemType.NOT_SUBMITTED,
                text + " It is certainly not submitted.");
        detail.setProperty("reason", reason);
        return detail;
    }
}
