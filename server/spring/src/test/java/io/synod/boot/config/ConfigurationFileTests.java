package io.synod.boot.config;

import static io.synod.cluster.property.PaxosProperties.CLUSTER_NAME;
import static io.synod.cluster.property.PaxosProperties.KEYS;
import static io.synod.cluster.property.PaxosProperties.KEY_FILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.ClusterFile;
import io.synod.cluster.key.KeySource;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PaxosProperties;
import io.synod.cluster.property.PropertyValues;
import io.synod.protocol.NodeType;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.SealKey;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** What a service reads in a file, as people save it, is what a command reads in the same one. */
class ConfigurationFileTests {

    private static final String PROPERTIES =
            "# Zo\u00eb\npaxos.cluster.name=k\u00f6ln\u2014\\\u00e9t\u00e9 \nserver.port=1\n";
    private static final String YAML = "# Zo\u00eb\npaxos:\n  cluster:\n    name: k\u00f6ln\u2014\u00e9t\u00e9 \n";

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path folder;

    private static StandardEnvironment environment(String property, String location) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("given", Map.of(property, location)));
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        PaxosKeys.check(environment);
        return environment;
    }

    private StandardEnvironment read(String name, byte[] bytes) throws IOException {
        Path file = Files.write(folder.resolve(name), bytes);
        return environment("spring.config.additional-location", file.toUri().toString());
    }

    @Test
    void theNameOfAClusterIsTheSameForServicesAndCommands() throws IOException {
        for (String name : List.of("cluster.properties", "cluster.yml", "cluster.yaml")) {
            String text = name.endsWith("properties") ? PROPERTIES : YAML;
            for (String end : List.of("\n", "\r\n", "\r")) {
                for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE,
                        StandardCharsets.UTF_16BE)) {
                    byte[] marked = ("\uFEFF" + text.replace("\n", end)).getBytes(charset);
                    assertThat(read(name, marked).getProperty("paxos.cluster.name")).as(name + charset)
                            .isEqualTo("k\u00f6ln\u2014\u00e9t\u00e9")
                            .isEqualTo(ClusterFile.read(folder.resolve(name)).addresses().name());
                }
                assertThat(read(name, text.replace("\n", end).getBytes(StandardCharsets.UTF_8))
                        .getProperty("paxos.cluster.name")).isEqualTo("k\u00f6ln\u2014\u00e9t\u00e9");
            }
        }
    }

    @Test
    void anEmptyMapSetsNothing() throws IOException {
        String text = "paxos:\n  cluster:\n    name: orders\n  security: {}\n  learner:\n    retention: {}\n";
        StandardEnvironment environment = read("cluster.yml", text.getBytes(StandardCharsets.UTF_8));
        assertThat(environment.containsProperty("paxos.security")).isFalse();
        PropertyValues properties = PaxosEnvironment.bind(environment);
        assertThat(PaxosProperties.all()).filteredOn(property -> properties.find(property) != null)
                .containsExactly(CLUSTER_NAME);
    }

    @Test
    void whatCannotBeReadIsOneLineWithFileAndLine() throws IOException {
        refused("a.yml", "paxos:\n\tid: 1\n".getBytes(StandardCharsets.UTF_8), "line 2: found character '\\t(TAB)'");
        refused("b.yml", "paxos:\n  cluster:\n    name: k\u00f6ln\n".getBytes(StandardCharsets.ISO_8859_1),
                "line 3 is not text in UTF-8");
        refused("c.properties", "paxos.cluster.name=k\u00f6ln\n".getBytes(StandardCharsets.ISO_8859_1),
                "line 1 is not text in UTF-8");
        refused("d.properties", YAML.getBytes(StandardCharsets.UTF_8),
                "it is YAML; its name must end in .yml or .yaml");
        refused("e.yml", "a: 1\na: 2\n".getBytes(StandardCharsets.UTF_8), "line 2: found duplicate key a");
        refused("f.properties", "paxos.clustername=a\n".getBytes(StandardCharsets.UTF_8), "paxos.cluster.name?");
        refused("g.yml", PROPERTIES.getBytes(StandardCharsets.UTF_8), "must be 'name: value'");
        refused("h.yml", "paxos:\n\u00a0\u00a0id: 1\n".getBytes(StandardCharsets.UTF_8), "line 2 has the invisible");
        refused("i.properties", "a=C:\\users\n".getBytes(StandardCharsets.UTF_8), "Malformed \\uxxxx");
    }

    @Test
    void aHintNamesTheFormatOfAFileWithoutExtension() throws IOException {
        Path file = Files.writeString(folder.resolve("cluster"), "paxos.cluster.name=orders\n");
        assertThat(environment("spring.config.import", file.toUri() + "[.properties]")
                .getProperty("paxos.cluster.name")).isEqualTo("orders");
    }

    private void refused(String name, byte[] bytes, String why) {
        assertThatThrownBy(() -> read(name, bytes)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(name).hasMessageContaining(why).hasMessageNotContaining("\n");
    }

    /** As a secret that is mounted: a file for each property, named after it. */
    @Test
    void keysComeFromAConfigTree() throws IOException {
        KeyRing ring = KeyRing.of(SealKey.draw(1, new SecureRandom()));
        Files.writeString(folder.resolve("paxos.security.keys"), ring.text());
        StandardEnvironment environment = environment("spring.config.import", "configtree:" + folder + "/");
        PropertyValues properties = PaxosEnvironment.bind(environment);
        assertThat(KeySource.of(properties.find(KEY_FILE), properties.find(KEYS), NodeType.ACCEPTOR))
                .isNotNull().extracting(KeySource::ring).isEqualTo(ring);
    }
}
