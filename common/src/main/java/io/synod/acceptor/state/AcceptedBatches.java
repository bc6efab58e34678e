package io.synod.acceptor.state;

import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.protocol.Bytes;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.codec.MessageSize;
import io.synod.protocol.entry.Envelopes;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.protocol.message.ResendRequest;
import io.synod.protocol.message.Trimmed;
import io.synod.role.Effects;
import io.synod.role.Invariant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds the batches that were accepted above the trim point, and knows whether there is room for more. Without a store,
 * all batches stay in memory. With a store, only the newest batches stay in memory ({@link BatchMemory}).
 */
public final class AcceptedBatches {

    private static final double NEARLY_FULL = 0.75;
    /**
     * How many instances a change of members may use beyond {@link #instancesMax}. A change takes effect
     * {@link Memberships#ALPHA} instances after it is decided, so this leaves room for two changes.
     */
    private static final int CHANGE_INSTANCES = 2 * Memberships.ALPHA;

    private final int instancesMax;
    private final long bytesMax;
    private final AcceptedPages pages;
    /** Null if there is no store to read from, so that all batches stay in memory. */
    private final @Nullable BatchMemory memory;
    private long trimPoint;
    /** This acceptor votes only above this instance. Former members decided the instances up to it (rule M8). */
    private long floor;
    private long highest;
    private boolean diskNearlyFull;
    private boolean diskLow;

    /** Begins with the batches and the trim point that were recovered from the store. */
    public AcceptedBatches(AcceptorSettings settings, AcceptorRecovery recovered) {
        this(settings.storedInstancesMax(), settings.storedBytesMax(), recovered.trimPoint(), recovered.stored(),
                settings.cachedBytesMax());
        for (AcceptedEntry entry : recovered.accepted()) {
            restore(accepted(entry));
        }
    }

    /**
     * @param instancesMax how far above the trim point an instance may be
     * @param bytesMax once this many bytes are stored, the acceptor refuses instances above the highest stored instance
     * @param trimPoint the initial trim point
     * @param store reads back the batches that are not in memory; null if all batches stay in memory
     * @param cachedBytesMax how many bytes of batches stay in memory if there is a store
     */
    AcceptedBatches(int instancesMax, long bytesMax, long trimPoint, @Nullable StoredBatches store,
            long cachedBytesMax) {
        this.instancesMax = instancesMax;
        this.bytesMax = bytesMax;
        this.pages = store == null ? new AcceptedPages() : store.atStart();
        this.memory = store == null ? null : new BatchMemory(store, pages, cachedBytesMax);
        this.trimPoint = trimPoint;
        this.highest = Math.max(trimPoint, pages.highest());
    }

    /** Returns whether the batches are in a store that outlasts the process. */
    public boolean hasStore() {
        return memory != null;
    }

    public long trimPoint() {
        return trimPoint;
    }

    /** The highest instance accepted, or the trim point if that is higher. */
    public long highest() {
        return highest;
    }

    /**
     * Records that this acceptor votes only in instances above {@code instance}. The limit on the number of stored
     * instances is counted from that instance, because the earlier instances are not stored here.
     */
    public void beginAfter(long instance) {
        floor = instance;
    }

    private long base() {
        return Math.max(trimPoint, floor);
    }

    /** How many instances are stored. */
    public int stored() {
        return pages.stored();
    }

    /** The sum of the {@linkplain AcceptedPages#cost costs} of the stored instances. */
    public long bytes() {
        return pages.bytes();
    }

    /** How many bytes of batches are in memory. */
    long bytesInMemory() {
        return memory == null ? pages.bytes() : memory.bytes();
    }

    /** Whether a batch was accepted in an instance and has not been trimmed. */
    boolean has(long instance) {
        return instance > trimPoint && instance <= highest && pages.batchBytes(instance) >= 0;
    }

    /**
     * Returns whether {@link #get} may be called for an instance now. The result is false if the batch must be read
     * from the store but this round of the event loop has used up its read budget. The node that wants the instance
     * must then ask again.
     */
    public boolean isAtHand(long instance) {
        return memory == null || !has(instance) || pages.inMemory(instance) != null || memory.mayRead(instance);
    }

