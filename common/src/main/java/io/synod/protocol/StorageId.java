package io.synod.protocol;

/**
 * Identifies a store from its creation until it loses its contents. The id is drawn when the store is created. An
 * in-memory store is created anew each time its process starts. A store that has lost its contents gets another id, and
 * that is how its peers notice the loss (rule S10).
 *
 * @param generation counts the stores that an acceptor has had, from 1. A running learner raises its generation when it
 *     finds that its store has lost part of the log. The generation is 0 only in {@link #UNKNOWN}
 * @param random a random number, so that two stores of the same generation have different ids
 */
public record StorageId(long generation, long random) {

    /** The placeholder for a storage id that is not known. */
    public static final StorageId UNKNOWN = new StorageId(0, 0);

    public boolean isKnown() {
        return generation != 0;
    }

    @Override
    public String toString() {
        return isKnown() ? generation + ":" + Long.toHexString(random) : "unknown";
    }
}
