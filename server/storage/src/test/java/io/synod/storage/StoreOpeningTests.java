package io.synod.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StoreOpeningTests {

    private static final Path STORE = Path.of("store");
    private static final long LITTLE = StoreOpening.ROOM_BYTES - 1;
    private static final long ENOUGH = StoreOpening.ROOM_BYTES;

    /** Tells what a test gives it, and does not wait. */
    private static final class Disk implements StoreOpening.FreeSpace {

        private final Queue<Long> free;
        private boolean ending;

        Disk(Long... free) {
            this.free = new ArrayDeque<>(Arrays.asList(free));
        }

        @Override
        public long freeBytes(Path path) {
            return free.remove();
        }

        @Override
        public void pause() throws InterruptedException {
            if (ending) {
                throw new InterruptedException();
            }
        }
    }

    private int attempts;

    @Test
    void whatFailsOnAFullDiskIsOpenedAgainWhenThereIsRoom() {
        Disk disk = new Disk(LITTLE, LITTLE, LITTLE, ENOUGH);

        assertThat(StoreOpening.open(STORE, failing(1, noSpace()), disk)).isEqualTo("opened");

        assertThat(attempts).isEqualTo(2);
        assertThat(disk.free).isEmpty();
    }

    /** More room would cure none of these, so a wait for it would hide the cause for ever. */
    @Test
    void anotherErrorOfTheHostOrDamageIsSaidAlsoOnASmallDisk() {
        for (IOException cause : List.of(new AccessDeniedException("state-a"), new IOException("Disk quota exceeded"),
                new FileSystemException("lock", null, "No space left on device"),
                new FileSystemException("lock", null, "Read-only file system"))) {
            assertThatThrownBy(() -> StoreOpening.open(STORE, failing(Integer.MAX_VALUE, cause), new Disk(LITTLE)))
                    .hasCause(cause);
        }
        StoreUnusableException damage = new StoreUnusableException("damaged", "damaged", new IOException("cut short"));
        assertThatThrownBy(() -> StoreOpening.open(STORE, () -> {
            throw damage;
        }, new Disk(0L))).isSameAs(damage);
    }

    @Test
    void whatFailsWhereThereIsRoomIsNotTriedAgain() {
        assertThatThrownBy(() -> StoreOpening.open(STORE, failing(1, noSpace()), new Disk(ENOUGH)))
                .isInstanceOf(StoreUnusableException.class)
                .hasMessage("failure 1");

        assertThat(attempts).isEqualTo(1);
    }

    /** A store that another process holds, or that is another's, or has lost something, is no better for room. */
    @Test
    void whatWasReadAndFoundWrongIsNotTriedAgainOnAFullDisk() {
        assertThatThrownBy(() -> StoreOpening.open(STORE, failing(1, null), new Disk())).hasMessage("failure 1");
        assertThatThrownBy(() -> StoreOpening.open(STORE, failing(2, new NumberFormatException()), new Disk()))
                .hasMessage("failure 2");
    }

    @Test
    void whatFailsAgainOnceThereIsRoomIsSaid() {
        Disk disk = new Disk(LITTLE, ENOUGH, ENOUGH);

        assertThatThrownBy(() -> StoreOpening.open(STORE, failing(2, noSpace()), disk))
                .hasMessage("failure 2");
    }

    @Test
    void aStoreThatOpensOnAFullDiskIsNotHeldUp() {
        assertThat(StoreOpening.open(STORE, failing(0, null), new Disk())).isEqualTo("opened");
    }

    @Test
    void whoEndsTheWaitIsNotToldThatTheStoreIsDamaged() {
        Disk disk = new Disk(LITTLE, LITTLE);
        disk.ending = true;

        assertThatThrownBy(() -> StoreOpening.open(STORE, failing(1, noSpace()), disk))
                .hasMessageContaining("told to end while it waited for room")
                .hasMessageContaining("the store is unchanged");

        assertThat(Thread.interrupted()).isTrue();
    }

    private static IOException noSpace() {
        return new IOException("No space left on device");
    }

    private Supplier<String> failing(int until, @Nullable Throwable cause) {
        return () -> {
            if (++attempts <= until) {
                throw new StoreUnusableException("failure " + attempts, cause);
            }
            return "opened";
        };
    }
}
