package io.synod.simulation;

import io.synod.protocol.Bytes;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.Place;
import io.synod.simulation.check.LogMirror;
import io.synod.simulation.check.SubmittedAppends.Attempt;
import io.synod.simulation.random.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes up what a user does with streams: labels, and appends whose conditions and moves are fresh, stale or just on
 * the edge.
 */
final class AppendMaker {

    private static final int CONSUMERS = 3;
    private static final int VALUES_MAX = 16;

    /** One of this many of the newest appends, of any user, may be submitted again. */
    private static final int RETRIED = 8;

    /** A reader is at most so many instances behind. */
    private static final long BEHIND_MAX = 300;

    private final int streams;
    private final SeededRandom random;
    private final LogMirror log;

    /** @param streams how many names of streams there are; 0 if users know none */
    AppendMaker(int streams, SeededRandom random, LogMirror log) {
        this.streams = streams;
        this.random = random;
        this.log = log;
    }

    /** Whether the user's next act is an append. As the library does, it first makes sure that the log has streams. */
    boolean isDue() {
        return streams > 0 && log.hasStreams() && random.chance(0.8);
    }

    /** Returns the streams of a value that is no part of an append; mostly none. */
    List<String> streamsOfAValue() {
        return streams > 0 && log.hasStreams() && random.chance(0.1) ? someStreams(1) : List.of();
    }

    /**
     * Returns a new append, one submitted lately with the same or newer conditions, or another append under its key.
     */
    Attempt next() {
        List<Attempt> all = log.appends().all();
        Attempt before =
                all.isEmpty() ? null : all.get(random.between(Math.max(0, all.size() - RETRIED), all.size() - 1));
        if (before == null || !before.append().hasKey() || random.chance(0.4)) {
            return log.appends().submit(Bytes.ofUtf8("append-" + all.size()), newAppend(random.chance(0.6)));
        }
        AtomicAppend append = before.append();
        if (random.chance(0.15)) {
            append = newAppend(true);
        } else if (random.chance(0.3)) {
            append = append.withConditions(append.conditions().stream()
                    .map(condition -> new AtomicAppend.Condition(condition.stream(), present())).toList());
        }
        return log.appends().submit(before.key(), append);
    }

    private AtomicAppend newAppend(boolean hasKey) {
        int serial = log.appends().all().size();
        int count = random.chance(0.8) ? random.between(0, 3) : random.between(1, VALUES_MAX);
        List<AtomicAppend.Value> values = IntStream.range(0, count).mapToObj(index -> new AtomicAppend.Value(
                new Labels(someStreams(0), random.chance(0.2) ? Map.of("type", "t") : Map.of()),
                Bytes.ofUtf8(serial + "." + index))).toList();
        List<String> read = new ArrayList<>(someStreams(0));
        if (count > 0 && random.chance(0.6)) {
            read.addAll(values.getFirst().labels().streams());
        }
        return AtomicAppend.of(hasKey, values, someMoves(),
                read.stream().map(stream -> new AtomicAppend.Condition(stream, readUpTo(stream))).toList());
    }

    private List<String> someStreams(int min) {
        return Stream.generate(() -> "s" + random.between(1, streams)).limit(random.between(min, 2)).toList();
    }

    private Place readUpTo(String stream) {
        Place end = log.streams().endOf(stream);
        return switch (random.between(0, 9)) {
            case 0 -> end;
            case 1, 2 -> end.isNowhere() ? end : new Place(end.instance(), end.index() + 1);
            case 3, 4 -> new Place(Math.max(1, present().instance() - random.logBetween(1, BEHIND_MAX)), 0);
            default -> present();
        };
    }

    private List<AtomicAppend.Move> someMoves() {
        List<AtomicAppend.Move> moves = new ArrayList<>();
        for (int consumer = 0; consumer < CONSUMERS; consumer++) {
            if (random.chance(0.15)) {
                String name = "c" + consumer;
                Place from = random.chance(0.9) ? log.streams().consumers().getOrDefault(name, Place.NOWHERE)
                        : Place.NOWHERE;
                moves.add(new AtomicAppend.Move(name, from, random.chance(0.9) ? present() : Place.NOWHERE));
            }
        }
        return moves;
    }

    private Place present() {
        return new Place(log.decided().watermark() + 1, 0);
    }
}
