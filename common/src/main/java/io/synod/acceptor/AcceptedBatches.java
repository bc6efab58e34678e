package io.synod.acceptor;

import io.synod.protocol.Bytes;
import io.synod.protocol.NodeId;
import io.synod.protocol.codec.MessageSize;
import io.synod.protocol.entry.Envelopes;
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
 * What was accepted above the trim point, and whether there is room for more. All batches are in memory, or only the newest ones if a
 * store has them too ({@link BatchMemory}).
 */
final class AcceptedBatches {

    private static final double NEARLY_FULL = 0.75;
    /** How many instances a change of members needs beyond the bound: until it takes over, and as many for the next. */
    private static final int CHANGE_INSTANCES = 2 * Memberships.ALPHA;

    private final int instancesMax;
    private final long bytesMax;
    private final AcceptedPages pages;
    /** Null where everything stays in memory. */
    private final @Nullable BatchMemory memory;
    private long trimPoint;
    /** Nothing is accepted at or below this instance: others decided there (rule M8). */
    private long floor;
    private long highest;
    private boolean diskNearlyFull;
    private boolean diskLow;

    /** Begins with what the store remembers. */
    AcceptedBatches(AcceptorSettings settings, AcceptorRecovery recovered) {
        this(settings.storedInstancesMax(), settings.storedBytesMax(), recovered.trimPoint(), recovered.stored(),
                settings.cachedBytesMax());
        for (AcceptedEntry entry : recovered.accepted()) {
            restore(accepted(entry));
        }
    }

    /**
     * @param instancesMax how far above the trim point an instance may be
     * @param bytesMax at how many stored bytes no instance above the highest is taken
     * @param trimPoint the trim point to begin with
     * @param store reads back what is not in memory; null if everything stays there
     * @param cachedBytesMax how many bytes stay in memory beside a store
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

    long trimPoint() {
        return trimPoint;
    }

    /** The highest instance accepted, or the trim point if that is higher. */
    long highest() {
        return highest;
    }

    /** Accepts only after an instance; room is counted from there, since what lies below is not stored here. */
    void beginAfter(long instance) {
        floor = instance;
    }

    private long base() {
        return Math.max(trimPoint, floor);
    }

    /** How many instances are stored. */
    int stored() {
        return pages.stored();
    }

    /** How many bytes they take, {@link AcceptedPages#INSTANCE_OVERHEAD_BYTES} for each included. */
    long bytes() {
        return pages.bytes();
    }

    /** How many bytes of batches are in memory. */
    long bytesInMemory() {
        return memory == null ? pages.bytes() : memory.bytes();
    }

    /** Whether something was accepted in an instance, and is not trimmed. */
    boolean has(long instance) {
        return instance > trimPoint && instance <= highest && pages.batchBytes(instance) >= 0;
    }

    /**
     * Whether {@link #get} may be asked for an instance now. Otherwise so much was read back in this round that who asks must ask again.
     */
    boolean isAtHand(long instance) {
        return memory == null || !has(instance) || pages.inMemory(instance) != null || memory.mayRead(instance);
    }

    /**
     * Returns what was accepted in an instance, with its batch; null if nothing was, or it is trimmed.
     *
     * @throws UnreadableBatchException if the store cannot give it back
     */
    @Nullable
    Accepted get(long instance) {
        if (instance <= trimPoint || instance > highest) {
            return null;
        }
        Accepted accepted = pages.inMemory(instance);
        return accepted != null || memory == null || !has(instance) ? accepted : memory.read(instance);
    }

    /**
     * Returns whether there is room for a batch. What fills a gap below the highest instance may pass the bound of bytes by a quarter, and
     * that of instances below a change of members: without it learners could not continue, nothing could be trimmed, and there would never be
     * room again.
     */
    boolean hasRoom(long instance, int batchBytes) {
        boolean isNew = instance > highest;
        if (isNew && (diskNearlyFull || instance - base() > instancesMax) || (memory != null && !memory.hasRoom())) {
            return false;
        }
        long cost = batchBytes + (long) AcceptedPages.INSTANCE_OVERHEAD_BYTES;
        long replaced = has(instance) ? pages.batchBytes(instance) + (long) AcceptedPages.INSTANCE_OVERHEAD_BYTES : 0;
        return pages.bytes() + cost - replaced <= (isNew ? bytesMax : bytesMax + bytesMax / 4);
    }

