package io.synod.simulation.cluster;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.client.Client;
import io.synod.learner.Learner;
import io.synod.learner.output.LearnerOutput;
import io.synod.learner.output.ReadIndex;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.model.History;
import io.synod.proposer.MembersView;
import io.synod.proposer.Proposer;
import io.synod.protocol.BitMixer;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.MembershipChange;
import io.synod.protocol.seal.KeyRing;
import io.synod.role.Output;
import io.synod.role.Role;
import io.synod.role.Write;
import io.synod.runtime.IncompatibleNodeException;
import io.synod.runtime.Node;
import io.synod.runtime.setup.NodeSettings;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.check.FollowedLog;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.fault.HistoryNemesis;
import io.synod.simulation.fault.Misconfigurations;
import io.synod.simulation.fault.Nemesis;
import io.synod.simulation.fault.StoreNemesis;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.node.AcceptorStores;
import io.synod.simulation.node.BoundsCheck;
import io.synod.simulation.node.HostedRoles;
import io.synod.simulation.node.KeyRotation;
import io.synod.simulation.node.LearnerStores;
import io.synod.simulation.node.NewLog;
import io.synod.simulation.node.RoleFactory;
import io.synod.simulation.node.Roles;
import io.synod.simulation.node.TrafficCheck;
import io.synod.simulation.node.WatchedRole;
import io.synod.simulation.operator.ChangeRequest;
import io.synod.simulation.operator.Excluder;
import io.synod.simulation.operator.MembersOperator;
import io.synod.simulation.operator.Operator;
import io.synod.simulation.operator.Upgrade;
import io.synod.simulation.option.ClusterOptions;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.Options;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.reference.SubmittedAppends.Verdict;
import io.synod.simulation.user.LogsOfHistory;
import io.synod.simulation.user.Readers;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.FaultCounters;
import io.synod.simulation.world.Host;
import io.synod.simulation.world.HostClock;
import io.synod.simulation.world.HostObserver;
import io.synod.simulation.world.Packet;
import io.synod.simulation.world.Trace;
import io.synod.simulation.world.VirtualDisk;
import io.synod.simulation.world.VirtualNetwork;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The hosts of a run with the roles on them: starts them, takes them down, and joins them by the network. */
public final class Cluster implements MembersOperator.Machines, HostObserver, Host.Environment {

    private static final long SECOND = 1_000_000_000L;
    private static final long CLOCK_ORIGIN_NANOS_MAX = 1L << 60;

    private final Options options;
    private final ClusterOptions settings;
    private final ClusterLayout layout;
    private final EventQueue events;
    private final SeededRandom random;
    private final FaultCounters faults;
    private final Trace trace;
    private final long clusterId;
    private final RoleFactory roleFactory;
    private final ClusterChecker checker;
    private final VirtualNetwork network;
    private final Nemesis nemesis;
    private final StoreNemesis storeNemesis;
    private final List<Host> hosts = new ArrayList<>();
    /** By index, what has the address of a host: the host itself, or the twin that runs a former member. */
    private final List<Host> machines = new ArrayList<>();
    private final List<HostedRoles> hostedRoles = new ArrayList<>();
    private final Workload workload;
    private final Map<NodeId, Integer> hostsByName = new HashMap<>();
    private final AcceptorStores acceptorStores;
    private final Operator operator;
    private final MembersOperator members;
    private final Misconfigurations misconfigurations;
    private final Upgrade upgrade;
    private final Recoveries recoveries;
    private final FormerMemberFaults formerMembers;
    private final HandOvers handOvers;
    private final Excluder excluder;
    private final Readers readers;
    private final FollowedLog followed;
    private final LearnerStores learnerStores;
    private final Surroundings around;
    private final @Nullable KeyRotation keys;
    private final TrafficCheck traffic;
    private final LivenessCheck liveness;
    private final BoundsCheck bounds;
    private final ErasureOperator erasures;
    private final CompletionCheck completion;
    private final History history = new History();
    private final LogsOfHistory logsOfHistory = new LogsOfHistory(history);
    private final List<ClusterListener> listeners = new ArrayList<>(List.of(logsOfHistory));
    /** The last log of which the listeners were told that it began. */
    private LogId begun = LogId.UNKNOWN;
    /** The host that never returns. */
    private @Nullable Host gone;

