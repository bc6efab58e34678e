package io.synod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

class OwnSnapshotsTests {

    interface Stock {
        @Query
        long count();
    }

    private static final class Shelf implements Stock, Snapshots {
        private final boolean readsTooMuch;
        private long count = 7;

        Shelf(boolean readsTooMuch) {
            this.readsTooMuch = readsTooMuch;
        }

        @Override
        public long count() {
            return count;
        }

        @Override
        public void save(OutputStream out) throws IOException {
            new DataOutputStream(out).writeInt((int) count);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            count = readsTooMuch ? new DataInputStream(in).readLong() : new DataInputStream(in).readInt();
        }
    }

    @Test
    void anObjectThatCannotRestoreItsOwnSnapshotIsRefusedAtTheStart() {
        assertThatThrownBy(() -> new MachineRig<>(Stock.class, new Shelf(true)))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContainingAll("Shelf", "cannot restore");
    }

    @Test
    void anObjectThatRestoresItsOwnSnapshotBeginsWithItsInitialState() {
        assertThat(new MachineRig<>(Stock.class, new Shelf(false)).query(Stock::count)).isEqualTo(7L);
    }
}
