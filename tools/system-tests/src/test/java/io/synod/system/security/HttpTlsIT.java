package io.synod.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.Feed;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.system.support.http.Certificates;
import io.synod.system.support.http.Guarded;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster whose HTTP is encrypted, with the certificates that {@code docs/operate/keys-and-tokens.md} says how to
 * make.
 */
@Tag(Tags.SECURITY)
class HttpTlsIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    void aLearnerTakesTheLogOverFromAnotherAndCommandsReadItByTlsAndToken() throws Exception {
        Requirement.OPENSSL.orSkip(HttpTlsIT.class, Commands.exists("openssl"));
        Certificates certificates = Certificates.make(directory);
        Guarded guarded = Guarded.make(directory, certificates.trust());
        Map<String, String> environment = new HashMap<>(guarded.environment());
        environment.putAll(certificates.environment());
        environment.putAll(Map.of(
                "PAXOS_QUORUM_TRIM", "1", "PAXOS_LEARNER_TRIMEVERY", "500",
                "PAXOS_PROPOSER_MAXVALUESPERINSTANCE", "1"));
        try (ProcessCluster cluster = ProcessCluster.up(new Synod(directory, environment), "--acceptors", "1",
                "--learners", "2")) {
            cluster.kill("learner-1");
            cluster.wipe("learner-1");
            Feed feed = Feed.start(cluster.synod(), "-o", "256");
            Await.until("the acceptor has trimmed what learner-1 lacks", SOON, () -> {
                feed.write(500);
                return role(guarded, cluster, "acceptor-0", "acceptor", "trimPoint") > 1_000;
            });
            feed.end().requireOk();
            cluster.synod().run("start", "learner", "2").requireOk();
            Await.until("learner-1 has all", SOON,
                    () -> role(guarded, cluster, "learner-1", "learner", "values") >= feed.lines());
            cluster.awaitLogged("learner-1", "Took instances");
            assertThat(cluster.log("learner-1")).doesNotContain("answers 401");

            String[] tail = {"tail", "--from", "earliest", "--learner", "1"};
            assertThat(cluster.synod().run(tail).requireOk().out()).endsWith("\t" + feed.lines() + "\n");
            int learner = cluster.httpPort("learner-0");
            assertThat(guarded.call(learner, "POST", "/api/values", "submitter", "handed on").status()).isEqualTo(201);
            assertThat(guarded.call(learner, "GET", "/api/cluster", "reader").json().path("members"))
                    .allSatisfy(member -> assertThat(member.path("problem").isNull()).as("%s", member).isTrue());
            assertThat(guarded.open(learner, "", "reader", null)).isEqualTo(101);
            assertThat(guarded.call(learner, "GET", "/actuator/info", null).json().path("http").path("tls").asBoolean())
                    .isTrue();
            assertThat(cluster.log("learner-0")).doesNotContain("HTTP is not encrypted");
            assertThat(new Synod(directory, Map.of("SYNOD_TOKEN_FILE", guarded.tokenFile("reader").toString()))
                    .run(tail).exit()).as("without the authority nobody is trusted").isNotZero();
        }
    }

    private static long role(Guarded guarded, ProcessCluster cluster, String service, String role, String field) {
        return guarded.call(cluster.httpPort(service), "GET", "/actuator/paxos", "reader").json().path("roles")
                .path(role).path(field).asLong(-1);
    }
}
