package io.synod.simulation.disk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Each record that the product has ever been asked to store on a disk, in the order of those requests. */
final class Versions {

    private final Map<Long, List<byte[]>> instances = new TreeMap<>();
    private final Map<Long, List<byte[]>> snapshots = new TreeMap<>();

    void add(StoredRecord record) {
        familyOf(record).computeIfAbsent(record.instance(), _ -> new ArrayList<>(1)).add(record.bytes());
    }

    void addAll(Versions other) {
        other.instances.forEach((instance, records) -> instances.put(instance, new ArrayList<>(records)));
        other.snapshots.forEach((instance, records) -> snapshots.put(instance, new ArrayList<>(records)));
    }

    /** Returns a number that is higher for a later version of a record; -1 for bytes that nobody has stored. */
    int ageOf(StoredRecord record) {
        List<byte[]> known = familyOf(record).getOrDefault(record.instance(), List.of());
        int index = known.size() - 1;
        while (index >= 0 && !Arrays.equals(known.get(index), record.bytes())) {
            index--;
        }
        return index;
    }

    /** Returns the instances at which there has ever been a snapshot. */
    Set<Long> snapshots() {
        return snapshots.keySet();
    }

    private Map<Long, List<byte[]>> familyOf(StoredRecord record) {
        return record.isSnapshot() ? snapshots : instances;
    }
}