    /**
     * Returns whether there is room for a batch without values, or for one that names other members: a full cluster could not be given
     * the node that frees it otherwise (rule M25).
     */
    boolean hasRoomForChange(long instance) {
        return instance - base() <= instancesMax + (long) CHANGE_INSTANCES;
    }

    /** Takes note of whether the disk has room for new instances. */
    void diskNearlyFull(boolean nearlyFull) {
        diskNearlyFull = nearlyFull;
    }

    /** Takes note of whether the disk will soon have no room for new instances. */
    void diskLow(boolean low) {
        diskLow = low;
    }

    boolean isDiskNearlyFull() {
        return diskNearlyFull;
    }

    /** How much of its instances or bytes is in use, whichever is more: 1 where it refuses new instances. */
    double used() {
        double used = Math.max((double) (highest - base()) / instancesMax, (double) pages.bytes() / bytesMax);
        return diskNearlyFull ? Math.max(1, used) : used;
    }

    /** Returns whether there will soon be no room for new instances. */
    boolean isNearlyFull() {
        return used() > NEARLY_FULL || diskLow;
    }

    /** The instance up to which everything must go so that half of the room is free; all if the disk is nearly full. */
    long halfFullPoint() {
        if (diskNearlyFull || diskLow) {
            return highest;
        }
        long point = Math.max(highest - instancesMax / 2, base());
        return pages.bytes() > bytesMax / 2 ? Math.max(point, pages.pointAbove(bytesMax / 2)) : point;
    }

    /** Puts a batch where {@link #hasRoom} says so; it replaces what was accepted there at a lower ballot. */
    void put(Accepted accepted) {
        if (accepted.instance() - base() > instancesMax + (long) CHANGE_INSTANCES) {
            Invariant.check(false, "S3", "instance %s is put above %s", accepted.instance(), base() + instancesMax);
        }
        restore(accepted);
        if (memory != null) {
            memory.add(accepted);
        }
    }

    /** Puts a batch that was accepted before the start: there may have been room for more then. */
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

    /** Drops everything at or below an instance, and lets go of its memory. */
    void trim(long to) {
        Invariant.check(to >= trimPoint, "S9", "the trim point falls from %s to %s", trimPoint, to);
        pages.trim(to);
        if (memory != null) {
            memory.trim(to);
        }
        trimPoint = to;
        highest = Math.max(highest, to);
    }

    /** A round ends: in the next one as much may be read back again. */
    void onRound() {
        if (memory != null) {
            memory.onRound();
        }
    }

    /** Sends what is asked for again: what is trimmed, and what was accepted in the range, as far as the bounds allow. */
    void resend(NodeId to, ResendRequest request, int resentMax, int resentBytesMax, Effects effects) {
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
                Accepted answer = !request.values() ? vote(entry) : request.envelopes() ? envelopes(entry) : entry;
                effects.send(to, answer);
                // A vote that is read back costs as much as its batch.
                bytesLeft -= isRead ? MessageSize.of(entry) : MessageSize.of(answer);
            }
        }
    }

    /** Returns an accepted without its batch. */
    static Accepted vote(Accepted accepted) {
        return new Accepted(accepted.ballot(), accepted.instance(), accepted.checksum(), null);
    }

    /** Returns an accepted with the envelopes in the place of its batch, where that saves something. */
    static Accepted envelopes(Accepted accepted) {
        Bytes envelopes = Envelopes.of(batchOf(accepted));
        return envelopes == null ? accepted
                : new Accepted(accepted.ballot(), accepted.instance(), accepted.checksum(), envelopes, true);
    }

    /** Returns the batch of an accepted that is kept, which always has one. */
    static Bytes batchOf(Accepted accepted) {
        return Objects.requireNonNull(accepted.value());
    }

    /** Returns what a store has of an instance as it is kept here. */
    static Accepted accepted(AcceptedEntry entry) {
        return new Accepted(entry.ballot(), entry.instance(), entry.value().checksum(), entry.value());
    }
}
