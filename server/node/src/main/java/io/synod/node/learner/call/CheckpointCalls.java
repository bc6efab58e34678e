package io.synod.node.learner.call;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.logging.Logger;
import io.synod.node.learner.checkpoint.CheckpointRefusedException;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.response.CheckpointInfo;
import io.synod.response.ProblemType;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * An application stores what it has made of the log up to an instance, and begins there again later, with the log after
 * it. The learner stores its own state at that instance beside it, except for a replicated object (rule O7).
 * Applications tell their checkpoints apart by a name, which may be empty. A refused call throws
 * {@link ProblemException}. Thread-safe.
 */
public final class CheckpointCalls {

    /** This header names the log of a checkpoint, in an upload and in the answer to a download. */
    public static final String LOG_HEADER = "Synod-Log";

    private static final int INSUFFICIENT_STORAGE = 507;
    private static final long CLOSE_SECONDS_MAX = 5;

    /** Each upload occupies one of a service's 16 HTTP workers. */
    public static final int WRITERS_MAX = 6;

    /** @param isNew false if it has taken the place of another at the same instance */
    public record Stored(Checkpoint checkpoint, boolean isNew) {}

    /** Gives the bytes of a checkpoint, once it is known that the learner takes it. */
    @FunctionalInterface
    public interface Source {

        /** @param replaced the checkpoint that is at the instance now; null if there is none */
        InputStream open(@Nullable Checkpoint replaced) throws IOException;
    }

    private final DeliveredLog log;
    private final Checkpoints checkpoints;
    private final LearnerStore store;
    private final Semaphore writing = new Semaphore(WRITERS_MAX);

    /** Holds the names whose checkpoints are being stored. The preconditions of an upload rely on being alone. */
    private final Set<String> written = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean closed = new AtomicBoolean();

    public CheckpointCalls(DeliveredLog log, LearnerStore store, Checkpoints checkpoints) {
        this.log = log;
        this.checkpoints = checkpoints;
        this.store = store;
    }

    /** Returns the present by the clock that dates the checkpoints, in milliseconds since 1970. */
    public long presentMillis() {
        return log.clock().presentMillis();
    }

    /** Reads the instance that a path names. */
    public static long instance(String named) {
        try {
            long instance = Long.parseLong(named);
            if (instance >= 1) {
                return instance;
            }
        } catch (NumberFormatException e) {
            // A text that is no number is refused below.
        }
        throw ProblemException.badRequest("instance is '" + named + "'; must be a whole number from 1");
    }

    /** Returns the entity tag of a checkpoint, which is another one for each time that it is stored. */
    public static String tag(Checkpoint checkpoint) {
        return "\"" + checkpoint.logId() + "-" + checkpoint.timeMillis() + "\"";
    }

    /** Refuses a request that has the header {@code Content-Range}. */
    public static void requireWhole(@Nullable String contentRange) {
        if (contentRange != null) {
            throw ProblemException
                    .badRequest("a part of a checkpoint cannot be stored (Content-Range): send the whole of it");
        }
    }

    /**
     * Stores the whole of a checkpoint.
     *
     * @param named the id of the log that the checkpoint was made from; null if the caller names no log
     */
    public Stored put(String name, long instance, @Nullable String named, Source source) throws IOException {
        CheckpointStore target = store(name);
        if (named != null) {
            requireLog(named);
        }
        if (closed.get()) {
            throw ProblemException.unavailable("this learner is stopping");
        }
        if (!written.add(name)) {
            throw ProblemException.overloaded("another checkpoint is being stored under this name");
        }
        if (!writing.tryAcquire()) {
            written.remove(name);
            throw ProblemException.overloaded(WRITERS_MAX + " other checkpoints are being stored");
        }
        try {
            target.requireKept(name, instance);
            LearnerSnapshot state = state(target, name, instance);
            Checkpoint replaced = target.at(name, instance);
            return new Stored(target.put(name, state, source.open(replaced)), replaced == null);
        } catch (CheckpointRefusedException e) {
            String why = String.valueOf(e.getMessage());
            throw switch (e.reason()) {
                case OUTDATED -> ProblemException.conflict(ProblemType.OUTDATED, why);
                case NO_ROOM -> new ProblemException(INSUFFICIENT_STORAGE, ProblemType.NO_ROOM, why);
            };
        } finally {
            written.remove(name);
            writing.release();
        }
    }

