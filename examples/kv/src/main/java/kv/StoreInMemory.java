package kv;

import io.synod.CommandContext;

import java.util.Map;
import java.util.TreeMap;

/** The store itself. */
final class StoreInMemory implements Store {

    private final Map<String, Item> items = new TreeMap<>();
    private long versions;

    private void require(String key, long expected) {
        Item item = items.get(key);
        long found = item == null ? 0 : item.version();
        if (expected >= 0 && expected != found) {
            throw new ConflictException(found);
        }
    }

    @Override
    public Item put(String key, String value, long expected) {
        require(key, expected);
        Item item = new Item(value, ++versions);
        items.put(key, item);
        CommandContext.emit(new Change(key, item));
        return item;
    }

    @Override
    public Item remove(String key, long expected) {
        require(key, expected);
        Item removed = items.remove(key);
        if (removed != null) {
            CommandContext.emit(new Change(key, null));
        }
        return removed;
    }

    @Override
    public Item get(String key) {
        return items.get(key);
    }

    @Override
    public Map<String, Item> all() {
        return items;
    }
}