    /**
     * Returns the vote and the batch of an instance; null if nothing was accepted in it, or if it is trimmed.
     *
     * @throws UnreadableBatchException if the batch cannot be read from the store
     */
    public @Nullable Accepted get(long instance) {
        if (instance <= trimPoint || instance > highest) {
            return null;
        }
        Accepted accepted = pages.inMemory(instance);
        return accepted != null || memory == null || !has(instance) ? accepted : memory.read(instance);
    }

    /**
     * Returns whether there is room for a batch. The limits are looser at or below the highest accepted instance, so
     * that gaps can be filled. Learners cannot deliver past a gap, and only delivered instances are trimmed. So a full
     * acceptor that refused to fill a gap might never have room again.
     *
     * <p>A batch at or below the highest accepted instance may exceed the byte limit by a quarter. The instance limit
     * does not apply to it, because a change of members can put the highest instance beyond that limit.
     */
    public boolean hasRoom(long instance, int batchBytes) {
        boolean isNew = instance > highest;
        if (isNew && (isDiskNearlyFull() || instance - base() > instancesMax)
                || (memory != null && !memory.hasRoom())) {
            return false;
        }
        long cost = pages.cost(batchBytes);
        long replaced = has(instance) ? pages.cost(pages.batchBytes(instance)) : 0;
        return pages.bytes() + cost - replaced <= (isNew ? bytesMax : bytesMax + bytesMax / 4);
    }

    /**
     * Returns whether there is room for a batch that a change of members needs: the new membership or a no-op. These
     * batches get extra room, because a full acceptor may be unable to trim until a change has added a new node
     * (rule M25).
     */
    public boolean hasRoomForChange(long instance) {
        return instance - base() <= instancesMax + (long) CHANGE_INSTANCES;
    }

    /** Records whether the disk is so full that new instances must be refused. */
    public void diskNearlyFull(boolean nearlyFull) {
        diskNearlyFull = nearlyFull;
    }

    /** Records whether the disk will soon have no room for new instances. */
    public void diskLow(boolean low) {
        diskLow = low;
    }

    /** Returns whether the disk is nearly full by its free bytes, or because the store has found no more room. */
    public boolean isDiskNearlyFull() {
        return diskNearlyFull || (memory != null && memory.isStoreFull());
    }

    /**
     * Returns how full the acceptor is. The result is a fraction of the instance limit or of the byte limit, whichever
     * fraction is larger. At 1 the acceptor refuses new instances.
     */
    public double used() {
        double used = Math.max((double) (highest - base()) / instancesMax, (double) pages.bytes() / bytesMax);
        return isDiskNearlyFull() ? Math.max(1, used) : used;
    }

    /**
     * Returns whether there will soon be no room for the instance after a watermark. An acceptor that has missed
     * instances holds few batches, but may be far from its trim point all the same.
     */
    public boolean isNearlyFullAt(long watermark) {
        return isNearlyFull() || (double) (watermark - base()) / instancesMax > NEARLY_FULL;
    }

    /** Returns whether there will soon be no room for new instances. */
    public boolean isNearlyFull() {
        return used() > NEARLY_FULL || diskLow;
    }

    /**
     * Returns the instance up to which the acceptor must trim in order to be at most half full. If the disk is low on
     * space or nearly full, the result is the highest accepted instance.
     */
    public long halfFullPoint() {
        if (isDiskNearlyFull() || diskLow) {
            return highest;
        }
        long point = Math.max(highest - instancesMax / 2, base());
        return pages.bytes() > bytesMax / 2 ? Math.max(point, pages.pointAbove(bytesMax / 2)) : point;
    }

    /**
     * Stores a batch for which there is room ({@link #hasRoom}). It replaces a batch that was accepted in the same
     * instance at a lower ballot.
     */
    public void put(Accepted accepted) {
        if (accepted.instance() - base() > instancesMax + (long) CHANGE_INSTANCES) {
            Invariant.check(false, "S3", "instance %s is put above %s", accepted.instance(), base() + instancesMax);
        }
        restore(accepted);
        if (memory != null) {
            memory.add(accepted);
        }
    }

