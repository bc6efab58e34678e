package io.synod.node.learner.repair;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.index.StreamCopies;
import io.synod.node.learner.index.StreamEnd;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.record.LogPart;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.policy.erasure.ErasurePass;
import io.synod.node.policy.erasure.Erasures;
import io.synod.node.policy.erasure.WaitedCopies;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.LogEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Takes erased values out of instances that come from another store (rule E12). Only a job of {@link Maintenance} in
 * the store's lane may call it.
 */
public final class PartEraser {

    private static final int SPANS_A_PAGE = 10_000;

    private final ErasureWalk walk;
    private final DeliveredLog log;
    private final KeptErasures record;
    private final LearnerStore store;

    public PartEraser(ErasureWalk walk, DeliveredLog log, KeptErasures record, LearnerStore store) {
        this.walk = walk;
        this.log = log;
        this.record = record;
        this.store = store;
    }

    /**
     * Returns the instances of a part as they are after all erasures that this learner has delivered.
     *
     * @param ahead further erasures to apply, which the learner has yet to deliver
     * @throws IOException if some of those erasures are not known
     */
    List<Delivered> cleaned(LogPart part, List<LogEntry.Erasure> ahead) throws IOException, InterruptedException {
        // An erasure that is delivered later gets a pass of its own, which follows this job.
        if (ahead.isEmpty() && !log.erasures().hasAnyFrom(part.erasedThrough() + 1)) {
            return part.instances();
        }
        ErasureWalk.Horizon horizon = walk.horizon();
        Erasures erasures = since(part, horizon.instance(), ahead);
        ErasurePass pass = new ErasurePass(erasures, horizon.instance(), horizon.buffered());
        // Only later instances say whether a copy is needed that its own instance does not deliver.
        StreamCopies later = walk.copiesOf(part.instances().stream()
                .flatMap(one -> StreamCopies.undeliveredIn(one).stream()).filter(erasures.streams()::contains)
                .distinct().toList(), horizon.instance());
        for (long at = later.previous(); at > part.instances().getLast().instance(); at = later.previous()) {
            Delivered stored = walk.read(at, erasures);
            if (stored != null) {
                var unused = pass.visit(stored);
            }
        }
        List<Delivered> cleaned = new ArrayList<>();
        for (Delivered fetched : part.instances().reversed()) {
            cleaned.add(Objects.requireNonNullElse(pass.visit(fetched), fetched));
        }
        return cleaned.reversed();
    }

    /** Puts back into the store the earlier copies that a {@linkplain #cleaned cleaned} part needs for a replay. */
    void putBackCopiesOf(List<Delivered> part) throws IOException, InterruptedException {
        WaitedCopies copies = new WaitedCopies();
        Set<Long> snapshots = Set.copyOf(store.snapshots());
        long first = part.getFirst().instance();
        for (long at = part.getLast().instance(); at >= first || at >= log.first() - 1 && !copies.isEmpty(); at--) {
            LearnerSnapshot snapshot =
                    copies.isEmpty() || !snapshots.contains(at) ? null : readable(store::snapshotAtOrBelow, at);
            LearnerSnapshot state = snapshot == null || snapshot.instance() != at ? null : copies.visit(snapshot);
            if (state != null) {
                store.rewrite(state);
            }
            Delivered stored = at >= first ? null : readable(log::unmasked, at);
            Delivered whole = stored == null ? null : copies.visit(stored);
            if (whole != null) {
                walk.replace(List.of(whole));
            } else if (at >= first) {
                copies.add(part.get((int) (at - first)));
            }
        }
    }

    /** What is damaged is dropped, or comes from another store with its copies. */
    private static <T> @Nullable T readable(LongFunction<@Nullable T> reader, long instance) {
        try {
            return reader.apply(instance);
        } catch (RecordDamagedException e) {
            return null;
        }
    }

    /** Returns those erasures of a part's streams that its source has not carried out. */
    private Erasures since(LogPart part, long horizon, List<LogEntry.Erasure> ahead) throws IOException {
        Set<Bytes> streams = streamsIn(part);
        Erasures erasures = log.erasures().upTo(0);
        ahead.stream().filter(erasure -> streams.contains(erasure.stream())).forEach(erasures::add);
        for (long after = part.erasedThrough(); after < horizon;) {
            KeptErasures.Page page = record.page(after, SPANS_A_PAGE);
            if (!page.gaps().isEmpty()) {
                throw new IOException("the source has carried out erasures only up to instance " + part.erasedThrough()
                        + ", and this learner's list of the later ones has a gap, so erased values could come back");
            }
            page.spans().stream().filter(span -> span.instance() <= horizon).flatMap(span -> span.erasures().stream())
                    .filter(erasure -> streams.contains(erasure.stream())).forEach(erasures::add);
            after = page.through() < page.last() ? page.through() : horizon;
        }
        return erasures;
    }

    private static Set<Bytes> streamsIn(LogPart part) {
        Set<Bytes> streams = new HashSet<>();
        for (Delivered delivered : part.instances()) {
            streams.addAll(StreamEnd.allIn(delivered).keySet());
            streams.addAll(StreamCopies.undeliveredIn(delivered));
        }
        return streams;
    }
}
