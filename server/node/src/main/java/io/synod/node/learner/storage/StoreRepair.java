package io.synod.node.learner.storage;

import io.synod.learner.output.Delivered;
import io.synod.logging.Logger;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.policy.retention.LogExtent;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.entry.LogEntry;
import io.synod.retention.Retention.Mark;
import io.synod.storage.ResourceExhaustedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks a durable store, and puts back what it lacks. Any thread may ask what is due. The methods that can be
 * interrupted are for one thread at a time, and not while an erasure rewrites or purges the store.
 */
public final class StoreRepair {

    private static final Logger log = Logger.of(DurableLearnerStore.class);

    private final StoreWork work;
    private final StoredRecords records;
    private final KnownDamage damage;
    private final Supplier<LogExtent> extent;
    private final AtomicLong droppedSnapshots = new AtomicLong();
    private final AtomicLong remnantsMade = new AtomicLong();

    StoreRepair(StoreWork work, KnownDamage damage, Supplier<LogExtent> extent) {
        this.work = work;
        this.records = work.records();
        this.damage = damage;
        this.extent = extent;
    }

    /** Returns the holes that need a {@link #check}, since they may reach further or may have been a passing error. */
    public InstanceRanges unexamined() {
        return damage.unexamined();
    }

    /** Returns whether a snapshot could not be read, so that {@link #checkOtherFiles} is due. */
    public boolean isSnapshotDoubted() {
        return damage.isSnapshotDoubted();
    }

    /** Returns whether the newest snapshot is lost, or a restart would have to replay a hole. */
    public boolean lacksSnapshot() {
        List<Long> snapshots = records.snapshots();
        long base = snapshots.isEmpty() ? 0 : snapshots.getLast();
        // A commit shows its marks before its snapshots, and no snapshot is lacked meanwhile.
        long marked = extent.get().marks().lastKey();
        return base < marked && marked <= records.stored() || !damage.holes().above(base).isEmpty();
    }

    /** Reads the file of a stored instance, and corrects what is known of the holes in it. */
    public LogTable.Checked check(long instance) throws IOException, InterruptedException {
        InstanceRanges stored = InstanceRanges.of(records.first(), records.stored());
        List<LogTable.Checked> outcome = new ArrayList<>();
        work.change(table -> {
            LogTable.Checked checked = table.check(instance);
            outcome.add(checked);
            damage.confirmed(checked.unreadable().intersection(stored), checked.what());
            for (Range range : damage.holes().intersection(InstanceRanges.of(checked.covered()))
                    .minus(checked.unreadable()).ranges()) {
                recheck(range);
            }
        });
        return outcome.getFirst();
    }

    /** A record can match its checksum and still make no sense, so only a read closes a hole. */
    private void recheck(Range range) throws ResourceExhaustedException {
        List<Range> unreadable = new ArrayList<>();
        for (long instance = range.first(); instance <= range.last(); instance++) {
            if (!isReadable(instance)) {
                unreadable.add(new Range(instance, instance));
            }
        }
        InstanceRanges left = new InstanceRanges(unreadable);
        damage.confirmed(left, "a record cannot be understood");
        damage.closed(InstanceRanges.of(range).minus(left));
    }

    private boolean isReadable(long instance) throws ResourceExhaustedException {
        try {
            return records.load(instance) != null;
        } catch (ResourceExhaustedException e) {
            throw e;
        } catch (IOException e) {
            return false;
        }
    }

    /** Reads the files without instances, drops the snapshots that are lost, and returns how many bytes it read. */
    public long checkOtherFiles() throws IOException, InterruptedException {
        List<LogTable.CheckedOthers> outcome = new ArrayList<>();
        work.change(table -> outcome.add(table.checkOtherFiles()));
        List<Long> lost = new ArrayList<>(outcome.getFirst().lostSnapshots());
        if (!lost.isEmpty()) {
            // Retention may have dropped them in a commit that is under way.
            work.awaitCommits();
            lost.retainAll(records.snapshots());
        }
        for (long instance : lost) {
            log.error("The snapshot at instance {} was damaged, and is dropped. No value is lost with it", instance);
            work.commit(new LogChange.SnapshotDropped(instance));
            droppedSnapshots.incrementAndGet();
        }
        damage.doubtSnapshots(false);
        return outcome.getFirst().bytes();
    }

