package io.synod.node.sharing;

import io.synod.logging.Logger;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Remembers which tokens a pool has refused within the last minute, and logs each once a minute. Thread-safe. */
final class Refusals {

    private static final Logger log = Logger.of(Refusals.class);
    private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int TOKENS_MAX = 64;

    private record Refused(long held, long lastNanos, long loggedNanos) {}

    private final LongSupplier nanoTime;
    private final Map<String, Refused> tokens = new HashMap<>();
    private long count;

    Refusals(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void add(String token, long held, String why) {
        count++;
        long now = forgetOld();
        Refused before = tokens.get(token);
        if (before != null && now - before.loggedNanos < RECENT_NANOS) {
            tokens.put(token, new Refused(held, now, before.loggedNanos));
        } else if (before != null || tokens.size() < TOKENS_MAX) {
            tokens.put(token, new Refused(held, now, now));
            log.warn("A token has used up its share: {}", why.replaceAll("\\p{Cc}", "?"));
        }
    }

    synchronized long count() {
        return count;
    }

    /** Returns what each token held at its last refusal. */
    synchronized Map<String, Long> recent() {
        forgetOld();
        return tokens.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().held));
    }

    private long forgetOld() {
        long now = nanoTime.getAsLong();
        tokens.values().removeIf(one -> now - one.lastNanos >= RECENT_NANOS);
        return now;
    }
}
