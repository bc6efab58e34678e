package io.synod.cli.transfer;

import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.stream.Labels;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** A multiset of values or of their ids, at eight bytes each. One thread uses it. */
final class Fingerprints {

    /** The documented queries for other event stores write the second of these headers. */
    private static final List<String> ID_HEADERS = List.of("id", "event-id");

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

    static boolean hasId(Labels labels) {
        return ID_HEADERS.stream().anyMatch(labels.headers()::containsKey);
    }

    /** Returns 64 bits for a value's id. An id counts only with its streams, since each table may count from 1. */
    static long ofId(Labels labels) {
        Map<String, String> ids = new TreeMap<>(labels.headers());
        ids.keySet().retainAll(ID_HEADERS);
        return Digest.of(new Labels(labels.streams().stream().sorted().toList(), ids).attachTo(Bytes.EMPTY)).high();
    }

    boolean isEmpty() {
        return sorted.length == 0;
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