    /** Replaces the files that have confirmed holes by sound ones, which can be copied. Returns all holes. */
    public InstanceRanges rewriteDamagedFiles() throws IOException, InterruptedException {
        for (Range hole : damage.holes().minus(damage.unexamined()).ranges()) {
            work.change(table -> table.rewriteDamaged(hole));
        }
        return damage.holes();
    }

    void onRemnant() {
        remnantsMade.incrementAndGet();
    }

    /** Returns how many remnants the store has made since the start. It does not wait for the disk. */
    public long remnantsMade() {
        return remnantsMade.get();
    }

    /** See {@link LogTable#sortOutStrays}. It may run beside an erasure. */
    public void sortOutStrays() throws IOException {
        records.use(LogTable::sortOutStrays);
    }

    /** Returns how many damaged snapshots were dropped since the start. */
    public long droppedSnapshots() {
        return droppedSnapshots.get();
    }

    /** Returns a damaged instance if it can be read after all; otherwise null, once no file has its bytes. */
    public @Nullable Delivered readOrDrop(long instance) throws IOException, InterruptedException {
        List<@Nullable Delivered> outcome = new ArrayList<>();
        work.change(table -> {
            try {
                outcome.add(records.load(instance));
            } catch (ResourceExhaustedException e) {
                throw e;
            } catch (IOException e) {
                table.rewriteDamaged(new Range(instance, instance));
                outcome.add(records.load(instance));
            }
        });
        return outcome.getFirst();
    }

    /**
     * Durably stores instances that lie in a hole, or right before the first instance.
     *
     * @param instances consecutive instances in ascending order, without any value that is erased
     * @return false if the store has changed meanwhile, so that they are no longer lacked or no longer adjoin it
     */
    public boolean insert(List<Delivered> instances) throws IOException, InterruptedException {
        Range range = new Range(instances.getFirst().instance(), instances.getLast().instance());
        if (range.last() + 1 == records.first()) {
            // The commit that has last cut the log may still be deleting the files of these instances.
            work.awaitCommits();
            work.change(table -> table.insert(instances));
            long millis = instances.stream().mapToLong(one -> LogEntry.Timestamp.of(one.batch()))
                    .filter(stamp -> stamp != LogEntry.Timestamp.NONE).findFirst().orElse(Long.MAX_VALUE);
            return prepend(range, new Mark(millis, instances.stream().mapToLong(LogRecords::length).sum()));
        }
        if (!InstanceRanges.of(range).minus(damage.holes()).isEmpty()) {
            return false;
        }
        work.change(table -> table.insert(instances));
        damage.closed(InstanceRanges.of(range));
        return true;
    }

    /** Lets the log begin with a hole right before its first instance; otherwise as {@link #insert}. */
    public boolean prependHole(Range range) throws IOException, InterruptedException {
        if (range.last() + 1 != records.first()) {
            return false;
        }
        // The hole is known first, so that these instances never count as a copy.
        damage.keepFrom(range.first());
        damage.confirmed(InstanceRanges.of(range), "no learner has given it");
        try {
            return prepend(range, new Mark(Long.MAX_VALUE, 0));
        } finally {
            damage.keepFrom(records.first());
        }
    }

    /** @param added the time of the first added instance, and the bytes of all */
    private boolean prepend(Range range, Mark added) throws IOException, InterruptedException {
        work.commit(new LogChange.Prepended(range.first(), range.last() + 1, added));
        return records.first() == range.first();
    }
}
