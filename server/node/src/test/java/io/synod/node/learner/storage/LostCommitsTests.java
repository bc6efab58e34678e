package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.storage.CommitMarks;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A start notices durable commits that are gone, also after their files have lost every trace of them. */
class LostCommitsTests {

    @TempDir
    private Path data;

    @Test
    void aGapIsRefusedAndTheCommitThatAStartHasSeenIsRemembered() throws IOException {
        Files.createDirectories(data.resolve("store.forming/left"));
        try (StoreDirectory opened = StoreDirectory.open(data, TableRig.IDENTITY, RocksLogTable::make)) {
            try (TableRig rig = new TableRig(data.resolve("store"))) {
                rig.appendFile(1);
                rig.append(1);
                rig.append(1);
            }
            CommitMarks marks = CommitMarks.below(opened.engine(), opened.identity().tag());
            opened.requireNoGap(3, marks);
            assertThatThrownBy(() -> opened.requireNoGap(5, marks)).hasMessageContaining("commit 4 was durable");
            assertThat(opened.reached(marks)).isEqualTo(4);

            StoreRig.forgetSync(data);
            Files.delete(StoreRig.file(data, ".log"));
            assertThat(opened.reached(CommitMarks.below(opened.engine(), opened.identity().tag()))).isEqualTo(4);
        }
    }
}
