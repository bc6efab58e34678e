package io.synod.protocol;

/**
 * The protocol levels that a build speaks: that of its own day, and the one before, so that a cluster is upgraded node by node. Nodes
 * write the level of the newest membership; the version byte of a datagram says which that is.
 *
 * @param lowest what a node writes that knows no membership yet
 * @param highest the highest that can be read and written, and what a new log is formed with by default
 */
public record Levels(int lowest, int highest) {

    /** The oldest level that this build speaks. */
    public static final int OLDEST = 2;

    /** The level from which values travel over links, and clients can ask for envelopes. */
    public static final int LINKS = 3;

    /** What this build speaks. */
    public static final Levels OWN = new Levels(OLDEST, LINKS);

    public Levels {
        if (lowest < OLDEST || highest < lowest || highest > LINKS) {
            throw new IllegalArgumentException("levels must be between " + OLDEST + " and " + LINKS + ", not "
                    + lowest + " to " + highest);
        }
    }

    /** The levels as texts name them, such as {@code 2 and 3}. */
    public String inWords() {
        return lowest == highest ? "only " + highest : lowest + " and " + highest;
    }

    /** Returns whether a level can be read here. */
    public boolean speaks(int level) {
        return level >= lowest && level <= highest;
    }
}