    public Cluster(
            Options options,
            Roles roles,
            EventQueue events,
            SeededRandom random,
            FaultCounters faults,
            Checks checks,
            Trace trace) {
        this.options = options;
        this.settings = options.cluster();
        this.layout = settings.layout();
        this.events = events;
        this.random = random;
        this.faults = faults;
        this.trace = trace;
        this.clusterId = BitMixer.mix(options.seed());
        this.roleFactory = new RoleFactory(options, roles);
        int learners = layout.learners() + options.members().spareLearners();
        this.checker = new ClusterChecker(layout, settings.quorums(), options.members().spares(), learners,
                settings.trimMin(), checks);
        if (options.mix() == Mix.HISTORY) {
            checker.demandDisks();
        }
        this.learnerStores = new LearnerStores(options, roles, events, random.fork("learner-stores"), checker, checks,
                faults, trace, this::connects);
        this.around = learnerStores.surroundings();
        this.acceptorStores =
                new AcceptorStores(checker, checks, faults, layout.acceptors(), options.members().spares(),
                        options.faults().forgetfulMax());
        this.workload = new Workload(around, roles, this, random.fork("workload"));
        for (NodeType type : NodeType.values()) {
            for (int id = 0; id < hostsOf(type); id++) {
                addHost(type, id);
            }
        }
        workload.addPrograms(roles, random.fork("programs"));
        listeners.add(learnerStores.uploads(hosts));
        listeners.add(learnerStores.backups());
        listeners.add(around.retentionCheck());
        listeners.add(learnerStores.skips());
        this.keys = settings.sealed() ? new KeyRotation(events, random.fork("keys"), machines) : null;
        this.traffic = new TrafficCheck(clusterId, hosts.size(), checker, trace, keys);
        this.network = new VirtualNetwork(
                events, options.network(), random.fork("network"), hosts.size(), faults, this::arrive);
        this.nemesis = new Nemesis(around, random.fork("nemesis"), network, this);
        this.storeNemesis = new StoreNemesis(around, random.fork("store-nemesis"), this, learnerStores);
        this.followed = new FollowedLog(settings.clients(), checker, checks);
        this.bounds = new BoundsCheck(roleFactory, checks, hosts.size());
        this.operator = new Operator(
                events, random.fork("operator"), options.faults().rejoinNanosMean(), hostedRoles, this);
        this.excluder = new Excluder(around, random.fork("excluder"), hostedRoles, this);
        this.readers = new Readers(around.busy(), random.fork("readers"), options.load().readNanosMean(), learners,
                hosts, hostedRoles, checker.log().decided(), checks);
        Hangs hangs = new Hangs(around, random.fork("hangs"), this);
        Survivors survivors = new Survivors(events, this);
        this.liveness =
                new LivenessCheck(settings, checker, workload.users(), readers, hosts, hostedRoles, acceptorStores,
                        learnerStores, operator.isActive(), this::isGone, hangs, survivors);
        this.misconfigurations = new Misconfigurations(around, random.fork("mistakes"), this);
        this.members = new MembersOperator(around, random.fork("members"), this, hostedRoles, misconfigurations);
        this.upgrade = new Upgrade(around, random.fork("upgrade"), this, members, misconfigurations, roleFactory);
        this.formerMembers = new FormerMemberFaults(around, random.fork("former"), this, acceptorStores);
        this.recoveries = new Recoveries(around, random.fork("recoveries"), this, hangs);
        this.handOvers = new HandOvers(around, random.fork("hand-overs"), this);
        this.erasures = new ErasureOperator(around, random.fork("erasures"), this);
        this.completion =
                new CompletionCheck(this, acceptorStores, !options.cluster().learnerMemory(), checks, faults.erasures);
        listeners.addAll(List.of(handOvers, hangs, recoveries, survivors, formerMembers, completion, erasures,
                new LossOperator(this, random.fork("losses")),
                new HistoryNemesis(this, learnerStores, random.fork("history")),
                new AcceptorPurges(around, random.fork("purges"), this, acceptorStores)));
    }

