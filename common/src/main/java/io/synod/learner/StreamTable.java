package io.synod.learner;

import io.synod.protocol.Bytes;
import io.synod.protocol.Mixing;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Place;
import io.synod.protocol.stream.StreamLimits;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * What learners know of streams to judge appends: where the most recently written streams end, the floor below which they have forgotten
 * that, and the consumers (rules T5, T8). It follows from the log, and begins with the log's first append.
 *
 * <p>Streams are known by a hash. Two that share one only fail a condition that would have held, which the client then tries again.
 */
final class StreamTable {

    private final int capacity;
    private final LearnerRules rules;

    /** The longest unwritten first. */
    private final LinkedHashMap<Long, Place> ends = new LinkedHashMap<>();

    private final TreeMap<String, ConsumerPosition> consumers = new TreeMap<>();
    private Place floor;

    /** The sum of the hashes of all ends and consumers. */
    private long sum;

    /**
     * @param floor no stream that is not remembered has a value after it
     * @param limits those of the genesis entry, so that all learners of a log remember as many streams
     */
    StreamTable(Place floor, SessionLimits limits, LearnerRules rules) {
        this.floor = floor;
        this.capacity = Math.min(StreamLimits.REMEMBERED_STREAMS, limits.keysMax());
        this.rules = rules;
    }

    static long hashOf(Bytes name) {
        long hash = name.length();
        int at = 0;
        for (; at + Integer.BYTES <= name.length(); at += Integer.BYTES) {
            hash = Mixing.mix(hash ^ name.intAt(at));
        }
        for (; at < name.length(); at++) {
            hash = Mixing.mix(hash ^ name.at(at));
        }
        return hash;
    }

    private static long hashOf(long name, Place place) {
        return Mixing.mix(Mixing.mix(name ^ place.instance()) + place.index());
    }

    private static long hashOf(ConsumerPosition consumer) {
        return hashOf(~hashOf(Bytes.ofUtf8(consumer.name())), consumer.position());
    }

    /** Returns a hash of all that the table has (rule T11). */
    long hash() {
        return hashOf(sum, floor);
    }

    /** Returns how many streams are remembered at most. */
    int capacity() {
        return capacity;
    }

    Place floor() {
        return floor;
    }

    Map<Long, Place> ends() {
        return ends;
    }

    Collection<ConsumerPosition> consumers() {
        return consumers.values();
    }

    /** Returns where a consumer is; {@link Place#NOWHERE} if there is none of that name. */
    Place positionOf(String consumer) {
        ConsumerPosition known = consumers.get(consumer);
        return known == null ? Place.NOWHERE : known.position();
    }

    /** Notes the labeled ones among values that are delivered from a place on. */
    void delivered(Bytes body, long instance, int firstIndex) {
        int index = firstIndex;
        for (int at = 0; at < body.length(); index++) {
            int length = body.intAt(at);
            at += Integer.BYTES;
            LabeledValue labeled = length >= Long.BYTES && LabeledValue.isMarkedAt(body, at)
                    ? LabeledValue.of(body.slice(at, length)) : null;
            if (labeled != null) {
                Place place = new Place(instance, index);
                labeled.streams().forEach(stream -> end(hashOf(stream), place));
            }
            at += length;
        }
    }

    /** Notes that a stream ends at a place, which is at or after the ends of all others. */
    void end(long stream, Place place) {
        Place before = ends.putLast(stream, place);
        sum += hashOf(stream, place) - (before == null ? 0 : hashOf(stream, before));
        if (ends.size() > capacity) {
            Map.Entry<Long, Place> dropped = ends.pollFirstEntry();
            sum -= hashOf(dropped.getKey(), dropped.getValue());
            floor = rules.floorAfter(floor, dropped.getValue());
        }
    }

    /** Returns whether all conditions of an append hold, and all its moves can be made. */
    boolean holds(AtomicAppend append) {
        for (AtomicAppend.Condition condition : append.conditions()) {
            Place end = ends.get(hashOf(Bytes.ofUtf8(condition.stream())));
            if (!(end == null ? rules.holdsForForgotten(condition.since(), floor) : end.isBefore(condition.since()))) {
                return false;
            }
        }
        int count = consumers.size();
        for (AtomicAppend.Move move : append.moves()) {
            if (!positionOf(move.consumer()).equals(move.from())) {
                return false;
            }
            count += (move.to().isNowhere() ? 0 : 1) - (move.from().isNowhere() ? 0 : 1);
        }
        return count <= StreamLimits.CONSUMERS_MAX;
    }

    /** Puts a consumer at its position, or deletes it if that is nowhere. */
    void move(ConsumerPosition consumer) {
        boolean stays = !consumer.position().isNowhere();
        ConsumerPosition before = stays ? consumers.put(consumer.name(), consumer) : consumers.remove(consumer.name());
        sum += (stays ? hashOf(consumer) : 0) - (before == null ? 0 : hashOf(before));
    }
}
