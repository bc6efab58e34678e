package io.synod.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.client.ClientSettings;
import io.synod.cluster.key.KeyFile;
import io.synod.cluster.property.ConfigurationException;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.SealKey;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterFileTests {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path directory;

    @Test
    void withoutAFileItIsTheUsualClusterAtTheUsualPorts() {
        ClusterFile cluster = ClusterFile.readIfThere(directory.resolve("none"));
        assertThat(cluster.addresses().layout().acceptors()).isEqualTo(3);
        assertThat(cluster.addresses().layout().proposers()).isEqualTo(1);
        assertThat(cluster.http(NodeId.of(NodeType.LEARNER, 0))).hasToString("127.0.0.1:8800");
        assertThat(cluster.trimmer()).isZero();
        assertThat(cluster.quorums()).isEqualTo(Quorums.majority(3));
        assertThat(cluster.isLocal()).isTrue();
        assertThat(cluster.datagramBytesMax()).isEqualTo(ProtocolLimits.DATAGRAM_BYTES_MAX);
    }

    @Test
    void clientsSendValuesAsLargeAsTheFileAllows() {
        assertThat(ClusterFile.usual().clientSettings().valueBytesMax()).isEqualTo(1 << 20);
        Map.of("4MB", 4, "2048 kb", 2, "3145728", 3, "1KB", 1, "${LIMIT}", 16).forEach((text, megabytes) -> assertThat(
                ClusterFile.of("paxos.limits.value-bytes-max=" + text).clientSettings().valueBytesMax()).as(text)
                .isEqualTo(megabytes << 20));
    }

    @Test
    void aFileThatWasAskedForMustExist() {
        assertThatThrownBy(() -> ClusterFile.read(directory.resolve("none")))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("there is no such file");
    }

    @Test
    void readsAddressesQuorumsAndTrimmer() throws IOException {
        ClusterFile cluster = read("""
                paxos.cluster.name=orders
                paxos.cluster.acceptors=10.0.0.1:7700,10.0.0.2:7701,10.0.0.3:7702,10.0.0.4:7703
                paxos.cluster.proposers=10.0.0.1:7600
                paxos.cluster.learners=10.0.0.1:9000,10.0.0.2:9001
                paxos.quorum.phase2=2
                paxos.quorum.phase1=3
                synod.http.learner-1=10.0.0.2:80
                synod.trimmer=1
                """);
        assertThat(cluster.addresses().name()).isEqualTo("orders");
        assertThat(cluster.addresses().layout().acceptors()).isEqualTo(4);
        assertThat(cluster.http(NodeId.of(NodeType.LEARNER, 0))).hasToString("10.0.0.1:10000");
        assertThat(cluster.http(NodeId.of(NodeType.LEARNER, 1))).hasToString("10.0.0.2:80");
        assertThat(cluster.quorums()).isEqualTo(new Quorums(4, 3, 2));
        assertThat(cluster.trimmer()).isEqualTo(1);
        assertThat(cluster.isLocal()).isFalse();
        assertThat(cluster.datagramBytesMax()).isBetween(548, 1_472);
    }

    @Test
    void aHostNameThatBeginsLikeALoopbackAddressIsNotLocal() throws IOException {
        assertThat(read("paxos.cluster.host=127.0.0.2").isLocal()).isTrue();
        assertThat(read("paxos.cluster.host=127.example.com").isLocal()).isFalse();
    }

    @Test
    void formerLogsStandOnOneLineOrEachOnItsOwn() throws IOException {
        Continuation first = new Continuation(new LogId(0xA), 7);
        Continuation both = new Continuation(new LogId(0xB), 9, first);
        assertThat(read("paxos.cluster.continues=a:7\n").continuation()).isEqualTo(first);
        assertThat(read("paxos.cluster.continues=b:9,a:7\n").continuation()).isEqualTo(both);
        assertThat(read("paxos.cluster.continues[0]=b:9\npaxos.cluster.continues[1]=a:7\n").continuation())
                .isEqualTo(both);
        assertThat(read("paxos.cluster.continues=\n").continuation()).isNull();
        assertThatThrownBy(() -> read("paxos.cluster.continues=b:9,a\n")).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("paxos.cluster.continues").hasMessageContaining("LOG:INSTANCE");
    }

    @Test
    void aClientHasTheTimesOfItsCluster() throws IOException {
        ClientSettings settings = read("""
                paxos.timing.heartbeat-interval=20ms
                paxos.timing.leader-timeout=900ms
                paxos.timing.learner-lease=12s
                """).clientSettings();
        assertThat(settings.leaderTimeoutNanos()).isEqualTo(900_000_000L);
        assertThat(settings.learner().leaseNanos()).isEqualTo(12_000_000_000L);
        assertThat(settings.learner().sourceSilentNanos()).isEqualTo(80_000_000L);
        assertThat(read("").clientSettings()).isEqualTo(read("paxos.timing.learner-lease=3s").clientSettings());
        assertThatThrownBy(() -> read("paxos.timing.learner-lease=soon\n").clientSettings())
                .hasMessageContaining("paxos.timing.learner-lease is 'soon'");
    }

    @Test
    void bindsWhereTheNodesAreReached() throws IOException {
        assertThat(read("").bindAddress()).isEqualTo("127.0.0.1");
        assertThat(read("paxos.cluster.replicas=[::1]:7500\n").bindAddress()).isEqualTo("::1");
        String agreed = "paxos.security.allow-plaintext=true\n";
        assertThat(read(agreed + "paxos.cluster.replicas=10.0.0.1:7500\n").bindAddress()).isEqualTo("0.0.0.0");
        assertThat(read(agreed + "paxos.cluster.replicas=10.0.0.1:7500,[2001:db8::1]:7500\n").bindAddress())
                .isEqualTo("::");
        assertThatThrownBy(() -> read("paxos.cluster.replicas=10.0.0.1:7500\n").bindAddress())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("paxos.security.allow-plaintext=true");
    }

    @Test
    void keysAreNamedFromWhereTheFileIs() throws IOException {
        KeyRing ring = KeyRing.of(SealKey.draw(3, new SecureRandom())).forClients();
        Files.writeString(directory.resolve("client.keys"), KeyFile.text(ring));
        String elsewhere = "paxos.cluster.replicas=10.0.0.1:7500\n";
        ClusterFile sealed = read(elsewhere + "paxos.security.key-file=client.keys\n");
        assertThat(Objects.requireNonNull(sealed.keys()).ring()).isEqualTo(ring);
        assertThat(sealed.bindAddress()).isEqualTo("0.0.0.0");
        assertThat(Objects.requireNonNull(read("paxos.security.keys=" + ring.sending().text() + "\n").keys()).ring())
                .isEqualTo(ring);
        assertThat(read("").keys()).isNull();
        assertThatThrownBy(() -> read("paxos.security.key-file=none.keys\n").keys())
                .isInstanceOf(ConfigurationException.class).hasMessageContaining("none.keys'; there is no such file");
        assertThatThrownBy(() -> read("paxos.security.keys=1 client\n").keys())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("it is no list of keys: key 1, line 1");
    }

    @Test
    void theFileNamesTheTokenAndOneThatIsGivenWins() throws IOException {
        Files.writeString(directory.resolve("a.token"), "\uFEFFtoken-a \r\n");
        Path other = Files.writeString(directory.resolve("b.token"), "token-b\n");
        ClusterFile file = read("synod.token-file=a.token\n");
        assertThat(file.calls(null).authorization()).isEqualTo("Bearer token-a");
        assertThat(file.calls(other).authorization()).isEqualTo("Bearer token-b");
        assertThat(ClusterFile.usual().calls(null).authorization()).isNull();
        assertThat(ClusterFile.usual().calls(null).scheme()).isEqualTo("http");
        assertThatThrownBy(() -> file.calls(directory.resolve("none"))).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("none: there is no such file");
    }

    @Test
    void aReplicaAnswersForItsLearner() throws IOException {
        ClusterFile cluster = read("paxos.cluster.replicas=127.0.0.1:7500,127.0.0.1:7501,127.0.0.1:7502\n");
        assertThat(cluster.addresses().layout().replicas()).isTrue();
        assertThat(cluster.http(cluster.addresses().layout().learner(2))).hasToString("127.0.0.1:8502");
    }

    @Test
    void namesWhatIsWrong() {
        assertThatThrownBy(() -> read("paxos.cluster.acceptors=nonsense\n"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("paxos.cluster.acceptors[0] is 'nonsense'");
    }

    /** As editors, PowerShell and old Macs save it, and by names as Spring takes them. */
    @Test
    void everyOrdinaryFormSaysTheSame() throws IOException {
        String properties = """
                # the cluster of Zo\u00eb
                paxos.cluster.name=k\u00f6ln
                paxos.cluster.acceptors=127.0.0.1:12700,127.0.0.1:12701
                paxos.quorum.phase1=2
                """;
        String yaml = """
                paxos:
                  cluster:
                    name: k\u00f6ln
                    acceptors:
                      - 127.0.0.1:12700
                      - 127.0.0.1:12701
                  quorum:
                    phase1: 2
                """;
        List<String> forms = List.of(properties, yaml,
                properties.replace("paxos.cluster.", "paxos.cluster.").replace("acceptors", "ACCEPTORS"),
                properties.replace("=", " = ").replace("\n", " \t\n"),
                properties.replace("acceptors=127.0.0.1:12700,",
                        "acceptors[0]=127.0.0.1:12700\npaxos.cluster.acceptors[1]="),
                properties.replace("paxos.cluster.name", "Paxos.Cluster.Name"),
                "---\n" + yaml.replace("\n", "  # why\n"),
                yaml.replace("k\u00f6ln", "\"k\u00f6ln\"").replace("- 127.0.0.1:12700", "- '127.0.0.1:12700'"));
        for (String form : forms) {
            String name = form.contains("=") ? "cluster.conf" : "cluster.yml";
            for (String end : List.of("\n", "\r\n", "\r")) {
                String text = form.replace("\n", end);
                requireKoeln(name, text.getBytes(StandardCharsets.UTF_8));
                requireKoeln(name, ("\uFEFF" + text).getBytes(StandardCharsets.UTF_8));
                requireKoeln(name, ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE));
                requireKoeln(name, ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16BE));
            }
        }
    }

    private void requireKoeln(String name, byte[] bytes) throws IOException {
        ClusterFile cluster = ClusterFile.read(Files.write(directory.resolve(name), bytes));
        assertThat(cluster.addresses().name()).isEqualTo("k\u00f6ln");
        assertThat(cluster.addresses().addresses()).hasSize(4)
                .containsEntry(NodeId.of(NodeType.ACCEPTOR, 1), PeerAddress.parse("127.0.0.1:12701"));
        assertThat(cluster.quorums().phase1()).isEqualTo(2);
    }

    /** As properties, this text would have a known name, and describe the default cluster. */
    @Test
    void yamlUnderAnotherNameIsRefused() {
        assertThatThrownBy(() -> read("synod.trimmer: 1\npaxos:\n  cluster:\n    name: orders\n"))
                .hasMessageEndingWith("cluster.properties: line 2: it is YAML; its name must end in .yml or .yaml");
    }

    /** Each of these once made a command talk to another cluster than the file names. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            paxos.cluster.acceptor=127.0.0.1:12700    | paxos.cluster.acceptor (line 1) is not known; did you mean \
            paxos.cluster.acceptors?
            paxos.clusteracceptors=127.0.0.1:12700    | paxos.clusteracceptors (line 1) is not known; did you mean \
            paxos.cluster.acceptors?
            cluster.acceptors=127.0.0.1:12700         | line 1: this is no cluster file: it sets nothing that begins \
            with paxos.cluster. or the like
            synod.trimer=1                            | synod.trimer (line 1) is not known; must be synod.trimmer, \
            synod.token-file
            synod.http.lerner-0=127.0.0.1:1           | synod.http.lerner-0 (line 1) is not known; must be synod.trimmer
            paxos.cluster.acceptors[1]=127.0.0.1:1    | paxos.cluster.acceptors[0] is not set; ids start at 0 and \
            have no gap
            paxos.cluster.name=${NAME:orders}         | paxos.cluster.name is '${NAME:orders}'; only services fill in \
            ${...}
            paxos.cluster.name=                       | paxos.cluster.name is ''; must not be empty
            paxos.quorum.phase2=9                     | paxos.quorum.phase2 is '9'; must be between 1 and 3, since \
            the cluster has 3 acceptors
            synod.http.learner-0=here                 | synod.http.learner-0 is 'here'; must be host:port
            """)
    void whatWouldBeMisreadIsRefusedWithTheFileAndWhatToDo(String line, String why) {
        assertThatThrownBy(() -> read(line)).isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith(directory.resolve("cluster.properties") + ": " + why)
                .hasMessageNotContaining("\n");
    }

    @Test
    void anotherEncodingIsRefusedWithFileAndLine() throws IOException {
        Path file = Files.write(directory.resolve("cluster.properties"),
                "# one\npaxos.cluster.name=k\u00f6ln\n".getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> ClusterFile.read(file)).isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("the cluster file " + file + ": line 2 is not text in UTF-8");
    }

    @Test
    void whatOnlyServicesReadMayStandBesideIt() throws IOException {
        assertThat(read("""
                server.port=8800
                logging.level.root=INFO
                paxos.learner.data-directory=${HOME}/learner
                paxos.cluster.name=a
                """).addresses().name()).isEqualTo("a");
    }

    @Test
    void formerLogsThatOnlyServicesCanNameAreNotNeeded() throws IOException {
        for (String name : List.of("paxos.cluster.continues", "paxos.cluster.continues[0]")) {
            assertThat(read(name + "=${FORMER:}\n").continuation()).as(name).isNull();
        }
    }

    private ClusterFile read(String text) throws IOException {
        Path file = directory.resolve("cluster.properties");
        Files.writeString(file, text);
        return ClusterFile.read(file);
    }
}
