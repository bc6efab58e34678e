package io.synod.system.api.clients;

import static io.synod.system.api.clients.Clients.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Codec;
import io.synod.Synod;
import io.synod.cluster.http.ServiceCalls;
import io.synod.spring.SynodAutoConfiguration;
import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.FreePorts;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Tags;
import io.synod.system.support.http.Certificates;
import io.synod.torture.client.Client;
import io.synod.torture.client.Connection;
import io.synod.torture.client.Driver;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Replaces the certificate authority under everything that trusts one, while it runs. */
@Tag(Tags.API)
class RenewedAuthorityIT {

    @TempDir
    private Path directory;

    @BeforeEach
    void requireOpenSsl() {
        Requirement.OPENSSL.orSkip(getClass(), Commands.exists("openssl"));
    }

    @Test
    void servicesAndTheClientsOfAllLanguagesTrustTheNewAuthority() throws Exception {
        Clients.require(getClass(), Client.TYPESCRIPT);
        Clients.require(getClass(), Client.PYTHON);
        SecuredReplicas replicas = SecuredReplicas.up(directory, Map.of(
                "SPRING_SSL_BUNDLE_PEM_SERVER_RELOADONUPDATE", "true",
                "SPRING_SSL_BUNDLE_PEM_CLUSTER_RELOADONUPDATE", "true",
                "SPRING_SSL_BUNDLE_WATCH_FILE_QUIETPERIOD", "1s"));
        String token = replicas.guarded().token("submitter");
        int port = replicas.cluster().httpPort("replica-2");
        try (ProcessCluster cluster = replicas.cluster(); Synod java = Synod.connect(replicas.url(token, port))) {
            Clients clients = new Clients(directory);
            try {
                Map<Driver, Connection> logs = new ConcurrentHashMap<>();
                Clients.Steps use = driver -> {
                    Connection log = logs.computeIfAbsent(driver, _ -> replicas.connect(driver, token, port));
                    log.append(new Connection.Append(List.of(new Connection.Value("a", List.of("s"), Map.of())),
                            Map.of(), null));
                    assertThat(Clients.values(log, "s")).contains("a");
                };
                clients.each(use);
                java.log(Codec.TEXT).append("before").get(1, TimeUnit.MINUTES);

                cluster.kill("replica-2");
                ServiceCalls calls = ServiceCalls.of(replicas.guarded().tokenFile("reader"),
                        Certificates.make(directory).authority());
                awaitAnswer(calls, cluster.httpPort("replica-0"), "/actuator/health/liveness", "UP");
                awaitAnswer(calls, cluster.httpPort("replica-1"), "/actuator/health/liveness", "UP");
                cluster.startMissing();

                clients.each(use);
                java.log(Codec.TEXT).append("after").get(1, TimeUnit.MINUTES);
                awaitAnswer(calls, cluster.httpPort("replica-0"), "/api/cluster", "Healthy.");
            } finally {
                clients.end();
            }
        }
    }

    @Test
    void anEmbeddedMemberFollowsItsBundleAndACallerFollowsItsFile() throws Exception {
        Path authority = Certificates.make(directory).authority();
        String former = Files.readString(authority);
        Path trusted = Files.writeString(directory.resolve("trusted"), former);
        ServiceCalls calls = ServiceCalls.of(null, trusted);
        int port = FreePorts.ofMember();
        PeerAddress http = new PeerAddress("127.0.0.1", port + 1_000);
        String bundle = "spring.ssl.bundle.pem.own.";
        try (AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext()) {
            application.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", Map.of(
                    bundle + "keystore.certificate", "file:" + directory.resolve("learner-0.pem"),
                    bundle + "keystore.private-key", "file:" + directory.resolve("learner-0.key"),
                    bundle + "truststore.certificate", "file:" + authority, bundle + "reload-on-update", "true",
                    "spring.ssl.bundle.watch.file.quiet-period", "1s", "synod.embedded.ssl-bundle", "own",
                    "synod.embedded.in-memory", "true", "synod.embedded.id", "0",
                    "synod.embedded.members", "127.0.0.1:" + port)));
            application.register(SslAutoConfiguration.class, SynodAutoConfiguration.class);
            application.refresh();
            shakeHands(calls, http);

            Files.writeString(trusted, Files.readString(Certificates.make(directory).authority()));
            awaitAnswer(calls, http.port(), "/actuator/health/liveness", "UP");

            for (String unusable : List.of("", former.substring(0, 100))) {
                Files.writeString(trusted, unusable);
                shakeHands(calls, http);
            }
            Files.delete(trusted);
            shakeHands(calls, http);

            Files.writeString(trusted, former);
            assertThatThrownBy(() -> shakeHands(calls, http)).isInstanceOf(SSLHandshakeException.class);
        }
    }

    private static void shakeHands(ServiceCalls calls, PeerAddress service) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), service.port())) {
            calls.secure(socket, service).close();
        }
    }

    private static void awaitAnswer(ServiceCalls calls, int port, String path, String expected) {
        Supplier<String> answer = () -> {
            try {
                return new String(calls.call(new PeerAddress("127.0.0.1", port), path, null, SOON).body(),
                        StandardCharsets.UTF_8);
            } catch (IOException e) {
                return e.toString();
            }
        };
        Await.until(path + " says " + expected, SOON, () -> answer.get().contains(expected), answer::get);
    }
}
