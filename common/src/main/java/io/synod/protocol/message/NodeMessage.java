package io.synod.protocol.message;

/**
 * A message that the node's runtime handles instead of a role. The only such messages that also reach roles are the
 * {@link Challenge}s by which a leader probes an address, and the responses to them. A {@code switch} over this
 * interface has no {@code default}, so that a new message must be handled.
 */
public sealed interface NodeMessage extends Message
        permits Challenge,
        ChallengeResponse,
        MembershipUpdate {}
