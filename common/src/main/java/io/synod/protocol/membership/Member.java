package io.synod.protocol.membership;

import io.synod.protocol.StorageId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One acceptor, proposer or learner of a membership.
 *
 * @param id the member's id, 0 to {@link Membership#ID_MAX}
 * @param storageId for an acceptor, the store that votes under this id; {@link StorageId#UNKNOWN} for other roles, and
 *     before the log is formed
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

    /** This method and {@code hashCode} are written out, because linking generated ones slows a node's start. */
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