    /** Deletes an application's checkpoint at all learners, and returns whether this learner had it. */
    public boolean delete(String name, long instance) throws IOException {
        CheckpointStore target = store(name);
        if (ObjectLayout.isCheckpointOfObject(name)) {
            throw ProblemException
                    .badRequest("'" + name + "' belongs to a replicated object; delete the object instead");
        }
        boolean isFound = target.at(name, instance) != null;
        target.delete(name, instance);
        return isFound;
    }

    /** Refuses an upload for another log, in which the same instance may have had other values. */
    private void requireLog(String named) {
        LogId theirs;
        try {
            theirs = LogId.parse(named);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(LOG_HEADER + " is '" + named + "'; must be the id of a log");
        }
        LogId own = log.logId();
        if (!own.isKnown() || log.hasFormerName()) {
            throw ProblemException.conflict(ProblemType.NOT_DELIVERED, "this learner does not know its log yet");
        }
        if (!theirs.equals(own)) {
            throw ProblemException.conflict(ProblemType.OTHER_LOG,
                    "the checkpoint was made from log " + theirs + ", and this learner has log " + own);
        }
    }

    /** Waits for the checkpoints that are being stored, and takes no more: another node may open the directory next. */
    public void close() {
        try {
            if (!closed.getAndSet(true) && !writing.tryAcquire(WRITERS_MAX, CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) {
                Logger.of(CheckpointCalls.class).warn("A checkpoint is still being stored while the learner stops");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private LearnerSnapshot state(CheckpointStore target, String name, long instance) throws IOException {
        if (instance > log.last()) {
            throw ProblemException.conflict(ProblemType.NOT_DELIVERED,
                    "instance " + instance + " is not delivered here yet; the last is " + log.last());
        }
        if (!target.needsState(name)) {
            if (instance + 1 < log.first() && target.at(name, instance) == null) {
                throw ProblemException.gone("the log after instance " + instance + " is not retained any more");
            }
            return LearnerSnapshot.bare(instance, log.logId());
        }
        try {
            return new PositionStates(log, store, target).at(instance);
        } catch (PositionGoneException e) {
            throw ProblemException.gone(
                    "the state of the log at instance " + instance + " cannot be built any more: " + e.getMessage());
        }
    }

    /**
     * Lists checkpoints, the oldest first.
     *
     * @param all whether those of all names are listed
     */
    public List<CheckpointInfo> list(String name, boolean all) {
        requireName(name);
        return (all ? checkpoints.all() : checkpoints.all(name)).stream().map(CheckpointInfo::of).toList();
    }

    /** Returns the newest checkpoint of a name. */
    public Checkpoint latest(String name) {
        // A copy begins at the highest instance that any learner names, and the cluster's log may lack this one.
        String leftOut = log.availability().leftOut();
        if (leftOut != null && ObjectLayout.isCheckpointOfObject(name)) {
            throw ProblemException.unavailable(leftOut);
        }
        return found(store(name).newest(name), name, "");
    }

    /** Returns the checkpoint of a name at an instance. */
    public Checkpoint at(String name, long instance) {
        return found(store(name).at(name, instance), name, " at instance " + instance);
    }

    private static Checkpoint found(@Nullable Checkpoint checkpoint, String name, String where) {
        if (checkpoint == null) {
            throw ProblemException.notFound(ProblemType.NO_CHECKPOINT,
                    "there is no checkpoint" + (name.isEmpty() ? "" : " named '" + name + "'") + where);
        }
        return checkpoint;
    }

    /** Writes the application's bytes of a checkpoint. */
    public void writeTo(Checkpoint checkpoint, OutputStream out) throws IOException {
        store(checkpoint.name()).writeTo(checkpoint, out);
    }

    private CheckpointStore store(String name) {
        requireName(name);
        return checkpoints.requireStore();
    }

    private static void requireName(String name) {
        if (!Checkpoint.isName(name)) {
            throw ProblemException.badRequest(
                    "name is '" + name + "'; must have at most " + Checkpoint.NAME_BYTES_MAX + " bytes in UTF-8");
        }
    }
}
