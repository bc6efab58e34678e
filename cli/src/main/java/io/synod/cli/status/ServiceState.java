package io.synod.cli.status;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.cluster.ServiceProcess;
import io.synod.health.ServiceReport;
import io.synod.health.ServiceReport.Presence;
import io.synod.health.ServiceView;
import io.synod.health.Survey;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.udp.PeerAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * One process of a cluster, with the figures that commands show or act on. Its health is in its report.
 *
 * @param name which process it is
 * @param process null if it does not run, or not on this machine
 * @param report what it says of its health
 * @param view its answer to {@code GET /actuator/paxos}; missing if it gave none
 * @param nanos when it answered, by {@link System#nanoTime}
 */
public record ServiceState(ServiceName name, @Nullable ServiceProcess process, ServiceReport report, JsonNode view,
        long nanos) {

    /** A process that has not answered after this long is not starting any more. */
    private static final Duration START_MAX = Duration.ofMinutes(1);

    /** Describes a process of a cluster that was started here. */
    public static ServiceState of(ServiceName name, @Nullable ServiceProcess process, boolean ready,
            @Nullable JsonNode view) {
        return of(name, process, new Survey.Answer<>(view, null, 0, ready, System.nanoTime()));
    }

    /** Describes a process of a cluster that was started here, by its answer to a survey. */
    static ServiceState of(ServiceName name, @Nullable ServiceProcess process, Survey.Answer<JsonNode> answer) {
        if (process == null) {
            return of(name, null, Presence.DOWN, "is down", answer);
        }
        String silence = isStarting(process, answer.isLate()) ? "is starting" : "does not answer";
        return of(name, process, Presence.RUNNING, answer.view() != null || answer.ready() ? null : silence, answer);
    }

    /** Describes a process of a cluster that was started elsewhere. */
    static ServiceState elsewhere(ServiceName name, Survey.Answer<JsonNode> answer) {
        return of(name, null, Presence.UNSEEN, answer.problem(), answer);
    }

    /** Describes a client-service that was started elsewhere. Only its address tells it from others. */
    static ServiceState clientService(int place, PeerAddress http, Survey.Answer<JsonNode> answer) {
        JsonNode view = answer.view();
        ServiceName name = new ServiceName(NodeType.CLIENT, view == null ? place : view.at("/node/id").asInt(place));
        return of(name, "client at " + http, null, Presence.UNSEEN, answer.problem(), answer);
    }

    private static ServiceState of(ServiceName name, @Nullable ServiceProcess process, Presence presence,
            @Nullable String absence, Survey.Answer<JsonNode> answer) {
        return of(name, name.toString(), process, presence, absence, answer);
    }

    private static ServiceState of(ServiceName name, String called, @Nullable ServiceProcess process, Presence presence,
            @Nullable String absence, Survey.Answer<JsonNode> answer) {
        JsonNode given = answer.view();
        JsonNode view = given == null ? MissingNode.getInstance() : given;
        ServiceView fields = pointer -> view.at(pointer).asString("");
        return new ServiceState(name, process,
                new ServiceReport(called, name.type(), name.id(), presence, absence, answer.ready(), fields,
                        answer.isLate()),
                view, answer.nanos());
    }

    /** A process that starts refuses connections at once. One that lets the time run out hangs, however young it is. */
    private static boolean isStarting(ServiceProcess process, boolean isLate) {
        return !isLate && process.startedAt().plus(START_MAX).isAfter(Instant.now());
    }

    public boolean runs() {
        return report.runs();
    }

    private JsonNode acceptor() {
        return view.at("/roles/acceptor");
    }

    private JsonNode proposer() {
        return view.at("/roles/proposer");
    }

    /** Returns the learner's view, which for a client is that of the learner inside it. */
    private JsonNode learner() {
        return view.at(name.type() == NodeType.CLIENT ? "/roles/client/learner" : "/roles/learner");
    }

    /** Returns whether the process answers without naming the protocol levels that it speaks. */
    boolean namesNoProtocol() {
        return view.has("node") && !view.path("node").has("levels");
    }

    /** Returns the highest protocol level that the process speaks; 0 if it does not say. */
    public int highestLevel() {
        return view.at("/node/levels/highest").asInt(0);
    }

    /** Returns the protocol level that the learner's log has reached. */
    public int logLevel() {
        int spoken = view.at("/cluster/level").asInt(Levels.OLDEST);
        int read = learner().path("level").asInt(spoken);
        return Levels.ofNewLog(read, spoken, membership());
    }

    /**
     * Returns the addresses of the clients that the process hears, and that do not speak its highest protocol level.
     */
    public List<String> olderClients() {
        return view.at("/cluster/olderClients").valueStream().map(JsonNode::asString).toList();
    }

    /** Returns the number of the newest membership that the process knows; 0 if it knows none. */
    int membership() {
        return view.at("/cluster/members/number").asInt(0);
    }

    /** Returns the quorums as the process knows them; {@code otherwise} if it does not say. */
    Quorums quorums(Quorums otherwise) {
        JsonNode quorums = view.at("/cluster/quorums");
        return quorums.isMissingNode() ? otherwise : new Quorums(quorums.path("acceptors").asInt(),
                quorums.path("phase1").asInt(), quorums.path("phase2").asInt());
    }

    /** Returns how many members the process knows of. */
    int memberCount() {
        JsonNode cluster = view.path("cluster");
        return cluster.path("acceptors").asInt(0) + (cluster.path("replicas").asBoolean(false) ? 0
                : cluster.path("proposers").asInt(0) + cluster.path("learners").asInt(0));
    }

    /** Returns whether another process belongs to the cluster, as this one knows it. Clients always do. */
    boolean isMember(ServiceName other) {
        String role = other.type() == NodeType.REPLICA ? "acceptors" : other.type().label() + "s";
        return other.type() == NodeType.CLIENT || ids(view.at("/cluster/members/" + role)).contains(other.id());
    }

    /** Returns the id of the key that the process seals datagrams with; 0 for plain text, -1 if it does not say. */
    int key() {
        return view.at("/transport/keys/sending").asInt(-1);
    }

    /** Returns the ids of the keys that the process opens datagrams with. */
    Set<Integer> acceptedKeys() {
        return ids(view.at("/transport/keys/accepted"));
    }

    /** Returns whether the process is known only by what it answers over HTTP. */
    public boolean isElsewhere() {
        return report.presence() == Presence.UNSEEN;
    }

    /** Returns in a word what the process does: down, starting, silent, or the state of its role. */
    public String word() {
        if (!runs()) {
            return report.presence() == Presence.DOWN ? "down" : "silent";
        }
        if (view.isMissingNode()) {
            return report.ready() ? "ready"
                    : process != null && isStarting(process, report.late()) ? "starting" : "silent";
        }
        if (!report.ready()) {
            return "not ready";
        }
        if (report.isAway()) {
            return "idle";
        }
        JsonNode state = switch (name.type()) {
            case ACCEPTOR -> acceptor().path("status");
            case PROPOSER, REPLICA -> proposer().path("state");
            case LEARNER, CLIENT -> learner().path("state");
        };
        return ServiceReport.inWords(state.asString("ready"));
    }

    /** Returns the id of the proposer that the process takes for the leader; -1 if it knows none, or has left. */
    int leader() {
        return switch (name.type()) {
            case ACCEPTOR -> acceptor().at("/leader/round").asLong(0) == 0
                    ? -1
                    : acceptor().at("/leader/proposerId").asInt(-1);
            case PROPOSER, REPLICA -> proposer().path("leaderId").asInt(-1);
            case LEARNER -> -1;
            case CLIENT -> report.isAway() ? -1 : view.at("/roles/client/leader").asInt(-1);
        };
    }

    /**
     * Returns the instance up to which the process knows that all instances are decided; -1 if the process does not
     * say. For a learner this is the last delivered instance.
     */
    long instance() {
        return switch (name.type()) {
            case ACCEPTOR -> acceptor().path("watermark").asLong(-1);
            case PROPOSER -> proposer().path("watermark").asLong(-1);
            case LEARNER, REPLICA, CLIENT -> report.delivered();
        };
    }

    /** Returns the last instance that the learner has delivered; -1 if the process is no learner. */
    public long delivered() {
        return report.hosts(RoleType.LEARNER) ? report.delivered() : -1;
    }

    /** Returns the last instance that the learner has made durable; -1 if the process is no learner. */
    public long durable() {
        return report.hosts(RoleType.LEARNER) ? learner().path("held").asLong(-1) : -1;
    }

    /** Returns the id of the log that the learner delivers; empty while it knows none. */
    public String log() {
        return learner().path("logId").asString("");
    }

    /** Returns how many values the log holds up to the last instance that the learner has delivered. */
    public long values() {
        return learner().path("values").asLong(0);
    }

    /** Returns when the process took its view, by {@link System#nanoTime}. */
    long takenNanos() {
        return nanos - TimeUnit.MILLISECONDS.toNanos(view.path("viewAgeMillis").asLong(0));
    }

    /** Returns how many instances the acceptor stores; -1 without an acceptor. */
    long stored() {
        return acceptor().path("storedInstances").asLong(-1);
    }

    /** Returns the instance up to which the acceptor has trimmed; -1 without an acceptor. */
    public long trimmed() {
        return acceptor().path("trimPoint").asLong(-1);
    }

    /** Returns the instance up to which the acceptor was asked to trim; -1 without an acceptor. */
    long trimAsked() {
        return acceptor().path("trimAsked").asLong(-1);
    }

    /** Returns the ids of the learners that the acceptor does not wait for when it trims. */
    Set<Integer> excludedLearners() {
        return ids(acceptor().path("trimExcluded"));
    }

    /** Returns the ids of the learners that lack some of what the acceptor has trimmed. */
    Set<Integer> leftOutLearners() {
        return ids(acceptor().path("leftOut"));
    }

    /** Returns up to which instance each configured learner holds the log, by id, as far as the acceptor was told. */
    List<Long> heldByLearners() {
        return acceptor().path("held").valueStream().map(JsonNode::asLong).toList();
    }

    private static Set<Integer> ids(JsonNode array) {
        Set<Integer> ids = new TreeSet<>();
        array.forEach(id -> ids.add(id.asInt(-1)));
        return ids;
    }
}
