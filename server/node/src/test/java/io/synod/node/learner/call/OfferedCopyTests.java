package io.synod.node.learner.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.backup.BackupLayout;
import io.synod.backup.FileSum;
import io.synod.backup.StoreListing;
import io.synod.node.InProcessCluster;
import io.synod.runtime.thread.Scheduler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that are sent for a repair do not outlive it, however it ends. */
class OfferedCopyTests {

    private static final Duration LONG = Duration.ofHours(1);
    private static final byte[] CONTENT = {1, 2, 3};

    @TempDir
    private Path directory;

    private Path sent() {
        return directory.resolve("repairing");
    }

    private OfferedCopy open(Duration silenceMax) throws IOException {
        return new OfferedCopy(new UploadedFiles(sent(), 0), Scheduler.SYSTEM, silenceMax);
    }

    private static void put(OfferedCopy copy, String repair, String file) throws IOException {
        copy.put(repair, file, CONTENT.length, FileSum.of(CONTENT).sha256(), new ByteArrayInputStream(CONTENT));
    }

    private void send(OfferedCopy copy, String repair) throws IOException {
        assertThat(copy.begin(repair, directory.resolve("elsewhere").toString(), "", CONTENT.length)).isTrue();
        put(copy, repair, "store/" + repair);
        assertThat(sent().resolve("store").resolve(repair)).hasBinaryContent(CONTENT);
    }

    @Test
    void filesGoWhenTheirRepairEndsOrIsReplacedAndWhenTheLearnerStopsOrStarts() throws IOException {
        Files.createDirectories(sent().resolve("store"));
        OfferedCopy copy = open(LONG);
        assertThat(sent()).doesNotExist();
        send(copy, "a");
        send(copy, "b");
        copy.end("a");
        assertThatThrownBy(() -> put(copy, "a", "store/a")).hasMessageContaining("this repair has ended");
        assertThat(sent().resolve("store").toFile().list()).containsExactly("b");
        copy.end("b");
        assertThat(sent()).doesNotExist();
        send(copy, "c");
        copy.close();
        InProcessCluster.until(() -> Files.notExists(sent()));
    }

    @Test
    @Tag("slow")
    void filesGoWhenTheCommandFallsSilent() throws IOException {
        OfferedCopy copy = open(Duration.ofSeconds(2));
        send(copy, "a");
        InProcessCluster.until(() -> Files.notExists(sent()));
        assertThatThrownBy(() -> copy.read("a", path -> path)).hasMessageContaining("this repair has ended");
    }

    @Test
    void onlyTheSameFilesAreReadInPlaceAndTheyNeedNoRoom() throws Exception {
        Path store = Files.createDirectory(directory.resolve("store"));
        Path identity = Files.write(store.resolve(BackupLayout.IDENTITY_FILE), CONTENT);
        String fingerprint = StoreListing.of(store).fingerprint();
        OfferedCopy copy = open(LONG);
        assertThat(copy.begin("a", store.toString(), fingerprint, Long.MAX_VALUE)).isFalse();
        assertThat(copy.<Path>read("a", path -> path)).isEqualTo(store);
        copy.end("a");
        assertThat(identity).exists();
        Files.write(store.resolve("another"), CONTENT);
        assertThatThrownBy(() -> copy.begin("b", store.toString(), fingerprint, Long.MAX_VALUE))
                .hasMessageContaining("has no room");
        copy.close();
    }
}
