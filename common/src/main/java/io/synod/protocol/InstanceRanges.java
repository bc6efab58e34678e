package io.synod.protocol;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A set of instances, as ranges. Immutable.
 *
 * @param ranges in any order, and possibly overlapping. The accessor gives them sorted, with a gap between any two
 */
public record InstanceRanges(List<Range> ranges) {

    public static final InstanceRanges NONE = new InstanceRanges(List.of());

    private static final int RANGES_IN_WORDS_MAX = 4;

    /** The instances from one through another. The first is 1 or more, and the last is not below the first. */
    public record Range(long first, long last) {

        public Range {
            if (first < 1 || last < first) {
                throw new IllegalArgumentException("instances " + first + " to " + last + " are no range");
            }
        }

        public boolean contains(long instance) {
            return instance >= first && instance <= last;
        }

        public long count() {
            return last - first + 1;
        }
    }

    public InstanceRanges {
        List<Range> joined = new ArrayList<>();
        for (Range range : ranges.stream().sorted(Comparator.comparingLong(Range::first)).toList()) {
            Range before = joined.isEmpty() || joined.getLast().last < range.first - 1 ? range : joined.removeLast();
            joined.add(new Range(before.first, Math.max(before.last, range.last)));
        }
        ranges = List.copyOf(joined);
    }

    /** Returns the instances from one through another; none if the last is below the first. */
    public static InstanceRanges of(long first, long last) {
        return last < first ? NONE : of(new Range(first, last));
    }

    public static InstanceRanges of(Range range) {
        return new InstanceRanges(List.of(range));
    }

    /**
     * Reads what {@link #toString} wrote.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static InstanceRanges parse(String text) {
        return text.isEmpty() ? NONE : new InstanceRanges(Arrays.stream(text.split(",", -1)).map(range -> {
            String[] ends = range.split("-", 2);
            return new Range(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
        }).toList());
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** Returns the lowest instance of a set that is not empty. */
    public long first() {
        return ranges.getFirst().first;
    }

    /** Returns the highest instance of a set that is not empty. */
    public long last() {
        return ranges.getLast().last;
    }

    public long count() {
        return ranges.stream().mapToLong(Range::count).sum();
    }

    public boolean contains(long instance) {
        // Each read of a stored value asks the holes, and nearly every store has none.
        return !ranges.isEmpty() && ranges.stream().anyMatch(range -> range.contains(instance));
    }

    /** Returns the range that has an instance, or that instance alone if the set lacks it. */
    public Range around(long instance) {
        return ranges.stream().filter(range -> range.contains(instance)).findFirst()
                .orElseGet(() -> new Range(instance, instance));
    }

    public InstanceRanges union(InstanceRanges other) {
        return new InstanceRanges(Stream.concat(ranges.stream(), other.ranges.stream()).toList());
    }

    public InstanceRanges minus(InstanceRanges other) {
        List<Range> left = new ArrayList<>();
        for (Range range : ranges) {
            long done = range.first - 1;
            for (Range taken : other.ranges) {
                if (taken.last > done && taken.first <= range.last) {
                    left.addAll(of(done + 1, taken.first - 1).ranges);
                    done = taken.last;
                }
            }
            if (done < range.last) {
                left.add(new Range(done + 1, range.last));
            }
        }
        return new InstanceRanges(left);
    }

    public InstanceRanges intersection(InstanceRanges other) {
        return minus(minus(other));
    }

    /** Returns the instances that come after one. */
    public InstanceRanges above(long instance) {
        return minus(of(1, instance));
    }

    /** Names the first few ranges for people, as in "instances 4 to 7, 12". */
    public String inWords() {
        int more = ranges.size() - RANGES_IN_WORDS_MAX;
        return isEmpty() ? "no instance"
                : (count() == 1 ? "instance " : "instances ") + joined(RANGES_IN_WORDS_MAX, " to ", ", ")
                        + (more > 0 ? " and others up to " + last() : "");
    }

    /** Returns all ranges, as in {@code 4-7,12}. */
    @Override
    public String toString() {
        return joined(ranges.size(), "-", ",");
    }

    private String joined(int limit, String to, String and) {
        return ranges.stream().limit(limit).map(range -> range.first + (range.count() == 1 ? "" : to + range.last))
                .collect(Collectors.joining(and));
    }
}
