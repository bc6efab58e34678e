package io.synod.internal.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Bytes;
import io.synod.protocol.entry.ObjectLayout;
import org.junit.jupiter.api.Test;

/** Learners recognize a deletion by its bytes, without the library. */
class DeletionLayoutTests {

    private final MachineEntry entries = new MachineEntry("seats");

    @Test
    void learnersTellTheDeletionFromOtherValues() {
        assertThat(ObjectLayout.isDeletion(Bytes.wrap(entries.write(7, new Notice.Deletion())))).isTrue();
        assertThat(ObjectLayout.isDeletion(Bytes.wrap(entries.write(7, new Notice.Tick())))).isFalse();
        assertThat(ObjectLayout.isDeletion(Bytes.wrap(entries.write(7, 0, new byte[] {2, '#', 12})))).isFalse();
    }
}
