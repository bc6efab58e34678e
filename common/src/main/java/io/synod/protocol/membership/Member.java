package io.synod.protocol.membership;

import io.synod.protocol.StorageId;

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
}