    /** How many hosts of a type there are, members or not. */
    private int hostsOf(NodeType type) {
        int members = layout.count(type);
        return switch (type) {
            case CLIENT -> settings.clients();
            case PROPOSER -> members;
            case ACCEPTOR, REPLICA -> members == 0 ? 0 : members + options.members().spares();
            case LEARNER -> members == 0 ? 0 : members + options.members().spareLearners();
        };
    }

    private void addHost(NodeType type, int id) {
        int index = hosts.size();
        SeededRandom own = random.fork(type.name() + "-" + id);
        boolean remembers = type.hosts(RoleType.ACCEPTOR) && !settings.memory();
        double drift = options.faults().clockDrift() * (2 * own.nextDouble() - 1);
        Host host = new Host(
                index,
                type,
                id,
                events,
                new VirtualDisk(events, options.disk(), own.fork("disk"), faults, !remembers),
                new HostClock(own.between(0, CLOCK_ORIGIN_NANOS_MAX), drift),
                options.faults().roundNanosMean(),
                own.fork("host"),
                faults,
                this,
                this);
        hosts.add(host);
        machines.add(host);
        hostedRoles.add(HostedRoles.NONE);
        if (type == NodeType.CLIENT) {
            workload.addClient(host, own);
        }
    }

    /** Returns a client's host that is not on the cluster's network. Its index is that of no host of the cluster. */
    Host newOutsideHost(SeededRandom own, Host.Environment environment, HostObserver observer) {
        return new Host(hosts.size(), NodeType.CLIENT, 0, events,
                new VirtualDisk(events, options.disk(), own.fork("disk"), faults, true), new HostClock(0, 0), 0, own,
                faults, environment, observer);
    }

    /** Adds a listener. Call this before {@link #start}. */
    void listen(ClusterListener listener) {
        listeners.add(listener);
    }

    /** What the applications of this run asked and were told. The cluster records the logs in it. */
    History history() {
        return history;
    }

    /** Whether the history can be judged now: acceptors have formed the present log. */
    boolean canJudge() {
        return logsOfHistory.isPresentLogKnown();
    }

    public Workload workload() {
        return workload;
    }

    ClusterChecker checker() {
        return checker;
    }

    HandOvers handOvers() {
        return handOvers;
    }

    FormerMemberFaults formerMembers() {
        return formerMembers;
    }

    TrafficCheck traffic() {
        return traffic;
    }

    LearnerStores learnerStores() {
        return learnerStores;
    }

    /** What the present log takes over from former logs; null for nothing. */
    @Nullable
    Continuation continuation() {
        return roleFactory.continuation();
    }

    /** Whether the present log tells a former log of its end. Below level 4 it tells only its direct predecessor. */
    boolean tellsOfEnd(LogId former) {
        Continuation continued = continuation();
        return continued != null
                && (continued.log().equals(former) || (continued.ends(former) && checker.level() >= Levels.BOUND));
    }

    /** Whether a host belongs to the present members. */
    boolean isMember(Host host) {
        ClusterLayout present = checker.members();
        return host.type() != NodeType.CLIENT
                && Stream.of(present.acceptorNodes(), present.proposerNodes(), present.learnerNodes())
                        .anyMatch(nodes -> nodes.contains(NodeId.of(host.type(), host.id())));
    }

    /** Starts everything, in any order, and lets faults begin. */
    public void start() {
        for (Host host : hosts) {
            events.after(random.chance(0.8) ? 0 : random.between(0, 2_000_000_000L), () -> boot(host));
        }
        nemesis.start();
        storeNemesis.start();
        operator.start();
        members.start();
        upgrade.start();
        excluder.start();
        readers.start();
        if (keys != null) {
            keys.start();
        }
        listeners.forEach(ClusterListener::start);
        events.after(SECOND, this::secondPassed);
    }

    private void secondPassed() {
        for (Host host : hosts) {
            bounds.secondPassed(host, hostedRoles.get(host.index()));
        }
        events.after(SECOND, this::secondPassed);
    }

