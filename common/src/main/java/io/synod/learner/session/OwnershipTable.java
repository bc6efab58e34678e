package io.synod.learner.session;

import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.ConsumerCommand;
import io.synod.protocol.stream.PseudoConsumers;
import io.synod.protocol.stream.StreamLimits;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;

/**
 * The owners, epochs, failures and parked values of consumers (rules W1 to W7). The table depends only on the log from
 * protocol level 5 on. No verdict and no rolling hash depends on the table, so a client of level 4 can do without it.
 */
public final class OwnershipTable {

    /** A deleted consumer keeps its entry, for its epoch and its owner's lease, until the table has this size. */
    private static final int ENTRIES_MAX = 2 * StreamLimits.CONSUMERS_MAX;

    private final TreeMap<String, Ownership> entries = new TreeMap<>();

    /** The highest epoch of an entry that was dropped. */
    private long floor;
    private int parkedCount;
    private long changes;

    /** Returns the state of a consumer whose entry in the {@link StreamTable} is given. */
    ConsumerState stateOf(ConsumerPosition stored) {
        Ownership entry = entries.get(stored.name());
        return (entry == null ? new Ownership(stored.position()) : entry).view(stored.name(), stored.movedMillis());
    }

    /** Returns a consumer's highest epoch; 0 if it has none. */
    public long epochOf(String consumer) {
        Ownership entry = entries.get(consumer);
        return entry == null ? 0 : entry.epoch;
    }

    /** Returns the number of parked values of each consumer that has any. */
    public Map<String, Integer> parkedCounts() {
        Map<String, Integer> counts = new TreeMap<>();
        entries.forEach((name, entry) -> {
            if (!entry.parked.isEmpty()) {
                counts.put(name, entry.parked.size());
            }
        });
        return counts;
    }

    /** Returns a count that rises whenever this object changes a lease, or begins to await a reset. */
    long changes() {
        return changes;
    }

    /** Returns whether a move forwards is the last that has failed at its consumer for lack of the epoch (rule W9). */
    public boolean hasRefused(AtomicAppend.Move move) {
        Ownership entry = entries.get(move.consumer());
        return entry != null && move.equals(entry.refused);
    }

    /** Returns whether a writer has tried a move without an epoch since its consumer was last moved or claimed. */
    public boolean hasSeenFail(AtomicAppend.Move move) {
        Ownership entry = entries.get(move.consumer());
        return entry != null && move.equals(entry.attempted);
    }

    /** Returns whether a failed move has ended the consumer's last epoch. */
    boolean awaitsReset(String consumer) {
        Ownership entry = entries.get(consumer);
        return entry != null && entry.awaitsReset;
    }

    /** Visits the name and the epoch of each consumer that {@link #awaitsReset}. */
    void forEachAwaitedReset(ObjLongConsumer<String> action) {
        entries.forEach((name, entry) -> {
            if (entry.awaitsReset) {
                action.accept(name, entry.epoch);
            }
        });
    }

    void forEachOwner(BiConsumer<String, ConsumerState.Owner> action) {
        entries.forEach((name, entry) -> {
            if (entry.owner != null) {
                action.accept(name, entry.owner);
            }
        });
    }

    /**
     * Applies the moves and the command of a successful append.
     *
     * @param millis the log's time; 0 if the instance has none
     * @param positions gives the position of a consumer that has no entry here
     */
    void apply(AtomicAppend append, long millis, Function<String, LogPosition> positions) {
        ConsumerCommand command = ConsumerCommand.in(append);
        for (AtomicAppend.Move move : append.moves()) {
            Ownership entry = move.hasEpoch() ? entryOf(move.consumer(), move.from()) : entries.get(move.consumer());
            if (entry != null && (move.hasEpoch() || !move.from().equals(move.to()))) {
                entry.refused = move.from().equals(move.to()) ? entry.refused : null;
                entry.attempted = null;
                entry.position = move.to();
                entry.fence = move.toEpoch();
                if (!move.hasEpoch() && command == null) {
                    // A released client moves often, and one new generation tells the next owner of all its moves.
                    reset(entry, entry.epoch != entry.generation, millis);
                }
            }
        }
        if (command != null) {
            changes++;
            apply(entryOf(command.consumer(), positions.apply(command.consumer())), command.change(), millis);
        }
    }

    private void apply(Ownership entry, ConsumerCommand.Change change, long millis) {
        ConsumerState.Owner owner = entry.owner;
        switch (change) {
            case ConsumerCommand.Claim claim -> claim(entry, claim, millis);
            case ConsumerCommand.Renew renew -> {
                if (owner != null && entry.isOwnedAt(renew.epoch())) {
                    entry.setOwner(new ConsumerState.Owner(owner.name(), owner.epoch(), owner.leaseMillis(),
                            owner.call(), owner.renewals() + 1));
                    entry.report(renew.fault(), millis);
                }
            }
            case ConsumerCommand.Release release -> {
                if (entry.isOwnedAt(release.epoch())) {
                    entry.report(release.fault(), millis);
                }
                if (owner != null && owner.epoch() == release.epoch()) {
                    entry.setOwner(null);
                }
            }
            case ConsumerCommand.Expire(long revision) -> {
                if (!hasChanged(entry, revision)) {
                    entry.setOwner(null);
                }
            }
            case ConsumerCommand.Reset() -> reset(entry, true, millis);
            case ConsumerCommand.Skip(LogPosition position) -> {
                raiseEpoch(entry, millis);
                // A skip that names no new value makes way for a move forwards (rule W9).
                entry.awaitsReset = entry.skipped.equals(position);
                entry.refused = null;
                entry.skipped = position;
                entry.report(null, millis);
            }
            case ConsumerCommand.Park park -> park(entry, park, millis);
            case ConsumerCommand.Unpark(long epoch, LogPosition position) -> {
                if ((epoch == 0 || entry.isOwnedAt(epoch)) && entry.parked.remove(position) != null) {
                    parkedCount--;
                }
            }
            case ConsumerCommand.Retry(LogPosition position) ->
                    entry.parked.replaceAll((at, one) -> position.isNowhere() || position.equals(at)
                            ? new ConsumerState.Parked(one.fault(), one.millis(), true) : one);
        }
    }

