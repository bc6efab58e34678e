package io.synod.node.http;

import io.synod.cluster.key.HttpRole;
import io.synod.protocol.RoleType;
import io.synod.response.ProblemType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the table of HTTP calls. Both servers route, guard and answer a request by its entry, and
 * {@code openapi.json} is generated from the entries. Examples are JSON with single quotes. An entry is filled in by
 * the chain of calls that declares it, and never changes after that, so any thread may read it.
 */
public final class Call {

    public static final String JSON = "application/json";
    public static final String BYTES = "application/octet-stream";

    /**
     * A body.
     *
     * @param type the record that the body is the JSON of, or an array of that record; null for other bytes
     */
    public record Content(String mediaType, @Nullable Class<?> type, @Nullable String example) {

        public static Content json(Class<?> type, @Nullable String example) {
            return new Content(JSON, type, example);
        }

        public static Content bytes(String mediaType) {
            return new Content(mediaType, null, null);
        }
    }

    /** A response that is no problem. */
    public record Response(int status, String meaning, List<Content> contents) {}

    /**
     * The problems of one status.
     *
     * @param types the first is the type of the example
     * @param detail the detail of the example
     * @param members the further members of the example, as a JSON object
     */
    public record Problem(int status, List<ProblemType> types, String meaning, String detail, String members) {}

    /** The text frames of a WebSocket; {@code taken} is null if the server takes none. */
    public record Frames(@Nullable Class<?> taken, Class<?> sent) {}

    /** Holds a request against the grant of a limited token, by {@link Request#rights}. */
    @FunctionalInterface
    public interface GrantCheck {
        void check(Request request) throws IOException;
    }

    private static final GrantCheck NO_CHECK = request -> {};

    private final String method;
    private final String path;
    private final String id;
    private final String summary;
    private final List<Parameter> parameters = new ArrayList<>();
    private final List<Response> responses = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private List<RoleType> roles = List.of();
    private @Nullable HttpRole right;
    private Predicate<Request> allowsSubmitter = request -> false;
    private @Nullable GrantCheck grantCheck;
    private @Nullable String description;
    private @Nullable String curl;
    private @Nullable Content body;
    private @Nullable Frames frames;
    private @Nullable String notEmbedded;
    private boolean published = true;
    private boolean audited;
    private boolean sealed;
    private boolean boundsOwnBody;
    private boolean strict;
    private boolean linearizable;
    private @Nullable Function<ServedNode, Handler> handler;

    /**
     * Begins an entry. Unless the entry says otherwise, every node serves the call. A read takes the role reader. Any
     * other call takes the role operator and is written to the audit log. A token that is limited to prefixes is
     * refused.
     *
     * @param path may end in a parameter: {@code {name}} is one segment, and {@code {name...}} is the rest of the path
     * @param id the operation id, which generated clients take as the name of a method
     */
    public Call(String method, String path, String id, String summary) {
        this.method = method;
        this.path = path;
        this.id = id;
        this.summary = summary;
        this.right = usualRight(method);
        this.audited = !reads(method);
    }

    /** Returns whether a method changes nothing. */
    public static boolean reads(String method) {
        return method.equals("GET") || method.equals("HEAD") || method.equals("OPTIONS");
    }

    static HttpRole usualRight(String method) {
        return reads(method) ? HttpRole.READER : HttpRole.OPERATOR;
    }

    /** Only nodes with one of these roles serve the call. */
    public Call at(RoleType... serving) {
        roles = List.of(serving);
        return this;
    }

    /** An embedded member responds with 404, and gives this reason. */
    public Call notEmbedded(String reason) {
        notEmbedded = reason;
        return this;
    }

    /** Where tokens are in force, the call takes a token of this role. */
    public Call takes(HttpRole role) {
        right = role;
        return this;
    }

    /** The role submitter suffices for the requests that meet a condition. */
    public Call allowsSubmitterIf(Predicate<Request> condition) {
        allowsSubmitter = condition;
        return this;
    }

    /** A limited token may make the requests that pass a check. The guard runs the check, which reads no body. */
    public Call limitedBy(GrantCheck check) {
        grantCheck = check;
        return this;
    }

    /**
     * A limited token may make the call, because the handler checks the body or the frames, or filters the response.
     */
    public Call limitedByHandler() {
        return limitedBy(NO_CHECK);
    }

    /** A limited token may make the call, because the call neither takes nor shows a name or a value. */
    public Call revealsNoNames() {
        return limitedBy(NO_CHECK);
    }

    /** Returns whether the guard lets every limited token of a sufficient role through to the handler. */
    public boolean admitsEveryGrant() {
        return NO_CHECK.equals(grantCheck);
    }

    /** Returns null if the call is refused to limited tokens. */
    public @Nullable GrantCheck grantCheck() {
        return grantCheck;
    }

    /** The call takes no token. */
    public Call open() {
        right = null;
        return this;
    }

    /** The cluster's key seals the response, so an embedded member that has the key asks for no token. */
    public Call sealed() {
        sealed = true;
        return this;
    }