    private void boot(Host host) {
        if (host.isUp() || host.equals(gone) || !host.equals(machines.get(host.index()))) {
            return;
        }
        long start = host.starts() + 1;
        // Every kept seed depends on this label and on the text for the trace.
        SeededRandom own = random.fork(host + " life " + start);
        long incarnation = own.nextLong() | 1;
        NodeSettings nodeSettings = NodeSettings.of(
                host.type(),
                host.type() == NodeType.CLIENT ? 0 : host.id(),
                incarnation,
                clusterId,
                roleFactory.layoutOf(host.type(), host.id()),
                settings.datagramBytesMax())
                .withBounds(roleFactory.bounds())
                .withQuorums(roleFactory.quorumsOf(host.type(), host.id()))
                .withKeys(keysOf(host))
                .withContinuation(continuationOf(host))
                .withLevels(upgrade.levelsOf(host))
                .withHeapBuffers();
        NodeId name = nodeSettings.nodeId();
        hostsByName.put(name, host.index());
        HostedRoles roles = newRoles(host, incarnation, own);
        hostedRoles.set(host.index(), roles);
        List<Role> watched = new ArrayList<>();
        for (Role role : roles.all()) {
            watched.add(new WatchedRole(role, name, roleFactory.trims(),
                    checker.newTimeCheck(name, events::wallMillis), checker, learnerStores, erasures::loses,
                    host::isUp));
        }
        Node node = roleFactory.node(nodeSettings, watched, host, own.fork("node"));
        if (roles.learner() != null) {
            learnerStores.serve(node, roles.learner());
        }
        trace.record(host + " starts life " + start);
        listeners.forEach(listener -> listener.hostStarting(host, roles.client(), roles.learner()));
        host.start(node);
    }

    /** Returns the keys that a host finds in its file now; null if datagrams are in plain text. */
    @Nullable
    KeyRing keysOf(Host host) {
        return keys == null ? null : keys.start(host);
    }

    /** Returns the keys that a host has taken up last; null if datagrams are in plain text. */
    @Nullable
    KeyRing keysInUse(Host host) {
        return keys == null ? null : keys.inUse(host);
    }

    private @Nullable Continuation continuationOf(Host host) {
        return host.type() == NodeType.CLIENT ? roleFactory.continuation()
                : roleFactory.continuationOf(NodeId.of(host.type(), host.id()));
    }

    private HostedRoles newRoles(Host host, long incarnation, SeededRandom own) {
        if (host.type() == NodeType.CLIENT) {
            HostedRoles roles = roleFactory.client(host.id(), own);
            if (roles.client() != null) {
                // Every other one: a client that is followed does not leave.
                roles.client().follow(host.id() % 2 == 1);
            }
            return roles;
        }
        StorageId fresh = new StorageId(1, own.nextLong());
        AcceptorRecovery acceptor = host.type().hosts(RoleType.ACCEPTOR)
                ? acceptorStores.start(host.id(), fresh)
                : AcceptorRecovery.empty(fresh);
        LearnerRecovery learner = host.type().hosts(RoleType.LEARNER)
                ? learnerStores.start(host, new StorageId(1, own.nextLong()), continuationOf(host))
                : LearnerRecovery.empty(StorageId.UNKNOWN);
        HostedRoles made = roleFactory.configured(host.type(), host.id(), incarnation, acceptor, learner, own);
        setWallClock(host, made);
        return made;
    }

    /** The wall clock of acceptor 0 is a year ahead of all others. */
    void setWallClock(Host host, HostedRoles made) {
        if (made.acceptor() != null) {
            long aheadMillis = TimeUnit.DAYS.toMillis(host.id() == 0 ? 365 : 0);
            made.acceptor().useWallClock(_ -> events.wallMillis() + aheadMillis);
        }
    }

    @Override
    public List<Host> hosts() {
        return hosts;
    }

    @Override
    public void crash(Host host, boolean wipe, long downNanos) {
        trace.record(host + " crashes" + (wipe ? " and loses its store" : ""));
        faults.crashes++;
        host.crash();
        if (host.isLearner()) {
            learnerStores.crashed(host.id());
        }
        afterDown(host, wipe, downNanos);
    }

