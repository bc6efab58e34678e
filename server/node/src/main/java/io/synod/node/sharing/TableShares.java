package io.synod.node.sharing;

import io.synod.cluster.key.Grant;
import io.synod.node.access.Caller;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.response.ProblemType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Applies the {@link ShareRule} to the log's tables before a write is submitted, since the log knows no tokens and its
 * verdicts cannot change. A token holds the consumers that it may write, and their parked values. Thread-safe.
 */
final class TableShares {

    /** An admitted consumer counts for so long even if the log lacks it, since thousands may be under way at once. */
    private static final long UNDER_WAY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LogTables log;
    private final Function<Resource, Pool> pools;
    private final LongSupplier nanoTime;
    /** This object's monitor guards both maps. */
    private final Map<String, Long> admittedNanos = new HashMap<>();
    /** The log has only hashes of the objects' names, so a token holds those that this node has admitted for it. */
    private final Map<String, Set<Long>> objects = new HashMap<>();

    TableShares(LogTables log, Function<Resource, Pool> pools, LongSupplier nanoTime) {
        this.log = log;
        this.pools = pools;
        this.nanoTime = nanoTime;
    }

    void admitConsumers(Caller caller, List<String> names) {
        if (names.isEmpty() || log.hasConsumers(names)) {
            return;
        }
        List<String> existing = log.consumerNames();
        synchronized (this) {
            long now = nanoTime.getAsLong();
            admittedNanos.values().removeIf(since -> now - since >= UNDER_WAY_NANOS);
            Set<String> all = new HashSet<>(existing);
            all.addAll(admittedNanos.keySet());
            List<String> added = names.stream().filter(name -> !all.contains(name)).toList();
            if (!added.isEmpty()) {
                require(Resource.CONSUMERS, caller, all.stream().filter(name -> mayWrite(caller, name)).count(),
                        added.size(), all.size());
                added.forEach(name -> admittedNanos.put(name, now));
            }
        }
    }

    void admitParked(Caller caller, String consumer, LogPosition value) {
        long held = 0;
        long used = 0;
        for (Map.Entry<String, Integer> parked : log.parkedBeside(consumer, value).entrySet()) {
            held += mayWrite(caller, parked.getKey()) ? parked.getValue() : 0;
            used += parked.getValue();
        }
        require(Resource.PARKED_VALUES, caller, held, 1, used);
    }

    void admitObject(Caller caller, String name) {
        OptionalInt used = log.objectsBeside(name);
        // A full table takes no more rows, and a refusal would keep nothing for anybody.
        if (used.isEmpty() || used.getAsInt() >= pools.apply(Resource.OBJECTS).limit()) {
            return;
        }
        long key = ObjectLayout.keyOf(name);
        synchronized (this) {
            Set<Long> own = objects.computeIfAbsent(caller.name(), absent -> new HashSet<>());
            if (!own.contains(key)) {
                require(Resource.OBJECTS, caller, own.size(), 1, Math.max(own.size(), used.getAsInt()));
                own.add(key);
            }
        }
    }

    private static boolean mayWrite(Caller caller, String consumer) {
        return caller.grant().allows(Grant.Access.WRITE, Grant.Kind.CONSUMER, consumer);
    }

    /** The problems are those of a full table, which released clients know. */
    private void require(Resource resource, Caller caller, long held, long wanted, long used) {
        Pool pool = pools.apply(resource);
        if (!ShareRule.allows(held, wanted, pool.limit() - used)) {
            throw ProblemException.conflict(
                    resource == Resource.CONSUMERS ? ProblemType.TOO_MANY_CONSUMERS : ProblemType.CONFLICT,
                    pool.refuse(caller.name(), held));
        }
    }
}
