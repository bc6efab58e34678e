package io.synod.spring;

import io.synod.Command;
import io.synod.Query;
import org.jspecify.annotations.Nullable;

/** Texts by their keys. */
interface MetadataTable {

    @Command
    void put(String key, String value);

    /** Returns what was there before, which stays; null if there was nothing. */
    @Command
    @Nullable
    String putIfAbsent(String key, String value);

    @Command
    boolean replace(String key, String oldValue, String newValue);

    @Command
    @Nullable
    String remove(String key);

    @Query
    @Nullable
    String get(String key);
}