    /** Waits until all acceptors have formed the log: without one of them the others could not. */
    @Override
    public void remove(Host host) {
        if (!checker.isFormedEverywhere()) {
            events.after(SECOND, () -> remove(host));
            return;
        }
        gone = host;
        if (host.isUp()) {
            crash(host, false, 0);
        }
    }

    /** A host that hangs cannot stop in good order, and is killed. */
    @Override
    public void stop(Host host, long downNanos) {
        if (host.isHung()) {
            crash(host, false, downNanos);
            return;
        }
        trace.record(host + " stops");
        faults.crashes++;
        host.stop();
        if (host.isLearner()) {
            learnerStores.stopped(host.id());
        }
        afterDown(host, false, downNanos);
    }

    @Override
    public void empty(Host host, long before) {
        if (host.isUp()) {
            trace.record(host + " is emptied");
            if (host.isLearner() && checker.delivered(host.id()) > 0 && !checker.isLeftBehind(host.id())) {
                checker.learnerLeft(host.id(), before);
            }
            if (host.isHung()) {
                host.crash();
            } else {
                host.stop();
            }
            afterDown(host, true, 0);
        }
    }

    private void afterDown(Host host, boolean wipe, long downNanos) {
        if (host.type().hosts(RoleType.ACCEPTOR) && (wipe || host.disk().isMemory())) {
            acceptorStores.wipe(host.id());
            configureAnew(host);
        }
        // A learner that a recovery has left out must never start with its data again.
        if (host.isLearner() && (wipe || checker.isLeftBehind(host.id()))) {
            learnerStores.wipe(host.id());
            configureAnew(host);
        }
        events.after(downNanos, () -> boot(host));
    }

    /**
     * A host that lost its store is set up with the present members. Empty acceptors with a former list would form a
     * log of their own.
     */
    private void configureAnew(Host host) {
        roleFactory.startsAnew(host.type(), host.id(), checker.members());
    }

    /** Whether the host of a learner went down for good. */
    private boolean isGone(int learner) {
        return gone != null && gone.id() == learner;
    }

    /** A former member runs on the twin of a host from now on, and has taken the host's stores with it. */
    void handedOver(Host host, Host twin) {
        machines.set(host.index(), twin);
        if (host.isLearner()) {
            learnerStores.crashed(host.id());
            learnerStores.wipe(host.id());
        }
        // The task that brings the node new keys may have been among those that the twin does not get.
        KeyRing ring = keysOf(twin);
        if (ring != null) {
            twin.node().useKeys(ring);
        }
    }

    /** The former member on the twin of a host has ended. The host starts in the present log, with empty stores. */
    void takenBack(Host host) {
        machines.set(host.index(), host);
        configureAnew(host);
        events.after(1, () -> boot(host));
    }

    /** Another log begins. All acceptors lose their stores for good, or stay in the former log with them. */
    void begin(NewLog log) {
        Continuation next = log.continuation();
        trace.record("a new log begins: " + log);
        formerMembers.leaveBehind(log.staying(), roleFactory.copy());
        acceptorStores.emptyAll(log.founders().acceptorIds());
        learnerStores.continueWith(next);
        checker.continueAfter(next.instance(), log.founders(), roleFactory.quorumsOf(log.founders()),
                id -> hosts.stream().anyMatch(host -> host.isLearner() && host.id() == id && host.isUp()));
        roleFactory.continueWith(next, log.level(), log.founders());
        listeners.forEach(listener -> listener.logEnded(next));
        members.startAnew();
        misconfigurations.correctAll();
        // A single acceptor would form the log as it is told to, whatever the others are told.
        boolean isAlone = log.founders().acceptorIds().count() == 1;
        Host wrong = !misconfigurations.errs() ? null : misconfigurations.pick(host -> host.type() != NodeType.CLIENT
                && !(isAlone && host.type().hosts(RoleType.ACCEPTOR)));
        if (wrong != null) {
            misconfigurations.made(wrong, roleFactory.misconfigure(NodeId.of(wrong.type(), wrong.id())));
        }
    }

    private boolean connects(Host from, Host to) {
        return network.isOpen(from.index(), to.index());
    }

    @Override
    public boolean mayForget(Host host) {
        return acceptorStores.mayForget(host.id());
    }

