package io.synod.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.SynodCommand;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class TokenCommandTests {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path directory;

    private int run(String... args) {
        CommandLine line = SynodCommand.commandLine();
        line.setOut(new PrintWriter(out, true));
        line.setErr(new PrintWriter(err, true));
        return line.execute(args);
    }

    @Test
    void theTokenIsInAFileOfItsOwnersAloneAndItsEntryIsPrinted() throws IOException {
        Path file = directory.resolve("ops.token");
        assertThat(run("token", "ops", "operator", "--out", file.toString())).isZero();
        String token = Files.readString(file).strip();
        HttpToken entry = HttpToken.parse("test", out.toString());
        assertThat(entry.name()).isEqualTo("ops");
        assertThat(entry.role()).isEqualTo(HttpRole.OPERATOR);
        assertThat(entry.hash()).isEqualTo(HttpToken.hashOf(token));
        assertThat(token).startsWith("synod_").hasSizeGreaterThanOrEqualTo(HttpToken.CHARS_MIN);
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(out.toString() + err).doesNotContain(token);
    }

    @Test
    void rightsFollowTheEntryAndWrongOnesLeaveNoToken() {
        String file = directory.resolve("shop.token").toString();
        assertThat(run("token", "shop", "reader", "write:stream:a", "--out", file)).isEqualTo(ExitStatus.USAGE.code());
        assertThat(run("token", "shop", "reader", "read:topic:a", "--out", file)).isEqualTo(ExitStatus.USAGE.code());
        assertThat(err.toString()).contains("takes the role submitter", "'read:topic:a' is wrong");

        assertThat(run("token", "shop", "submitter", "write:stream:a", "read:lock:b", "--out", file)).isZero();
        assertThat(HttpToken.parse("test", out.toString()).grant()).hasToString("read:lock:b write:stream:a");
    }

    @Test
    void anOperatorIsWarnedUnlessItsRightsSayWhatItErases() {
        String file = directory.resolve("bob").toString();
        assertThat(run("token", "bob", "submitter", "erase:stream:a", "--out", file)).isNotZero();
        assertThat(run("token", "bob", "operator", "erase:stream:a", "write:stream:b", "--out", file)).isZero();
        assertThat(err.toString()).contains("takes the role operator").doesNotContain("warning");
        assertThat(run("token", "bob", "operator", "write:stream:b", "--out", file + "2")).isZero();
        assertThat(err.toString()).contains("warning: the token of bob may erase every stream");
    }

    @Test
    void aFileThatIsThereIsNotWrittenOver() throws IOException {
        Path file = Files.writeString(directory.resolve("ops.token"), "in use");
        assertThat(run("token", "ops", "operator", "--out", file.toString())).isEqualTo(ExitStatus.REFUSED.code());
        assertThat(Files.readString(file)).isEqualTo("in use");
        assertThat(err.toString()).contains("exists, and a secret that is overwritten is lost");
    }

    @Test
    void aNameThatNoConfigurationWouldTakeIsRefused() {
        assertThat(run("token", "o:ps", "operator", "--out", directory.resolve("t").toString()))
                .isEqualTo(ExitStatus.USAGE.code());
        assertThat(err.toString()).contains("NAME is 'o:ps'");
        assertThat(directory.resolve("t")).doesNotExist();
    }
}
