package io.synod.protocol.message;

import io.synod.protocol.membership.Memberships;

/**
 * Carries the newest two memberships that the sender knows. Any node except a client sends it to a node whose datagram headers name a
 * different membership number. If the receiver knows a newer membership, the update serves as a request for that membership.
 *
 * @param memberships the memberships that the sender knows
 */
public record MembershipUpdate(Memberships memberships) implements NodeMessage {}
