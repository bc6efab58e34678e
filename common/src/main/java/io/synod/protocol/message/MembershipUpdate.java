package io.synod.protocol.message;

import io.synod.protocol.membership.Memberships;

/**
 * Carries the newest two memberships that the sender knows. A node sends the update when the membership number in a
 * peer's datagram header differs from the node's own membership number. Clients never send this message. If the
 * receiver knows a newer membership, the update serves as a request for that membership.
 *
 * @param memberships the memberships that the sender knows
 */
public record MembershipUpdate(Memberships memberships) implements NodeMessage {}
