package kv;

import io.synod.Command;
import io.synod.Query;
import java.util.Map;

/** What every copy of the store can do. */
public interface Store {

    /** What a key stands for; the version is another one after each change. */
    record Item(String value, long version) {}

    /** The event that a key has changed; the item is null if the key was removed. */
    record Change(String key, Item item) {}

    /** Another version was there than the caller expected. */
    final class ConflictException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ConflictException(long found) {
            super("the version is " + found);
        }
    }

    /** Sets a value if the key has the expected version: 0 where there must be none, -1 for any. */
    @Command
    Item put(String key, String value, long expected);

    /** Removes a key, and returns what it stood for; null if there was none. */
    @Command
    Item remove(String key, long expected);

    @Query
    Item get(String key);

    @Query
    Map<String, Item> all();
}
