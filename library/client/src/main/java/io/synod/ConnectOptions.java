package io.synod;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The settings of a connection by URL that the connection string does not have. Immutable. */
public final class ConnectOptions {

    /** The token of the connection string, if it has one, and a deadline of 10 seconds. */
    public static final ConnectOptions DEFAULT = new ConnectOptions(null, Duration.ofSeconds(10));

    final @Nullable Supplier<String> tokens;
    final Duration deadline;

    private ConnectOptions(@Nullable Supplier<String> tokens, Duration deadline) {
        this.tokens = tokens;
        this.deadline = deadline;
    }

    /**
     * Returns these options with a supplier of tokens, for tokens that expire or are replaced. The connection string
     * must then have no token. The library gives the connection the supplier's next token before a JWT expires, and
     * connects again if a token ends all the same. Appends, readers and copies go on, also after an outage of the
     * provider.
     *
     * @param supplier gives a token without the word {@code Bearer}. It is asked at the start, after two thirds of a
     *     JWT's time, once a minute for other tokens, and after a refusal. It runs on a thread of the library, and may
     *     block. While there is no valid token, it is asked about every 5 seconds
     */
    public ConnectOptions withTokens(Supplier<String> supplier) {
        return new ConnectOptions(Objects.requireNonNull(supplier, "the supplier of tokens is null"), deadline);
    }

    /**
     * Returns these options with another deadline, which says how long an append, a command or a read is tried while
     * the cluster does not serve. A learner that hangs is left after 3 seconds, so a shorter deadline does not outlast
     * such a fault.
     *
     * @throws IllegalArgumentException unless the deadline lies between a millisecond and a day
     */
    public ConnectOptions withDeadline(Duration limit) {
        if (limit.compareTo(Duration.ofMillis(1)) < 0 || limit.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("the deadline is " + limit + "; must be between 1 ms and a day");
        }
        return new ConnectOptions(tokens, limit);
    }
}
