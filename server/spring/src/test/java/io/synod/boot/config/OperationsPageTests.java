package io.synod.boot.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cluster.ClusterFile;
import io.synod.node.part.NodeDescription;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.SealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** Services and commands read the example configuration of {@code docs/operate/several-machines.md} alike. */
class OperationsPageTests {

    private static final int HOSTS = 3;

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path folder;

    private static String block(String language) throws IOException {
        String page = Files.readString(Path.of("../../docs/operate/several-machines.md"));
        String begin = "```" + language + "\n";
        int from = page.indexOf(begin, page.indexOf("\n## Without init\n")) + begin.length();
        return page.substring(from, page.indexOf("```", from));
    }

    private NodeDescription service(Path file, String role, int id) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("unit", Map.of(
                "spring.config.additional-location", file.toUri().toString(),
                "paxos.role", role,
                "paxos.id", id,
                "paxos.security.key-file", folder.resolve("cluster.keys").toString())));
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        PaxosKeys.check(environment);
        assertThat(environment.getProperty("server.address")).isEqualTo("0.0.0.0");
        assertThat(HttpAccess.hasTls(environment, "server")).isTrue();
        return NodeDescription.of(PaxosEnvironment.bind(environment));
    }

    @Test
    void everyServiceAndCommandTakesTheConfigurationOfTheExample() throws IOException {
        Path file = Files.writeString(folder.resolve("cluster.yml"), block("yaml"));
        Files.writeString(folder.resolve("cluster.keys"), KeyRing.of(SealKey.draw(1, new SecureRandom())).text());
        ClusterFile commands = ClusterFile.read(file);
        for (int id = 0; id < HOSTS; id++) {
            NodeDescription replica = service(file, "replica", id);
            NodeDescription client = service(file, "client", id);
            assertThat(replica.clusterId()).isEqualTo(client.clusterId()).isEqualTo(commands.addresses().clusterId());
            assertThat(replica.udp().bind().getPort()).isEqualTo(7_500 + id);
            assertThat(client.udp().bind().getPort()).isEqualTo(7_900 + id);
            assertThat(commands.http(NodeId.of(NodeType.REPLICA, id)))
                    .hasToString("10.0.0." + (id + 1) + ":" + (8_500 + id));
        }
    }
}
