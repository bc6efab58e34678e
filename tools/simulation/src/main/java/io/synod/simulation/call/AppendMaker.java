package io.synod.simulation.call;

import io.synod.model.Write;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.reference.LogMirror;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes up the appends of all users of a run. Their conditions and moves are fresh, stale or just on the edge. Some
 * have positions of a log that has ended since, or beyond the end of the log.
 */
public final class AppendMaker {

    private static final int CONSUMERS = 3;
    private static final int VALUES_MAX = 16;

    /** One of this many of the newest appends under keys may be submitted again. */
    private static final int RETRIED = 6;

    /** A reader is at most so many instances behind. */
    private static final long BEHIND_MAX = 300;

    private final int streams;
    private final SeededRandom random;
    private final Writes writes;
    private final ClusterChecker checker;
    private final LogMirror log;
    private final List<Writes.Append> lastKeyed = new ArrayList<>();
    /** An append that a user has prepared, and submits some time later. */
    private Writes.@Nullable Append prepared;
    private long traces;

    /** @param streams how many names of streams there are */
    public AppendMaker(int streams, SeededRandom random, Writes writes, ClusterChecker checker) {
        this.streams = streams;
        this.random = random;
        this.writes = writes;
        this.checker = checker;
        this.log = checker.log();
    }

    /** Returns between {@code min} and two streams, which may be equal. */
    public List<String> someStreams(int min) {
        return Stream.generate(() -> "s" + random.between(1, streams)).limit(random.between(min, 2)).toList();
    }

    /**
     * Returns a new append, one that was prepared a while ago, one submitted lately with the same or newer conditions,
     * or another append under that one's key.
     */
    public Writes.Append next() {
        if (lastKeyed.isEmpty() || random.chance(0.6)) {
            Writes.Append made = newAppend(random.chance(0.5) ? "append-" + writes.newId() : null);
            Writes.Append earlier = prepared;
            if (!random.chance(0.1)) {
                return made;
            }
            prepared = made;
            return earlier == null ? next() : earlier;
        }
        Writes.Append before = random.oneOf(lastKeyed);
        if (random.chance(0.15)) {
            return newAppend(before.key());
        }
        // To the history, all attempts of one write have the same conditions.
        return before.write() == null && random.nextBoolean() ? withFreshConditions(before) : retryOf(before);
    }

    /** Returns the append as a new attempt has it. Values with headers get a new trace, and their order changes. */
    private Writes.Append retryOf(Writes.Append before) {
        AtomicAppend append = before.append();
        List<AtomicAppend.Value> values = new ArrayList<>();
        for (int index = 0; index < append.values().size(); index++) {
            LabeledValue value = Objects.requireNonNull(LabeledValue.of(append.value(index)));
            Labels labels = value.labels();
            values.add(new AtomicAppend.Value(
                    labels.headers().isEmpty() ? labels : new Labels(labels.streams(), headers()), value.value()));
        }
        return new Writes.Append(AtomicAppend.of(true, values, append.moves(), append.conditions()), before.key(),
                before.log(), before.write());
    }

    private Map<String, String> headers() {
        traces++;
        TreeMap<String, String> headers =
                new TreeMap<>(Map.of("type", "t", "by", "b", "traceparent", Long.toString(traces)));
        return traces % 2 == 0 ? headers : headers.descendingMap();
    }

    private Writes.Append withFreshConditions(Writes.Append before) {
        AtomicAppend append = before.append().withConditions(before.append().conditions().stream()
                .map(condition -> new AtomicAppend.Condition(condition.stream(), present())).toList());
        return new Writes.Append(append, before.key(), LogId.UNKNOWN, null);
    }

    private Writes.Append newAppend(@Nullable String key) {
        // An append that will be repeated with other conditions stays out of the history, so the reference model alone
        // judges it. Its values have no streams, or they would be the unseen causes of conflicts in the history.
        boolean isRecorded = key == null || random.chance(0.8);
        List<AtomicAppend.Value> values = new ArrayList<>();
        List<Write.Value> recorded = new ArrayList<>();
        for (int left = random.chance(0.8) ? random.between(0, 3) : random.between(1, VALUES_MAX); left > 0; left--) {
            String id = writes.newId();
            Labels labels = new Labels(isRecorded ? someStreams(0) : List.of(),
                    random.chance(0.2) ? headers() : Map.of());
            values.add(new AtomicAppend.Value(labels, isRecorded ? Payload.of(id, 0) : Payload.unrecorded(id)));
            recorded.add(new Write.Value(id, labels.streams(), null));
        }
        List<String> read = new ArrayList<>(someStreams(0));
        if (!values.isEmpty() && random.chance(0.6)) {
            read.addAll(values.getFirst().labels().streams());
        }
        List<AtomicAppend.Condition> conditions =
                read.stream().map(stream -> new AtomicAppend.Condition(stream, readUpTo(stream))).toList();
        Writes.Append append = new Writes.Append(AtomicAppend.of(key != null, values, someMoves(), conditions), key,
                random.chance(0.6) ? checker.logId() : LogId.UNKNOWN,
                isRecorded && !values.isEmpty() ? new Write(recorded, recordOf(conditions), key, null) : null);
        if (key != null) {
            lastKeyed.add(append);
            if (lastKeyed.size() > RETRIED) {
                lastKeyed.removeFirst();
            }
        }
        return append;
    }

    /** Returns conditions as the history knows them. */
    static List<Write.Condition> recordOf(List<AtomicAppend.Condition> conditions) {
        return conditions.stream().map(condition -> new Write.Condition(condition.stream(),
                Position.inHistory(condition.since()))).toList();
    }

    private LogPosition readUpTo(String stream) {
        LogPosition end = log.streams().endOf(stream);
        return switch (random.between(0, 9)) {
            case 0 -> end;
            case 1, 2 -> end.isNowhere() ? end : new LogPosition(end.instance(), end.index() + 1);
            case 3, 4 -> new LogPosition(Math.max(1, present().instance() - random.logBetween(1, BEHIND_MAX)), 0);
            case 5 -> random.chance(0.3) ? beyondTheEnd() : present();
            default -> present();
        };
    }

    private List<AtomicAppend.Move> someMoves() {
        List<AtomicAppend.Move> moves = new ArrayList<>();
        for (int consumer = 0; consumer < CONSUMERS; consumer++) {
            if (random.chance(0.15)) {
                String name = "c" + consumer;
                LogPosition from =
                        random.chance(0.9) ? log.streams().consumers().getOrDefault(name, LogPosition.NOWHERE)
                                : LogPosition.NOWHERE;
                moves.add(new AtomicAppend.Move(name, from,
                        random.chance(0.9) ? present() : random.chance(0.7) ? LogPosition.NOWHERE : beyondTheEnd()));
            }
        }
        return moves;
    }

    /** The log may or may not reach this position before the append is checked. */
    private LogPosition beyondTheEnd() {
        return new LogPosition(present().instance() + random.logBetween(1, BEHIND_MAX) - 1, 1);
    }

    private LogPosition present() {
        return new LogPosition(log.decided().watermark() + 1, 0);
    }
}
