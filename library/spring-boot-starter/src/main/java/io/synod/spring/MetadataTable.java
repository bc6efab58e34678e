package io.synod.spring;

import io.synod.Command;
import io.synod.Query;
import org.jspecify.annotations.Nullable;

/** The replicated map of strings that holds the entries of a {@link SynodMetadataStore}. */
interface MetadataTable {

    @Command
    void put(String key, String value);

    /** Stores the value and returns null if the key is new. Otherwise keeps the existing value and returns it. */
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
