package io.synod.spring;

import io.synod.Append;
import io.synod.Log;
import io.synod.LogConsumer;
import io.synod.Position;
import io.synod.SynodException;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.metadata.MetadataStore;

/** Stores the read position of an inbound channel adapter, so that the adapter can resume from there. */
sealed interface Bookmark {

    /** Returns the position; null if none was stored. */
    @Nullable
    Position load();

    /**
     * Stores a position.
     *
     * @param from the position that was loaded or stored last
     * @throws io.synod.ConflictException if the bookmark detects that someone else has changed the stored position
     */
    void move(@Nullable Position from, Position to);

    /** A bookmark that is stored as an entry of a metadata store. */
    record InStore(MetadataStore store, String key) implements Bookmark {

        @Override
        public @Nullable Position load() {
            String stored = store.get(key);
            return stored == null ? null : Position.parse(stored);
        }

        @Override
        public void move(@Nullable Position from, Position to) {
            store.put(key, to.toString());
        }
    }

    /** A bookmark that is stored in the log, as the position of a named consumer. */
    record InLog<T>(Log<T> log, LogConsumer<T> consumer, String name) implements Bookmark {

        @Override
        public @Nullable Position load() {
            return consumer.position();
        }

        @Override
        public void move(@Nullable Position from, Position to) {
            try {
                log.append(Append.<T>empty().moving(name, from, to)).join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof SynodException known ? known : e;
            }
        }
    }
}
