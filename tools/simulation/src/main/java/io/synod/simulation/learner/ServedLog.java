package io.synod.simulation.learner;

import io.synod.erasure.Erasures;
import io.synod.learner.Delivered;
import io.synod.learner.LearnerSnapshot;
import io.synod.learner.Run;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Place;
import io.synod.simulation.learner.Refusal.Reason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The delivered log as applications and peers read it: the newest instances from memory, older ones from the store. */
public final class ServedLog {

    /**
     * One delivered value.
     *
     * @param stamp the {@linkplain LogEntry.Timestamp#stampOf stamp} of its batch, which holds the log's time
     * @param bytes the value as the log has it, with its labels
     */
    public record Value(long instance, int index, SessionId session, long number, long stamp, Bytes bytes) {}

    /**
     * A part of the log.
     *
     * @param first the first instance that the learner retains
     * @param last the last instance that it has delivered
     * @param next the position at which the next page begins
     */
    public record Page(LogId log, long first, long last, Place next, List<Value> values) {}

    private record Waiting(long instance, Runnable action) {}

    private static final int INSTANCES_A_PAGE_MAX = 256;

    private final Life life;
    private final LogStore store;
    private final ErasureCheck check;
    private final long recentMax;
    private final @Nullable Continuation continuation;
    private final NavigableMap<Long, Delivered> recent = new TreeMap<>();
    private final List<Waiting> waiting = new ArrayList<>();
    private Erasures mask = new Erasures(Map.of());
    private LogId logId;
    private long last;
    /** No instance before this one is retained, even if the store still has it. */
    private long floor;
    private @Nullable String stopped;
    private @Nullable String noMember;

    /** @param recentMax how many instances are in memory */
    ServedLog(Life life, LogStore store, ErasureCheck check, long recentMax, LogId logId,
            @Nullable Continuation continuation) {
        this.check = check;
        this.life = life;
        this.store = store;
        this.recentMax = recentMax;
        this.continuation = continuation;
        this.last = store.stored();
        // Until acceptors name the new log, the stored instances belong to the former log.
        this.logId = continuation != null && !logId.isKnown() && last > 0 ? continuation.log() : logId;
    }

    void nameLog(LogId named) {
        logId = named;
    }

    void append(Delivered delivered) {
        store.append(delivered, logId);
        last = delivered.instance();
        recent.put(last, delivered);
        recent.remove(last - recentMax);
        wake();
    }

    void restore(LearnerSnapshot snapshot) {
        store.restore(snapshot);
        recent.clear();
        last = snapshot.instance();
        floor = last + 1;
        wake();
    }

    /** From now on readers and peers get the instances through these erasures. */
    void mask(Erasures unfinished) {
        mask = unfinished;
    }

    void rewrite(Delivered delivered) {
        recent.replace(delivered.instance(), delivered);
        store.rewrite(delivered);
    }

    /** The instances that are in memory, without a mask. */
    Collection<Delivered> recent() {
        return recent.values();
    }

    void stop(String why) {
        stopped = why;
        wake();
    }

    void noMember(@Nullable String why) {
        noMember = why;
        wake();
    }

    /** Runs an action once an instance is delivered, or once the learner has {@link #stopped}. */
    public void whenDelivered(long instance, Runnable action) {
        waiting.add(new Waiting(instance, action));
        wake();
    }

    private void wake() {
        waiting.removeIf(reader -> {
            boolean isDue = reader.instance <= last || stopped() != null;
            if (isDue) {
                life.after(0, reader.action);
            }
            return isDue;
        });
    }

    /** The log's id; unknown while the log has not been named. */
    public LogId logId() {
        return logId;
    }

    /** Whether the log still has the id of an ended log, since no acceptor has named the new log yet. */
    public boolean hasFormerName() {
        return continuation != null && continuation.ends(logId);
    }

