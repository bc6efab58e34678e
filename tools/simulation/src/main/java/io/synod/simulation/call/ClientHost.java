package io.synod.simulation.call;

import io.synod.client.Client;
import io.synod.client.output.ClientOutput;
import io.synod.client.output.EnvelopesNeeded;
import io.synod.model.History;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.role.Output;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.reference.LogMirror;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.Host;
import io.synod.simulation.world.Phase;
import io.synod.submission.Producer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The host of a client as its applications see it, through all its lives. */
public final class ClientHost {

    /**
     * What all clients' hosts of a run share.
     *
     * @param busy lasts until users rest
     * @param deadlineNanos for how long the conditions of a refused append are brought up to date
     * @param connections null unless applications write by URL
     */
    public record Shared(EventQueue events, Phase busy, History history, LogMirror log, LearnerRequests learners,
            CallMachines machines, long deadlineNanos, UrlConnection.@Nullable Shared connections) {}

    private final Host host;
    private final Shared shared;
    private final SeededRandom random;
    private final List<Application> applications = new ArrayList<>();
    private final List<Calls> producers = new ArrayList<>();
    private @Nullable Client client;
    private @Nullable UrlConnection connection;
    /** How often the host has gone down. */
    private int ends;

    public ClientHost(Host host, Shared shared, SeededRandom random) {
        this.host = host;
        this.shared = shared;
        this.random = random;
    }

    /** Adds an application. It is told only of the lives of the host that begin later. */
    public void add(Application application) {
        applications.add(application);
    }

    public List<Application> applications() {
        return applications;
    }

    public Host host() {
        return host;
    }

    public History history() {
        return shared.history;
    }

    /** The client of the present life; the host must be up or starting. */
    public Client client() {
        return Objects.requireNonNull(client, "the host is down");
    }

    /** Whether the host has a connection by URL beside its client. */
    public boolean writesByUrl() {
        return shared.connections != null;
    }

    /** Moves the connection by URL to a learner that runs. */
    public void connectTo(int learner) {
        Objects.requireNonNull(connection).connectTo(learner);
    }

    /** The way by which the library writes in the present life: by URL, or else through the client's first producer. */
    public Calls calls() {
        return connection == null ? producers.getFirst() : connection.calls();
    }

    /** The way to a producer of the present life's client. Production uses only producer 0. */
    public Calls calls(int producer) {
        return producers.get(producer);
    }

    /** The log that the node is in, which must be up. */
    public LogId presentLog() {
        return host.node().memberships().logId();
    }

    /** The ids of the learners that the node knows, which must be up. */
    public List<Integer> learners() {
        return host.node().memberships().newest().layout().learnerNodes().stream().map(NodeId::id).toList();
    }

    /** The time as the host's own clock shows it. */
    public long nowNanos() {
        return host.localNanos();
    }

    /** Runs a task after a delay, in a round of the present life. A host that hangs runs the task when it wakes. */
    public void after(long nanos, Runnable task) {
        int life = ends;
        shared.events.after(nanos, () -> {
            if (ends == life && host.isUp()) {
                host.execute((_, _) -> task.run());
            }
        });
    }

    /** Returns whether users have come to rest. */
    public boolean isResting() {
        return shared.busy.isOver();
    }

    /** Runs a task at random moments of the present life, until users rest. */
    public void repeat(long nanosMean, SeededRandom moments, Runnable task) {
        after(1 + moments.exponential(nanosMean), () -> {
            if (!isResting()) {
                task.run();
                repeat(nanosMean, moments, task);
            }
        });
    }

    /** A life begins with this client. */
    public void started(Client started) {
        client = started;
        for (int number = 0; number < started.producers(); number++) {
            producers.add(callsOf(Producer.of(started, number), this::presentLog, () -> {}));
        }
        if (shared.connections != null) {
            connection = new UrlConnection(this, shared, shared.connections, random.fork("connection " + ends));
        }
        applications.forEach(Application::started);
    }

    /** Puts a submission machine and the checks of outcomes on a producer. */
    Calls callsOf(Producer producer, Supplier<LogId> presentLog, Runnable afterCalls) {
        WatchedProducer watched = new WatchedProducer(producer, host.id(), shared.log);
        return new Calls(this, watched,
                shared.machines.submissions(watched, shared.deadlineNanos, presentLog,
                        () -> learners().stream().map(shared.learners::named).toList(), random),
                shared.learners, random, presentLog, afterCalls);
    }

    /** The host has crashed or stopped. */
    public void down() {
        ends++;
        client = null;
        producers.clear();
        if (connection != null) {
            connection.endClaim();
            connection = null;
        }
        applications.forEach(Application::down);
    }

    /** The client hands out something. */
    public void output(Output output) {
        if (output instanceof ClientOutput own) {
            producers.get(producerOf(own)).output(own);
        } else if (output instanceof EnvelopesNeeded request) {
            producers.getFirst().fetch(request);
        }
        applications.forEach(application -> application.output(output));
    }

    private static int producerOf(ClientOutput output) {
        return switch (output) {
            case ClientOutput.Decided decided -> decided.producer();
            case ClientOutput.Refused refused -> refused.producer();
            case ClientOutput.Unknown unknown -> unknown.producer();
            case ClientOutput.SessionOpened opened -> opened.producer();
            case ClientOutput.SessionLost lost -> lost.producer();
        };
    }
}
