package io.synod.protocol;

/**
 * The protocol levels (versions of the protocol) that a build of Synod speaks. A build speaks its newest level and the
 * level before it, so that a cluster can be upgraded one node at a time. Each membership specifies a level. A node
 * sends at the level of the newest membership that it knows, and writes that level into the version byte of each
 * datagram.
 *
 * @param lowest the level at which a node sends while it knows no membership
 * @param highest the highest level that the build can read and write; by default a new log is formed at this level
 */
public record Levels(int lowest, int highest) {

    /** The oldest level that this build speaks. */
    public static final int OLDEST = 2;

    /**
     * The first protocol level that has links. A link connects two nodes and retransmits the lost fragments of
     * messages. From this level on, clients can also ask for envelopes, which are batches without the bytes of their
     * values.
     */
    public static final int LINKS = 3;

    /** The levels that this build speaks. */
    public static final Levels OWN = new Levels(OLDEST, LINKS);

    public Levels {
        if (lowest < OLDEST || highest < lowest || highest > LINKS) {
            throw new IllegalArgumentException("levels must be between " + OLDEST + " and " + LINKS + ", not "
                    + lowest + " to " + highest);
        }
    }

    /** Returns the levels as text for people to read, such as {@code 2 and 3}. */
    public String inWords() {
        return lowest == highest ? "only " + highest : lowest + " and " + highest;
    }

    /** Returns whether {@code level} is one of these levels. */
    public boolean speaks(int level) {
        return level >= lowest && level <= highest;
    }
}
