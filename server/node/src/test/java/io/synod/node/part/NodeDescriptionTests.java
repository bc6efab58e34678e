package io.synod.node.part;

import static io.synod.node.LoneNode.describe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.BufferSizes;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.udp.address.PeerAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeDescriptionTests {

    @Test
    void anEmbeddedMemberRefusesAnOpenIdProvider() {
        PropertyValues properties =
                PropertyValues.of(Map.of("paxos.role", "acceptor", "paxos.security.jwt.issuer", "https://id.example"));
        assertThatThrownBy(() -> NodeDescription.of(properties, BufferSizes.ofThisHeap()))
                .hasMessageContainingAll("paxos.security.jwt.issuer", "only services verify JWTs");
    }

    @Test
    void withoutAnythingSetThereAreThreeAcceptorsAProposerAndALearnerAtTheUsualPorts() {
        NodeDescription node = describe("role=acceptor");
        assertThat(node.layout()).isEqualTo(new ClusterLayout(3, 1, 1, false));
        assertThat(node.quorums()).isEqualTo(Quorums.majority(3));
        assertThat(node.trimQuorum()).isEqualTo(1);
        assertThat(node.cluster().addresses())
                .containsEntry(NodeId.of(NodeType.ACCEPTOR, 2), PeerAddress.parse("127.0.0.1:7702"))
                .containsEntry(NodeId.of(NodeType.PROPOSER, 0), PeerAddress.parse("127.0.0.1:7600"))
                .containsEntry(NodeId.of(NodeType.LEARNER, 0), PeerAddress.parse("127.0.0.1:7800")).hasSize(5);
        assertThat(node.udp().bind()).isEqualTo(new InetSocketAddress("127.0.0.1", 7_700));
        assertThat(node.valueBytesMax()).isEqualTo(1 << 20);
    }

    /** What was configured before there was a smaller quorum keeps its meaning. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster.learner-count=1                                   | 1 | 0
            cluster.learner-count=2                                   | 2 | 0
            cluster.learner-count=5                                   | 3 | 0
            cluster.learner-count=5 quorum.trim-min=1                 | 3 | 1
            cluster.learner-count=5 quorum.trim-min=2                 | 3 | 2
            cluster.learner-count=5 quorum.trim=4                     | 4 | 4
            cluster.learner-count=5 quorum.trim=4 quorum.trim-min=1   | 4 | 1
            """)
    void aMajorityOfLearnersHoldsWhatIsTrimmedAndTheSmallerQuorumIsOpenUnlessSet(String properties, int quorum,
            int min) {
        NodeDescription node = describe(("role=acceptor " + properties).split(" "));
        assertThat(node.trimQuorum()).isEqualTo(quorum);
        assertThat(node.trimMin()).isEqualTo(min);
    }

    @Test
    void onTheLoopbackDatagramsAreAsLargeAsUdpAllows() {
        assertThat(describe("role=acceptor").datagramBytesMax()).isEqualTo(65_507);
    }

    @Test
    void onAnyAddressDatagramsFitTheInterfacesAndEthernet() {
        assertThat(describe("role=acceptor", "transport.bind-address=0.0.0.0", "security.allow-plaintext=true")
                .datagramBytesMax()).isBetween(548, 1_472);
    }

    @Test
    void replicasHoldOneOfEachRole() {
        NodeDescription node = describe("role=replica", "id=2", "cluster.replica-count=3");
        assertThat(node.layout()).isEqualTo(new ClusterLayout(3, 3, 3, true));
        assertThat(node.udp().bind().getPort()).isEqualTo(7_502);
        assertThat(node.role().httpPort(2)).isEqualTo(8_502);
        assertThat(node.cluster().addresses()).hasSize(3);
    }

    @Test
    void aClientIsNotConfiguredAndBindsByItsOwnId() {
        NodeDescription node = describe("role=client", "id=5");
        assertThat(node.udp().bind().getPort()).isEqualTo(7_905);
        assertThat(node.nodeId(77)).isEqualTo(NodeId.client(77));
        assertThat(describe("role=client", "transport.port=0").udp().bind().getPort()).isZero();
    }

    @Test
    void listedAddressesCountAndHoldTheOwnPort() {
        NodeDescription node =
                describe("role=acceptor", "id=1", "cluster.acceptors=a.example:9000,b.example:9001,[::1]:9002",
                        "quorum.phase1=3", "quorum.phase2=1");
        assertThat(node.layout().acceptors()).isEqualTo(3);
        assertThat(node.udp().bind().getPort()).isEqualTo(9_001);
        assertThat(node.quorums()).isEqualTo(new Quorums(3, 3, 1));
        assertThat(node.cluster().addresses()).containsEntry(NodeId.of(NodeType.ACCEPTOR, 2),
                new PeerAddress("::1", 9_002));
    }

    @Test
    void theClusterIdIsAHashOfWhatNoChangeOfMembersTouches() {
        long usual = describe("role=acceptor").clusterId();
        assertThat(usual).isEqualTo(0xa5c8becb4263eca8L);
        assertThat(describe("role=acceptor", "cluster.name=a").clusterId()).isNotEqualTo(usual);
        assertThat(describe("role=replica", "cluster.replica-count=3").clusterId()).isNotEqualTo(usual);
        for (String own : new String[] {"id=2", "cluster.acceptor-count=5", "quorum.phase1=3", "quorum.phase2=3",
                "cluster.proposer-count=2", "cluster.learner-count=2",
                "cluster.host=host.example", "quorum.trim=1", "transport.port=1"}) {
            assertThat(describe("role=acceptor", own).clusterId()).as(own).isEqualTo(usual);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id=3                                                  | paxos.id is '3'; must be between 0 and 2, since \
            the cluster has 3 acceptors
            id=-1                                                 | paxos.id is '-1'; must be between 0 and 2, since \
            the cluster has 3 acceptors
            role=learner id=1                                     | paxos.id is '1'; must be 0, since the cluster has \
            1 learner
            role=client id=100                                    | paxos.id is '100'; must be between 0 and 99
            role=replica                                          | paxos.role is 'replica'; the cluster has no \
            replicas: set paxos.cluster.replica-count or paxos.cluster.replicas
            cluster.replica-count=3                               | paxos.role is 'acceptor'; the cluster is one of \
            replicas (paxos.cluster.replicas)
            cluster.replica-count=3 cluster.acceptor-count=3      | paxos.cluster.acceptor-count is '3'; a cluster of \
            replicas has no acceptors beside them
            cluster.acceptor-count=0                              | paxos.cluster.acceptor-count is '0'; must be \
            between 1 and 31
            cluster.acceptor-count=32                             | paxos.cluster.acceptor-count is '32'; must be \
            between 1 and 31
            cluster.learner-count=101                             | paxos.cluster.learner-count is '101'; must be \
            between 1 and 100
            cluster.acceptor-count=2 cluster.acceptors=a:1        | paxos.cluster.acceptor-count is '2'; \
            paxos.cluster.acceptors lists 1: set one of the two
            cluster.acceptors=a:1,,b:2                            | paxos.cluster.acceptors[1] is ''; ids start at 0: \
            give it a host:port, or - where nobody has the id
            cluster.acceptors=a:1,b:2,a:1                         | paxos.cluster.acceptors[2] is 'a:1'; an address \
            belongs to one node, and this one is that of paxos.cluster.acceptors[0]
            cluster.learners=127.0.0.1:7700                       | paxos.cluster.learners[0] is '127.0.0.1:7700'; an \
            address belongs to one node, and this one is that of paxos.cluster.acceptors[0]
            cluster.acceptors=a:1,b                               | paxos.cluster.acceptors[1] is 'b'; must be \
            host:port, such as 127.0.0.1:7700 or [::1]:7700
            cluster.acceptors=a:1,b:70000                         | paxos.cluster.acceptors[1] is 'b:70000'; must be \
            host:port, such as 127.0.0.1:7700 or [::1]:7700
            cluster.acceptors=::1:7700                            | paxos.cluster.acceptors[0] is '::1:7700'; must be \
            host:port, such as 127.0.0.1:7700 or [::1]:7700
            quorum.phase1=4                                       | paxos.quorum.phase1 is '4'; must be between 1 and \
            3, since the cluster has 3 acceptors
            quorum.phase2=0                                       | paxos.quorum.phase2 is '0'; must be between 1 and \
            3, since the cluster has 3 acceptors
            quorum.phase2=1                                       | paxos.quorum.phase2 is '1'; must be between 2 and \
            3, since paxos.quorum.phase1 is 2 and any two quorums of the 3 acceptors must meet
            quorum.phase1=1                                       | paxos.quorum.phase1 is '1'; must be between 2 and \
            3, since paxos.quorum.phase2 is 2 and any two quorums of the 3 acceptors must meet
            quorum.phase1=2 quorum.phase2=1                       | paxos.quorum.phase2 is '1'; must be between 2 and \
            3, since paxos.quorum.phase1 is 2 and any two quorums of the 3 acceptors must meet
            quorum.trim=2                                         | paxos.quorum.trim is '2'; must be 1, since the \
            cluster has 1 learner
            quorum.trim-min=2                                     | paxos.quorum.trim-min is '2'; must be 1, since \
            paxos.quorum.trim is 1
            learner.can-trim=true learner.trim-every=16777217     | paxos.learner.trim-every is '16777217'; must be \
            at most half of paxos.acceptor.stored-instances-max, 16777216 here: acceptors would be full before they \
            are asked to trim
            learner.can-trim=true acceptor.stored-bytes-max=63MB  | paxos.learner.trim-every-bytes is '33554432 \
            bytes'; must be at most half of paxos.acceptor.stored-bytes-max, 33030144 bytes here: acceptors would be \
            full before they are asked to trim
            transport.bind-address=0.0.0.0                        | paxos.transport.bind-address is '0.0.0.0'; \
            without a cluster key (paxos.security.key-file) it must be the loopback, such as 127.0.0.1; \
            paxos.security.allow-plaintext=true allows any address, in a network that you trust
            transport.bind-address=0.0.0.0 security.allow-open-http=true | paxos.transport.bind-address is '0.0.0.0'; \
            without a cluster key (paxos.security.key-file) it must be the loopback, such as 127.0.0.1; \
            paxos.security.allow-plaintext=true allows any address, in a network that you trust
            transport.bind-address=localhost                      | paxos.transport.bind-address is 'localhost'; must \
            be an address of this host by number, such as 127.0.0.1, 10.0.0.5 or 0.0.0.0
            cluster.host=10.0.0.5                                 | paxos.transport.bind-address is '127.0.0.1'; the \
            node's own address is 10.0.0.5:7700, at which nobody would reach it: set it to that host's address or \
            0.0.0.0
            transport.port=70000                                  | paxos.transport.port is '70000'; must be between \
            0 and 65535
            transport.datagram-bytes-max=100                      | paxos.transport.datagram-bytes-max is '100'; must \
            be between 548 and 65507
            transport.batch-datagrams-max=0                       | paxos.transport.batch-datagrams-max is '0'; must \
            be between 1 and 4096
            transport.receive-buffer=1KB                          | paxos.transport.receive-buffer is '1024 bytes'; \
            must be between 4096 and 1073741824 bytes
            transport.mailbox-tasks-max=0                         | paxos.transport.mailbox-tasks-max is '0'; must be \
            between 1 and 1048576
            limits.value-bytes-max=17MB                           | paxos.limits.value-bytes-max is '17825792 bytes'; \
            must be between 1 and 16777216 bytes
            limits.sessions-max=1                                 | paxos.limits.sessions-max is '1'; must be between \
            16384 and 16777216
            timing.heartbeat-interval=0ms                         | paxos.timing.heartbeat-interval is '0ms'; must be \
            a time above 0, such as 50ms
            timing.leader-timeout=99ms                            | paxos.timing.leader-timeout is '99ms'; must be \
            twice paxos.timing.heartbeat-interval or more, 100ms here
            """)
    void whatCannotBeIsRefusedInOneLineThatNamesPropertyValueAndWhatIsAllowed(String properties, String line) {
        String[] pairs = ("role=acceptor " + properties).split(" ");
        assertThatThrownBy(() -> describe(pairs)).isInstanceOf(ConfigurationException.class).hasMessage(line);
    }

    @Test
    void withoutARoleThereIsNoNode() {
        assertThatThrownBy(() -> describe("id=0")).isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("paxos.role is not set; ");
    }

    @ParameterizedTest
    @CsvSource({"learner, learner.subscribers-max=0", "proposer, proposer.queued-bytes-max=2GB",
            "client, client.window=0"})
    void aRolesOwnPropertyStopsOnlyNodesOfThatRole(String role, String pair) {
        assertThat(describe("role=acceptor", pair).role()).isEqualTo(NodeType.ACCEPTOR);
        assertThatThrownBy(() -> describe("role=" + role, pair)).hasMessageStartingWith("paxos." + pair.split("=")[0]);
    }
}