    /** The call is too frequent for the audit log. A refusal by the guard is written all the same. */
    public Call unaudited() {
        audited = false;
        return this;
    }

    /** The handler bounds the body, which may then exceed {@link CallServer#BODY_BYTES_MAX}. */
    public Call largeBody() {
        boundsOwnBody = true;
        return this;
    }

    /** The call refuses the parameters of all other calls, because it drops something, or vouches for an erasure. */
    public Call strict() {
        strict = true;
        return this;
    }

    /** Says that the handler needs a read index, which a server may {@linkplain Exchange#readIndex wait for}. */
    public Call linearizable() {
        linearizable = true;
        return this;
    }

    boolean isLinearizable() {
        return linearizable;
    }

    boolean isStrict() {
        return strict;
    }

    /** The call is left out of {@code openapi.json}. */
    public Call unpublished() {
        published = false;
        return this;
    }

    public Call describedAs(String text) {
        description = text;
        return this;
    }

    /** Gives commands for {@code /api.html}, which puts its own address for {@code {learner}} and {@code {client}}. */
    public Call curl(String... commands) {
        curl = String.join("\n", commands);
        return this;
    }

    public Call parameter(Parameter parameter) {
        parameters.add(parameter);
        return this;
    }

    /** Describes the request's body. If parameters are in the body, they give its schema. */
    public Call body(Content content) {
        body = content;
        return this;
    }

    /** The call opens a WebSocket. */
    public Call webSocket(@Nullable Class<?> taken, Class<?> sent) {
        frames = new Frames(taken, sent);
        return response(101, "The WebSocket is open");
    }

    public Call response(int status, String meaning, Content... contents) {
        responses.add(new Response(status, meaning, List.of(contents)));
        return this;
    }

    /**
     * Describes the problems of a status. The problems of the guard need no mention, since they follow from the rights.
     *
     * @param detail the detail of an example of the first type
     */
    public Call problem(int status, String meaning, String detail, ProblemType... types) {
        problems.add(new Problem(status, List.of(types), meaning, detail, "{}"));
        return this;
    }

    /** Adds the members of a JSON object to the example of the last problem. */
    public Call withMembers(String json) {
        Problem last = problems.removeLast();
        problems.add(new Problem(last.status(), last.types(), last.meaning(), last.detail(), json));
        return this;
    }

    /** Gives the handler, which is made once for each server. Without one, a server needs a {@link Binding}. */
    public Call handledBy(Function<ServedNode, Handler> factory) {
        handler = factory;
        return this;
    }

    public String method() {
        return method;
    }

    public String path() {
        return path;
    }

    public String id() {
        return id;
    }

    public String summary() {
        return summary;
    }

    /** Returns the roles whose nodes serve the call; none if every node does. */
    public List<RoleType> roles() {
        return roles;
    }

    /** Returns why an embedded member does not serve the call; null if it does. */
    public @Nullable String whyNotEmbedded() {
        return notEmbedded;
    }

    /** Returns the role that suffices for every request of this call; null if the call takes no token. */
    public @Nullable HttpRole right() {
        return right;
    }

    @Nullable
    HttpRole rightFor(Request request) {
        return allowsSubmitter.test(request) ? HttpRole.SUBMITTER : right;
    }

    public @Nullable String description() {
        return description;
    }

    public @Nullable String commands() {
        return curl;
    }

    public List<Parameter> parameters() {
        return Collections.unmodifiableList(parameters);
    }

    public @Nullable Content requestBody() {
        return body;
    }

    /** Returns null unless the call opens a WebSocket. */
    public @Nullable Frames frames() {
        return frames;
    }

    public List<Response> responses() {
        return Collections.unmodifiableList(responses);
    }

    public List<Problem> problems() {
        return Collections.unmodifiableList(problems);
    }

    public boolean isPublished() {
        return published;
    }

    boolean isAudited() {
        return audited;
    }

    boolean isSealed() {
        return sealed;
    }

    boolean boundsOwnBody() {
        return boundsOwnBody;
    }

    /** Returns the entry's handler for a node; null if the entry has none, or the node has none of its roles. */
    @Nullable
    Handler handlerFor(ServedNode served) {
        boolean serves = roles.isEmpty() || roles.stream().anyMatch(served.node().core().description()::has);
        return handler != null && serves ? handler.apply(served) : null;
    }

    /** Returns the path up to its parameter; the whole path if it has none. */
    String prefix() {
        int brace = path.indexOf('{');
        return brace < 0 ? path : path.substring(0, brace);
    }

    /** Returns whether the decoded path of a request is this call's path. */
    boolean hasPath(String asked) {
        String prefix = prefix();
        if (prefix.length() == path.length() || !asked.startsWith(prefix)) {
            return asked.equals(path);
        }
        return path.endsWith("...}") || (asked.length() > prefix.length() && asked.indexOf('/', prefix.length()) < 0);
    }

    @Override
    public String toString() {
        return method + " " + path.replace("...}", "}");
    }
}
