package io.synod.learner.state;

import io.synod.learner.output.ValueRun;
import io.synod.protocol.BitMixer;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.message.PrefixHash;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The rolling hash of the delivered log, which covers both the decided batches and the values delivered from them. The
 * hash is recorded every {@link ProtocolLimits#HASH_INTERVAL_INSTANCES} instances, and the newest
 * {@link ProtocolLimits#HASHES_MAX} records are kept (rule S13).
 */
public final class RollingHash {

    private final ArrayDeque<PrefixHash> kept = new ArrayDeque<>();
    /** For each number of trailing zeros, the newest instance with that number, and its hash. No snapshot has them. */
    private final long[] recentInstances = new long[Long.SIZE];
    private final long[] recentHashes = new long[Long.SIZE];
    private long hash;

    public RollingHash() {}

    /** Continues from the hashes of a snapshot. */
    RollingHash(long hash, List<PrefixHash> kept) {
        this.hash = hash;
        this.kept.addAll(kept);
    }

    /** Adds the next instance. */
    public void add(long instance, long checksum, List<ValueRun> runs) {
        long h = BitMixer.mix(hash ^ BitMixer.mix(instance ^ Long.rotateLeft(checksum, 32)));
        for (int i = 0; i < runs.size(); i++) {
            ValueRun run = runs.get(i);
            h = BitMixer.mix(h ^ run.session().instance());
            h = BitMixer.mix(h ^ ((long) run.session().ordinal() << 32 | run.count()));
            h = BitMixer.mix(h ^ run.firstNumber());
        }
        hash = h;
        recentInstances[Long.numberOfTrailingZeros(instance)] = instance;
        recentHashes[Long.numberOfTrailingZeros(instance)] = h;
        if (instance % ProtocolLimits.HASH_INTERVAL_INSTANCES != 0) {
            return;
        }
        kept.addLast(new PrefixHash(instance, hash));
        if (kept.size() > ProtocolLimits.HASHES_MAX) {
            kept.removeFirst();
        }
    }

    /** The hash after the last instance. */
    long current() {
        return hash;
    }

    /**
     * Returns the hashes at the last instance and at the newest multiples of 2, 4, 8 and so on, oldest first. Learners
     * that are near each other therefore have a recent instance in common, even if the log does not rest.
     */
    List<PrefixHash> recent(long last) {
        List<PrefixHash> recent = new ArrayList<>();
        for (long at = last; at > 0; at -= Long.lowestOneBit(at)) {
            int zeros = Long.numberOfTrailingZeros(at);
            if (at == last || recentInstances[zeros] == at) {
                recent.addFirst(new PrefixHash(at, at == last ? hash : recentHashes[zeros]));
            }
        }
        return recent;
    }

    /** Returns the recorded hashes, oldest first. */
    public List<PrefixHash> kept() {
        return new ArrayList<>(kept);
    }
}
