package io.synod.read;

import org.jspecify.annotations.Nullable;

/**
 * Asks for a {@link LogPage}.
 *
 * @param limit how many values the page has at most, unless that would split an append
 * @param seen the page has at least this much of the log (rule T16); null for all that was delivered anywhere before
 *     the request
 */
public record PageRequest(ReadRequest read, boolean isNewestFirst, int limit, @Nullable LogEnd seen) {

    public static final int LIMIT_MAX = 100_000;
    /** The calls for a request without {@code seen}, and with it. */
    public static final String LINEARIZABLE_PATH = "/peer/values";
    public static final String LOCAL_PATH = "/peer/local-values";
}
