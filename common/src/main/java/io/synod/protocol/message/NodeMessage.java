package io.synod.protocol.message;

/**
 * A message that the node's runtime handles, below the roles. Of these messages, roles see only probes and the responses to probes. A
 * {@code switch} over it has no {@code default}.
 */
public sealed interface NodeMessage extends Message
        permits Challenge,
        ChallengeResponse,
        MembershipUpdate {}
