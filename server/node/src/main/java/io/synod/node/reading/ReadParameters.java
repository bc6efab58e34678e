package io.synod.node.reading;

import io.synod.cluster.TimeGate;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogTimes;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.log.ReadFence;
import io.synod.node.learner.log.Selection;
import io.synod.node.learner.log.SelectionSince;
import io.synod.node.learner.log.WithoutGivenUp;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.StreamFilter;
import io.synod.protocol.stream.StreamLimits;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The query parameters of a request that reads the delivered log. A name that is not known is refused, as is one given
 * twice: what is misspelled would otherwise be silently left out.
 */
public final class ReadParameters {

    /** An answer that is no page has this header, with the value false, where a page would not be complete. */
    public static final String COMPLETE_HEADER = "Synod-Complete";

    /** What {@link #start} understands. */
    static final String FROM_ALLOWED =
            LogPosition.ALLOWED + ", or a time such as 2026-12-24T18:00:00Z, or earliest, or latest";

    private static final int SHOWN_CHARS_MAX = 60;

    private final Map<String, String[]> given;

    /**
     * @param given the values of each name
     * @param allowed the names that are understood
     * @throws ProblemException for any other
     */
    public ReadParameters(Map<String, String[]> given, String... allowed) {
        List<String> names = Arrays.asList(allowed);
        given.forEach((name, values) -> {
            if (!names.contains(name)) {
                throw ProblemException.badRequest(
                        "there is no parameter '" + name + "'; the parameters are " + String.join(", ",
                                names));
            }
            if (values.length > 1 && !name.equals("stream")) {
                throw ProblemException.badRequest("parameter " + name + " is given " + values.length
                        + " times; must be given once");
            }
        });
        this.given = given;
    }

    static ProblemException wrong(String name, String value, String allowed) {
        String shown = value.length() <= SHOWN_CHARS_MAX ? value : value.substring(0, SHOWN_CHARS_MAX) + "...";
        return ProblemException.badRequest(name + " is '" + shown + "'; must be " + allowed);
    }

    /** Returns the value of a parameter; null if it is not given. */
    public @Nullable String text(String name) {
        String[] values = given.get(name);
        return values == null || values.length == 0 ? null : values[0];
    }

    /** {@code from} and {@code stream}: where to begin, and which values are wanted. */
    public Start start(DeliveredLog log, String otherwise) {
        String from = text("from");
        StreamFilter streams = filter();
        Selection selection = log.select(streams);
        return switch (from == null ? otherwise : from) {
            case "earliest" -> Start.of(log, LogPosition.atStartOf(log.first()), true, streams, selection);
            case "latest" -> Start.of(log, LogPosition.atStartOf(log.last() + 1), false, streams, selection);
            case String named -> {
                LogPosition position = LogPosition.parse(named);
                yield position == null ? startAt(named, log, streams, selection)
                        : Start.of(log, position, false, streams, selection);
            }
        };
    }

    /** Returns the start of a page without {@code from}, which shows what this learner itself holds. */
    Start ownStart(DeliveredLog log) {
        StreamFilter streams = filter();
        return new Start(LogPosition.atStartOf(log.first()), true, streams, log.select(streams), true, true);
    }

    /** A value without a time may lie on either side of the given time, so reads in both directions include it. */
    private Start startAt(String time, DeliveredLog log, @Nullable StreamFilter streams, Selection selection) {
        TimeGate gate = TimeGate.at(time);
        if (gate == null) {
            throw wrong("from", time, FROM_ALLOWED);
        }
        long first = log.first();
        long last = log.last();
        LogTimes.Crossing crossing;
        try {
            crossing = log.times().find(gate.sinceMillis());
        } catch (RecordDamagedException e) {
            throw ReadProblems.damaged(e);
        }
        long instance = isNewestFirst() ? crossing.end() : crossing.first();
        // The beginning may have moved in either direction during the search.
        return Start.of(log, LogPosition.atStartOf(instance), instance <= Math.max(first, log.first()), streams,
                crossing.end() > last ? new SelectionSince(selection, gate) : selection);
    }

