package io.synod.simulation.learner;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.log.Selection;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.ReadProblems;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.StreamFilter;
import io.synod.simulation.process.Life;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a learner's {@link DeliveredLog} for applications, as the HTTP handlers do. */
public final class Pages {

    /**
     * One delivered value.
     *
     * @param stamp the {@linkplain LogEntry.Timestamp#stampOf stamp} of its batch, which holds the log's time
     * @param bytes the value as the log has it, with its labels
     */
    public record Value(long instance, int index, long stamp, Bytes bytes) {}

    /**
     * A part of the log.
     *
     * @param next the position at which the next page begins
     * @param hasOmittedErased whether the page says that it leaves out an erased value
     */
    public record Page(LogId log, LogPosition next, List<Value> values, boolean hasOmittedErased) {}

    private record Waiting(long instance, Runnable action) {}

    private static final class Collector implements DeliveredLog.ValueConsumer {

        private final List<Value> values = new ArrayList<>();
        private long stamp;

        @Override
        public void time(long ofInstance) {
            stamp = ofInstance;
        }

        @Override
        public void accept(long instance, int index, SessionId session, long number, Bytes value) {
            values.add(new Value(instance, index, stamp, value));
        }

        @Override
        public void acceptLabeled(long instance, int index, SessionId session, long number, LabeledValue value) {
            accept(instance, index, session, number, value.whole());
        }
    }

    private final Life life;
    private final DeliveredLog log;
    private final ErasureCheck check;
    private final List<Waiting> waiting = new ArrayList<>();

    Pages(Life life, DeliveredLog log, ErasureCheck check) {
        this.life = life;
        this.log = log;
        this.check = check;
    }

    /** Runs an action once an instance is delivered, or once the learner has stopped. */
    public void whenDelivered(long instance, Runnable action) {
        waiting.add(new Waiting(instance, action));
        wake();
    }

    void wake() {
        waiting.removeIf(reader -> {
            boolean isDue = reader.instance <= log.last() || log.availability().stopped() != null;
            if (isDue) {
                life.after(0, reader.action);
            }
            return isDue;
        });
    }

    /**
     * Reads values from a position on.
     *
     * @param named the log that the caller has read up to the position; may be unknown
     * @param filter selects the values, with the help of the index; null for all values
     * @throws Refusal if the position is of another log, gone or damaged, or if nothing will ever follow it here
     */
    public Page read(LogId named, LogPosition from, int valuesMax, @Nullable StreamFilter filter) {
        LogPosition start = new LogPosition(from.instance(), from.index());
        Collector collector = new Collector();
        try {
            ReadProblems.requireSameLog(log, named.toString(), start);
            String why = log.availability().stopped();
            if (why != null && from.instance() > log.last()) {
                throw new Refusal(Refusal.Reason.UNAVAILABLE, why);
            }
            Selection selection = log.select(filter);
            LogPosition next = log.read(start, valuesMax, Long.MAX_VALUE, selection, collector);
            check.served(life.host(), log, collector.values);
            return new Page(log.logId(), new LogPosition(next.instance(), next.index()), collector.values,
                    selection.hasOmittedErased());
        } catch (ProblemException | PositionGoneException | RecordDamagedException e) {
            throw Refusal.of(e);
        }
    }
}
