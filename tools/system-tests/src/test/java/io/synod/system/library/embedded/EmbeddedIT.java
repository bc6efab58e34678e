package io.synod.system.library.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Embedded members as processes of their own, with the command line and a service beside them. */
@Tag(Tags.LIBRARY)
class EmbeddedIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    void theStoreIsTheSameAtEveryMemberAlsoAtOneThatWasKilled() throws IOException {
        try (KeyValueMembers members = new KeyValueMembers(directory)) {
            members.start(0, 1, 2);
            long version = members.store(0, "PUT", "/sky", "blue").json().path("version").asLong();
            assertThat(members.store(1, "GET", "/sky", "").json().path("value").asString()).isEqualTo("blue");

            members.kill(0);
            assertThat(members.store(1, "PUT", "/sky?version=" + version, "grey").status()).isEqualTo(200);
            assertThat(members.store(2, "PUT", "/sky?version=" + version, "red").status()).isEqualTo(409);

            members.start(0);
            assertThat(members.store(0, "GET", "/sky", "").json().path("value").asString()).isEqualTo("grey");
            assertThat(members.store(0, "GET", "/nothing", "").status()).isEqualTo(404);
        }
    }

    @Test
    void commandsAndAServiceWorkWithEmbeddedMembersByTheSameKeysAndTokens() throws IOException {
        Synod synod = new Synod(directory);
        synod.run("keygen", "--file", "cluster.keys").requireOk();
        synod.run("keygen", "--client", "cluster.keys", "--file", "client.keys").requireOk();
        Files.writeString(directory.resolve("tokens"), synod.run("token", "ops", "operator").requireOk().out());
        try (KeyValueMembers members = new KeyValueMembers(directory, "--synod.embedded.key-file=cluster.keys",
                "--synod.embedded.tokens-file=tokens", "--synod.token-file=ops.token")) {
            String[] asService = {"--paxos.security.key-file=cluster.keys", "--paxos.security.tokens-file=tokens",
                    "--paxos.security.http-token-file=ops.token"};
            Files.write(directory.resolve("cluster.properties"),
                    List.of("paxos.cluster.replicas=" + members.addresses(),
                            "paxos.security.key-file=client.keys", "synod.token-file=ops.token"));
            members.startService(2, asService);
            members.start(0, 1);
            assertThat(members.store(1, "PUT", "/sky", "blue").status()).isEqualTo(200);

            assertThat(at(synod, "status").out()).startsWith("Healthy");
            assertThat(at(synod, "members").out()).contains("replica-0", "replica-2");
            at(synod, "submit", "hello");
            assertThat(at(synod, "tail", "--format", "json").out()).contains("hello");
            at(synod, "backup", "backup");
            assertThat(directory.resolve("backup")).isNotEmptyDirectory();

            // The service misses what acceptors then trim, and takes it from embedded members.
            members.kill(2);
            String missed = at(synod, "submit", "missed").out().replaceAll("(?s)\\D*(\\d+).*", "$1");
            at(synod, "trim", missed);
            members.startService(2, asService);
            Await.until("the service has caught up", SOON, () -> members.logText(2).contains("from other learners"),
                    () -> members.logText(2));

            // An application takes over the service's stores.
            members.kill(2);
            members.start(2);
            assertThat(members.store(2, "GET", "/sky", "").json().path("value").asString()).isEqualTo("blue");
        }
    }

    /** Follows the steps of "Replacing a member's host" in docs/build/embedding.md. */
    @Test
    void aLostMemberIsReplacedAndTheOthersRestartWithEitherList() throws IOException {
        Synod synod = new Synod(directory);
        try (KeyValueMembers members = new KeyValueMembers(directory)) {
            Files.writeString(directory.resolve("cluster.properties"), "paxos.cluster.replicas=" + members.addresses());
            members.start(0, 1, 2);
            assertThat(members.store(0, "PUT", "/sky", "blue").status()).isEqualTo(200);
            members.kill(0);

            members.list(0, 1, 2, 3);
            members.start(3);
            assertThat(at(synod, "members", "replace", "replica", "0", members.address(3)).out()).contains("replica-3")
                    .doesNotContain("replica-0");
            assertThat(members.store(3, "GET", "/sky", "").json().path("value").asString()).isEqualTo("blue");

            // Each restarted member can decide only together with the new member.
            members.kill(1, 2);
            members.list(0, 1, 2);
            members.start(1);
            assertThat(members.store(1, "PUT", "/sky", "grey").status()).isEqualTo(200);
            members.kill(1);
            members.list(1, 2, 3);
            members.start(2);
            assertThat(members.store(2, "GET", "/sky", "").json().path("value").asString()).isEqualTo("grey");
        }
    }

    private static Synod.Result at(Synod synod, String command, String... arguments) {
        List<String> all = new ArrayList<>(List.of(command, "--cluster", "cluster.properties"));
        all.addAll(List.of(arguments));
        return synod.run(all.toArray(String[]::new)).requireOk();
    }
}