    /** The first retained instance, which is above {@link #last} while no instance is retained. */
    public long first() {
        return Math.max(floor, Math.min(store.first(), recent.isEmpty() ? last + 1 : recent.firstKey()));
    }

    /** The first instance that the store keeps. Memory may have earlier ones, until it needs their room. */
    long firstKept() {
        return Math.max(floor, store.first());
    }

    /** The last instance that was delivered; 0 if none was. */
    public long last() {
        return last;
    }

    /** Why the learner has stopped or is no member; null while more deliveries may follow. */
    public @Nullable String stopped() {
        return stopped == null ? noMember : stopped;
    }

    /**
     * Returns an instance; null if it has not been delivered yet.
     *
     * @throws Refusal if the instance is gone or damaged
     */
    public @Nullable Delivered get(long instance) {
        Delivered stored = unmasked(instance);
        if (stored == null) {
            return null;
        }
        Delivered served = mask.mask(stored);
        check.served(life.host(), this, served);
        return served;
    }

    /** As {@link #get}, for an instance as it is stored. */
    @Nullable
    Delivered unmasked(long instance) {
        if (instance > last) {
            return null;
        }
        Delivered delivered = recent.get(instance);
        if (delivered == null && instance >= floor) {
            delivered = store.read(instance);
        }
        if (delivered == null) {
            throw new Refusal(Reason.GONE, "instance " + instance + " is gone; the log begins with " + first());
        }
        return delivered;
    }

    /**
     * Returns at most {@code max} instances from one on. They end before any later instance that cannot be read.
     *
     * @throws Refusal if the first instance is gone or damaged
     */
    public List<Delivered> instances(long from, int max) {
        List<Delivered> found = new ArrayList<>();
        try {
            for (long instance = from; instance <= last && found.size() < max; instance++) {
                found.add(Objects.requireNonNull(get(instance)));
            }
        } catch (Refusal refusal) {
            if (found.isEmpty()) {
                throw refusal;
            }
        }
        return found;
    }

    /**
     * Refuses a position that does not belong to this log.
     *
     * @param named the log that the caller has read up to the position; may be unknown
     */
    public void requireSameLog(LogId named, Place at) {
        if (named.isKnown() && logId.isKnown() && !named.equals(logId) && (continuation == null
                || !continuation.includes(named.toString(), at.instance() + (at.index() > 0 ? 1 : 0)))) {
            throw new Refusal(Reason.OTHER_LOG,
                    "this learner delivers log " + logId + ", but the position belongs to log " + named);
        }
    }

    /**
     * Reads values from a position on. A page never ends inside an append (rule T2).
     *
     * @param named the log that the caller has read up to the position; may be unknown
     * @throws Refusal if the position is of another log, gone or damaged, or if nothing will ever follow it here
     */
    public Page page(LogId named, Place from, int valuesMax) {
        requireSameLog(named, from);
        String why = stopped();
        if (why != null && from.instance() > last) {
            throw new Refusal(Reason.UNAVAILABLE, why);
        }
        List<Value> values = new ArrayList<>();
        Place next = from;
        for (Delivered delivered : instances(from.instance(), INSTANCES_A_PAGE_MAX)) {
            long stamp = LogEntry.Timestamp.stampOf(delivered.batch());
            boolean isInAppend = false;
            for (Run run : delivered.runs()) {
                int index = run.firstIndex();
                for (Bytes value : run.values()) {
                    if (index >= next.index()) {
                        if (values.size() >= valuesMax && !isInAppend) {
                            return new Page(logId, first(), last, new Place(delivered.instance(), index), values);
                        }
                        LabeledValue labeled = LabeledValue.of(value);
                        isInAppend = labeled != null && labeled.hasMore();
                        values.add(new Value(delivered.instance(), index, run.session(),
                                run.firstNumber() + index - run.firstIndex(), stamp, value));
                    }
                    index++;
                }
            }
            next = new Place(delivered.instance() + 1, 0);
        }
        return new Page(logId, first(), last, next, values);
    }
}
