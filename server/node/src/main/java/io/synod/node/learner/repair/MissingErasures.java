package io.synod.node.learner.repair;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.LogState;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.policy.erasure.ErasureRecord.Gap;
import io.synod.node.policy.erasure.ErasureSpan;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Fills the gaps in a learner's record of erasures, from its log, its remnants and other learners (rule E10). */
public record MissingErasures(KeptErasures record, DeliveredLog log, LearnerStore store, StoreCopies copies,
        PeerCalls calls) implements Need {

    @Override
    public Subject subject() {
        return Subject.ERASURES;
    }

    @Override
    public List<String> sources(PeerAddresses peers) {
        return record.gaps().isEmpty() ? List.of() : Need.ownAnd(log.hasFormerName() ? List.of() : peers.all());
    }

    @Override
    public boolean take(String source) throws IOException {
        Set<Long> snapshots = Set.copyOf(store.snapshots());
        try {
            for (Gap gap : record.gaps()) {
                if (source.equals(OWN)) {
                    ErasureSpan.search(gap, instance -> snapshots.contains(instance) ? lastErasure(instance) : instance,
                            this::batch, this::add);
                } else {
                    calls.at(source).forEachErasure(log.logId(), gap, this::add);
                }
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            if (isRunning()) {
                record.save();
            }
        }
        return false;
    }

    private void add(ErasureSpan span) {
        try {
            record.add(span);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isRunning() {
        return !Thread.currentThread().isInterrupted();
    }

    private long lastErasure(long instance) {
        try {
            LearnerSnapshot snapshot = isRunning() ? store.snapshotAtOrBelow(instance) : null;
            return snapshot == null || snapshot.instance() != instance ? instance : LogState.of(snapshot).lastErasure();
        } catch (RecordDamagedException | ProblemException e) {
            return instance;
        }
    }

    private @Nullable Bytes batch(long instance) {
        try {
            Delivered delivered = isRunning() ? log.unmasked(instance) : null;
            return delivered == null ? null : delivered.batch();
        } catch (RecordDamagedException | ProblemException e) {
            // A remnant fills no hole while the record has a gap.
            return copies.remnants().stream().map(remnant -> remnant.read(instance)).filter(Objects::nonNull)
                    .map(Delivered::batch).findFirst().orElse(null);
        }
    }
}
