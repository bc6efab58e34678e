package io.synod.acceptor;

/**
 * How far an acceptor has come into the members, at one moment. Immutable.
 *
 * @param stage how far it has come
 * @param remedy what an operator can do for it
 * @param missing while it is admitted: the first instance that it has not trimmed; otherwise 0
 * @param last while it is admitted: the last instance that the members before it decided; otherwise 0
 */
public record RejoinView(Stage stage, RejoinRemedy remedy, long missing, long last) {

    /** The steps by which a new store comes into the members. */
    public enum Stage {
        /** It has come in, or was not told to. */
        NONE,
        /** It was told to rejoin, and waits for the leader to make it a member. */
        ASKING,
        /** It votes, but what was decided before has one copy less until learners hold it (rule M10). */
        ADMITTED
    }
}
