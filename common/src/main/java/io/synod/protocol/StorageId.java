package io.synod.protocol;

import org.jspecify.annotations.Nullable;

/**
 * Identifies the store of an acceptor or a learner. The id is chosen at random when the store is created, and is valid
 * until the store loses its contents. An in-memory store is created anew each time its process starts. A store that has
 * lost its contents gets another id, and that is how other nodes notice the loss (rule S10).
 *
 * @param generation 1 for a new store; 0 only in {@link #UNKNOWN}. A running learner raises the generation when it
 *     finds that its store has lost part of the log, and version 0.2 raised it each time an acceptor rejoined with a
 *     new store. See also {@link #inMemory}
 * @param random a random number, so that two stores of the same generation have different ids
 */
public record StorageId(long generation, long random) {

    /** The placeholder for a storage id that is not known. */
    public static final StorageId UNKNOWN = new StorageId(0, 0);

    /**
     * A report has no field for the kind of the learner's store. So a learner without a disk counts its generations
     * from this number, which no store on a disk reaches.
     */
    private static final long MEMORY_GENERATION = 1L << 32;

    /** Returns the id under which a learner reports this store if the store is only in memory (rule S9). */
    public StorageId inMemory() {
        return new StorageId(generation | MEMORY_GENERATION, random);
    }

    /** Returns whether a learner that reports under this id has no disk. */
    public boolean isInMemory() {
        return generation >= MEMORY_GENERATION;
    }

    public boolean isKnown() {
        return generation != 0;
    }

    @Override
    public String toString() {
        return isKnown() ? generation + ":" + Long.toHexString(random) : "unknown";
    }

    /**
     * Compares all fields. A record's generated {@code equals} and {@code hashCode} are linked on first use, which
     * slows a node's startup, so both are written explicitly.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StorageId that && generation == that.generation && random == that.random;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(generation) + Long.hashCode(random);
    }
}
