package io.synod.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.key.HttpToken;
import io.synod.protocol.NodeType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpProtectionTests {

    private static final ClusterPlan PLAN = new ClusterPlan("test", 3, 1, 1, 0, 0, null, false);
    private static final HttpProtection TOKENS = new HttpProtection(true, false);

    private DataDirectory data;

    @BeforeEach
    void choose(@TempDir Path directory) {
        data = DataDirectory.of(directory.resolve("a b&c"));
    }

    private void up(HttpProtection protection) {
        data.protect(protection, _ -> {});
        data.write(PLAN);
    }

    private String read(String file) throws IOException {
        return Files.readString(data.path().resolve(file)).strip();
    }

    @Test
    void theUrlNamesLearnersFirstAndFollowsTheMembers() {
        up(HttpProtection.NONE);
        assertThat(data.urlFile()).hasContent("synod://127.0.0.1:8800,127.0.0.1:8900");

        data.change(PLAN.changed(new ServiceName(NodeType.LEARNER, 1), true, PLAN.quorums()));

        assertThat(data.urlFile()).hasContent("synod://127.0.0.1:8800,127.0.0.1:8801,127.0.0.1:8900");
    }

    @Test
    void aUrlThatGetsATokenIsOnlyForItsOwner() throws IOException {
        up(HttpProtection.NONE);
        Files.setPosixFilePermissions(data.urlFile(), PosixFilePermissions.fromString("rw-r--r--"));

        up(TOKENS);

        assertThat(read("url")).startsWith("synod://" + read(HttpProtection.APPLICATION_TOKEN) + "@");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data.urlFile()))).isEqualTo("rw-------");
        assertThat(ApplicationUrl.of(data, PLAN).printable()).startsWith("synod://TOKEN@127");
    }

    @Test
    void aWithdrawnTokenIsReplacedAndTheOtherEntriesStay() throws IOException {
        up(TOKENS);
        String withdrawn = read(HttpProtection.APPLICATION_TOKEN);
        List<String> edited = read(HttpProtection.ENTRIES).lines()
                .map(line -> line.startsWith("application:") ? "own:reader:" + "0".repeat(64) : line).toList();
        Files.write(data.path().resolve(HttpProtection.ENTRIES), edited);

        up(TOKENS);

        assertThat(read("url")).contains("@").doesNotContain(withdrawn);
        assertThat(read(HttpProtection.ENTRIES).lines()).containsAll(edited).hasSize(4);
    }

    @Test
    void theSuccessorOfALostTokenKeepsItsRoleAndItsRights() throws IOException {
        up(TOKENS);
        Files.writeString(data.path().resolve(HttpProtection.ENTRIES), read(HttpProtection.ENTRIES)
                .replaceFirst("application:submitter:(.*)", "application:reader:$1 read:stream:own- # narrowed"));
        Files.delete(data.path().resolve(HttpProtection.APPLICATION_TOKEN));

        up(TOKENS);

        String hash = HexFormat.of().formatHex(HttpToken.hashOf(read(HttpProtection.APPLICATION_TOKEN)));
        assertThat(read(HttpProtection.ENTRIES).lines()).hasSize(3)
                .contains("application:reader:" + hash + " read:stream:own- # narrowed");
    }

    @Test
    void switchingOffRemovesOnlyTheGeneratedLinesOfTheClusterFile() {
        up(TOKENS);
        data.configure(List.of("synod.ca-file=own.pem"));

        up(HttpProtection.NONE);

        assertThat(data.planFile()).content().contains("synod.ca-file=own.pem").doesNotContain("token-file");
        assertThat(data.urlFile()).content().startsWith("synods://127").endsWith("/a%20b%26c/own.pem\n");
    }

    @Test
    void aCertificateIsKeptUntilShortlyBeforeItsEnd() throws IOException {
        up(new HttpProtection(false, true));
        String authority = read(HttpProtection.AUTHORITY);

        up(data.protection());

        assertThat(read(HttpProtection.AUTHORITY)).isEqualTo(authority);
        assertThat(LocalCertificates.areUsable(data.path(), Instant.now().plus(Duration.ofDays(800)))).isFalse();
    }

    @Test
    void aDamagedNoteDoesNotSwitchTheProtectionOff() throws IOException {
        up(TOKENS);
        Files.writeString(data.path().resolve("http-options"), "");

        assertThatThrownBy(data::protection).hasMessageEndingWith("http-options must hold --tokens, --tls or both");
    }
}
