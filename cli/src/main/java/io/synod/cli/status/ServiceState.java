package io.synod.cli.status;

import io.synod.acceptor.view.AcceptorView;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.cluster.ServiceProcess;
import io.synod.cli.remote.NodeView;
import io.synod.client.view.ClientView;
import io.synod.health.ServiceReport;
import io.synod.health.ServiceReport.Presence;
import io.synod.health.Survey;
import io.synod.learner.view.LearnerView;
import io.synod.proposer.ProposerView;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.response.NodeDescriptor.ClusterInfo;
import io.synod.response.NodeDescriptor.KeyInfo;
import io.synod.udp.address.PeerAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One process of a cluster, with the figures that commands show or act on. Its health is in its report.
 *
 * @param name which process it is
 * @param process null if it does not run, or not on this machine
 * @param report what it says of its health
 * @param view its answer to {@code GET /actuator/paxos}; {@link NodeView#NONE} if it gave none
 * @param nanos when it answered, by {@link System#nanoTime}
 */
public record ServiceState(ServiceName name, @Nullable ServiceProcess process, ServiceReport report, NodeView view,
        long nanos) {

    /** A process that has not answered after this long is not starting any more. */
    private static final Duration START_MAX = Duration.ofMinutes(1);

    /** Describes a process of a cluster that was started here. */
    public static ServiceState of(ServiceName name, @Nullable ServiceProcess process, boolean ready,
            @Nullable NodeView view) {
        return of(name, process, new Survey.Answer<>(view, null, 0, ready, System.nanoTime()));
    }

    /** Describes a process of a cluster that was started here, by its answer to a survey. */
    static ServiceState of(ServiceName name, @Nullable ServiceProcess process, Survey.Answer<NodeView> answer) {
        if (process == null) {
            return of(name, null, Presence.DOWN, "is down", answer);
        }
        String silence = isStarting(process, answer.isLate()) ? "is starting" : "does not answer";
        return of(name, process, Presence.RUNNING, answer.view() != null || answer.ready() ? null : silence, answer);
    }

    /** Describes a process of a cluster that was started elsewhere. */
    static ServiceState elsewhere(ServiceName name, Survey.Answer<NodeView> answer) {
        return of(name, null, Presence.UNSEEN, answer.problem(), answer);
    }

    /** Describes a client-service that was started elsewhere. Only its address tells it from others. */
    static ServiceState clientService(int place, PeerAddress http, Survey.Answer<NodeView> answer) {
        NodeView view = answer.view();
        int id = view == null || view.node().role().isEmpty() ? place : view.node().id();
        ServiceName name = new ServiceName(NodeType.CLIENT, id);
        return of(name, "client at " + http, null, Presence.UNSEEN, answer.problem(), answer);
    }

    private static ServiceState of(ServiceName name, @Nullable ServiceProcess process, Presence presence,
            @Nullable String absence, Survey.Answer<NodeView> answer) {
        return of(name, name.toString(), process, presence, absence, answer);
    }

    private static ServiceState of(ServiceName name, String called, @Nullable ServiceProcess process, Presence presence,
            @Nullable String absence, Survey.Answer<NodeView> answer) {
        NodeView view = Objects.requireNonNullElse(answer.view(), NodeView.NONE);
        return new ServiceState(name, process,
                new ServiceReport(called, name.type(), name.id(), presence, absence, answer.ready(), view.fields(),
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

    /** Returns a figure of the acceptor; -1 without an acceptor. */
    private long ofAcceptor(ToLongFunction<AcceptorView> figure) {
        AcceptorView acceptor = view.acceptor();
        return acceptor == null ? -1 : figure.applyAsLong(acceptor);
    }

    /** Returns a list of the acceptor; empty without an acceptor. */
    private <T> List<T> listOfAcceptor(Function<AcceptorView, List<T>> list) {
        AcceptorView acceptor = view.acceptor();
        return acceptor == null ? List.of() : list.apply(acceptor);
    }

    /** Returns the learner's view, which for a client is that of the learner inside it. */
    private @Nullable LearnerView learner() {
        ClientView client = view.client();
        return name.type() != NodeType.CLIENT ? view.learner() : client == null ? null : client.learner();
    }

    /** Returns the highest protocol level that the process speaks; 0 if it does not say. */
    public int highestLevel() {
        return view.highestLevel();
    }

    /** Returns the protocol level that the learner's log has reached. */
    public int logLevel() {
        int spoken = view.cluster().level();
        LearnerView learner = learner();
        int read = learner == null ? spoken : learner.level();
        return Levels.ofNewLog(read, spoken, membership());
    }

    /** Returns the number of the newest membership that the process knows; 0 if it knows none. */
    int membership() {
        return view.members().number();
    }

    /** Returns the quorums as the process knows them; {@code otherwise} if it does not say. */
    Quorums quorums(Quorums otherwise) {
        return Objects.requireNonNullElse(view.cluster().quorums(), otherwise);
    }

    /** Returns how many members the process knows of. */
    int memberCount() {
        ClusterInfo cluster = view.cluster();
        return cluster.acceptors() + (cluster.replicas() ? 0 : cluster.proposers() + cluster.learners());
    }

    /** Returns whether another process belongs to the cluster, as this one knows it. Clients always do. */
    boolean isMember(ServiceName other) {
        return other.type() == NodeType.CLIENT || view.members().idsOf(other.type()).contains(other.id());
    }

    /** Returns the id of the key that the process seals datagrams with; 0 for plain text, -1 if it does not say. */
    int key() {
        KeyInfo keys = view.keys();
        return keys == null ? -1 : keys.sending();
    }

    /** Returns the ids of the keys that the process opens datagrams with. */
    Set<Integer> acceptedKeys() {
        KeyInfo keys = view.keys();
        return keys == null ? Set.of() : new TreeSet<>(keys.accepted());
    }

    /** Returns whether the process is known only by what it answers over HTTP. */
    public boolean isRemote() {
        return report.presence() == Presence.UNSEEN;
    }

    /** Returns in a word what the process does: down, starting, silent, or the state of its role. */
    public String word() {
        if (!runs()) {
            return report.presence() == Presence.DOWN ? "down" : "silent";
        }
        if (view.isNone()) {
            return report.ready() ? "ready"
                    : process != null && isStarting(process, report.late()) ? "starting" : "silent";
        }
        if (!report.ready()) {
            return "not ready";
        }
        if (report.isAway()) {
            return "idle";
        }
        return report.stateInWords();
    }

    /** Returns the id of the proposer that the process takes for the leader; -1 if it knows none, or has left. */
    int leader() {
        AcceptorView acceptor = view.acceptor();
        ProposerView proposer = view.proposer();
        ClientView client = view.client();
        return switch (name.type()) {
            case ACCEPTOR -> acceptor == null || acceptor.leader().round() == 0 ? -1 : acceptor.leader().proposerId();
            case PROPOSER, REPLICA -> proposer == null ? -1 : proposer.leaderId();
            case LEARNER -> -1;
            case CLIENT -> client == null || client.away() ? -1 : client.leader();
        };
    }

    /**
     * Returns the instance up to which the process knows that all instances are decided; -1 if the process does not
     * say. For a learner this is the last delivered instance.
     */
    long instance() {
        ProposerView proposer = view.proposer();
        return switch (name.type()) {
            case ACCEPTOR -> ofAcceptor(AcceptorView::watermark);
            case PROPOSER -> proposer == null ? -1 : proposer.watermark();
            case LEARNER, REPLICA, CLIENT -> report.delivered();
        };
    }

    /** Returns the last instance that the learner has delivered; -1 if the process is no learner. */
    public long delivered() {
        return report.hosts(RoleType.LEARNER) ? report.delivered() : -1;
    }

    /** Returns the last instance that the learner has made durable; -1 if the process is no learner. */
    public long durable() {
        LearnerView learner = learner();
        return report.hosts(RoleType.LEARNER) && learner != null ? learner.held() : -1;
    }

    /** Returns the id of the log that the learner delivers; empty while it knows none. */
    public String log() {
        LearnerView learner = learner();
        return learner == null ? "" : learner.logId().toString();
    }

    /** Returns how many values the log holds up to the last instance that the learner has delivered. */
    public long values() {
        LearnerView learner = learner();
        return learner == null ? 0 : learner.values();
    }

    /** Returns when the process took its view, by {@link System#nanoTime}. */
    long takenNanos() {
        return nanos - TimeUnit.MILLISECONDS.toNanos(Objects.requireNonNullElse(view.descriptor().viewAgeMillis(), 0L));
    }

    /** Returns how many instances the acceptor stores; -1 without an acceptor. */
    long stored() {
        return ofAcceptor(AcceptorView::storedInstances);
    }

    /** Returns the instance up to which the acceptor has trimmed; -1 without an acceptor. */
    public long trimmed() {
        return ofAcceptor(AcceptorView::trimPoint);
    }

    /** Returns the instance up to which the acceptor was asked to trim; -1 without an acceptor. */
    long trimAsked() {
        return ofAcceptor(AcceptorView::trimAsked);
    }

    /** Returns the ids of the learners that the acceptor does not wait for when it trims. */
    Set<Integer> excludedLearners() {
        return new TreeSet<>(listOfAcceptor(AcceptorView::trimExcluded));
    }

    /** Returns the ids of the learners that lack some of what the acceptor has trimmed. */
    Set<Integer> leftOutLearners() {
        return new TreeSet<>(listOfAcceptor(AcceptorView::leftOut));
    }

    /** Returns up to which instance each configured learner holds the log, by id, as far as the acceptor was told. */
    List<Long> heldByLearners() {
        return listOfAcceptor(AcceptorView::held);
    }
}
