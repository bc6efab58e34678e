package io.synod.service.replica;

import static io.synod.service.replica.ApiSchemas.JSON;

import io.synod.cluster.key.HttpRole;
import io.synod.node.http.Call;
import io.synod.node.http.CallTable;
import io.synod.node.http.Guard;
import io.synod.node.http.Parameter;
import io.synod.node.problem.ProblemException;
import io.synod.response.Problem;
import io.synod.response.ProblemType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Generates {@code openapi.json} from a table of calls. */
final class OpenApiDocument {

    private static final String HEAD = """
            {"openapi": "3.1.0",
             "info": {"title": "Synod", "version": "1", "description": "Submit values to an ordered, replicated log, \
            and read what was decided. Errors are problem details (RFC 9457): type is for programs, detail says what \
            was wrong and what is allowed. Beside what the calls list, 404 is a path that is none, 405 a method that \
            the path has not, 406 an Accept and 415 a Content-Type that the call has not. A call that must ask a node \
            which is stuck or stops is answered by 503 (unavailable). The calls that Spring Boot serves answer with \
            its own JSON media type unless Accept is application/json. Answers may get more members in later \
            versions. Where tokens are in force, each call takes one of the role that stands with it; without tokens \
            the header is ignored. An embedded member serves the calls of a replica, except those that have \
            x-not-embedded. x-types lists the types that a problem may have, x-lines describes the response to \
            Accept: application/x-ndjson, and x-frames the frames of a WebSocket."},
             "tags": [
              {"name": "learner", "description": "At a learner or replica, usually port 8800 or 8500"},
              {"name": "client", "description": "At a client-service or replica, usually port 8900"},
              {"name": "proposer", "description": "At a proposer or replica"},
              {"name": "acceptor", "description": "At an acceptor or replica"},
              {"name": "every service"}]}""";
    private static final String SECURITY_SCHEMES = """
            {"bearer": {"type": "http", "scheme": "bearer", "description": "A token of paxos.security.tokens. Roles: \
            reader, submitter, operator; each may do what those before it may."},
             "ticket": {"type": "apiKey", "in": "query", "name": "ticket",
              "description": "From POST /api/tickets; good once, for 30 seconds."}}""";
    /** Any call may answer these statuses with these types, beside the types that its entry names. */
    private static final Map<Integer, ProblemType> OF_ANY_CALL = Map.of(400, ProblemType.BAD_REQUEST, 403,
            ProblemType.FOREIGN_HOST, 500, ProblemType.HTTP_500, 503, ProblemType.UNAVAILABLE);

    private static final String LINES = "application/x-ndjson";

    private final ApiSchemas schemas = new ApiSchemas();

    private OpenApiDocument() {}

    static String of(CallTable table) {
        DefaultIndenter indenter = new DefaultIndenter(" ", "\n");
        Separators separators = Separators.createDefaultInstance()
                .withObjectNameValueSpacing(Separators.Spacing.AFTER).withObjectEmptySeparator("")
                .withArrayEmptySeparator("");
        return JSON.writer().with(new DefaultPrettyPrinter(separators).withObjectIndenter(indenter))
                .writeValueAsString(new OpenApiDocument().document(table)) + "\n";
    }

    private ObjectNode document(CallTable table) {
        ObjectNode document = ApiSchemas.object(HEAD);
        for (Call call : table.calls()) {
            if (call.isPublished()) {
                document.withObjectProperty("paths").withObjectProperty(call.path().replace("...}", "}"))
                        .set(lowerCase(call.method()), operation(call));
            }
        }
        document.putObject("components").set("schemas", schemas.definitions()).set("securitySchemes",
                ApiSchemas.object(SECURITY_SCHEMES));
        return document;
    }

