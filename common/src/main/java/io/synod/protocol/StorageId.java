package io.synod.protocol;

/**
 * Identifies one life of a store. The id is drawn when the store is created, which for a store in memory is at process start. A store
 * that has lost its contents gets another id, and that is how its peers notice the loss (rule S10).
 *
 * @param generation counts the lives of an acceptor's store, from 1. For a learner it counts the ids under which the learner reports
 *     during one life, since its store may turn out to have lost something. It is 0 only in {@link #UNKNOWN}
 * @param random drawn at random, so that two lives of one generation differ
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
