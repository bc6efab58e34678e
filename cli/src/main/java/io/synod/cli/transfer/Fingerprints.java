package io.synod.cli.transfer;

import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.stream.Labels;
import java.util.Arrays;
import java.util.BitSet;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** A multiset of values, at eight bytes each. One thread uses it. */
final class Fingerprints {

    private final long[] sorted;
    private final BitSet taken = new BitSet();

    Fingerprints(LongStream all) {
        sorted = all.toArray();
        Arrays.sort(sorted);
    }

    /** Returns 64 bits that depend neither on the order of the labels, nor on the value's place in an append. */
    static long of(Labels labels, Bytes value) {
        Labels ordered = new Labels(labels.streams().stream().sorted().toList(), new TreeMap<>(labels.headers()));
        return Digest.of(ordered.attachTo(Bytes.EMPTY)).high() ^ Digest.of(value).low();
    }

    /** Removes one occurrence, and returns whether there was one. */
    boolean take(long fingerprint) {
        int low = 0;
        int high = sorted.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sorted[middle] < fingerprint || (sorted[middle] == fingerprint && taken.get(middle))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        if (low == sorted.length || sorted[low] != fingerprint) {
            return false;
        }
        taken.set(low);
        return true;
    }
}
