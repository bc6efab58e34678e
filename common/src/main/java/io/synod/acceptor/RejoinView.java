package io.synod.acceptor;

/**
 * An acceptor's progress in becoming a member, at one moment. Immutable.
 *
 * @param stage how far it has come
 * @param remedy what an operator can do for it
 * @param missing while it is admitted: the first instance that it has not trimmed; otherwise 0
 * @param last while it is admitted: the last instance that the former members decided; otherwise 0
 */
public record RejoinView(Stage stage, RejoinRemedy remedy, long missing, long last) {

    /** The steps by which a new store becomes a member. */
    public enum Stage {
        /** The acceptor is a full member, or was not told to rejoin. */
        NONE,
        /** It was told to rejoin, and waits for the leader to make it a member. */
        ASKING,
        /**
         * The acceptor votes. But the instances decided before it joined have one copy less, until learners hold them
         * (rule M10).
         */
        ADMITTED
    }
}