    @Override
    public void damage(Host host) {
        Learner learner = hostedRoles.get(host.index()).learner();
        boolean stops = !host.isForgetful();
        if (learner != null && stops) {
            learnerStores.damage(host.id(), instance -> {
                trace.record("a bit flips at " + host + " in instance " + instance);
                faults.damagedLearners++;
            });
        }
    }

    /** Ends all faults and starts what is down. */
    public void heal() {
        around.faulty().end();
        storeNemesis.rest();
        misconfigurations.correctAll();
        network.heal();
        learnerStores.heal();
        listeners.forEach(ClusterListener::heal);
        for (Host host : hosts) {
            if (host.isUp() && host.hasCommitFailed()) {
                crash(host, false, 0);
            }
            if (host.isLearner() && !learnerStores.isWell(host.id())) {
                stopForOwnStore(host);
            }
            host.heal();
            boot(host);
        }
    }

    /** An operator stops a node whose learner's store has failed or is another log's, to start it on its own store. */
    private void stopForOwnStore(Host host) {
        if (host.isUp()) {
            stop(host, 0);
        }
        learnerStores.giveBack(host.id());
    }

    public void restUsers() {
        around.busy().end();
        readers.rest();
        listeners.forEach(ClusterListener::restUsers);
    }

    /** Submits values through each client. */
    public void submit(int values) {
        workload.users().forEach(user -> user.submit(values));
    }

    /** Has each user submit as many values of a length as it lacks to have so many open. */
    void fillUp(int open, int valueBytes) {
        workload.users().forEach(user -> user.submit(Math.max(0, open - user.openCount()), () -> valueBytes));
    }

    /** Cuts the link from one host to another. */
    public void cut(Host from, Host to, long nanos) {
        network.cut(from.index(), to.index(), events.nowNanos() + nanos);
    }

    /** Stops all hosts but the survivors, and begins another log from the learners' stores without some members. */
    void recover(List<Host> survivors, Host... lost) {
        if (!recoveries.recover(List.of(lost)::contains, survivors::contains)) {
            throw new IllegalStateException("no learner has any of the log");
        }
    }

    /** Recovers a healed cluster that has too few acceptors for a quorum, if a learner has any of the log. */
    public boolean recoverIfHalted() {
        return !liveness.hasQuorums() && checker.isFormed() && recoveries.recover(_ -> false, _ -> true);
    }

    /** Gives the lines to and from a host rates of their own; 0 for no bound. */
    void limit(Host host, long inBytesPerSecond, long outBytesPerSecond) {
        network.limit(host.index(), inBytesPerSecond, outBytesPerSecond);
    }

    /** Makes the path from one host to another drop datagrams of more than so many bytes. */
    void narrow(Host from, Host to, int datagramBytesMax) {
        network.narrow(from.index(), to.index(), datagramBytesMax);
    }

    /** Tells the acceptor on a host to rejoin. */
    public void tellToRejoin(Host host) {
        operator.tellToRejoin(host);
    }

    /** Asks the proposer that leads to change the members, so many instances after the one in which that is decided. */
    void change(MembershipChange change, int distance, ChangeRequest.Listener listener) {
        Host leader = leader();
        new ChangeRequest(events, leader, Objects.requireNonNull(hostedRoles.get(leader.index()).proposer()), change,
                distance, listener).ask();
    }

    /** The roles that run on a host. */
    HostedRoles rolesOf(Host host) {
        return hostedRoles.get(host.index());
    }

    /** Who belongs to the cluster, as the leader says. */
    MembersView members() {
        Host leader = leader();
        return Objects.requireNonNull(hostedRoles.get(leader.index()).proposer()).members(leader.localNanos());
    }

    /** Lets all proposers hear all hosts, members or not, so that these can be added. */
    void expectAll() {
        for (Host host : hosts) {
            if (hostedRoles.get(host.index()).proposer() != null) {
                hosts.stream().filter(other -> other.type() != NodeType.CLIENT)
                        .forEach(other -> host.node().expect(NodeId.of(other.type(), other.id()), ""));
            }
        }
    }

    /** Reads at a learner. */
    void read(int learner) {
        readers.read(learner);
    }

