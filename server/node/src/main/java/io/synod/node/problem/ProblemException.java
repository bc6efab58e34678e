package io.synod.node.problem;

import io.synod.response.ProblemType;
import io.synod.runtime.loop.LoopUnavailableException;
import java.net.HttpURLConnection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a call to a node. The message is the problem's detail: one line for people, which says what was wrong. The
 * exception has no stack trace, because it is a response and not a fault.
 */
public final class ProblemException extends RuntimeException {

    private static final int TOO_MANY_REQUESTS = 429;

    private final int status;
    private final ProblemType type;
    private final Map<String, @Nullable Object> properties = new LinkedHashMap<>();

    /** @param status the HTTP status to answer with */
    public ProblemException(int status, ProblemType type, String detail) {
        super(detail, null, true, false);
        this.status = status;
        this.type = type;
    }

    /** Refuses a call that is wrong in itself, with status 400. */
    public static ProblemException badRequest(String detail) {
        return new ProblemException(HttpURLConnection.HTTP_BAD_REQUEST, ProblemType.BAD_REQUEST, detail);
    }

    /** Refuses a call for something that is not there, with status 404. */
    public static ProblemException notFound(ProblemType type, String detail) {
        return new ProblemException(HttpURLConnection.HTTP_NOT_FOUND, type, detail);
    }

    /** Refuses a call that the node's present state does not allow, with status 409. */
    public static ProblemException conflict(ProblemType type, String detail) {
        return new ProblemException(HttpURLConnection.HTTP_CONFLICT, type, detail);
    }

    /** Refuses a call for a part of the log that is not retained, with status 410. */
    public static ProblemException gone(String detail) {
        return new ProblemException(HttpURLConnection.HTTP_GONE, ProblemType.GONE, detail);
    }

    /** Refuses a call because too many others are under way, with status 429. */
    public static ProblemException overloaded(String detail) {
        return new ProblemException(TOO_MANY_REQUESTS, ProblemType.OVERLOADED, detail);
    }

    /** Refuses a call that another node may serve, or this one later, with status 503. */
    public static ProblemException unavailable(ProblemType type, String detail) {
        return new ProblemException(HttpURLConnection.HTTP_UNAVAILABLE, type, detail);
    }

    /** Returns a problem for input that the cause has refused. */
    public static ProblemException badRequest(Exception cause) {
        return badRequest(String.valueOf(cause.getMessage()));
    }

    /** Refuses a call with status 503 and the general type of problem. */
    public static ProblemException unavailable(String detail) {
        return unavailable(ProblemType.UNAVAILABLE, detail);
    }

    /** Refuses a call that the node's loop did not take or answer, with status 503. */
    public static ProblemException unavailable(LoopUnavailableException cause) {
        return unavailable(String.valueOf(cause.getMessage()));
    }

    /**
     * Refuses a call that needs a higher protocol level than the log has, with status 503. The leader raises the level
     * (rule M27).
     *
     * @param feature what the log lacks, such as {@code erasures}
     */
    public static ProblemException notRaised(String feature) {
        return unavailable("the log has no " + feature + " until its leader has raised the protocol level. Nothing is"
                + " changed; try again. If this lasts, upgrade all servers, and run 'synod upgrade'.");
    }

    /** Returns a problem that leaves open whether the request takes effect. */
    public static ProblemException unknown(String detail) {
        return new ProblemException(HttpURLConnection.HTTP_GATEWAY_TIMEOUT, ProblemType.UNKNOWN, detail);
    }

    /** Adds a member to the problem, for programs, and returns this exception. */
    public ProblemException with(String name, @Nullable Object value) {
        properties.put(name, value);
        return this;
    }

    /** Says that another learner may have the part of the log that this one lacks, and returns this exception. */
    public ProblemException elsewhere() {
        return with("elsewhere", true);
    }

    /** Returns whether {@link #elsewhere} was said. */
    public boolean isElsewhere() {
        return properties.containsKey("elsewhere");
    }

    /** The HTTP status to answer with. */
    public int status() {
        return status;
    }

    public ProblemType type() {
        return type;
    }

    /** Returns all members of the problem's JSON, in a new map. */
    public Map<String, @Nullable Object> members() {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        members.put("type", type.uri().toString());
        members.put("title", type.title());
        members.put("status", status);
        members.put("detail", getMessage());
        members.putAll(properties);
        return members;
    }

    /** The further members of the problem, in the order in which they were added. */
    public Map<String, @Nullable Object> properties() {
        return Collections.unmodifiableMap(properties);
    }
}
