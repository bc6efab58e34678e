package io.synod.simulation.cluster;

import io.synod.client.Client;
import io.synod.learner.Learner;
import io.synod.model.History;
import io.synod.model.Violation;
import io.synod.model.Write;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeType;
import io.synod.role.Output;
import io.synod.simulation.application.Applications;
import io.synod.simulation.call.AppendMaker;
import io.synod.simulation.call.Application;
import io.synod.simulation.call.ClientHost;
import io.synod.simulation.call.LastConsumer;
import io.synod.simulation.call.LearnerRequests;
import io.synod.simulation.call.LogWitness;
import io.synod.simulation.call.Reads;
import io.synod.simulation.call.SimulatedAggregate;
import io.synod.simulation.call.StreamConsumer;
import io.synod.simulation.call.StreamReader;
import io.synod.simulation.call.StreamUpdater;
import io.synod.simulation.call.UrlConnection;
import io.synod.simulation.call.UrlProbe;
import io.synod.simulation.call.ValueMaker;
import io.synod.simulation.call.Writes;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.fault.Outages;
import io.synod.simulation.learner.SessionChannels;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.Options;
import io.synod.simulation.owner.LastOwners;
import io.synod.simulation.owner.OwnedConsumer;
import io.synod.simulation.owner.OwnershipCheck;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.user.User;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The applications of a run on the clients' hosts, and the judgement of what they were told. */
public final class Workload implements ClusterListener {

    /** So many of the clients' hosts run a given consumer. */
    private static final double CONSUMER_SHARE = 0.4;
    private static final double UPDATER_SHARE = 0.5;

    private final Surroundings around;
    private final Options options;
    private final Cluster cluster;
    private final SeededRandom random;
    private final ClientHost.Shared shared;
    private final Writes writes;
    private final Reads reads;
    private final ValueMaker values;
    private final AppendMaker appends;
    private final List<ClientHost> clients = new ArrayList<>();
    private final List<User> users = new ArrayList<>();
    private final @Nullable OwnedConsumer owned;

    /** @param cluster has its checker and its learners' stores, and may lack everything else yet */
    Workload(Surroundings around, Roles roles, Cluster cluster, SeededRandom random) {
        this.around = around;
        this.options = around.options();
        this.cluster = cluster;
        this.random = random;
        History history = cluster.history();
        LearnerRequests learners = new LearnerRequests(around.http());
        SessionChannels channels = new SessionChannels(around.events(), around.http(), random.fork("channels"));
        UrlConnection.Shared connections = options.mix() != Mix.CONNECTIONS ? null
                : new UrlConnection.Shared(channels, around.http(), cluster.checker(),
                        options.cluster().valueBytesMax(), around.faults(), around.trace());
        this.shared = new ClientHost.Shared(around.events(), around.busy(), history, cluster.checker().log(), learners,
                roles, options.load().deadlineNanos(), connections);
        this.writes = new Writes(history, cluster.checker().log(), around.checks());
        this.values = new ValueMaker(writes, random.fork("values"));
        this.appends = new AppendMaker(options.load().streams(), random.fork("appends"), writes, cluster.checker());
        this.reads = new Reads(history, learners);
        List.of(writes, reads, new LogWitness(history), channels, this).forEach(cluster::listen);
        if (options.mix() == Mix.OWNERS) {
            OwnershipCheck check = new OwnershipCheck(around.events(), around.http(), cluster.checker(),
                    options.faults().clockDrift(), around.checks());
            cluster.listen(check);
            this.owned = new OwnedConsumer(around, history, reads, writes, check);
        } else {
            this.owned = null;
        }
    }

    /** Puts applications on the host of the next client. */
    void addClient(Host host, SeededRandom random) {
        ClientHost client = new ClientHost(host, shared, random.fork("submissions"));
        clients.add(client);
        User user = new User(client, options.load(), around.events(), random.fork("user"), writes, values, appends);
        users.add(user);
        client.add(user);
        if (owned != null) {
            owned.install(client, random.fork("owners"));
        }
        if (options.mix() == Mix.AGGREGATES) {
            client.add(new SimulatedAggregate(client, around.events(), reads, writes, around.faults().commands,
                    options.seed() % 4 == 0, random.fork("commands")));
        }
        if (options.load().streams() > 0) {
            client.add(new StreamReader(client, reads, random.fork("reader")));
            SeededRandom ofUpdates = random.fork("updates");
            if (ofUpdates.chance(UPDATER_SHARE)) {
                client.add(new StreamUpdater(client, shared.history(), reads, writes, ofUpdates));
            }
            for (Write.Consumer consumer : StreamConsumer.ALL) {
                SeededRandom own = random.fork("consumer " + consumer.name());
                if (own.chance(CONSUMER_SHARE)) {
                    client.add(new StreamConsumer(client, consumer, shared.machines(), reads, writes, own));
                }
            }
        }
    }

