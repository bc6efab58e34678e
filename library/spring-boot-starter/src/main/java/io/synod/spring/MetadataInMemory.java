package io.synod.spring;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The table itself; it tells this process of every change. */
final class MetadataInMemory implements MetadataTable {

    /** Called where commands run, so it must not wait. */
    @FunctionalInterface
    interface Listener {

        /** @param before null if the key is new, and {@code after} is null if it is gone */
        void changed(String key, @Nullable String before, @Nullable String after);
    }

    private final transient Listener listener;
    private final Map<String, String> values = new HashMap<>();

    MetadataInMemory(Listener listener) {
        this.listener = listener;
    }

    @Override
    public void put(String key, String value) {
        listener.changed(key, values.put(key, value), value);
    }

    @Override
    public @Nullable String putIfAbsent(String key, String value) {
        String before = values.putIfAbsent(key, value);
        if (before == null) {
            listener.changed(key, null, value);
        }
        return before;
    }

    @Override
    public boolean replace(String key, String oldValue, String newValue) {
        boolean replaced = values.replace(key, oldValue, newValue);
        if (replaced) {
            listener.changed(key, oldValue, newValue);
        }
        return replaced;
    }

    @Override
    public @Nullable String remove(String key) {
        String before = values.remove(key);
        if (before != null) {
            listener.changed(key, before, null);
        }
        return before;
    }

    @Override
    public @Nullable String get(String key) {
        return values.get(key);
    }
}
