package io.synod.protocol.message;

import io.synod.protocol.membership.Memberships;

/**
 * Carries the newest two memberships that the sender knows. A node that is not a client sends the update when a peer's
 * datagram header names a different membership number than its own. If the receiver knows a newer membership, the
 * update serves as a request for that membership.
 *
 * @param memberships the memberships that the sender knows
 */
public record MembershipUpdate(Memberships memberships) implements NodeMessage {}
