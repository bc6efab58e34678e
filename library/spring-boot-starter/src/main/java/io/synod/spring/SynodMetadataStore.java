package io.synod.spring;

import io.synod.Registration;
import io.synod.Replicated;
import io.synod.Synod;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.metadata.ListenableMetadataStore;
import org.springframework.integration.metadata.MetadataStoreListener;

/**
 * A metadata store that all processes of an application share. Each call sees every change that any process made before
 * the call. Thread-safe.
 */
public final class SynodMetadataStore implements ListenableMetadataStore, AutoCloseable {

    private final Map<MetadataStoreListener, Registration> listeners = new ConcurrentHashMap<>();
    private final Replicated<MetadataTable> table;

    /**
     * Creates this process's copy of a store.
     *
     * @param name the store's name in the log. All processes that share the store must use the same name
     */
    public SynodMetadataStore(Synod synod, String name) {
        table = synod.replicate(name, MetadataTable.class, new MetadataInMemory());
    }

    private static void tell(MetadataStoreListener listener, String key, @Nullable String before,
            @Nullable String after) {
        if (after == null) {
            listener.onRemove(key, String.valueOf(before));
        } else if (before == null) {
            listener.onAdd(key, after);
        } else {
            listener.onUpdate(key, after);
        }
    }

    @Override
    public void put(String key, String value) {
        table.call().put(key, value);
    }

    @Override
    public @Nullable String get(String key) {
        return table.read().get(key);
    }

    @Override
    public @Nullable String remove(String key) {
        return table.call().remove(key);
    }

    @Override
    public @Nullable String putIfAbsent(String key, String value) {
        return table.call().putIfAbsent(key, value);
    }

    @Override
    public boolean replace(String key, String oldValue, String newValue) {
        return table.call().replace(key, oldValue, newValue);
    }

    /**
     * Adds a listener for all future changes, whichever process makes them. The listener runs on a thread of this
     * store.
     */
    @Override
    public void addListener(MetadataStoreListener listener) {
        listeners.computeIfAbsent(listener, added -> table.listen(MetadataInMemory.Change.class,
                event -> tell(added, event.value().key(), event.value().before(), event.value().after())));
    }

    @Override
    public void removeListener(MetadataStoreListener listener) {
        Registration removed = listeners.remove(listener);
        if (removed != null) {
            removed.close();
        }
    }

    @Override
    public void close() {
        table.close();

    }
}
