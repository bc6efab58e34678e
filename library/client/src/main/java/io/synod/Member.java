package io.synod;

/**
 * The replica that runs inside this application. {@link Synod#member} returns it. Any thread may call these methods.
 * Applications do not implement this interface, and later releases may add methods.
 */
public interface Member {

    /**
     * Returns what this member knows of itself and of the cluster. The call asks no other process and throws nothing,
     * even after the {@link Synod} was closed. The result is at most 100 ms old. If the member is too busy to answer
     * within half a second, the call returns the last result.
     */
    MemberStatus status();

    /**
     * Tells this member to vote again after it has lost its data, as {@code synod rejoin} does. The call waits up to
     * five seconds for this member, and not for the cluster. The member has rejoined once {@link MemberStatus#votes} is
     * true and {@link MemberStatus#problems} is empty, for which a quorum of the other members must run. While the
     * member is rejoining, a further call does nothing.
     *
     * @throws RefusedException if the {@link Synod} was closed
     * @throws SynodException if the member has lost nothing, cannot rejoin, or does not answer. The message names the
     *     cause, and the remedy if there is one
     */
    void rejoin();
}
