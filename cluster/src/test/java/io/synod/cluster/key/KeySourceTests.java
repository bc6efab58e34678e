package io.synod.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.property.ConfigurationException;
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
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeySourceTests {

    private final KeyRing ring = KeyRing.of(SealKey.draw(1, new SecureRandom()), SealKey.draw(2, new SecureRandom()));

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path directory;

    @Test
    void withoutAnyThereAreNoKeys() {
        assertThat(KeySource.of(null, null, NodeType.ACCEPTOR)).isNull();
    }

    @Test
    void keysComeFromAFileOrFromAProperty() throws IOException {
        Path file = Files.writeString(directory.resolve("keys"), ring.text());
        KeySource fromFile = Objects.requireNonNull(KeySource.of(file.toString(), null, NodeType.ACCEPTOR));
        assertThat(fromFile.ring()).isEqualTo(ring);
        assertThat(fromFile.file()).isEqualTo(file);
        KeySource fromProperty =
                Objects.requireNonNull(KeySource.of(null, ring.text().replace('\n', ','), NodeType.ACCEPTOR));
        assertThat(fromProperty.ring()).isEqualTo(ring);
        assertThat(fromProperty.file()).isNull();
    }

    @Test
    void eachMistakeIsNamedAndNoSecretIs() throws IOException {
        String missing = directory.resolve("none").toString();
        refused(missing, null, "paxos.security.key-file is '" + missing + "'; there is no such file");
        refused(directory.toString(), null, "paxos.security.key-file is '" + directory + "'; it cannot be read");
        String torn = Files.writeString(directory.resolve("torn"), ring.text().substring(0, 30)).toString();
        refused(torn, null, "paxos.security.key-file is '" + torn + "'; it is no file of keys: key 1, line 1");
        String client = Files.writeString(directory.resolve("client"), ring.forClients().text()).toString();
        refused(client, null, "client keys are for clients only");
        refused(null, "1 cluster short", "paxos.security.keys is '(a secret)'; it is no list of keys");
        refused(torn, ring.text(), "set this or paxos.security.key-file, not both");
    }

    @Test
    void aClientMayHoldEither() throws IOException {
        for (KeyRing held : new KeyRing[] {ring, ring.forClients()}) {
            String file = Files.writeString(directory.resolve("keys"), held.text()).toString();
            assertThat(Objects.requireNonNull(KeySource.of(file, null, NodeType.CLIENT)).ring()).isEqualTo(held);
        }
    }

    @Test
    void aFileOfKeysIsReadHoweverItWasSaved() throws IOException {
        String text = "# for Zo\u00eb\n" + KeyFile.text(ring).replace("\n", " \n");
        for (String end : List.of("\n", "\r\n", "\r")) {
            Path file = Files.writeString(directory.resolve("keys"), text.replace("\n", end));
            assertThat(KeyFile.read("test", file)).isEqualTo(ring);
        }
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Path file = Files.write(directory.resolve("keys"), ("\uFEFF" + text).getBytes(charset));
            assertThat(KeyFile.read("test", file)).as("marked " + charset).isEqualTo(ring);
        }
    }

    private static void refused(@Nullable String keyFile, @Nullable String keys, String why) {
        assertThatThrownBy(() -> KeySource.of(keyFile, keys, NodeType.ACCEPTOR))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(why)
                .message().doesNotContainPattern("[A-Za-z0-9+/]{40}=");
    }
}
