package io.synod.service.client;

import io.synod.acceptor.Acceptor;
import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.state.AcceptorReplay;
import io.synod.client.Client;
import io.synod.client.ClientSettings;
import io.synod.learner.Learner;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerStarted;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.LearnerSettings;
import io.synod.proposer.Proposer;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyFindings;
import io.synod.protocol.stream.LabeledValue;
import io.synod.role.Output;
import io.synod.role.Role;
import io.synod.runtime.Node;
import io.synod.runtime.OutputSink;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.setup.NodeSettings;
import io.synod.runtime.storage.MemoryStorage;
import io.synod.runtime.transport.InProcessHost;
import io.synod.runtime.transport.Transport;
import io.synod.submission.StreamCalls;
import io.synod.submission.Submissions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** One replica and one client, without a socket or a disk. Nothing runs before {@link #start}. */
public final class MemoryCluster implements AutoCloseable {

    private static final ClusterLayout LAYOUT = new ClusterLayout(1, 1, 1, true);
    private static final Quorums QUORUMS = Quorums.majority(1);
    private static final long DEADLINE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private record Written(String value, LogPosition place) {}

    private final InProcessHost host = new InProcessHost();
    private final List<Written> log = new CopyOnWriteArrayList<>();
    private final Client client =
            new Client(ClientSettings.of(LAYOUT, QUORUMS).withDeadlineNanos(DEADLINE_NANOS), new SplittableRandom(1));
    private final EventLoop replicaLoop;
    private final EventLoop clientLoop;
    private final Submissions submissions;
    private volatile LogId logId = LogId.UNKNOWN;

    public MemoryCluster() {
        replicaLoop = loop(host, NodeType.REPLICA, 11, this::note, List.of(
                new Acceptor(AcceptorSettings.of(0, LAYOUT, QUORUMS).withFormingLevel(Levels.OWN.highest()),
                        new AcceptorReplay(new StorageId(1, 7)).recovery(), new SplittableRandom(2)),
                new Proposer(ProposerSettings.of(0, LAYOUT, QUORUMS), 11, new SplittableRandom(3)),
                new Learner(LearnerSettings.of(0, LAYOUT, QUORUMS), LearnerRecovery.empty(new StorageId(1, 8)),
                        new SplittableRandom(4))));
        List<OutputSink> sinks = new ArrayList<>();
        clientLoop = loop(host.neighbour(), NodeType.CLIENT, 13, OutputSink.toAll(sinks), List.of(client));
        submissions = new Submissions(client, clientLoop, DEADLINE_NANOS, () -> logId,
                () -> List.of(new OneStream()));
        sinks.add(output -> {
            if (output instanceof LearnerStarted started) {
                logId = started.logId();
            }
        });
        sinks.add(submissions);
    }

    private static EventLoop loop(InProcessHost on, NodeType type, long incarnation, OutputSink outputs,
            List<Role> roles) {
        NodeSettings settings = NodeSettings.of(type, 0, incarnation, 42, LAYOUT, 1_472);
        MemoryStorage storage = new MemoryStorage();
        Transport transport = on.attach(settings.nodeId(), null);
        EventLoop loop = new EventLoop(
                new Node(settings, roles, storage, outputs, transport, new SplittableRandom(incarnation)), transport);
        storage.attach(loop);
        return loop;
    }

    private void note(Output output) {
        if (output instanceof Delivered delivered) {
            delivered.runs().forEach(run -> run.values().forEach(value -> {
                LabeledValue labeled = LabeledValue.of(value);
                if (labeled != null) {
                    log.add(new Written(labeled.value().utf8(),
                            new LogPosition(delivered.instance(), run.firstIndex())));
                }
            }));
        }
    }

    /** Answers as a learner would if all labeled values belonged to one stream, and every condition had failed. */
    private final class OneStream implements StreamCalls {
        @Override
        public KeyFindings findKeys(List<Digest> keys) {
            return KeyFindings.none(logId, KeyFindings.State.NEEDLESS);
        }

        @Override
        public AppendFindings check(LogId named, AtomicAppend append) {
            return new AppendFindings(logId,
                    List.of(new AppendFindings.Finding(AppendFindings.Kind.CHANGED, written().getFirst().place)),
                    List.of(), 0);
        }
    }

    void start() throws IOException {
        replicaLoop.start("replica");
        clientLoop.start("client");
    }

    public Submissions submissions() {
        return submissions;
    }

    /** Returns the host of the replica, which a test can pause. */
    InProcessHost host() {
        return host;
    }

    /** Returns how many values and appends the client has taken. */
    long taken() {
        return clientLoop.call((nowNanos, _) -> client.view(nowNanos).counts().submitted(), DEADLINE_NANOS);
    }

    /** Returns the labeled values in the log. */
    List<String> values() {
        return written().stream().map(Written::value).toList();
    }

    private List<Written> written() {
        return replicaLoop.call((_, _) -> List.copyOf(log), DEADLINE_NANOS);
    }

    @Override
    public void close() {
        clientLoop.stop();
        replicaLoop.stop();
    }
}
