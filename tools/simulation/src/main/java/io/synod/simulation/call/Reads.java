package io.synod.simulation.call;

import io.synod.model.History;
import io.synod.model.Read;
import io.synod.model.Selection;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Place;
import io.synod.protocol.stream.StreamFilter;
import io.synod.simulation.learner.Answer;
import io.synod.simulation.learner.LearnerService;
import io.synod.simulation.learner.Refusal;
import io.synod.simulation.learner.ServedLog;
import io.synod.simulation.world.ClusterListener;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the log at learners for the applications of a run, and records the reads in the history. */
public final class Reads implements ClusterListener {

    private static final int PAGE_VALUES_MAX = 100;

    /** A value of the history that a reader has got. */
    record Entry(Place place, String id) {}

    /**
     * The selected values from one place up to, and without, another.
     *
     * @param erased the streams of each erased value, by its place. Only a reader of the whole log gets any (rule E2)
     * @param delivered the last instance that the learner had delivered
     */
    record Page(LogId log, Place from, Place next, List<Entry> entries, NavigableMap<Place, List<String>> erased,
            long delivered) {

        /** Whether the learner had nothing further. */
        boolean isAtEnd() {
            return next.instance() > delivered;
        }
    }

    private final History history;
    private final LearnerDesk learners;
    /** The logs that this cluster has had. */
    private final Set<LogId> logs = new HashSet<>();

    public Reads(History history, LearnerDesk learners) {
        this.history = history;
        this.learners = learners;
    }

    @Override
    public void logBegan(LogId log, @Nullable Continuation continued) {
        logs.add(log);
    }

    /**
     * Reads one page at a learner, or reads linearizably up to the end of the log.
     *
     * @param from null for the earliest value that the learner retains
     * @param then runs in a round of the reader's host
     */
    void read(ClientHost host, int learner, Selection selection, @Nullable Position from, boolean isLinearizable,
            Consumer<Answer<Page>> then) {
        Read read = history.read("a reader at " + host.host() + " of learner " + learner, selection);
        if (from != null) {
            read.naming(from.log().toString());
        }
        learners.call(host.host(), learner, _ -> isLinearizable,
                service -> page(service.log(), selection, from, isLinearizable ? service.log().last() : -1), answer -> {
                    if (answer instanceof Answer.Ok<Page>(Page page)) {
                        record(read, page, isLinearizable);
                    }
                    host.after(0, () -> then.accept(answer));
                });
    }

    /** Reads all that each running learner has, so that the history can tell what the cluster has lost. */
    public void readAll() {
        for (LearnerService service : learners.running()) {
            ServedLog log = service.log();
            // A learner refuses its damaged instances, so the reader takes each stretch between them by itself.
            long first = log.first();
            for (long end = first; end <= log.last() + 1; end++) {
                if (end > log.last() || isDamaged(log, end)) {
                    if (first < end) {
                        record(history.read("the last reader of " + service.host(), Selection.ALL),
                                page(log, Selection.ALL, new Position(LogId.UNKNOWN, new Place(first, 0)), end - 1),
                                false);
                    }
                    first = end + 1;
                }
            }
        }
    }

    private static boolean isDamaged(ServedLog log, long instance) {
        try {
            var _ = log.get(instance);
            return false;
        } catch (Refusal refusal) {
            if (refusal.reason() != Refusal.Reason.DAMAGED) {
                throw refusal;
            }
            return true;
        }
    }

    /** Whether some running learner can deliver the next instance by itself. */
    boolean isAnyLearnerDelivering() {
        return learners.running().stream()
                .anyMatch(service -> service.log().stopped() == null && !service.learner().progress().needsPeer());
    }

    /** Reads one page, and further pages until the reader has passed an instance. */
    private static Page page(ServedLog log, Selection selection, @Nullable Position from, long through) {
        StreamFilter filter = selection.equals(Selection.ALL) ? null : StreamFilter.of(selection.streams());
        Place first = from == null ? new Place(log.first(), 0) : from.place();
        Place next = first;
        List<Entry> entries = new ArrayList<>();
        NavigableMap<Place, List<String>> erased = new TreeMap<>();
        do {
            ServedLog.Page page = log.page(from == null ? LogId.UNKNOWN : from.log(), next, PAGE_VALUES_MAX);
            for (ServedLog.Value value : page.values()) {
                LabeledValue labeled = LabeledValue.of(value.bytes());
                String id = filter == null || filter.matches(labeled) ? Payload.idOf(value.bytes()) : null;
                if (id != null) {
                    entries.add(new Entry(new Place(value.instance(), value.index()), id));
                } else if (filter == null && labeled != null && labeled.isErased()) {
                    erased.put(new Place(value.instance(), value.index()), labeled.labels().streams());
                }
            }
            next = page.next();
        } while (next.instance() <= through);
        return new Page(log.logId(), first, next, entries, erased, log.last());
    }

    private void record(Read read, Page page, boolean isLinearizable) {
        // An operator may have given a learner the store of another cluster. That learner says which log it serves.
        if (!logs.contains(page.log) && !isLinearizable && page.entries.isEmpty()) {
            return;
        }
        read.from(page.log.toString(), Position.inHistory(page.from));
        read.servedAfter(page.delivered);
        NavigableMap<Place, Runnable> inOrder = new TreeMap<>();
        page.entries.forEach(
                entry -> inOrder.put(entry.place, () -> read.returned(Position.inHistory(entry.place), entry.id)));
        page.erased.forEach(
                (place, streams) -> inOrder.put(place, () -> read.returnedErased(Position.inHistory(place), streams)));
        inOrder.values().forEach(Runnable::run);
        read.reached(Position.inHistory(page.next));
        if (isLinearizable) {
            read.endedLinearizable();
        }
    }
}