    private ObjectNode operation(Call call) {
        ObjectNode operation = JSON.createObjectNode().put("operationId", call.id());
        operation.putPOJO("tags", call.roles().isEmpty() ? List.of("every service")
                : call.roles().stream().map(role -> lowerCase(role.name())).toList());
        operation.put("summary", call.summary());
        putIfPresent(operation, "description", call.description());
        call.parameters().stream().filter(parameter -> parameter.in() != Parameter.In.BODY)
                .forEach(parameter -> operation.withArrayProperty("parameters").add(parameter(parameter)));
        Call.Content body = call.requestBody();
        if (body != null) {
            operation.putObject("requestBody").put("required", true).set("content",
                    body.mediaType().equals("*/*") ? anyBytes(body)
                            : JSON.createObjectNode().set(body.mediaType(), requestBody(call, body)));
        }
        operation.putObject("responses").setAll(responses(call));
        putIfPresent(operation, "x-curl", call.commands());
        putIfPresent(operation, "x-not-embedded", call.whyNotEmbedded());
        addSecurity(operation, call);
        Call.Frames frames = call.frames();
        if (frames != null) {
            if (frames.taken() != null) {
                operation.withObjectProperty("x-frames").set("taken", schemas.of(frames.taken()));
            }
            operation.withObjectProperty("x-frames").set("sent", schemas.of(frames.sent()));
        }
        return operation;
    }

    private static void addSecurity(ObjectNode operation, Call call) {
        // The empty requirement stands for a node at which no tokens are in force.
        ArrayNode security = operation.putArray("security").add(JSON.createObjectNode());
        HttpRole right = call.right();
        if (right != null) {
            operation.put("x-role", right.label());
            security.addObject().putArray("bearer").add(right.label());
            if (call.frames() != null) {
                security.addObject().putArray("ticket").add(right.label());
            }
        }
    }

    private static ObjectNode parameter(Parameter parameter) {
        ObjectNode node = JSON.createObjectNode().put("name", parameter.name())
                .put("in", lowerCase(parameter.in().name())).put("description", parameter.meaning());
        if (parameter.isRequired()) {
            node.put("required", true);
        }
        node.set("schema", schemaOf(parameter));
        return parameter.example() == null ? node : node.putPOJO("example", parameter.example());
    }

    /** The members of a nested map are sorted, so that each run generates the same text. */
    private static ObjectNode schemaOf(Parameter parameter) {
        ObjectNode schema = JSON.createObjectNode();
        parameter.schema().forEach((keyword, value) -> schema.putPOJO(keyword,
                value instanceof Map<?, ?> map ? new TreeMap<Object, Object>(map) : value));
        if ("integer".equals(parameter.schema().get("type")) && !schema.has("format")) {
            schema.put("format", "int32");
        }
        return schema;
    }

    /**
     * Describes a body of any media type. Generators take the first type. That is text, because the Java client of
     * openapi-generator sends the name of a file instead of its bytes.
     */
    private ObjectNode anyBytes(Call.Content body) {
        ObjectNode types = JSON.createObjectNode();
        types.set("text/plain", content(new Call.Content("text/plain", null, body.example())));
        return types.set(Call.BYTES, content(Call.Content.bytes(Call.BYTES)));
    }

    private ObjectNode requestBody(Call call, Call.Content body) {
        ObjectNode content = content(body);
        for (Parameter member : call.parameters()) {
            if (member.in() == Parameter.In.BODY) {
                ObjectNode schema = content.withObjectProperty("schema").put("type", "object");
                schema.withObjectProperty("properties").set(member.name(),
                        schemaOf(member).put("description", member.meaning()));
                if (member.isRequired()) {
                    schema.withArrayProperty("required").add(member.name());
                }
            }
        }
        return content;
    }

    private ObjectNode content(Call.Content content) {
        ObjectNode node = JSON.createObjectNode();
        Class<?> type = content.type();
        if (type != null && type.isArray()) {
            node.putObject("schema").put("type", "array").set("items", schemas.of(type.componentType()));
        } else if (type != null) {
            node.set("schema", schemas.of(type));
        } else if (content.mediaType().equals(Call.BYTES)) {
            // OpenAPI 3.1 needs no schema for bytes, but generators leave out a body that has none.
            node.putObject("schema").put("type", "string").put("format", "binary");
        } else if (content.mediaType().startsWith("text/")) {
            node.putObject("schema").put("type", "string");
        }
        return content.example() == null ? node : node.set("example", JSON.readTree(content.example()));
    }

