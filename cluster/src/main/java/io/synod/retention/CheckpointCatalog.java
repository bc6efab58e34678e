package io.synod.retention;

import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.membership.Continuation;
import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists a learner's checkpoints, and decides which checkpoints are accepted, replaced and dropped. The newest few of
 * each name are kept. No state from before an object's deletion is kept beside the deletion (rule O2). A checkpoint of
 * another log is hidden unless the learner's log took it over, and is dropped first.
 *
 * <p>A catalog is immutable, so any thread may read it while a store prepares the next catalog.
 *
 * @param <C> the type through which a store finds the contents of a checkpoint
 */
@Deterministic
public final class CheckpointCatalog<C> {

    /**
     * One checkpoint.
     *
     * @param instance the last instance that the checkpoint includes
     * @param deletedBefore states of the name's object before this instance have been deleted; 0 unless the checkpoint
     *     holds a deletion ({@link io.synod.protocol.entry.ObjectLayout#deletedBefore})
     */
    public record Entry<C>(String name, long instance, LogId log, long deletedBefore, C contents) {}

    /**
     * The result of adding a checkpoint.
     *
     * @param dropped the checkpoints whose contents the store must delete. A checkpoint that the new one replaces at
     *     the same name and instance is not among them
     */
    public record Added<C>(CheckpointCatalog<C> catalog, List<Entry<C>> dropped) {}

    private final int kept;
    private final @Nullable Continuation continuation;
    private final List<Entry<C>> entries;

    /**
     * @param kept how many checkpoints of each name are kept; 1 or more
     * @param continuation the parts of former logs that the learner's log takes over; null if there are none
     * @param stored the checkpoints that the store has, in any order
     */
    public CheckpointCatalog(int kept, @Nullable Continuation continuation, List<Entry<C>> stored) {
        this.kept = kept;
        this.continuation = continuation;
        this.entries = stored.stream()
                .sorted(Comparator.<Entry<C>>comparingLong(Entry::instance).thenComparing(Entry::name)).toList();
    }

    /** Returns the checkpoints that are valid in a log, the oldest first. */
    public List<Entry<C>> all(LogId log) {
        return entries.stream().filter(entry -> isValid(entry, log)).toList();
    }

    /** Returns all checkpoints that the store has, also those that are not valid in the present log. */
    public List<Entry<C>> ofAllLogs() {
        return List.copyOf(entries);
    }

    /** Returns the checkpoints of a name that are valid in a log, the oldest first. */
    public List<Entry<C>> all(LogId log, String name) {
        return entries.stream().filter(entry -> entry.name.equals(name) && isValid(entry, log)).toList();
    }

    /** Returns the newest valid checkpoint of each name, the oldest first. */
    public List<Entry<C>> newestOfEach(LogId log) {
        SequencedMap<String, Entry<C>> newest = new LinkedHashMap<>();
        all(log).forEach(entry -> newest.putLast(entry.name, entry));
        return List.copyOf(newest.values());
    }

    /**
     * Returns the checkpoints that belong in a backup. These are the newest checkpoint of each name, and the earlier
     * checkpoints from which objects begin if the backup is restored only in part.
     *
     * @param first the first instance of the log in the backup
     */
    public List<Entry<C>> forBackup(LogId log, long first) {
        Set<Entry<C>> newest = new LinkedHashSet<>(newestOfEach(log));
        return all(log).stream().filter(entry -> newest.contains(entry) || entry.name.startsWith(ObjectLayout.SKIPS)
                || entry.name.startsWith(ObjectLayout.SNAPSHOTS) && entry.instance + 1 >= first).toList();
    }

    private boolean isValid(Entry<C> entry, LogId log) {
        if (!entry.log.isKnown()) {
            // The file of a lost list of skipped commands names no log, and must not pass for no list.
            return true;
        }
        // A learner has the former log's id until acceptors name the new log, so that id alone proves nothing.
        return continuation != null && continuation.ends(entry.log)
                ? entry.instance <= continuation.lastOf(entry.log) : entry.log.equals(log);
    }

    /** Returns the checkpoint, of any log, that a new checkpoint would replace; null if there is none. */
    public @Nullable Entry<C> replacedBy(String name, long instance) {
        return entries.stream().filter(entry -> entry.instance == instance && entry.name.equals(name)).findFirst()
                .orElse(null);
    }

    /** Returns why a new checkpoint in a log is refused; null if it is accepted. */
    public @Nullable String refusal(LogId log, String name, long instance) {
        List<Entry<C>> ofName = all(log, name);
        if (ofName.stream().anyMatch(other -> instance < other.deletedBefore)) {
            return "a checkpoint at instance " + instance + " holds an object that was deleted since";
        }
        if (ofName.stream().filter(other -> other.instance > instance).count() >= kept) {
            return "a checkpoint at instance " + instance + " would be deleted at once: only the newest " + kept
                    + " checkpoints are kept, and that many newer ones exist";
        }
        return null;
    }

    /** Removes a checkpoint that cannot be read, so that it is no longer offered and can be fetched again. */
    public CheckpointCatalog<C> without(String name, long instance) {
        return new CheckpointCatalog<>(kept, continuation,
                entries.stream().filter(entry -> entry.instance != instance || !entry.name.equals(name)).toList());
    }

    /**
     * Adds a checkpoint for which there is no {@link #refusal}. A learner fetches checkpoints that are ahead of its own
     * log, and a recovery may end with that log. So an object's newest checkpoint within the log stays, even as one
     * checkpoint too many (rule O1).
     *
     * @param delivered the last instance that the learner has delivered
     */
    public Added<C> add(Entry<C> added, long delivered) {
        List<Entry<C>> next = new ArrayList<>(entries);
        next.removeIf(entry -> entry.instance == added.instance && entry.name.equals(added.name));
        List<Entry<C>> others = next.stream().filter(entry -> entry.name.equals(added.name))
                .sorted(Comparator.comparing(entry -> isValid(entry, added.log))).toList();
        List<Entry<C>> dropped = new ArrayList<>();
        for (Entry<C> other : others) {
            if (others.size() - dropped.size() >= kept || other.instance < added.deletedBefore) {
                dropped.add(other);
            }
        }
        if (added.instance > delivered && ObjectLayout.isCheckpointOfObject(added.name)) {
            others.stream().filter(other -> isValid(other, added.log) && other.instance <= delivered
                    && other.instance >= added.deletedBefore).reduce((earlier, later) -> later)
                    .ifPresent(dropped::remove);
        }
        next.removeAll(dropped);
        next.add(added);
        return new Added<>(new CheckpointCatalog<>(kept, continuation, next), List.copyOf(dropped));
    }
}
