package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Ballot;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.codec.RejectReason;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.SealKey;
import io.synod.runtime.setup.NodeCounters.Count;
import io.synod.runtime.setup.NodeSettings;
import io.synod.runtime.storage.MemoryStorage;
import io.synod.runtime.transport.DatagramHandler;
import io.synod.runtime.transport.InProcessHost;
import io.synod.runtime.transport.Transport;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Nodes with keys exchange plain text inside their process, and nowhere else. */
class InProcessSealsTests {

    private static final NodeId ACCEPTOR = NodeId.of(NodeType.ACCEPTOR, 0);
    private static final NodeId LEARNER = NodeId.of(NodeType.LEARNER, 0);
    private static final int KEY_ID = 5;
    private static final Accepted VOTE = new Accepted(new Ballot(1, 1, 7), 1, 0, null);

    /** A socket that keeps what is sent through it. */
    private record Socket(List<ByteBuffer> sent) implements Transport {
        @Override
        public void send(NodeId to, @Nullable SocketAddress learned, ByteBuffer datagram) {
            sent.add(ByteBuffer.allocate(datagram.remaining()).put(datagram).flip());
        }

        @Override
        public int receive(DatagramHandler handler) {
            return 0;
        }

        @Override
        public void open() {}

        @Override
        public void flush() {}

        @Override
        public void await(long nanosMax) {}

        @Override
        public void wakeup() {}

        @Override
        public void close() {}
    }

    private final KeyRing keys = KeyRing.of(SealKey.draw(KEY_ID, new Random(1)));
    private final InProcessHost host = new InProcessHost();
    private final Socket socket = new Socket(new ArrayList<>());
    private final Transport ofAcceptor = host.attach(ACCEPTOR, socket);
    private final Transport ofLearner = host.attach(LEARNER, null);
    private final RecordingRole sender = new RecordingRole(RoleType.ACCEPTOR);
    private final RecordingRole receiver = new RecordingRole(RoleType.LEARNER);
    private final Node acceptor = start(ACCEPTOR, sender, ofAcceptor);
    private final Node learner = start(LEARNER, receiver, ofLearner);

    private Node start(NodeId id, RecordingRole role, Transport transport) {
        NodeSettings settings = NodeSettings.of(id.type(), id.id(), 100, TestCluster.CLUSTER,
                new ClusterLayout(3, 2, 2, false), TestCluster.DATAGRAM_BYTES).withKeys(keys);
        Node node = new Node(settings, List.of(role), new MemoryStorage(), output -> {}, transport, new Random(1));
        node.start(0);
        return node;
    }

    private static void round(Node node, Transport transport) throws IOException {
        transport.receive((datagram, source) -> node.receive(datagram, source, 0));
        node.endRound(0);
        transport.flush();
    }

    private void send() throws IOException {
        sender.sendNextRound(LEARNER, VOTE);
        round(acceptor, ofAcceptor);
    }

    @Test
    void aSenderInTheProcessCountsAsUsingTheCurrentKey() throws IOException {
        for (int i = 0; i < 3; i++) {
            send();
            round(learner, ofLearner);
        }

        assertThat(receiver.messages()).contains(VOTE);
        assertThat(learner.keyIdOf(ACCEPTOR)).isEqualTo(KEY_ID);
        assertThat(learner.counters().get(Count.OTHER_KEY)).isZero();
    }

    @Test
    void theSameDatagramFromASocketIsRefusedAsPlainText() throws IOException {
        send();

        ofLearner.receive((datagram, source) -> learner.receive(datagram, TestCluster.addressOf(1), 0));

        assertThat(learner.counters().rejected(RejectReason.UNSEALED)).isEqualTo(1);
    }

    @Test
    void aNodeThatHasLeftTheProcessGetsSealedDatagrams() throws IOException {
        send();
        ofLearner.close();
        send();

        assertThat(socket.sent()).hasSize(1);
        learner.receive(socket.sent().getFirst(), TestCluster.addressOf(1), 0);
        assertThat(learner.counters().rejected(RejectReason.NOT_ADMITTED)).as("it passed the seal").isEqualTo(1);
    }

    @Test
    void plainTextStaysOffTheSocketIfItsReceiverLeavesMeanwhile() throws IOException {
        Consumer<ByteBuffer> route = Objects.requireNonNull(ofAcceptor.routeInProcess(LEARNER, null));
        ofLearner.close();

        route.accept(ByteBuffer.allocate(1));
        ofAcceptor.flush();

        assertThat(socket.sent()).isEmpty();
    }
}