    /** Names have no control characters, so one parameter may also have several, each in a line. */
    private @Nullable StreamFilter filter() {
        String[] streams = given.get("stream");
        try {
            return streams == null ? null
                    : StreamFilter.of(Stream.of(streams).flatMap(text -> Stream.of(text.split("\n", -1))).toList());
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    /** {@code order}: whether the log is read backwards. */
    public boolean isNewestFirst() {
        String order = Objects.requireNonNullElse(text("order"), "oldest");
        if (!order.equals("oldest") && !order.equals("newest")) {
            throw wrong("order", order, "oldest or newest");
        }
        return order.equals("newest");
    }

    /** {@code client}: the session whose values are wanted, or null for all. */
    @Nullable
    public SessionId client() {
        String text = text("client");
        if (text == null) {
            return null;
        }
        String[] parts = text.split("/", -1);
        try {
            if (parts.length == 2 && Long.parseLong(parts[0]) >= 1 && Integer.parseInt(parts[1]) >= 0) {
                return new SessionId(Long.parseLong(parts[0]), Integer.parseInt(parts[1]));
            }
        } catch (NumberFormatException e) {
            // Refused below.
        }
        throw wrong("client", text,
                "a session: the instance and the ordinal of its opening, such as 17/0");
    }

    /** {@code log}: names the log that the position is one of; null if nothing is said. */
    @Nullable
    public String log() {
        return text("log");
    }

    /**
     * {@code consumer} and {@code epoch}: returns the fence of the read.
     *
     * @throws ProblemException if they are wrong, or the epoch has ended already
     */
    public ReadFence fence(DeliveredLog log) {
        String consumer = text("consumer");
        long epoch = number("epoch", 0, 1, Long.MAX_VALUE);
        if ((consumer == null) != (epoch == 0)) {
            throw ProblemException.badRequest("consumer and epoch must be given together");
        }
        if (consumer != null) {
            try {
                StreamLimits.name("consumer", consumer);
            } catch (IllegalArgumentException e) {
                throw ProblemException.badRequest(String.valueOf(e.getMessage()));
            }
        }
        ReadFence fence = new ReadFence(log, Objects.requireNonNullElse(consumer, ""), epoch);
        fence.admitDelivered();
        return fence;
    }

    /** A number within bounds. */
    public long number(String name, long otherwise, long min, long max) {
        String text = text(name);
        if (text == null) {
            return otherwise;
        }
        try {
            long number = Long.parseLong(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Refused below, like a number out of bounds.
        }
        throw wrong(name, text,
                max == Long.MAX_VALUE ? min + " or more" : "between " + min + " and " + max);
    }

    /** A yes or no. */
    public boolean flag(String name) {
        String text = text(name);
        return switch (text) {
            case null -> false;
            case "true", "" -> true;
            case "false" -> false;
            default -> throw wrong(name, text, "true or false");
        };
    }

    /**
     * Where to begin.
     *
     * @param position the position
     * @param earliest whether it was asked for as the earliest: if that goes before it is read, the next is the
     *     earliest
     * @param streams the streams that are wanted; null for all values
     * @param selection finds the values of those streams
     * @param isComplete false if the read was to begin with values that retention may have dropped when the read was
     *     asked for
     * @param isLocal whether the earliest value is this learner's, whatever the cluster keeps
     */
    public record Start(LogPosition position, boolean earliest, @Nullable StreamFilter streams, Selection selection,
            boolean isComplete, boolean isLocal) {

        static Start of(DeliveredLog log, LogPosition position, boolean earliest, @Nullable StreamFilter streams,
                Selection selection) {
            return new Start(position, earliest, streams, selection,
                    !earliest || log.cluster().admitBeginning(streams, position.instance()), false);
        }

        /** Reads as {@link #read} does, for a page, which can still say that it is not complete after it was read. */
        LogPosition readPage(DeliveredLog log, int valuesMax, long bytesMax, DeliveredLog.ValueConsumer consumer) {
            InstanceRanges givenUp = earliest && streams != null ? log.cluster().givenUp() : InstanceRanges.NONE;
            Start passing = givenUp.isEmpty() ? this : new Start(position, true, streams,
                    new WithoutGivenUp(selection, givenUp, consumer::dropped), isComplete, isLocal);
            return passing.read(log, valuesMax, bytesMax, consumer);
        }

        /**
         * Reads from the start on, and tells the consumer if the earliest values are dropped.
         *
         * @throws PositionGoneException if the position is not retained any more
         * @throws ProblemException if the cluster may keep earlier values than the earliest here
         */
        public LogPosition read(DeliveredLog log, int valuesMax, long bytesMax, DeliveredLog.ValueConsumer consumer) {
            LogPosition from = position;
            while (true) {
                if (earliest && (isLocal ? log.origins().mayBeginBefore(streams, from.instance())
                        : !log.cluster().admitBeginning(streams, from.instance()))) {
                    consumer.dropped();
                }
                try {
                    return log.read(from, valuesMax, bytesMax, selection, consumer);
                } catch (PositionGoneException e) {
                    if (!earliest) {
                        throw e;
                    }
                    from = LogPosition.atStartOf(log.first());
                }
            }
        }
    }
}
