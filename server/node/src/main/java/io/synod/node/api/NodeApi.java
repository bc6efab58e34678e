package io.synod.node.api;

import static io.synod.node.http.Call.Content.bytes;
import static io.synod.node.http.Call.Content.json;
import static io.synod.node.http.Parameter.In.BODY;
import static io.synod.node.http.Parameter.In.PATH;
import static io.synod.node.http.Parameter.In.QUERY;
import static io.synod.node.http.Parameter.text;
import static io.synod.node.http.Parameter.texts;
import static io.synod.protocol.RoleType.CLIENT;
import static io.synod.protocol.RoleType.LEARNER;
import static io.synod.response.ProblemType.FOREIGN_ORIGIN;

import io.synod.cluster.key.HttpRole;
import io.synod.node.access.Tickets;
import io.synod.node.http.Call;
import io.synod.node.http.Call.Content;
import io.synod.node.http.Parameter;
import io.synod.node.schema.RecordJson;
import io.synod.response.Health;
import io.synod.response.JsonDoc;
import io.synod.response.NodeDescriptor;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.stream.Stream;

/** The calls that show a node, and those that give pages access to it. */
public final class NodeApi {

    private static final String NO_PAGES = "it has no pages";
    private static final String NO_SPRING = "Spring Boot serves this call, and the member runs without Spring";

    static final Parameter TICKET = text(QUERY, "ticket",
            "A ticket, where tokens are in force and the caller is a page.");

    /** A service binds this call to its console. */
    public static final Call CLUSTER = new Call("GET", "/api/cluster", "readCluster",
            "The cluster as this learner sees it")
            .at(LEARNER)
            .notEmbedded("it has no console; synod status gives the same verdict")
            .describedAs("What every member says of itself, at most a second old, and the verdict on the cluster's"
                    + " health, by the rules of synod status. Refused submissions and latencies need two calls"
                    + " within five seconds, from any callers. The verdict keeps its form; the other fields are for"
                    + " the console and may change.")
            .curl("curl {learner}/api/cluster")
            .response(200, "The cluster", json(Cluster.class, null));

    public static final Call PAXOS = new Call("GET", "/actuator/paxos", "describeNode", "What a service knows")
            .curl("curl {learner}/actuator/paxos")
            .response(200, "Node, cluster, loop, transport, peers, and the view of each of its roles",
                    json(NodeDescriptor.class, null))
            .handledBy(served -> request -> request.json(HttpURLConnection.HTTP_OK,
                    RecordJson.bytesOfView(served.report().describe())));

    static final Call TICKETS = new Call("POST", "/api/tickets", "takeTicket",
            "Take a ticket for one WebSocket")
            .at(CLIENT, LEARNER).takes(HttpRole.READER).revealsNoNames()
            .describedAs("It is good once, at this service, for 30 seconds. A page that has a token can instead offer"
                    + " the subprotocols synod.json.v1 and synod.bearer.TOKEN, with the token in base64url.")
            .curl("curl -X POST -H 'Authorization: Bearer TOKEN' {learner}/api/tickets")
            .response(201, "A ticket", json(Ticket.class, "{'ticket':'kq5xW0...','expiresInSeconds':30}"))
            .problem(403, "A page of a foreign origin",
                    "pages of https://elsewhere.example may change nothing here; paxos.learner.allowed-origins"
                            + " allows them",
                    FOREIGN_ORIGIN)
            .handledBy(served -> request -> request.json(HttpURLConnection.HTTP_CREATED,
                    RecordJson.bytes(new Ticket(served.tickets().give(request.caller()), Tickets.SECONDS))));

    /** In a service Spring Boot answers. An embedded member binds this call to {@link HealthProbes}. */
    public static final Call HEALTH = new Call("GET", "/actuator/health", "readHealth", "Health")
            .open()
            .describedAs("With the components loop, transport, storage and quorum. An embedded member has no"
                    + " components, and answers as it does for the group readiness.")
            .curl("curl {learner}/actuator/health")
            .response(200, "Up", json(Health.class, null))
            .response(503, "Down, or without a quorum", json(Health.class, null));

