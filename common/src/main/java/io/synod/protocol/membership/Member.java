package io.synod.protocol.membership;

import io.synod.protocol.StorageId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One acceptor, proposer or learner of a membership.
 *
 * @param id the member's id, 0 to {@link Membership#ID_MAX}
 * @param storageId the id of the store that an acceptor must have in order to vote as this member. It is
 *     {@link StorageId#UNKNOWN} for proposers and learners, and for acceptors until the log is formed
 * @param address the UDP address as {@code host:port}, not resolved; empty if each node takes the address from its own
 *     configuration
 * @param http a learner's HTTP address as {@code host:port}; empty for other roles, or if each node takes the address
 *     from its own configuration
 */
public record Member(int id, StorageId storageId, String address, String http) {

    /** Returns a member without addresses. Each node takes the member's addresses from its own configuration. */
    public static Member of(int id) {
        return new Member(id, StorageId.UNKNOWN, "", "");
    }

    public Member withStorageId(StorageId newStorageId) {
        return new Member(id, newStorageId, address, http);
    }

    /**
     * Compares all fields. A record's generated {@code equals} and {@code hashCode} are linked on first use, which
     * slows a node's startup, so both are written explicitly.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Member that && id == that.id && storageId.equals(that.storageId)
                && address.equals(that.address) && http.equals(that.http);
    }

    @Override
    public int hashCode() {
        return Objects.hash(id, storageId, address, http);
    }
}
