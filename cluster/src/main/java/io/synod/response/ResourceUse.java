package io.synod.response;

import java.util.List;

/**
 * How much of a shared resource is in use at a node. Amounts are counts or bytes.
 *
 * @param resource the name in metrics
 * @param unit the words that follow an amount in a sentence
 * @param holders the tokens that were refused lately, and then those that hold most
 */
public record ResourceUse(String resource, String unit, long used, long limit, List<Holder> holders) {

    /** @param refused whether the token was refused more within the last minute */
    public record Holder(String token, long held, boolean refused) {}
}
