package io.synod.cli.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.synod.cli.SynodCommand;
import io.synod.cli.keys.CertificateAuthority;
import io.synod.cli.remote.StubMember;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.RetentionLimits;
import io.synod.cluster.http.RenewableTls;
import io.synod.cluster.key.KeyFile;
import io.synod.cluster.property.PaxosProperties;
import io.synod.file.StoreFiles;
import io.synod.protocol.LogId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class InitCommandTests {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private Path site() {
        return directory.resolve("orders");
    }

    private int init(String... arguments) {
        CommandLine commandLine = SynodCommand.commandLine();
        commandLine.setOut(new PrintWriter(out, true));
        commandLine.setErr(new PrintWriter(err, true));
        return commandLine
                .execute(Stream.concat(Stream.of("init", site().toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private List<String> replicas(String folder) {
        return ClusterFile.read(site().resolve(folder).resolve("cluster.yml")).values().get(PaxosProperties.REPLICAS);
    }

    private List<String> hostsOfCertificate(String folder) throws IOException {
        return CertificateAuthority.hostsOf(Files.readString(site().resolve(folder).resolve("host.pem")));
    }

    /** Returns a member that shows the certificate which the folder of 127.0.0.1 has at the time of a call. */
    private StubMember withTls(int id) throws IOException {
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(new RenewableTls(this::hostsContext)));
        return new StubMember(id, server);
    }

    private SSLContext hostsContext() {
        Path folder = site().resolve("127.0.0.1");
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            if (Files.exists(folder)) {
                byte[] key = Base64.getMimeDecoder()
                        .decode(Files.readString(folder.resolve("host.key")).replaceAll("-----.*-----", ""));
                store.setKeyEntry("host", KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
                        new char[0], new Certificate[] {CertificateFactory.getInstance("X.509").generateCertificate(
                                new ByteArrayInputStream(Files.readAllBytes(folder.resolve("host.pem"))))});
            }
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, new char[0]);
            context.init(keys.getKeyManagers(), null, null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    @Tag("slow")
    void aCertificateIsRenewedOnlyInItsLastYearAndOnlyWithTheAuthoritysKey() throws IOException {
        assertThat(init("a.example")).isZero();
        Path certificate = site().resolve("a.example/host.pem");
        String first = Files.readString(certificate);

        Site.in(site()).renewCertificates(Instant.now().plus(Duration.ofDays(8 * 365)));
        assertThat(certificate).hasContent(first);
        Site.in(site()).renewCertificates(Instant.now().plus(Duration.ofDays(9 * 365 + 10)));
        assertThat(certificate).content().isNotEqualTo(first);

        Files.delete(site().resolve("authority.key"));
        assertThat(init("--refresh")).isEqualTo(ExitStatus.REFUSED.code());
        assertThat(err.toString()).contains("authority.key is missing", "--refresh --tls");
    }

    @Test
    @Tag("slow")
    void aSiteWithPlainHttpGetsTlsOnlyWhenItIsAskedFor() throws IOException {
        try (StubMember plain = new StubMember(0)) {
            assertThat(init(plain.udp())).isZero();
            plain.knows(1, plain);
            // What remains is what version 0.7.0 has written.
            for (String file : List.of("authority.key", "authority.pem", "127.0.0.1/authority.pem",
                    "127.0.0.1/host.key", "127.0.0.1/host.pem")) {
                Files.delete(site().resolve(file));
            }
            Path clusterFile = site().resolve("cluster.yml");
            Files.writeString(clusterFile, Files.readString(clusterFile).replaceFirst("synod.ca-file.*\n", ""));

            assertThat(init("--refresh")).as("%s", err).isZero();
            assertThat(site().resolve("127.0.0.1/cluster.yml")).content().doesNotContain("bundle");
            assertThat(site().resolve("127.0.0.1/install")).content().doesNotContain("host.pem");

            assertThat(init("--refresh", "--tls")).as("%s", err).isZero();
            assertThat(site().resolve("127.0.0.1/cluster.yml")).content().contains("server.ssl.bundle");
            assertThat(hostsOfCertificate("127.0.0.1")).contains("127.0.0.1");
            assertThat(ClusterFile.read(clusterFile).calls(null).scheme()).isEqualTo("https");
        }
    }

    @Test
    @Tag("slow")
    void aNewAuthoritySignsForAllHostsAndTheFormerStaysTrusted() throws IOException {
        try (StubMember member = withTls(0)) {
            assertThat(init(member.udp())).isZero();
            member.knows(1, member);
            String former = Files.readString(site().resolve("authority.pem"));
            Files.delete(site().resolve("authority.key"));

            assertThat(init("--refresh", "--tls")).as("%s", err).isZero();

            String both = Files.readString(site().resolve("127.0.0.1/authority.pem"));
            assertThat(both).startsWith(former);
            Files.writeString(site().resolve("authority.pem"), both.substring(former.length()));
            assertThat(init("--refresh")).as("%s", err).isZero();
        }
    }

    @Test
    void eachHostGetsWhatItNeedsAndNotTheOperatorsToken() throws IOException {
        assertThat(init("a.example", "b.example:7000", "fd00::3")).isZero();

        assertThat(replicas("")).containsExactly("a.example:7500", "b.example:7000", "[fd00::3]:7502")
                .isEqualTo(replicas("fd00__3"));
        assertThat(site().resolve("b.example").toFile().list()).containsExactlyInAnyOrder("cluster.yml", "replica.yml",
                "replica-1.yml", "cluster.keys", "tokens", "cluster.token", "install", "authority.pem", "host.pem",
                "host.key");
        assertThat(site().resolve("b.example/install")).content().contains("in authority.pem host.key host.pem ");
        assertThat(ClusterFile.read(site().resolve("cluster.yml")).calls(null).scheme()).isEqualTo("https");
        assertThat(site().resolve("b.example/cluster.yml")).content().contains("server.ssl.bundle: 'synod'",
                "paxos.security.http-bundle: 'synod'");
        assertThat(hostsOfCertificate("b.example")).contains("b.example").doesNotContain("a.example");
        assertThat(hostsOfCertificate("fd00__3")).contains("fd00:0:0:0:0:0:0:3");
        assertThat(err.toString())
                .contains("synods://TOKEN@a.example:8500,b.example:8000,[fd00::3]:8502?ca=authority.pem");
        assertThat(site().resolve("b.example/cluster.yml")).content().contains("server.port: '8000'");
        assertThat(site().resolve("b.example/install")).content().contains("enable --now synod@replica-1\n");
        assertThat(Objects.requireNonNull(ClusterFile.read(site().resolve("cluster.yml")).keys()).ring())
                .isEqualTo(KeyFile.read("a host's", site().resolve("a.example/cluster.keys")).forClients());
        for (Path file : StoreFiles.tree(site()).stream().filter(Files::isRegularFile).toList()) {
            assertThat(Files.getPosixFilePermissions(file)).as("%s", file)
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void everyHostIsToldTheRetention() {
        assertThat(init("a.example", "b.example", "--retention", "age=unlimited,bytes=20gb")).isZero();
        for (String folder : List.of("", "a.example", "b.example")) {
            assertThat(RetentionLimits.of(ClusterFile.read(site().resolve(folder).resolve("replica.yml")).values()))
                    .hasToString("age=unlimited,bytes=20GB");
        }
        assertThat(init("--refresh", "--retention", "unlimited")).isEqualTo(ExitStatus.USAGE.code());
        assertThat(err.toString()).contains("--retention is for a new cluster");
    }

    @Test
    void mistakesWriteNothingAndKeysAreNeverOverwritten() throws IOException {
        for (List<String> wrong : List.of(List.<String>of(), List.of("../up"), List.of("a:1", "a:1"),
                List.of("a:65000"), List.of("a", "--retention", "30d"), List.of("a", "--retention", "bytes=1KB"),
                List.of("a", "--refresh"), List.of("a", "--name", "a b"), List.of("--add", "a"),
                List.of("a", "no_certificate"), List.of("a", "--tls"))) {
            assertThat(init(wrong.toArray(String[]::new))).as("%s", wrong).isEqualTo(ExitStatus.USAGE.code());
        }
        assertThat(site()).doesNotExist();
        assertThat(init("a.example")).isZero();
        String keys = Files.readString(site().resolve("cluster.keys"));
        assertThat(init("b.example")).isEqualTo(ExitStatus.REFUSED.code());
        assertThat(site().resolve("cluster.keys")).hasContent(keys);
    }

    @Test
    void laterFoldersNameThePresentMembersAndWhatTheirLogContinues() throws IOException {
        try (StubMember first = withTls(0); StubMember present = withTls(2)) {
            assertThat(init(first.udp())).isZero();
            String continues = new LogId(7) + ":40";
            first.knows(3, present);
            present.knows(3, present).at("/cluster").put("continues", continues);

            assertThat(init("--add", "c.example")).isZero();
            assertThat(init("--add", "c.example")).isZero();
            assertThat(replicas("")).containsExactly("-", "-", present.udp());
            assertThat(replicas("c.example")).containsExactly("-", "-", present.udp(), "c.example:7503");
            assertThat(ClusterFile.read(site().resolve("c.example/cluster.yml")).continuation()).hasToString(continues);
            assertThat(hostsOfCertificate("c.example")).contains("c.example");
            assertThat(Site.in(site()).addressOf("c.example")).hasToString("c.example:7503");
            assertThat(init("--add", present.udp())).isEqualTo(ExitStatus.REFUSED.code());

            Files.writeString(site().resolve("replica.yml"), "paxos.log.verbosity: debug\n");
            assertThat(init("--refresh")).isZero();
            assertThat(site().resolve("127.0.0.1/replica.yml")).content().contains("debug");
        }
    }

    @Test
    void theSettingsOfAReplicaFollowItToAnotherHost() throws IOException {
        try (StubMember first = withTls(0); StubMember moved = withTls(1)) {
            assertThat(init(first.udp(), moved.udp().replace("127.0.0.1", "127.0.0.2"))).isZero();
            Files.writeString(site().resolve("127.0.0.2/replica-1.yml"), "paxos.log.verbosity: debug\n");
            first.knows(2, first, moved).at("/cluster/members").putArray("placed").add("replica-1");

            assertThat(init("--refresh")).as("%s", err).isZero();

            assertThat(site().resolve("127.0.0.1-1/replica-1.yml")).content().contains("debug");
        }
    }
}