    /**
     * Stores a batch without checking the limits. A recovered batch may exceed them, because the limits may have been
     * higher before the restart.
     */
    private void restore(Accepted accepted) {
        long instance = accepted.instance();
        if (instance <= trimPoint) {
            Invariant.check(false, "S3", "instance %s is put at or below the trim point %s", instance, trimPoint);
        }
        Accepted old = get(instance);
        if (old != null && !accepted.ballot().isAbove(old.ballot())) {
            Invariant.check(false, "S5", "instance %s accepted at ballot %s is put again at %s", instance,
                    old.ballot(), accepted.ballot());
        }
        pages.put(accepted);
        highest = Math.max(highest, instance);
    }

    /** Drops the batches up to and including instance {@code to}, and frees their memory. */
    public void trim(long to) {
        Invariant.check(to >= trimPoint, "S9", "the trim point falls from %s to %s", trimPoint, to);
        pages.trim(to);
        if (memory != null) {
            memory.trim(to);
        }
        trimPoint = to;
        highest = Math.max(highest, to);
    }

    /** Ends a round of the event loop, and renews the budget for reading batches back from the store. */
    public void onRound() {
        if (memory != null) {
            memory.onRound();
        }
    }

    /**
     * Answers a resend request. Sends the trim point if the requested range begins at or below it. Then sends the votes
     * or batches of the range, until {@code resentMax} instances or {@code resentBytesMax} bytes are reached.
     */
    public void resend(NodeId to, ResendRequest request, int resentMax, int resentBytesMax, Effects effects) {
        if (request.first() <= trimPoint) {
            effects.send(to, new Trimmed(trimPoint));
        }
        long first = Math.max(request.first(), trimPoint + 1);
        long last = Math.min(request.last(), highest);
        int instancesLeft = resentMax;
        int bytesLeft = resentBytesMax;
        for (long instance = first; instance <= last && instancesLeft > 0 && bytesLeft > 0
                && isAtHand(instance); instance++) {
            instancesLeft--;
            boolean isRead = pages.inMemory(instance) == null;
            Accepted entry = get(instance);
            if (entry != null) {
                Accepted seen = to.type() == NodeType.CLIENT ? forClients(entry) : entry;
                Accepted answer = !request.values() ? vote(seen) : request.envelopes() ? envelopes(seen) : seen;
                effects.send(to, answer);
                // A batch that was read from the store counts in full towards the byte limit, even if only the vote is
                // sent.
                bytesLeft -= isRead ? MessageSize.of(entry) : MessageSize.of(answer);
            }
        }
    }

    /**
     * Returns an {@link Accepted} as clients get it (rule M26). Only a change of members differs, which names a level
     * that clients need not speak. All acceptors make the same batch of it, so their votes still match.
     */
    public static Accepted forClients(Accepted accepted) {
        Bytes batch = LogEntry.Members.forClients(batchOf(accepted));
        return batch == null ? accepted : new Accepted(accepted.ballot(), accepted.instance(), batch.checksum(), batch);
    }

    /** Returns an {@link Accepted} without its batch. */
    public static Accepted vote(Accepted accepted) {
        return new Accepted(accepted.ballot(), accepted.instance(), accepted.checksum(), null);
    }

    /**
     * Returns an {@link Accepted} whose batch is reduced to its envelopes, which are the entries without their values
     * and keys. Returns the argument itself if the reduction would save nothing.
     */
    public static Accepted envelopes(Accepted accepted) {
        Bytes envelopes = Envelopes.of(batchOf(accepted));
        return envelopes == null ? accepted
                : new Accepted(accepted.ballot(), accepted.instance(), accepted.checksum(), envelopes, true);
    }

    /** Returns the batch of a stored {@link Accepted}. Every stored {@code Accepted} has a batch. */
    public static Bytes batchOf(Accepted accepted) {
        return Objects.requireNonNull(accepted.value());
    }

    /** Converts an entry of the store to the {@link Accepted} that this class keeps. */
    static Accepted accepted(AcceptedEntry entry) {
        return new Accepted(entry.ballot(), entry.instance(), entry.value().checksum(), entry.value());
    }
}