    /** Puts programs with replicated objects and locks on the hosts of all clients. */
    void addPrograms(Roles roles, SeededRandom random) {
        Applications.Shared ofPrograms = new Applications.Shared(options.applications(), options.load().deadlineNanos(),
                roles, around.events(), around.http(), cluster.checker(), () -> cluster.liveness().canHaveTime(),
                around.checks(), around.faults(), around.trace());
        Applications.install(ofPrograms, clients, options.members().formingLevel() >= Levels.BOUND, random);
        cluster.listen(new Outages(around, random.fork("outages"), cluster));
    }

    /** Starts each consumer once more on some host, if clients use streams in this log. All others must rest. */
    public List<LastConsumer> startLastConsumers() {
        if (options.load().streams() == 0 || cluster.checker().level() < Levels.BOUND) {
            return List.of();
        }
        SeededRandom own = random.fork("last consumers");
        return StreamConsumer.ALL.stream()
                .map(consumer -> new LastConsumer(own.oneOf(clients), consumer, shared,
                        reads, writes, cluster.checker(), own.fork(consumer.name())))
                .toList();
    }

    /** Returns what says which step the last owners of a consumer have yet to take, although a learner works. */
    public Supplier<@Nullable String> probeOwners() {
        if (owned == null || cluster.checker().level() < Levels.OWNERSHIP) {
            return () -> null;
        }
        LastOwners last = new LastOwners(owned, clients.getFirst(), random.fork("last owners"));
        return () -> cluster.liveness().anyLearnerDelivers() ? last.obstacle() : null;
    }

    /** Returns what says which connection by URL has yet to get a new value decided, although a learner works. */
    public Supplier<@Nullable String> probeConnections() {
        List<UrlProbe> probes = clients.stream().filter(ClientHost::writesByUrl)
                .map(client -> new UrlProbe(client, writes, values)).toList();
        return () -> probes.isEmpty() || !cluster.liveness().anyLearnerDelivers() ? null
                : probes.stream().map(UrlProbe::obstacle).filter(Objects::nonNull)
                        .reduce((one, other) -> one + "; " + other).orElse(null);
    }

    ClientHost client(int id) {
        return clients.get(id);
    }

    Reads reads() {
        return reads;
    }

    Writes writes() {
        return writes;
    }

    /** The users of the clients, by id. */
    List<User> users() {
        return users;
    }

    private Stream<Application> applications() {
        return clients.stream().flatMap(client -> client.applications().stream());
    }

    @Override
    public void start() {
        users.forEach(User::start);
    }

    @Override
    public void hostStarting(Host host, @Nullable Client client, @Nullable Learner learner) {
        if (client != null) {
            clients.get(host.id()).started(client);
        }
    }

    @Override
    public void hostDown(Host host) {
        if (host.type() == NodeType.CLIENT) {
            clients.get(host.id()).down();
        }
    }

    @Override
    public void output(Host host, Output output) {
        if (host.type() == NodeType.CLIENT) {
            clients.get(host.id()).output(output);
        }
    }

    @Override
    public void heal() {
        applications().forEach(Application::heal);
    }

    @Override
    public void restUsers() {
        applications().forEach(Application::rest);
    }

    /** Says which calls of applications still wait for an answer; null if none does. */
    public @Nullable String openCalls() {
        return applications().map(Application::openCalls).filter(Objects::nonNull).findFirst().orElse(null);
    }

    /** Reads all that the learners have, and fails the run if the model finds a broken promise in the history. */
    public void judge() {
        applications().forEach(Application::finish);
        reads.readAll();
        writes.finish();
        List<Violation> violations = cluster.canJudge() ? cluster.history().judge().violations() : List.of();
        if (!violations.isEmpty()) {
            throw RunFailure.safety("model", "%s (%d violations in all)", violations.getFirst(), violations.size());
        }
    }
}
