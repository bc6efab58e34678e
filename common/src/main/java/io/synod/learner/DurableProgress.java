package io.synod.learner;

import io.synod.learner.setup.LearnerRules;
import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.setup.StoreDamage;
import io.synod.protocol.InstanceRanges;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how far this learner's log is durable, as its store reports. Without a store, every delivered instance counts
 * as durable. This class also limits how far delivery may run ahead of the store (rule L2), and decides when the next
 * snapshot is due.
 */
final class DurableProgress {

    private final LearnerSettings.Storing settings;
    private final LearnerRules rules;
    /**
     * The lengths in bytes of the batches that are delivered but not durable yet. The first length belongs to instance
     * {@link #firstUnstored}.
     */
    private final ArrayDeque<Integer> unstored = new ArrayDeque<>();

    private long firstUnstored = 1;
    private long delivered;
    private long stored;
    private long unstoredBytes;
    private long instancesSinceSnapshot;
    private long bytesSinceSnapshot;
    private @Nullable StoreDamage damage;
    /** The part of the damage that lies above {@link #beyondHelp}. */
    private @Nullable StoreDamage blocking;
    private long beyondHelp;
    private boolean paused;

    DurableProgress(LearnerSettings.Storing settings, LearnerRules rules) {
        this.settings = settings;
        this.rules = rules;
    }

    /**
     * Starts tracking after the instance {@code position}. The log is already durable up to that instance.
     *
     * @param instances how many of the durable instances come after the newest snapshot
     * @param bytes how many bytes those instances have
     */
    void begin(long position, long instances, long bytes) {
        skipTo(position);
        stored = position;
        instancesSinceSnapshot = instances;
        bytesSinceSnapshot = bytes;
    }

    /**
     * Skips to a position. The log up to that position counts as durable only after {@link #stored} has been called for
     * it.
     */
    void skipTo(long position) {
        delivered = position;
        firstUnstored = position + 1;
        unstored.clear();
        unstoredBytes = 0;
        snapshotTaken();
    }

    /** Records that the next instance was handed to the service, which delivers and stores it. */
    void delivered(int bytes) {
        delivered++;
        instancesSinceSnapshot++;
        bytesSinceSnapshot += bytes;
        if (settings.durable()) {
            unstored.addLast(bytes);
            unstoredBytes += bytes;
        }
    }

    /** Whether a snapshot is due after the instance delivered last. */
    boolean isSnapshotDue() {
        return instancesSinceSnapshot >= settings.snapshotInstances()
                || bytesSinceSnapshot >= settings.snapshotBytes();
    }

    void snapshotTaken() {
        instancesSinceSnapshot = 0;
        bytesSinceSnapshot = 0;
    }

    /** Records that the store has made the log durable up to an instance. */
    void stored(long through) {
        while (firstUnstored <= through && !unstored.isEmpty()) {
            unstoredBytes -= unstored.removeFirst();
            firstUnstored++;
        }
        stored = Math.max(stored, Math.min(through, delivered));
    }

    /** Pauses delivery while the store has no room, or resumes it. */
    void pause(boolean pauses) {
        paused = pauses;
    }

    boolean isPaused() {
        return paused;
    }

    /** Whether delivery waits until the store has committed some bytes. */
    boolean awaitsStore() {
        return unstoredBytes >= settings.unstoredBytesMax();
    }

    /** Whether another instance may be delivered now. */
    boolean hasRoom() {
        return !paused && !awaitsStore() && unstored.size() < settings.unstoredInstancesMax();
    }

    /**
     * Records which instances of the store are unreadable; null for none. Only the instances before the first hole
     * count as durable, even if later instances are stored.
     */
    void lost(@Nullable StoreDamage lost) {
        damage = lost;
        blocking = lost == null ? null : lost.without(InstanceRanges.of(1, beyondHelp));
    }

    /** Lets the holes up to an instance hold back no trim, because keeping later instances would not fill them. */
    void passHolesThrough(long instance) {
        if (instance > beyondHelp) {
            beyondHelp = instance;
            lost(damage);
        }
    }

    @Nullable
    StoreDamage damage() {
        return damage;
    }

    /**
     * Returns the instance up to which the log is durable here. Acceptors rely on this position when they trim
     * (rule S9).
     */
    long through() {
        long durable = rules.durable(delivered, settings.durable() ? stored : delivered);
        return blocking == null ? durable : rules.durableBefore(blocking, durable);
    }
}
