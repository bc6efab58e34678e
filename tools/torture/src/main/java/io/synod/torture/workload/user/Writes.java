package io.synod.torture.workload.user;

import static io.synod.torture.workload.user.User.draw;

import io.synod.model.Selection;
import io.synod.model.Write;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Payload;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Draws the writes of one user. The user's write number 17 has the first value {@code NAME#17}. */
public final class Writes {

    /** The consumer makes a result for each value of this stream. */
    public static final String JOBS = "jobs";
    /** Readers ask for these selections, of which each has a part of the values. */
    public static final List<Selection> SELECTIONS = List.of(Selection.of("topic-*"), Selection.of("topic-0", JOBS),
            Selection.of("seat-*", "topic-1"));

    private static final int BURST_MAX = 4;

    private final String name;
    private long number;

    public Writes(String name) {
        this.name = name;
    }

    public static long numberOf(Write write) {
        String id = write.values().getFirst().id();
        return Long.parseLong(id.substring(id.indexOf('#') + 1));
    }

    /** Returns streams for a value. */
    static List<String> streams(Beat beat) {
        return switch (draw(16)) {
            case 0 -> List.of(JOBS);
            case 1 -> List.of(beat.seat(draw(2)));
            case 2, 3 -> List.of("topic-0", "topic-1");
            case 4, 5, 6, 7, 8 -> List.of("topic-" + draw(3));
            case 9 -> List.of(beat.person());
            case 10 -> List.of(List.of("topic-0", "topic-1", JOBS, beat.seat(0)).get(draw(4)), beat.person());
            default -> List.of();
        };
    }

    /** Returns a write of one value, without a key. */
    public Write value(List<String> streams) {
        return Write.of(valueOf(name + "#" + ++number, streams));
    }

    private static Write.Value valueOf(String id, List<String> streams) {
        return new Write.Value(streams.stream().anyMatch(Beat::isPerson) ? Payload.SECRET + id : id, streams, null);
    }

    /** Returns a write of one value. */
    public Write value(Beat beat) {
        return keyed(beat, value(streams(beat)));
    }

    /** Returns a few writes of one value each, with the same streams. */
    public List<Write> burst(Beat beat) {
        List<String> streams = streams(beat);
        List<Write> burst = new ArrayList<>();
        for (int left = 1 + draw(BURST_MAX); left > 0; left--) {
            burst.add(keyed(beat, value(streams)));
        }
        return burst;
    }

    /**
     * Returns an append. In a contest, most appends are for the same seat, and only one of those can be written.
     *
     * @param read how far the log has been read; null if it has not been read
     */
    public Write append(Beat beat, @Nullable Mark read) {
        String seat = beat.seat(draw(4) == 0 ? 1 : 0);
        boolean contends = beat.style() == Beat.Style.CONTEST;
        List<Write.Value> values = new ArrayList<>(value(contends ? List.of(seat) : streams(beat)).values());
        for (int left = draw(BURST_MAX - 1); left > 0; left--) {
            values.add(valueOf(name + "#" + number + "." + values.size(), streams(beat)));
        }
        Write write = Write.of(values.toArray(Write.Value[]::new));
        if (contends && read != null) {
            write = write.ifUnchanged(seat, read.place(), read.log());
            write = draw(4) == 0 ? write.ifUnchanged(beat.seat(2), read.place(), read.log()) : write;
        }
        return keyed(beat, write);
    }

    /** The key has the form that {@code /ws/submit} gives to the keys of a connection. */
    private Write keyed(Beat beat, Write write) {
        return beat.hasKeys() ? write.withKey(name + ":" + number) : write;
    }
}
