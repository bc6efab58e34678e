package io.synod.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.Manual;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.system.support.http.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs the steps of {@code docs/operate/providers.md} against a real Keycloak. */
@Tag(Tags.SECURITY)
@Isolated("Keycloak's start keeps both cores busy")
class KeycloakIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String REPLICA = "replica-0";
    private static final String WRITTEN = "\"index\":";

    @TempDir
    private Path directory;

    @Test
    void theManualsStepsGiveAnApplicationItsStreams() throws IOException {
        Requirement.KEYCLOAK.orSkip(getClass(), Files.exists(Keycloak.ARCHIVE) && Commands.exists("curl"));
        Requirement.OPENSSL.orSkip(getClass(), Commands.exists("openssl"));
        List<String> steps = Manual.blocks("operate/providers.md", "Keycloak");
        assertThat(steps).as("the realm, the mapper, the settings and the write").hasSize(4);
        Certificates certificates = Certificates.make(directory);
        try (Keycloak keycloak = new Keycloak(directory.resolve("keycloak"), certificates)) {
            keycloak.awaitStart();
            keycloak.run(steps.getFirst());
            Map<String, String> settings = new HashMap<>();
            keycloak.run(steps.get(2) + "env | grep ^PAXOS_SECURITY_JWT").lines().map(line -> line.split("=", 2))
                    .forEach(pair -> settings.put(pair[0], pair[1]));
            try (ProcessCluster cluster = up("manual", settings)) {
                String write = at(cluster, steps.getLast());
                awaitMember(cluster);
                assertThat(keycloak.run(write)).contains("\"status\":401", "audience mapper");
                Await.until("the audit log has the reason", SOON,
                        () -> cluster.log(REPLICA).contains("reason=\"the JWT is refused: its aud claim"));
                keycloak.run(steps.get(1));
                assertThat(keycloak.run(write)).contains(WRITTEN);
                assertThat(keycloak.run(write.replace("orders-1", "games-1"))).contains("\"status\":403");
            }
            aReplicaIsUnwellUntilItHasTheKeys(keycloak, certificates.authority(), settings, steps.getLast());
        }
    }

    /** The keys come from another address than the issuer's, whose certificate the replica does not trust at first. */
    private void aReplicaIsUnwellUntilItHasTheKeys(Keycloak keycloak, Path authority, Map<String, String> settings,
            String write) throws IOException {
        Path trusted = Certificates.make(Files.createDirectory(directory.resolve("stranger"))).authority();
        settings.put("PAXOS_SECURITY_JWT_CAFILE", trusted.toString());
        settings.put("PAXOS_SECURITY_JWT_KEYSURL",
                keycloak.urlWithTls() + "/realms/shop/protocol/openid-connect/certs");
        try (ProcessCluster cluster = up("cut-off", settings)) {
            assertThat(keycloak.run(at(cluster, write))).contains("\"status\":503");
            Synod.Result status = cluster.synod().run("status");
            assertThat(status.exit()).isNotZero();
            assertThat(status.out() + status.err()).contains("accepts no JWT", "SSLHandshakeException");
            cluster.get(REPLICA, "/actuator/health/member").requireStatus(503);
            assertThat(keycloak.run(at(cluster, "curl -fsS $SYNOD/actuator/prometheus")))
                    .containsPattern("paxos_security_jwt_keys_missing\\{.*} 1");

            Files.write(trusted, Files.readAllBytes(authority));
            awaitMember(cluster);
            assertThat(keycloak.run(at(cluster, write))).contains(WRITTEN);
        }
    }

    private ProcessCluster up(String name, Map<String, String> settings) throws IOException {
        return ProcessCluster.up(new Synod(Files.createDirectory(directory.resolve(name)), Map.copyOf(settings)),
                "--replicas", "1", "--tokens");
    }

    private static String at(ProcessCluster cluster, String script) {
        return "SYNOD=http://127.0.0.1:" + cluster.httpPort(REPLICA) + "\n" + script;
    }

    private static void awaitMember(ProcessCluster cluster) {
        Await.until("the replica is well", SOON, () -> cluster.get(REPLICA, "/actuator/health/member").status() == 200);
    }
}
