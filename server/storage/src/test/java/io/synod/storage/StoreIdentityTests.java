package io.synod.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreIdentityTests {

    @TempDir
    private Path directory;

    @Test
    void everyNameOfAClusterIsReadBack() throws IOException {
        for (String name : List.of("synod", "a b", " a=b:c# ", "zeile\nzwei", "\\u0041", "Ünïcode ✓ 𝄞")) {
            StoreIdentity identity =
                    new StoreIdentity(name, RoleType.LEARNER, 30, new StorageId(2, -1), new CommitTag(-5, 6));
            Path file = Files.write(directory.resolve("identity.properties"), identity.toLines());
            assertThat(StoreIdentity.read(file)).isEqualTo(identity);
        }
    }

    @ParameterizedTest
    @CsvSource({"ACCEPTOR, 3", "LEARNER, 3"})
    void anEarlierFormatIsReadAndALaterOneIsRefusedInOneLine(RoleType role, int format) throws IOException {
        StoreIdentity identity = new StoreIdentity("test", role, 0, new StorageId(1, 2), new CommitTag(3, 4));
        String text = String.join("\n", identity.toLines());
        String present = "format=" + format;
        assertThat(identity.toLines()).contains(present);
        for (int earlier = 1; earlier < format; earlier++) {
            assertThat(StoreIdentity.parse(text.replace(present, "format=" + earlier))).isEqualTo(identity);
        }
        assertThatThrownBy(() -> StoreIdentity.parse(text.replace(present, "format=" + (format + 1))))
                .isInstanceOf(IOException.class).hasMessageContaining(
                        "its format is " + (format + 1) + ", and this version of Synod reads up to " + format);
    }

    @Test
    void whatIsMissingOrWrongIsRefused() throws IOException {
        List<String> lines = new StoreIdentity("test", RoleType.ACCEPTOR, 0, new StorageId(1, 2), new CommitTag(3, 4))
                .toLines();
        // The first line is a comment, and earlier formats lack the last line.
        for (int line = 1; line < lines.size() - 1; line++) {
            List<String> wrong = new ArrayList<>(lines);
            String removed = wrong.remove(line);
            Path file = Files.write(directory.resolve("identity.properties"), wrong);
            assertThatThrownBy(() -> StoreIdentity.read(file)).as(removed).isInstanceOf(IOException.class);
        }
    }
}
