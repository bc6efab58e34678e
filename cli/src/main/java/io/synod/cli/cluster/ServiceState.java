package io.synod.cli.cluster;

import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * What one process says of itself, by its {@code paxos} endpoint.
 *
 * @param name which it is
 * @param process null when it does not run, or not here
 * @param elsewhere whether it belongs to a cluster that was started elsewhere, whose processes are not seen
 * @param ready whether it says so
 * @param view the answer; missing when there was none
 * @param nanos when it answered, by {@link System#nanoTime}
 */
record ServiceState(ServiceName name, @Nullable ServiceProcess process, boolean elsewhere, boolean ready, JsonNode view,
        long nanos) {

    private static final List<String> LEARNER_RUNS = List.of("STARTING", "CURRENT", "BEHIND");
    /** A process that has not answered after this is not starting any more. */
    private static final Duration START_MAX = Duration.ofMinutes(1);

    /** A process of a cluster that was started here. */
    static ServiceState of(ServiceName name, @Nullable ServiceProcess process, boolean ready, @Nullable JsonNode view) {
        return of(name, process, false, ready, view);
    }

    /** A process of a cluster that was started elsewhere. */
    static ServiceState elsewhere(ServiceName name, boolean ready, @Nullable JsonNode view) {
        return of(name, null, true, ready, view);
    }

    private static ServiceState of(ServiceName name, @Nullable ServiceProcess process, boolean elsewhere, boolean ready,
            @Nullable JsonNode view) {
        return new ServiceState(name, process, elsewhere, ready, view == null ? MissingNode.getInstance() : view,
                System.nanoTime());
    }

    boolean hosts(RoleType role) {
        return name.type() != NodeType.CLIENT && name.type().hosts(role);
    }

    /** Whether it is there, as far as can be seen from here. */
    boolean runs() {
        return elsewhere ? !view.isMissingNode() : process != null;
    }

    /** Why it says nothing of itself, in words; null if it does. */
    @Nullable
    String absence() {
        return switch (word()) {
            case "down" -> "is down";
            case "silent" -> "does not answer";
            case "starting" -> "is starting";
            default -> null;
        };
    }

    private JsonNode role(String role) {
        return view.path("roles").path(role);
    }

    private JsonNode acceptor() {
        return role("acceptor");
    }

    private JsonNode proposer() {
        return role("proposer");
    }

    /** The learner's view; of a client, that of the learner inside it. */
    private JsonNode learner() {
        return name.type() == NodeType.CLIENT ? role("client").path("learner") : role("learner");
    }

    /** Whether it is a client that has left, since it has nothing to do: what it last knew says nothing of the present. */
    private boolean isAway() {
        return name.type() == NodeType.CLIENT && role("client").path("away").asBoolean(false);
    }

    /** Whether its proposer leads, perhaps without taking new values yet. */
    boolean isLeader() {
        return proposer().path("state").asString("").equals("LEADER");
    }

    /** The round of its proposer's ballot; the higher it is the later it was elected. */
    long round() {
        return proposer().path("ballot").path("round").asLong(0);
    }

    /** Whether its proposer leads and takes new values. */
    boolean leads() {
        return isLeader() && !proposer().path("recovering").asBoolean(false);
    }

    /** Whether it leads acceptors so many of which have no room that it refuses new values. */
    boolean refusesForRoom() {
        return isLeader() && proposer().path("storageFull").asBoolean(false);
    }

    /** The acceptors that told it, the leader, that they have no room. */
    Set<Integer> fullAcceptors() {
        Set<Integer> full = new TreeSet<>();
        proposer().path("acceptors").forEach(acceptor -> {
            if (acceptor.path("full").asBoolean(false)) {
                full.add(acceptor.path("id").asInt());
            }
        });
        return full;
    }

    /** How many submissions its proposer has refused. */
    long rejections() {
        return proposer().path("counters").path("rejections").asLong(0);
    }

    /** How many values wait to be proposed by it. */
    long queuedValues() {
        return proposer().path("queuedValues").asLong(0);
    }

    boolean votes() {
        return acceptor().path("status").asString("").equals("VOTING");
    }

    /** Whether its acceptor refuses new instances since its disk is nearly full. */
    boolean isDiskNearlyFull() {
        return acceptor().path("diskNearlyFull").asBoolean(false);
    }

    /** Why its acceptor does not vote, in words; null if it does, or says nothing. */
    @Nullable
    String whyNoVotes() {
        String status = acceptor().path("status").asString("");
        return status.isEmpty() || votes() ? null : lower(status) + ": " + acceptor().path("reason").asString("");
    }

    /** Whether it answers without the protocol levels that it speaks. */
    boolean namesNoProtocol() {
        return view.has("node") && !view.path("node").has("levels");
    }

    /** The highest protocol level that it speaks; 0 if it does not say. */
    int highestLevel() {
        return view.path("node").path("levels").path("highest").asInt(0);
    }

    /** Whether its acceptor waits until all acceptors know each other. */
    boolean isForming() {
        return acceptor().path("status").asString("").equals("FORMING");
    }

    /** Whether its acceptor will not vote unless somebody does something about it: it is out, and has not begun to rejoin. */
    boolean staysOut() {
        return hasRemedy() || (acceptor().path("status").asString("").equals("OUT")
                && acceptor().path("rejoin").path("stage").asString("").equals("NONE"));
    }

    /** Whether its acceptor is out, and names what an operator can do about its store. */
    private boolean hasRemedy() {
        return acceptor().path("status").asString("").equals("OUT")
                && !acceptor().path("rejoin").path("remedy").asString("").equals("NONE");
    }

    /** Whether its acceptor votes again when it is told to rejoin. */
    boolean mayRejoin() {
        return List.of("REJOIN", "ADD").contains(acceptor().path("rejoin").path("remedy").asString(""));
    }

    /** Counts the memberships of the log that it knows of; 0 if it knows of none. */
    int membership() {
        return members().path("number").asInt(0);
    }

    private JsonNode members() {
        return view.path("cluster").path("members");
    }

    /** The acceptors' quorums, as it knows them; {@code otherwise} if it does not say. */
    Quorums quorums(Quorums otherwise) {
        JsonNode quorums = view.path("cluster").path("quorums");
        return quorums.isMissingNode() ? otherwise : new Quorums(quorums.path("acceptors").asInt(),
                quorums.path("phase1").asInt(), quorums.path("phase2").asInt());
    }

    /** Returns whether a process belongs to the cluster, as this one knows it. Clients do. */
    boolean isMember(ServiceName process) {
        String role = process.type() == NodeType.REPLICA ? "acceptors" : process.type().label() + "s";
        return process.type() == NodeType.CLIENT
                || members().path(role).valueStream().anyMatch(id -> id.asInt(-1) == process.id());
    }

    /** Whether its acceptor has lost what it knew, and is not back yet. */
    boolean hasLostData() {
        String status = acceptor().path("status").asString("");
        return status.equals("REJOINING") || status.equals("OUT")
                && (hasRemedy() || acceptor().path("rejoin").path("stage").asString("").equals("ASKING"));
    }

    /** Why its learner delivers no more, in words; null if it does. */
    @Nullable
    String whyStopped() {
        String learns = learner().path("state").asString("");
        return learns.isEmpty() || LEARNER_RUNS.contains(learns) ? null
                : lower(learns) + ": " + learner().path("detail").asString("");
    }

    /** Whether its learner has stopped for good; one that takes the log from another learner has not. */
    boolean hasStopped() {
        return whyStopped() != null && !learner().path("state").asString("").equals("CATCHING_UP");
    }

    /** Whether it runs, is ready, and each of its roles does what it is there for. */
    boolean isHealthy() {
        return runs() && ready && complaints().isEmpty();
    }

    /** What is wrong with it, in words; empty if nothing is. */
    List<String> complaints() {
        List<String> complaints = new ArrayList<>();
        if (!loopFailure().isEmpty()) {
            complaints.add("failed: " + loopFailure());
        }
        String keys = view.path("transport").path("keys").path("problem").asString("");
        if (!keys.isEmpty()) {
            complaints.add("has other keys than its file: " + keys);
        }
        String noVotes = whyNoVotes();
        if (noVotes != null) {
            complaints.add(noVotes);
        } else if (acceptor().path("removed").isString()) {
            complaints.add(acceptor().path("reason").asString(""));
        }
        if (isDiskNearlyFull()) {
            complaints.add("takes nothing new: its disk is nearly full");
        }
        String stopped = whyStopped();
        String waits = learner().path("detail").asString("");
        if (stopped != null) {
            complaints.add(stopped);
        } else if (!waits.isEmpty()) {
            complaints.add("waits: " + waits);
        }
        String damage = learner().path("damage").asString("");
        if (!damage.isEmpty()) {
            complaints.add("store damaged: " + damage);
        }
        return complaints;
    }

    /** The id of the key that it seals its datagrams with; 0 if they are plain, -1 if it does not say. */
    int key() {
        return view.path("transport").path("keys").path("sending").asInt(-1);
    }

    /** Why its loop failed; empty if it did not. */
    String loopFailure() {
        return view.path("loop").path("failure").asString("");
    }

    /** In one word, what it does: down, starting, silent, or what its role says. */
    String word() {
        if (!runs()) {
            return elsewhere ? "silent" : "down";
        }
        if (view.isMissingNode()) {
            return ready ? "ready" : isStarting() ? "starting" : "silent";
        }
        if (!ready) {
            return "not ready";
        }
        if (isAway()) {
            return "idle";
        }
        return switch (name.type()) {
            case ACCEPTOR -> lower(acceptor().path("status").asString("ready"));
            case PROPOSER, REPLICA -> lower(proposer().path("state").asString("ready"));
            case LEARNER, CLIENT -> lower(learner().path("state").asString("ready"));
        };
    }

    private boolean isStarting() {
        return process != null && process.startedAt().plus(START_MAX).isAfter(Instant.now());
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** The id of the proposer that it takes for the leader; -1 if it knows of none, or has left. */
    int leader() {
        return switch (name.type()) {
            case ACCEPTOR -> acceptor().path("leader").path("round").asLong(0) == 0
                    ? -1
                    : acceptor().path("leader").path("proposerId").asInt(-1);
            case PROPOSER, REPLICA -> proposer().path("leaderId").asInt(-1);
            case LEARNER -> -1;
            case CLIENT -> isAway() ? -1 : role("client").path("leader").asInt(-1);
        };
    }

    /** The highest instance that it knows all to be decided up to; of a learner, the last delivered. -1 if it does not say. */
    long instance() {
        return switch (name.type()) {
            case ACCEPTOR -> acceptor().path("watermark").asLong(-1);
            case PROPOSER -> proposer().path("watermark").asLong(-1);
            case LEARNER, REPLICA -> learner().path("delivered").asLong(-1);
            case CLIENT -> isAway() ? -1 : learner().path("delivered").asLong(-1);
        };
    }

    /** The last instance that its learner has delivered; -1 without one. */
    long delivered() {
        return hosts(RoleType.LEARNER) ? learner().path("delivered").asLong(-1) : -1;
    }

    /** The last instance that its learner has made durable; -1 without one. */
    long durable() {
        return hosts(RoleType.LEARNER) ? learner().path("held").asLong(-1) : -1;
    }

    /** The log that its learner delivers, as text; empty while it knows none. */
    String log() {
        return learner().path("logId").asString("");
    }

    /** How many values the log has delivered up to there. */
    long values() {
        return learner().path("values").asLong(0);
    }

    /** When what it says was true, by {@link System#nanoTime}. */
    long takenNanos() {
        return nanos - TimeUnit.MILLISECONDS.toNanos(view.path("viewAgeMillis").asLong(0));
    }

    /** How many instances its acceptor stores; -1 without an acceptor. */
    long stored() {
        return acceptor().path("storedInstances").asLong(-1);
    }

    /** How far its acceptor has trimmed; -1 without an acceptor. */
    long trimmed() {
        return acceptor().path("trimPoint").asLong(-1);
    }

    /** Up to which instance its acceptor was asked to trim; -1 without an acceptor. */
    long trimAsked() {
        return acceptor().path("trimAsked").asLong(-1);
    }

    /** The ids of the learners that its acceptor does not wait for when it trims; empty without an acceptor. */
    Set<Integer> excludedLearners() {
        Set<Integer> ids = new TreeSet<>();
        acceptor().path("trimExcluded").forEach(id -> ids.add(id.asInt()));
        return ids;
    }

    /** The ids of the learners that lack some of what its acceptor has trimmed; empty without an acceptor. */
    Set<Integer> leftOutLearners() {
        Set<Integer> ids = new TreeSet<>();
        acceptor().path("leftOut").forEach(id -> ids.add(id.asInt()));
        return ids;
    }

    /** What each configured learner holds, by id, as far as its acceptor was told; empty without an acceptor. */
    List<Long> heldByLearners() {
        List<Long> held = new ArrayList<>();
        acceptor().path("held").forEach(instance -> held.add(instance.asLong()));
        return held;
    }

    /** How many instances its learner lags behind the most that anyone knows; -1 without a learner that follows the log. */
    long lag(long decided) {
        long delivered = learner().path("delivered").asLong(-1);
        return delivered < 0 || isAway() ? -1 : Math.max(0, decided - delivered);
    }
}
