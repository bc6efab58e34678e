package io.synod.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica starts without a damaged acceptor's store, but not on one that seems foreign or of a later format. */
class IdentityFlipsTests {

    private static final StoreIdentity OWN =
            new StoreIdentity("test", RoleType.ACCEPTOR, 0, new StorageId(1, 2), new CommitTag(3, 4));

    @TempDir
    private Path directory;

    private void open() {
        StoreDirectory.open(directory, OWN, (_, _) -> {}).close();
    }

    @Test
    void eachRefusalAfterAFlipOrATruncationNamesTheFileAsDamaged() throws IOException {
        open();
        Path file = directory.resolve("store").resolve(StoreDirectory.IDENTITY);
        byte[] sound = Files.readAllBytes(file);
        int refusals = 0;
        for (int at = 0; at < sound.length; at++) {
            for (int bit = 0; bit <= Byte.SIZE; bit++) {
                byte[] bytes = sound.clone();
                bytes[at] = (byte) (bytes[at] ^ (1 << bit));
                Files.write(file, bit < Byte.SIZE ? bytes : Arrays.copyOf(sound, at));
                try {
                    open();
                } catch (StoreUnusableException e) {
                    assertThat(e.damage()).as("bit %s at %s: %s", bit, at, e).contains(StoreDirectory.IDENTITY);
                    refusals++;
                }
            }
        }
        assertThat(refusals).isGreaterThan(sound.length);
    }
}
