package io.synod.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Codec;
import io.synod.protocol.NodeType;
import io.synod.system.support.Commands;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code synod up --tokens --tls} protects a local cluster, and commands need no further option for it. */
@Tag(Tags.SECURITY)
class ProtectedUpIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    /** Python makes the strict checks by default from version 3.13 on. */
    private static final String PYTHON = """
            import ssl, sys, urllib.request
            context = ssl.create_default_context(cafile=sys.argv[1])
            context.verify_flags |= ssl.VERIFY_X509_STRICT | ssl.VERIFY_X509_PARTIAL_CHAIN
            print(urllib.request.urlopen(sys.argv[2], context=context).status)
            """;

    private static final String NODE = """
            const ca = require('fs').readFileSync(process.argv[1]);
            require('https').get(process.argv[2], { ca }, answer => console.log(answer.resume().statusCode));
            """;

    @TempDir
    private Path directory;

    @Test
    void anExistingReplicaIsProtectedAndGrowsAndLosesOnlyItsTls() throws IOException {
        Requirement.PYTHON.orSkip(ProtectedUpIT.class, Commands.exists("python3"));
        Requirement.NPM.orSkip(ProtectedUpIT.class, Commands.exists("node"));
        try (ProcessCluster cluster =
                ProcessCluster.up(Files.createDirectory(directory.resolve("with space")), "--replicas", "1")) {
            Synod synod = cluster.synod();
            String host = "127.0.0.1:" + cluster.httpPort("replica-0");
            assertThat(url(synod)).isEqualTo("synod://" + host);
            synod.run("submit", "before").requireOk();
            assertThat(synod.run("up", "--tls").err()).contains("--tls cannot change while");
            synod.run("stop").requireOk();

            Synod.Result up = synod.run("up", "--tokens", "--tls").requireOk();

            URI url = URI.create(url(synod));
            assertThat(up.err()).contains("synods://TOKEN@" + host + "?ca=/").doesNotContain(url.getUserInfo());
            assertThat(up.out().lines()).as("the table alone").hasSize(2);
            otherProgramsConnect(url, cluster.httpPort("client-0"));
            synod.run("members", "add", "replica", "1").requireOk();
            assertThat(url(synod)).contains(host + ",127.0.0.1:" + cluster.httpPort("replica-1"));
            assertThat(values(synod)).contains("before", "by curl");

            synod.run("stop").requireOk();
            synod.run("up", "--tls=false").requireOk();
            assertThat(url(synod)).startsWith("synod://" + url.getUserInfo() + "@").doesNotContain("?");
            assertThat(curl("http://" + host + "/api/values")).isEqualTo("401");
        }
    }

    private static void otherProgramsConnect(URI url, int secondPort) {
        String authority = url.getQuery().substring("ca=".length());
        String bearer = "Authorization: Bearer " + url.getUserInfo();
        for (String base : List.of("https://127.0.0.1:" + url.getPort(), "https://localhost:" + secondPort)) {
            assertThat(run("python3", "-c", PYTHON, authority, base + "/actuator/info")).isEqualTo("200");
            assertThat(run("node", "-e", NODE, authority, base + "/actuator/info")).isEqualTo("200");
            assertThat(curl("--cacert", authority, base + "/api/values")).isEqualTo("401");
            assertThat(curl("--cacert", authority, "-H", bearer, "-H", "Content-Type: text/plain", "-d", "by curl",
                    base + "/api/values")).isEqualTo("201");
            assertThat(curl("--cacert", authority, "-H", bearer, "-X", "POST", base + "/actuator/trim"))
                    .isEqualTo("403");
        }
    }

    @Test
    void separateRolesStayProtectedThroughRestartsARecoveryAndARestore() throws IOException {
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--acceptors", "1", "--tokens", "--tls")) {
            Synod synod = cluster.synod();
            String url = url(synod);
            try (var application = io.synod.Synod.connect(synod.data().resolve("cluster.properties"))) {
                application.log(Codec.TEXT).append("by Java").join();
                assertThat(application.log(Codec.TEXT).stream("none").read().values()).isEmpty();
            }
            synod.run("restart", "client", "0").requireOk();
            cluster.kill("proposer-0");
            synod.run("start", "proposer", "1").requireOk();
            cluster.kill("client-0");
            synod.run("up", "--tokens").requireOk();
            synod.run("status").requireOk();
            synod.run("backup", "backup").requireOk();

            cluster.kill("acceptor-0");
            cluster.wipe("acceptor-0");
            synod.run("recover", "--lost", "0", "--yes").requireOk();
            synod.run("submit", "recovered").requireOk();
            assertThat(values(synod)).contains("by Java", "recovered");

            synod.run("stop").requireOk();
            Files.move(synod.data().resolve("store"), directory.resolve("lost"));
            int offset = cluster.udpPort("replica-0") - NodeType.REPLICA.udpPort(0);
            synod.run("restore", "backup", "--port-offset", String.valueOf(offset)).requireOk();
            assertThat(values(synod)).contains("by Java").doesNotContain("recovered");
            assertThat(url(synod)).isEqualTo(url);
            for (String service : cluster.services()) {
                assertThat(curl("--cacert", synod.data().resolve("keys/http/ca.pem").toString(),
                        "https://127.0.0.1:" + cluster.httpPort(service) + "/actuator/paxos")).isEqualTo("401");
            }
        }
    }

    private static String url(Synod synod) throws IOException {
        return Files.readString(synod.data().resolve("url")).strip();
    }

    private static String values(Synod synod) {
        return synod.run("tail", "--from", "earliest").requireOk().out();
    }

    /** Returns the status of the answer. */
    private static String curl(String... arguments) {
        return run(Stream.concat(Stream.of("curl", "-sS", "-o", "/dev/null", "-w", "%{http_code}"),
                Stream.of(arguments)).toArray(String[]::new));
    }

    private static String run(String... command) {
        return Commands.run(SOON, List.of(command)).output().strip();
    }
}
