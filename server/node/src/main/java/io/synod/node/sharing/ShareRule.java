package io.synod.node.sharing;

import io.synod.role.Deterministic;

/**
 * A limited token may hold three times as much as it leaves free. So one token gets three quarters of a resource, and
 * the next one three quarters of the rest. The rule needs no list of the tokens, which a provider would not give.
 */
@Deterministic
final class ShareRule {

    private static final int HELD_PER_FREE = 3;

    private ShareRule() {}

    /** A token that holds nothing is left to the resource's own limit, so that the largest value still passes. */
    static boolean allows(long held, long wanted, long free) {
        return held == 0 || Math.ceilDiv(held + wanted, HELD_PER_FREE) <= free - wanted;
    }
}
