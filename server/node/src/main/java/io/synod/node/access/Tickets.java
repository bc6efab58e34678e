package io.synod.node.access;

import io.synod.cluster.key.HttpToken;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives tickets, each of which opens one WebSocket in the name of the caller who took it. A browser can send a secret
 * with a WebSocket only in the URL, and URLs are written to logs. A ticket in a log is worthless, because it is good
 * once, for {@value #SECONDS} seconds, at the node that gave it. A token has at most {@value #EACH_MAX} tickets, and
 * loses its oldest ticket first. Thread-safe.
 */
public final class Tickets {

    /** How long a ticket is good. */
    public static final int SECONDS = 30;
    public static final int EACH_MAX = 64;

    private static final int BYTES = 32;

    private record Given(@Nullable Caller caller, long endNanos) {}

    private final SecureRandom random = new SecureRandom();
    private final LongSupplier nanoTime;
    /** The oldest comes first. The key is a hash, so the time of a lookup tells nothing about the tickets. */
    private final Map<String, Given> given = new LinkedHashMap<>();

    /** @param nanoTime the clock, in nanoseconds */
    public Tickets(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Gives a ticket to a caller, who is null where no tokens are in force. */
    public String give(@Nullable Caller caller) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        String ticket = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        long now = nanoTime.getAsLong();
        synchronized (given) {
            given.values().removeIf(other -> other.endNanos() - now <= 0);
            makeRoom(caller);
            given.put(key(ticket), new Given(caller, now + TimeUnit.SECONDS.toNanos(SECONDS)));
        }
        return ticket;
    }

    private void makeRoom(@Nullable Caller caller) {
        String name = name(caller);
        List<String> own = given.entrySet().stream().filter(other -> name(other.getValue().caller()).equals(name))
                .map(Map.Entry::getKey).toList();
        if (own.size() >= EACH_MAX) {
            given.remove(own.getFirst());
        }
    }

    private static String name(@Nullable Caller caller) {
        return caller == null ? "" : caller.name();
    }

    /** Returns to whom a ticket was given, and takes it; null if it is none, was used, or is too old. */
    public @Nullable Caller redeem(String ticket) {
        Given found;
        synchronized (given) {
            found = given.remove(key(ticket));
        }
        return found == null || found.endNanos() - nanoTime.getAsLong() <= 0 ? null : found.caller();
    }

    private static String key(String ticket) {
        return HexFormat.of().formatHex(HttpToken.hashOf(ticket));
    }
}
