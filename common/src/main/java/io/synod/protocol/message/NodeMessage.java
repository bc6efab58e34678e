package io.synod.protocol.message;

/**
 * A message that is handled by the node's runtime, not by a role. There is one exception: if a leader probes an address
 * with a {@link Challenge}, that challenge and its response also reach roles. A {@code switch} over this interface has
 * no {@code default}, so a new type of message breaks the build until it is handled.
 */
public sealed interface NodeMessage extends Message
        permits Challenge,
        ChallengeResponse,
        LogEnded,
        MembershipUpdate {}