    /** How many reads wait at a learner. */
    int readsWaiting(int learner) {
        return readers.waiting(learner);
    }

    /** The host of the proposer that leads. */
    Host leader() {
        return hosts.stream().filter(this::leads).findFirst().orElseThrow();
    }

    boolean leads(Host host) {
        Proposer proposer = rolesOf(host).proposer();
        return proposer != null && proposer.view(host.localNanos()).isLeader();
    }

    /** Checks what the healed cluster must achieve. */
    public LivenessCheck liveness() {
        return liveness;
    }

    public CompletionCheck completion() {
        return completion;
    }

    public long decided() {
        return checker.log().decided().watermark();
    }

    public long delivered() {
        return checker.log().submitted().delivered() + checker.log().appends().delivered();
    }

    public Map<Verdict, Long> appendsTold() {
        return checker.log().appends().told();
    }

    private void arrive(Packet packet) {
        trace.note(packet.to(), packet.bytes().length);
        machines.get(packet.to()).arrive(packet);
    }

    @Override
    public int hostOf(NodeId node) {
        return hostsByName.getOrDefault(node, -1);
    }

    @Override
    public void send(Packet packet) {
        trace.note(packet.source().host() + 1_000L * packet.to(), Arrays.hashCode(packet.bytes()));
        network.send(packet);
    }

    @Override
    public boolean mayFail(Host host) {
        return host.type().hosts(RoleType.ACCEPTOR);
    }

    @Override
    public void committing(Host host, long nanos) {
        nemesis.committing(host, nanos);
    }

    @Override
    public void sent(Host host, NodeId to, ByteBuffer datagram) {
        traffic.sent(host, to, datagram);
    }

    @Override
    public void received(Host host, Packet packet, boolean actedOn) {
        traffic.received(host, packet, actedOn);
    }

    @Override
    public void durable(Host host, List<Write> writes) {
        if (host.type().hosts(RoleType.ACCEPTOR)) {
            acceptorStores.durable(host.id(), writes);
        }
        noteLog();
    }

    private void noteLog() {
        if (checker.isFormed() && !checker.logId().equals(begun)) {
            begun = checker.logId();
            listeners.forEach(listener -> listener.logBegan(begun, continuation()));
        }
    }

    @Override
    public void commitTorn(Host host, List<Write> writes) {
        acceptorStores.commitTorn(host.id(), writes);
        noteLog();
    }

    @Override
    public void commitFailed(Host host, List<Write> writes) {
        trace.record("a commit of " + host + " fails");
        acceptorStores.commitFailed(host.id(), writes);
        noteLog();
    }

    @Override
    public void down(Host host) {
        hostedRoles.set(host.index(), HostedRoles.NONE);
        if (host.isLearner()) {
            readers.down(host.id());
        }
        listeners.forEach(listener -> listener.hostDown(host));
    }

    @Override
    public void output(Host host, Output output) {
        trace.print(() -> host + ": " + output);
        if (host.type() == NodeType.CLIENT) {
            Client client = hostedRoles.get(host.index()).client();
            if (client != null) {
                followed.output(host.id(), output, client.logId());
            }
        } else if (host.isLearner() && output instanceof LearnerOutput fromLearner) {
            checker.output(host.id(), output);
            if (output instanceof ReadIndex readIndex) {
                readers.served(host.id(), readIndex);
            }
            learnerStores.output(host.id(), fromLearner);
        }
        listeners.forEach(listener -> listener.output(host, output));
    }

    @Override
    public void roundEnded(Host host) {
        Throwable failure = host.node().failure();
        if (failure instanceof RunFailure found) {
            throw found;
        }
        if (failure != null && !(failure instanceof IncompatibleNodeException
                && (misconfigurations.excuses(host) || (host.isLearner() && checker.isLeftBehind(host.id()))))) {
            throw RunFailure.crash(host.toString(), failure);
        }
        if (failure != null && host.isLearner()) {
            learnerStores.nodeFailed(host.id(), failure);
        }
        bounds.roundEnded(host);
        learnerStores.roundEnded();
        listeners.forEach(listener -> listener.roundEnded(host));
    }
}