    /**
     * Ends the epoch of an owner whose consumer a failed append has tried to set back or delete without an epoch (rule
     * W5). No reader moves backwards, so that was an operator, and its next attempt may succeed. A move forwards is
     * only remembered.
     */
    void onFailed(AtomicAppend append, long millis) {
        for (AtomicAppend.Move move : append.moves()) {
            Ownership entry = entries.get(move.consumer());
            if (entry != null && entry.fence != 0 && entry.isOwnedAt(entry.epoch)
                    && move.setsBackFrom(entry.position)) {
                raiseEpoch(entry, millis);
                entry.awaitsReset = true;
                changes++;
            } else if (entry != null && mayYield(entry, move, append)) {
                entry.refused = move;
            }
            if (entry != null && !move.hasEpoch()) {
                entry.attempted = move;
            }
        }
    }

    /** An append with values is most likely a reader's result, so it passes only an owner that says it is stuck. */
    private static boolean mayYield(Ownership entry, AtomicAppend.Move move, AtomicAppend append) {
        boolean isStuck = entry.failure != null && !entry.failure.isOver();
        return entry.fence != 0 && !move.hasEpoch() && move.from().equals(entry.position)
                && move.from().isBefore(move.to()) && (isStuck || append.values().isEmpty());
    }

    private static boolean hasChanged(Ownership entry, long revision) {
        return entry.revision != revision;
    }

    private void claim(Ownership entry, ConsumerCommand.Claim claim, long millis) {
        if (!hasChanged(entry, claim.revision())) {
            if (entry.generation == 0) {
                reset(entry, true, millis);
            }
            raiseEpoch(entry, millis);
            entry.setOwner(new ConsumerState.Owner(claim.owner(), entry.epoch, claim.leaseMillis(), claim.call(), 0));
        }
    }

    /** The parked values from the new position on will be read again, so they are no longer parked. */
    private void reset(Ownership entry, boolean beginsGeneration, long millis) {
        if (beginsGeneration) {
            raiseEpoch(entry, millis);
            entry.generation = entry.epoch;
        }
        entry.origin = entry.position;
        entry.skipped = LogPosition.NOWHERE;
        entry.failure = null;
        Map<LogPosition, ConsumerState.Parked> ahead = entry.parked.tailMap(entry.position);
        parkedCount -= ahead.size();
        ahead.clear();
    }

    /** An epoch is at least the log's time, so a restore gives no epoch again that the lost part of the log had. */
    private void raiseEpoch(Ownership entry, long millis) {
        entry.epoch = Math.max(Math.max(entry.epoch, floor) + 1, Math.min(millis, PseudoConsumers.EPOCH_MAX / 2));
        entry.revision++;
        entry.awaitsReset = false;
    }

    private void park(Ownership entry, ConsumerCommand.Park park, long millis) {
        LogPosition position = park.fault().position();
        boolean isNew = !entry.parked.containsKey(position);
        boolean fits =
                entry.parked.size() < StreamLimits.PARKED_A_CONSUMER_MAX && parkedCount < StreamLimits.PARKED_MAX;
        if (entry.isOwnedAt(park.epoch()) && (fits || !isNew)) {
            entry.parked.put(position, new ConsumerState.Parked(park.fault(), millis, false));
            parkedCount += isNew ? 1 : 0;
            entry.report(park.fault(), millis);
            entry.report(null, millis);
        }
    }

    private Ownership entryOf(String consumer, LogPosition position) {
        if (entries.size() >= ENTRIES_MAX && !entries.containsKey(consumer)) {
            dropOldestDeleted();
        }
        return entries.computeIfAbsent(consumer, unused -> new Ownership(position));
    }

    private void dropOldestDeleted() {
        Map.Entry<String, Ownership> oldest = entries.entrySet().stream()
                .filter(one -> one.getValue().fence == 0 && one.getValue().position.isNowhere())
                .min(Comparator.comparingLong(one -> one.getValue().epoch)).orElseThrow();
        floor = Math.max(floor, oldest.getValue().epoch);
        parkedCount -= oldest.getValue().parked.size();
        entries.remove(oldest.getKey());
    }

    /** Returns an upper bound on what {@link #writeTo} writes, in bytes. */
    public int lengthMax() {
        return Long.BYTES + Integer.BYTES + entries.size() * (1 + StreamLimits.NAME_BYTES_MAX + Ownership.BYTES_MAX)
                + parkedCount * Ownership.PARKED_BYTES_MAX;
    }

    public void writeTo(ByteBuffer out) {
        out.putLong(floor).putInt(entries.size());
        entries.forEach((name, entry) -> entry.writeTo(AtomicAppend.writeName(name, out)));
    }

    /**
     * Fills an empty table from a snapshot.
     *
     * @throws IllegalArgumentException if a text is malformed
     */
    public void readFrom(ByteBuffer in) {
        floor = in.getLong();
        for (int left = in.getInt(); left > 0; left--) {
            entries.put(AtomicAppend.readName(in), Ownership.read(in));
        }
        parkedCount = entries.values().stream().mapToInt(entry -> entry.parked.size()).sum();
    }
}
