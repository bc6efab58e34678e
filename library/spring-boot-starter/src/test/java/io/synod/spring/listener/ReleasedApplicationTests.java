package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Command;
import io.synod.Query;
import io.synod.Replicated;
import io.synod.StreamEntry;
import io.synod.embedded.EmbeddedSynod;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An application of version 0.7.0 has left an embedded member's directory, and a dump of its listener's tables.
 *
 * <p>The listener has the revision 2. It has handled "a", "secret", the erasure of the stream with "secret", and "b",
 * and has parked "bad". The value "c" came after the listener's stop.
 */
@Tag("slow")
class ReleasedApplicationTests extends Shops {

    interface Stock {
        @Command
        int add(String item);

        @Query
        Map<String, Integer> counts();
    }

    static final class CountedStock implements Stock {
        private final TreeMap<String, Integer> counts = new TreeMap<>();

        @Override
        public int add(String item) {
            return counts.merge(item, 1, Integer::sum);
        }

        @Override
        public Map<String, Integer> counts() {
            return new TreeMap<>(counts);
        }
    }

    @BeforeEach
    void openReleasedData(@TempDir Path directory) throws IOException {
        try (InputStream archive = Objects.requireNonNull(getClass().getResourceAsStream("/application-0.7.0.zip"));
                ZipInputStream files = new ZipInputStream(archive)) {
            for (ZipEntry entry = files.getNextEntry(); entry != null; entry = files.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.copy(files, file);
                }
            }
        }
        jdbc.execute("DROP TABLE shop.orders;" + Files.readString(directory.resolve("tables.sql")));
        synod.close();
        synod = EmbeddedSynod.open(directory.resolve("member"));
        log = synod.log(Codec.TEXT);
    }

    @Test
    void theEmbeddedMemberHasItsValuesKeyObjectAndLock() throws InterruptedException {
        StreamEntry<String> first = log.stream("s-1").read().entries().getFirst();
        assertThat(first.headers()).isEqualTo(Map.of("kind", "order"));
        assertThat(log.append(Append.of("a").to("s-1").header("kind", "order").withKey("order-1")).join())
                .isEqualTo(first.position());
        assertThat(log.stream("s-1").read().values()).containsExactly("a", "bad", "b", "c");
        assertThat(log.stream("s-2").read().hasErased()).isTrue();
        try (Replicated<Stock> stock = synod.replicate("stock", Stock.class, new CountedStock());
                Locks locks = new Locks(synod, "locks");
                Lease lease = locks.acquire("till")) {
            assertThat(stock.read().counts()).isEqualTo(Map.of("bolt", 2, "nut", 1));
            assertThat(lease.fencingNumber()).isGreaterThan(Long.parseLong(log.stream("fence").read().values().get(0)));
        }
    }

    @Test
    void theListenerGoesOnAtItsRowWithoutARebuild() {
        properties.putAll(Map.of("revision", "2", "park", "1"));
        SynodListeners listeners = start(manager, new Erasing());

        reach(listeners, appendTo("s-1", "d"));

        assertThat(rows()).containsExactly("a2", "b2", "c2", "d2");
        assertThat(listeners.status("c").parked()).isOne();
        assertThat(clearings).hasValue(0);
    }
}