    private Map<String, ObjectNode> responses(Call call) {
        Map<String, ObjectNode> responses = new TreeMap<>();
        for (Call.Response answer : call.responses()) {
            ObjectNode response = JSON.createObjectNode().put("description", answer.meaning());
            // A generated client accepts every type under "content", and whoever accepts lines gets lines.
            answer.contents().forEach(content -> response
                    .withObjectProperty(content.mediaType().equals(LINES) ? "x-lines" : "content")
                    .set(content.mediaType(), content(content)));
            responses.put(String.valueOf(answer.status()), response);
        }
        Stream.concat(call.problems().stream(), ofGuard(call).stream())
                .collect(Collectors.toMap(Call.Problem::status, problem -> problem, OpenApiDocument::either,
                        TreeMap::new))
                .forEach((status, problem) -> responses.put(status.toString(), response(problem)));
        return responses;
    }

    /** Returns the problems with which {@link Guard} may refuse a call. */
    private static List<Call.Problem> ofGuard(Call call) {
        List<Call.Problem> problems = new ArrayList<>();
        HttpRole right = call.right();
        if (right == null) {
            return problems;
        }
        problems.add(new Call.Problem(401,
                call.frames() == null ? List.of(ProblemType.NO_TOKEN, ProblemType.WRONG_TOKEN)
                        : List.of(ProblemType.NO_TOKEN, ProblemType.WRONG_TOKEN, ProblemType.WRONG_TICKET),
                "Where tokens are in force: no token, or a wrong one",
                call + " takes a token of the role " + right.label() + ", as 'Authorization: Bearer TOKEN'", "{}"));
        if (right != HttpRole.READER) {
            problems.add(new Call.Problem(403, List.of(ProblemType.ROLE_TOO_SMALL),
                    "The token's role is too small, or its prefixes do not cover the request",
                    call + " takes the role " + right.label() + ", and the token of dashboard has the role reader",
                    "{}"));
        } else if (!call.admitsEveryGrant()) {
            problems.add(new Call.Problem(403, List.of(ProblemType.ROLE_TOO_SMALL),
                    "The token is limited to prefixes that do not cover the request",
                    "the token of shop may not " + (call.grantCheck() == null ? "call " + call : "read ...")
                            + "; it is limited to 'write:stream:orders-'",
                    "{}"));
        }
        if (!Call.reads(call.method()) || call.frames() != null) {
            problems.add(new Call.Problem(403, List.of(ProblemType.FOREIGN_ORIGIN), "A page of a foreign origin",
                    "pages of https://elsewhere.example may change nothing here; paxos.learner.allowed-origins"
                            + " allows them",
                    "{}"));
        }
        problems.add(new Call.Problem(429, List.of(ProblemType.TOO_MANY_TRIES),
                "Too many wrong tokens came from the address; Retry-After says when to come again",
                "too many wrong tokens came from your address, and this token is wrong too: wait for a second", "{}"));
        return problems;
    }

    /** Joins two problems of one status. The first gives the example. */
    private static Call.Problem either(Call.Problem first, Call.Problem second) {
        if (first.types().containsAll(second.types())) {
            return first;
        }
        String other = second.meaning().split(";", -1)[0];
        String meaning = first.meaning() + "; or " + lowerCase(other.substring(0, 1)) + other.substring(1) + " ("
                + second.types().getFirst().uri().toString().substring(ProblemType.PREFIX.length()) + ")";
        return new Call.Problem(first.status(),
                Stream.concat(first.types().stream(), second.types().stream()).toList(), meaning, first.detail(),
                first.members());
    }

    private ObjectNode response(Call.Problem problem) {
        ObjectNode response = JSON.createObjectNode().put("description", problem.meaning());
        ObjectNode content = response.putObject("content").putObject("application/problem+json");
        // A narrower schema for each status would give a generated client dozens of classes for one thing.
        content.set("schema", schemas.of(Problem.class)).putPOJO("x-types",
                Stream.concat(problem.types().stream(), Stream.ofNullable(OF_ANY_CALL.get(problem.status())))
                        .distinct().map(type -> type.uri().toString()).toList());
        ObjectNode example = JSON.valueToTree(
                new ProblemException(problem.status(), problem.types().getFirst(), problem.detail()).members());
        content.set("example", example.setAll(ApiSchemas.object(problem.members())));
        return response;
    }

    private static void putIfPresent(ObjectNode node, String name, @Nullable String text) {
        if (text != null) {
            node.put(name, text);
        }
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
