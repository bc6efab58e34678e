package io.synod.protocol;

/**
 * The protocol levels (versions of the protocol) that a build of Synod speaks. A build also speaks the levels of
 * earlier releases, so that a cluster can be upgraded one node at a time. Each membership specifies a level. A node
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
     * messages.
     */
    public static final int LINKS = 3;

    /** From this level on, clients can ask for envelopes, which are batches without the bytes of their values. */
    public static final int ENVELOPES = LINKS;

    /** From this level on, the log has streams and atomic appends. */
    public static final int STREAMS = LINKS;

    /** From this level on, acceptors report their clocks, and the leader stamps its batches with the log's time. */
    public static final int TIMESTAMPS = LINKS;

    /** From this level on, marks after the genesis entry say at which level a log begins. */
    public static final int LEVEL_MARKS = LINKS;

    /** From this level on, two codes of retired messages stand for new messages. */
    public static final int REUSED_CODES = LINKS;

    /** The first protocol level at which every datagram is bound to a log: it names the log that it was sent for. */
    public static final int BOUND = 4;

    /** The first protocol level at which the log decides its own retention. */
    public static final int RETENTION = 5;

    /** The level from which learners relay the values of applications that are connected by URL (rule U1). */
    public static final int RELAYING = RETENTION;

    /** From this level on, a consumer can have an owner. */
    public static final int OWNERSHIP = RETENTION;

    /** From this level on, the checkpoints of replicated objects are bare: they lack the log's state (rule O7). */
    public static final int BARE_CHECKPOINTS = 6;

    /** From this level on, no learner acknowledges an erasure before the erasure mark is behind it (rule E13). */
    public static final int ERASURE_MARK = 7;

    /** From this level on, an operator can drop the log before an instance (rule K15). */
    public static final int DROPPING = 8;

    /**
     * The highest level that is spoken to and by clients. Higher levels add bytes only among members, so raising the
     * level beyond this one locks out no application (rule M26).
     */
    public static final int OF_CLIENTS = BOUND;

    /**
     * A leader raises a log below this level to it (rule M27). Every release that may run beside this build speaks it.
     * It does not follow the highest level, so that an operator can go back to such a release.
     */
    public static final int FLOOR = ERASURE_MARK;

    /** The levels that this build speaks. */
    public static final Levels OWN = new Levels(OLDEST, DROPPING);

    public Levels {
        if (lowest < OLDEST || highest < lowest || highest > DROPPING) {
            throw new IllegalArgumentException("levels must be between " + OLDEST + " and " + DROPPING
                    + ", not " + lowest + " to " + highest);
        }
    }

    /**
     * Returns the level at which a new log begins that takes over all that a running learner holds. The learner may
     * have stored less than the change that raised its membership's level. It may also read at the level of a former
     * log, which its members never spoke.
     *
     * @param read the level at which the learner would read its next instance
     * @param spoken the level of the newest membership that the learner's node knows
     * @param membership the number of that membership; 0 if the node knows only its own configuration
     */
    public static int ofNewLog(int read, int spoken, int membership) {
        return membership == 0 ? read : Math.min(read, spoken);
    }

    /** Returns the levels as text for people to read, such as {@code 2 and 3} or {@code 2 to 4}. */
    public String inWords() {
        return lowest == highest ? "only " + highest : lowest + (highest == lowest + 1 ? " and " : " to ") + highest;
    }

    /** Returns those of these levels that are spoken to and by clients. */
    public Levels ofClients() {
        return new Levels(Math.min(lowest, OF_CLIENTS), Math.min(highest, OF_CLIENTS));
    }

    /** Returns whether {@code level} is one of these levels. */
    public boolean speaks(int level) {
        return level >= lowest && level <= highest;
    }
}
