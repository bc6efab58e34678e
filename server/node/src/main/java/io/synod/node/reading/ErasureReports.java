package io.synod.node.reading;

import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.log.Selection;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.StreamFilter;
import io.synod.response.ErasureList;
import io.synod.response.ErasurePreview;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Says which erasures a log has had, and what another one would remove. A refused call throws {@link ProblemException}.
 * Thread-safe.
 */
public record ErasureReports(LearnerPart learner) {

    /** How many erasures a page has by default, and at most apart from the rest of its last instance. */
    public static final int LISTED_MAX = 1_000;

    private static final int STREAMS_MAX = 1_000;
    private static final int VALUES_A_READ = 10_000;
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(3);

    /**
     * Lists the erasures after an instance, as far as this learner has delivered them.
     *
     * @param limit from 1 to {@link #LISTED_MAX}; null for that maximum
     * @param logId names the log that {@code after} is of; null for this one
     */
    public ErasureList list(long after, @Nullable Integer limit, @Nullable String logId) {
        return list(after, limit, logId, stream -> true);
    }

    /** Lists only the erasures of some streams. Others do not count for the limit, so no page shows where they are. */
    public ErasureList list(long after, @Nullable Integer limit, @Nullable String logId, Predicate<String> isShown) {
        if (after < 0 || after >= ProtocolLimits.INSTANCE_MAX) {
            throw ReadParameters.wrong("after", Long.toString(after), "0 or an instance");
        }
        if (limit != null && (limit < 1 || limit > LISTED_MAX)) {
            throw ReadParameters.wrong("limit", limit.toString(), "from 1 to " + LISTED_MAX);
        }
        StreamErasures.requireLogId("log", logId);
        DeliveredLog log = learner.log();
        ReadProblems.requireSameLog(log, logId, LogPosition.atStartOf(after + 1));
        int wanted = limit == null ? LISTED_MAX : limit;
        List<ErasureList.Item> items = new ArrayList<>();
        List<ErasureList.Gap> gaps = new ArrayList<>();
        long through = after;
        KeptErasures.Page page;
        do {
            page = page(through, wanted - items.size());
            itemsOf(page).stream().filter(item -> isShown.test(item.stream())).forEach(items::add);
            page.gaps().forEach(gap -> gaps.add(new ErasureList.Gap(gap.after() + 1, gap.through())));
            through = page.through();
        } while (items.size() < wanted && through < page.last());
        return new ErasureList(log.logId().toString(), items, through, through < page.last(), gaps.isEmpty(), gaps,
                page.inherited(), log.availability().halted());
    }

    private KeptErasures.Page page(long after, int limit) {
        try {
            return learner.erasureRecord().page(after, limit);
        } catch (IOException e) {
            throw ProblemException.unavailable("this learner cannot read its record of erasures, so ask another: " + e);
        }
    }

    private static List<ErasureList.Item> itemsOf(KeptErasures.Page page) {
        return page.spans().stream().flatMap(span -> span.erasures().stream()
                .map(erasure -> new ErasureList.Item(span.instance(), erasure.stream().utf8(),
                        shown(erasure.before()),
                        span.timeMillis() == 0 ? null : Instant.ofEpochMilli(span.timeMillis()).toString())))
                .toList();
    }

    /** Clients erase a whole instance by naming an index that no instance has. */
    private static String shown(LogPosition before) {
        return (before.index() > 999_999_999 ? LogPosition.atStartOf(before.instance() + 1) : before).toString();
    }

    /**
     * Counts the values that an erasure would remove, as far as this learner has delivered them.
     *
     * @param upTo the position of the last value to erase; null for all values
     */
    public ErasurePreview preview(String stream, @Nullable String upTo) {
        DeliveredLog log = learner.log();
        Bytes name = StreamErasures.nameOf(stream);
        LogPosition end = LogPosition.atStartOf(log.last() + 1);
        LogPosition bound = upTo == null ? end : StreamErasures.after(upTo);
        Losses losses = new Losses(name, bound.isBefore(end) ? bound : end);
        StreamFilter filter = new StreamFilter(List.of(new StreamFilter.Pattern(name, false)));
        Selection selection = log.select(filter);
        long endNanos = learner.scheduler().nanoTime() + SEARCH_NANOS;
        LogPosition next = LogPosition.atStartOf(Math.max(1, log.first()));
        losses.isComplete = !log.cluster().mayKeepBefore(filter, next.instance());
        while (next.isBefore(losses.before) && learner.scheduler().nanoTime() - endNanos < 0) {
            try {
                next = log.read(next, VALUES_A_READ, Long.MAX_VALUE, selection, losses);
            } catch (PositionGoneException e) {
                next = LogPosition.atStartOf(log.first());
            } catch (RecordDamagedException e) {
                losses.isComplete = false;
                next = LogPosition.atStartOf(e.instance() + 1);
            }
        }
        return new ErasurePreview(losses.values, losses.others.entrySet().stream()
                .map(other -> new ErasurePreview.Loss(other.getKey(), other.getValue())).toList(),
                losses.isComplete && !next.isBefore(losses.before));
    }

    /** Counts the values before a position, in all and by their other streams. */
    private static final class Losses implements DeliveredLog.ValueConsumer {

        private final Bytes erased;
        private final LogPosition before;
        private final SortedMap<String, Long> others = new TreeMap<>();
        private long values;
        private boolean isComplete = true;

        Losses(Bytes erased, LogPosition before) {
            this.erased = erased;
            this.before = before;
        }

        @Override
        public void accept(long instance, int index, SessionId session, long number, Bytes value) {}

        @Override
        public void acceptLabeled(long instance, int index, SessionId session, long number, LabeledValue value) {
            if (!value.isErased() && new LogPosition(instance, index).isBefore(before)) {
                values++;
                value.streams().stream().filter(stream -> !stream.equals(erased)).map(Bytes::utf8).distinct()
                        .forEach(this::count);
            }
        }

        private void count(String stream) {
            if (others.size() < STREAMS_MAX || others.containsKey(stream)) {
                others.merge(stream, 1L, Long::sum);
            } else {
                isComplete = false;
            }
        }
    }
}
