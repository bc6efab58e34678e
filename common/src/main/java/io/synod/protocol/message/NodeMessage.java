package io.synod.protocol.message;

/** What nodes say to each other below the roles: roles see only probes and their responses. A {@code switch} over it has no {@code default}. */
public sealed interface NodeMessage extends Message
        permits Challenge,
        ChallengeResponse,
        MembershipUpdate {}