    /** It is served as {@link #HEALTH} is. */
    public static final Call HEALTH_GROUP = new Call("GET", "/actuator/health/{group...}", "probeHealth",
            "A probe of health").open()
            .describedAs("liveness is down only if a restart may help. readiness is up while the node serves, with or"
                    + " without a quorum. member is also down while an acceptor is out or rejoins.")
            .curl("curl {learner}/actuator/health/readiness")
            .parameter(text(PATH, "group", "liveness, readiness or member; at a service also the name of a component.")
                    .example("readiness"))
            .response(200, "Up", json(Health.class, "{'status':'UP'}"))
            .response(503, "Down", json(Health.class, "{'status':'OUT_OF_SERVICE'}"));

    static final Call PROMETHEUS = new Call("GET", "/actuator/prometheus", "scrapeMetrics", "Metrics")
            .open()
            .notEmbedded(NO_SPRING)
            .curl("curl {learner}/actuator/prometheus")
            .response(200, "In the text format of Prometheus", bytes("text/plain"));

    private static final Parameter LOGGER = text(PATH, "name", "The name of a logger.").example("io.synod");

    /** Spring Boot says what these responses hold. */
    private static final List<Call> OF_SPRING_BOOT = List.of(
            ofSpringBoot("/actuator/info", "readInfo", "The build, and how HTTP and datagrams are guarded").open(),
            ofSpringBoot("/actuator/integrationgraph", "readIntegrationGraph", "The flows of Spring Integration"),
            new Call("POST", "/actuator/integrationgraph", "rebuildIntegrationGraph", "Build the graph of flows anew")
                    .notEmbedded(NO_SPRING).response(204, "The graph is built"),
            ofSpringBoot("/actuator/metrics", "listMetrics", "The names of the metrics"),
            ofSpringBoot("/actuator/metrics/{name}", "readMetric", "One metric")
                    .parameter(text(PATH, "name", "The name of a metric.").example("paxos.loop.rounds"))
                    .parameter(texts("tag", "Only the measurements with this tag, as NAME:VALUE.")),
            ofSpringBoot("/actuator/loggers", "listLoggers", "The levels of all loggers"),
            ofSpringBoot("/actuator/loggers/{name}", "readLogger", "The level of a logger").parameter(LOGGER),
            new Call("POST", "/actuator/loggers/{name}", "setLogger", "Set the level of a logger")
                    .notEmbedded(NO_SPRING).parameter(LOGGER)
                    .parameter(text(BODY, "configuredLevel", "Such as DEBUG; without it the level is inherited again"))
                    .body(new Content(Call.JSON, null, "{'configuredLevel':'DEBUG'}"))
                    .response(204, "The level is set until the service restarts"));

    /** A browser loads the files of a page before it can ask its user for a token. */
    private static final List<Call> PAGES = List.of(page("/", "showConsole"),
            page("/console/{file...}", "fetchConsoleFile"), page("/api.html", "showApi"),
            page("/openapi.json", "describeApi"));

    static final List<Call> ALL = Stream.of(List.of(CLUSTER, PAXOS, TICKETS, HEALTH, HEALTH_GROUP, PROMETHEUS),
            OF_SPRING_BOOT, PAGES).flatMap(List::stream).toList();

    /** The response to {@code POST /api/tickets}. */
    @JsonDoc(name = "Ticket")
    public record Ticket(@JsonDoc("Goes into the URL of a WebSocket, as the parameter ticket") String ticket,
            int expiresInSeconds) {}

    private NodeApi() {}

    private static Call ofSpringBoot(String path, String id, String summary) {
        return new Call("GET", path, id, summary).notEmbedded(NO_SPRING)
                .response(200, "As Spring Boot's actuator describes it", json(Object.class, null));
    }

    private static Call page(String path, String id) {
        return new Call("GET", path, id, "A file of a page").open().unpublished().notEmbedded(NO_PAGES);
    }
}
