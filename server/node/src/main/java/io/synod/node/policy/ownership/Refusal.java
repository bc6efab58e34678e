package io.synod.node.policy.ownership;

/** Why a call about a consumer is refused. */
public enum Refusal {
    /** Another owner's lease lasts, or a reset is under way. */
    OWNED,
    /** The caller's epoch has ended. */
    FENCED,
    /** The value cannot be parked, skipped or tried again. */
    CONFLICT,
    /** The consumer does not exist. */
    NOT_FOUND,
    /** The log has no room for another consumer. */
    TOO_MANY_CONSUMERS
}
