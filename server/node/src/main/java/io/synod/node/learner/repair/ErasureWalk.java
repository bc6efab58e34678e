package io.synod.node.learner.repair;

import io.synod.learner.Learner;
import io.synod.learner.output.Delivered;
import io.synod.node.learner.index.StreamCopies;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.learner.storage.StoreRepair;
import io.synod.node.policy.erasure.ErasurePass;
import io.synod.node.policy.erasure.Erasures;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.LogEntry;
import io.synod.retention.Census;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and replaces the instances of a learner's log for an {@link ErasurePass}. Only a job of {@link Maintenance} in
 * the store's lane may call it.
 */
public final class ErasureWalk {

    /** The last delivered instance, and the values that wait for their turn there. */
    public record Horizon(long instance, List<LogEntry.Values> buffered) {}

    /** Decides what becomes of an instance that cannot be read. */
    @FunctionalInterface
    public interface Holes {

        /** A log in memory has no files whose damaged bytes could be dropped. */
        Holes NONE = (damage, erasures) -> {
            throw awaitsRepair(damage);
        };

        /** Returns the instance if it can be read after all; otherwise as {@link ErasureWalk#read}. */
        @Nullable
        Delivered pass(RecordDamagedException damage, Erasures erasures) throws IOException, InterruptedException;

        /** @param census supplies the copies among the members */
        static Holes of(StoreRepair store, Supplier<Census> census) {
            return (damage, erasures) -> {
                if (erasures.maySpareAt(damage.instance()) && !census.get().lost().contains(damage.instance())) {
                    throw awaitsRepair(damage);
                }
                return store.readOrDrop(damage.instance());
            };
        }
    }

    private static final long LOOP_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final Learner learner;
    private final Loop loop;
    private final DeliveredLog log;
    private final StreamIndex index;
    private final LearnerStore store;
    private final Holes holes;
    private final Scheduler scheduler;

    public ErasureWalk(Learner learner, Loop loop, DeliveredLog log, StreamIndex index, LearnerStore store, Holes holes,
            Scheduler scheduler) {
        this.learner = learner;
        this.loop = loop;
        this.log = log;
        this.index = index;
        this.store = store;
        this.holes = holes;
        this.scheduler = scheduler;
    }

    private static IOException awaitsRepair(RecordDamagedException damage) {
        return new IOException("instance " + damage.instance() + " must be repaired first", damage);
    }

    /** Returns the instances up to one that may have copies of some streams' values, the latest first. */
    public StreamCopies copiesOf(Collection<Bytes> streams, long through) throws InterruptedException {
        return index.copiesOf(streams, through);
    }

    /** Returns the present horizon, once the log has it. */
    public Horizon horizon() throws IOException, InterruptedException {
        Horizon horizon = loop.call((now, effects) -> new Horizon(learner.logState().position(),
                learner.logState().bufferedValues()), LOOP_NANOS_MAX);
        if (!log.await(() -> log.last() >= horizon.instance, LOOP_NANOS_MAX, scheduler)) {
            throw new IOException("the loop has not handed out instance " + horizon.instance);
        }
        return horizon;
    }

    /**
     * Returns an instance as it is stored; null if it is cut, or is a hole of which no file has any bytes.
     *
     * @throws IOException if the pass must wait, as for a hole that may say which earlier copies are still needed
     */
    public @Nullable Delivered read(long instance, Erasures erasures) throws IOException, InterruptedException {
        try {
            Delivered stored = log.unmasked(instance);
            if (stored == null && instance >= log.first()) {
                throw new IOException("instance " + instance + " cannot be read, since the store is closed");
            }
            return stored;
        } catch (RecordDamagedException e) {
            return holes.pass(e, erasures);
        }
    }

    /** Replaces instances in the store and in memory. They come in descending order. */
    public void replace(List<Delivered> instances) throws IOException, InterruptedException {
        if (!instances.isEmpty()) {
            store.rewrite(instances);
            onLoop(() -> instances.forEach(log::replaceInMemory));
        }
    }

    /** Has the loop run a task, and waits for that. */
    public void onLoop(Runnable task) {
        var unused = loop.call((now, effects) -> {
            task.run();
            return true;
        }, LOOP_NANOS_MAX);
    }
}
