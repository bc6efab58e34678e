package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.internal.read.Learners;
import io.synod.internal.read.SnapshotCalls;
import io.synod.internal.state.Spool;
import io.synod.learner.ObjectHistory;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores and loads the snapshots of one replicated object, and the list of its skipped commands. Learners keep them as
 * checkpoints.
 */
public final class SnapshotStore {

    private static final String NEW_OBJECT = "synod-new-object";

    /** So many instances after a snapshot are quickly read, and their notices tell which other copies run. */
    private static final long READ_ANYWAY = 100;

    /**
     * A state of the object.
     *
     * @param log the log that the state belongs to
     * @param instance the state holds every command up to this instance
     * @param isOfFormerFormat whether a library without versions has stored it, under the object's own name
     */
    public record Snapshot(LogId log, long instance, Spool bytes, boolean isOfFormerFormat) {

        /** Returns whether an operator stored this snapshot to say that the object had no commands before. */
        boolean isOfNewObject() {
            return bytes.size() <= NEW_OBJECT.length() + "\r\n".length()
                    && new String(bytes.read(0, bytes.size()), StandardCharsets.UTF_8).strip().equals(NEW_OBJECT);
        }

        /** @throws IllegalArgumentException if the bytes are no checkpoint of an object */
        ObjectLayout.Reader contents() {
            return new ObjectLayout.Reader((position, length) -> Bytes.wrap(bytes.read(position, length)),
                    bytes.size());
        }
    }

    /**
     * What a copy begins with. Closing it frees the snapshot's bytes.
     *
     * @param snapshot null if there is none, and the log alone makes the state
     * @param skips the positions of the entries that it passes over
     * @param areDiskless whether the learners have no disks, and so keep no snapshots
     * @param history what spares the copy a part of the log (rule O5); null if nothing does
     */
    public record Found(@Nullable Snapshot snapshot, Set<String> skips, boolean areDiskless,
            @Nullable ObjectHistory history) implements AutoCloseable {

        /** Returns the last instance that the copy need not read; 0 for none. */
        public long through() {
            if (snapshot != null) {
                return history != null && history.changedAt() <= snapshot.instance()
                        && history.instance() - snapshot.instance() > READ_ANYWAY ? history.instance()
                                : snapshot.instance();
            }
            if (history == null) {
                return 0;
            }
            return history.createdAt() == 0 ? history.instance() : history.createdAt() - 1;
        }

        /** Returns the log that {@link #through} counts in; unknown if the copy reads any log from its beginning. */
        LogId log() {
            if (snapshot != null) {
                return snapshot.log();
            }
            return history == null || through() == 0 ? LogId.UNKNOWN : history.log();
        }

        @Override
        public void close() {
            if (snapshot != null) {
                snapshot.bytes().close();
            }
        }
    }

    /**
     * The newest snapshot that learners have.
     *
     * @param instance its instance; 0 if there is no snapshot
     * @param age how long the learner has had it
     */
    public record Newest(long instance, Duration age) {}

    /** What learners have answered to the question for their newest checkpoint of a name. */
    private static final class Answers {
        final String checkpoint;
        final List<SnapshotCalls> answering = new ArrayList<>();
        Newest newest = new Newest(0, Duration.ZERO);

        @Nullable
        SnapshotCalls holder;

        /** Why a learner that may have a snapshot has not said so. */
        @Nullable
        String silent;

        int diskless;

        Answers(String checkpoint) {
            this.checkpoint = checkpoint;
        }

        /** Throws if no learner has answered, since silence must not pass for the lack of a checkpoint. */
        Answers requireAny() throws IOException {
            if (answering.isEmpty()) {
                throw new IOException("it is not known whether there is a checkpoint '" + checkpoint + "': " + silent);
            }
            return this;
        }

        /** Loads the newest checkpoint; returns null if there is none. */
        @Nullable
        Snapshot load(Supplier<Spool> spools, boolean isOfFormerFormat) throws IOException, InterruptedException {
            if (holder == null) {
                return null;
            }
            Spool spool = spools.get();
            Snapshot loaded = null;
            try {
                LogId log = holder.loadSnapshot(checkpoint, newest.instance(), spool.appending());
                loaded = new Snapshot(log, newest.instance(), spool, isOfFormerFormat);
                return loaded;
            } catch (Spool.FileException e) {
                throw new IOException(e.getMessage(), e);
            } finally {
                if (loaded == null) {
                    spool.close();
                }
            }
        }
    }

    /** Says how an upload waits. The simulation has no threads, and waits in its own time. */
    public interface Waiting {

        /** Waits on threads that do not depend on the carriers of virtual threads. */
        Waiting THREADS = new Waiting() {
            @Override
            public void sleep(long millis) throws InterruptedException {
                TimeUnit.MILLISECONDS.sleep(millis);
            }

            @Override
            public List<String> sideBySide(List<Callable<String>> tasks) throws InterruptedException {
                try (ExecutorService threads = Executors
                        .newThreadPerTaskExecutor(Thread.ofPlatform().name("synod-upload").daemon().factory())) {
                    return threads.invokeAll(tasks).stream().map(task -> task.state() == Future.State.SUCCESS
                            ? task.resultNow() : String.valueOf(task.exceptionNow().getMessage())).toList();
                }
            }
        };

        void sleep(long millis) throws InterruptedException;

        /** Runs tasks at the same time. Returns the result of each task, or the message of its exception. */
        List<String> sideBySide(List<Callable<String>> tasks) throws InterruptedException;
    }

    private final Supplier<? extends List<? extends SnapshotCalls>> learners;
    private final Waiting waiting;
    private final Supplier<Spool> spools;
    private final String name;
    private final String snapshots;
    private final String skips;
    private volatile boolean areDiskless;

    /** @param spools gives an empty spool for each snapshot that is loaded */
    public SnapshotStore(Learners learners, String name, Supplier<Spool> spools) {
        this(learners::all, name, Waiting.THREADS, spools);
    }

    /** @param learners gives the present learners, of which there is at least one */
    public SnapshotStore(Supplier<? extends List<? extends SnapshotCalls>> learners, String name, Waiting waiting,
            Supplier<Spool> spools) {
        this.spools = spools;
        this.learners = learners;
        this.waiting = waiting;
        this.name = name;
        this.snapshots = ObjectLayout.checkpointName(ObjectLayout.SNAPSHOTS, name);
        this.skips = ObjectLayout.checkpointName(ObjectLayout.SKIPS, name);
    }

    /**
     * Returns the newest snapshot that any learner has.
     *
     * @param clientLog the log that the client's node is in; may be unknown
     * @throws IOException if a learner that may have a snapshot does not answer
     * @throws Failure.LogGone if there is no snapshot, and a part of the log is gone that may have changed the object
     */
    public Found newest(LogId clientLog) throws IOException, InterruptedException {
        Answers first = askAll().requireAny();
        Answers answers = first.holder == null ? ask(first.answering, name).requireAny() : first;
        Set<String> skipped = skips(first.answering);
        ObjectHistory known = history(first.answering, clientLog, answers);
        // A learner that a recovery has left out knows instances that the cluster's log lacks.
        ObjectHistory history = known != null && known.log().equals(clientLog) ? known : null;
        Snapshot snapshot = answers.load(spools, first.holder == null);
        if (snapshot != null) {
            return new Found(snapshot, skipped, areDiskless,
                    history != null && history.log().equals(snapshot.log()) ? history : null);
        }
        long retained = firstRetained();
        String silent = first.silent == null ? answers.silent : first.silent;
        Found fromCreation = new Found(null, skipped, areDiskless, history);
        boolean isCreationKnown = history != null && (history.past() == ObjectHistory.Past.NONE
                || history.past() == ObjectHistory.Past.CONFIRMED && silent == null && first.diskless == 0
                        && retained > 1);
        if (isCreationKnown && retained <= fromCreation.through() + 1) {
            return fromCreation;
        }
        if (retained <= 1) {
            return new Found(null, skipped, areDiskless, null);
        }
        if (silent != null) {
            throw new IOException("it is not known whether there is a snapshot of '" + name + "': " + silent);
        }
        // Retention may also have passed the instance of the learner's answer meanwhile.
        if (known != null && (history == null || isCreationKnown && history.createdAt() == 0)) {
            throw new IOException("it is not known yet whether '" + name + "' is new in the cluster's log");
        }
        throw gone(first.diskless == 0, history);
    }

    /** @param history null below protocol level 4 */
    private Failure gone(boolean kept, @Nullable ObjectHistory history) throws IOException, InterruptedException {
        String advice = "";
        // Only a person can tell an object that is new from one whose snapshots were lost before level 4.
        if (kept && history != null && history.past() == ObjectHistory.Past.UNKNOWN && history.createdAt() != 1) {
            advice = ". The log began below protocol level 4. If the object is new, check that 'synod objects' lists"
                    + " all objects that you have used, and run 'synod objects confirm --yes' once for this log";
        } else if (kept) {
            advice = (history == null ? ". If the object is new, declare that once"
                    : ". To let the object begin anew, say so")
                    + " with this call: " + learners.get().getFirst().howToStore(name, NEW_OBJECT);
        }
        return new Failure.LogGone(
                "the beginning of the log is not retained any more, and there is no snapshot of '" + name
                        + (kept ? "'" : "', since learners keep none (paxos.learner.storage=memory)")
                        + ": the object's state cannot be rebuilt" + advice);
    }

    /** Returns what the learner that is furthest knows of the object, in the client's log if any learner is in it. */
    private @Nullable ObjectHistory history(List<SnapshotCalls> asked, LogId clientLog, Answers answers)
            throws InterruptedException {
        List<ObjectHistory> known = new ArrayList<>();
        for (SnapshotCalls learner : asked) {
            try {
                Optional.ofNullable(learner.historyOf(name)).ifPresent(known::add);
            } catch (IOException e) {
                answers.silent = learner + ": " + e;
            }
        }
        return known.stream().max(Comparator.comparing((ObjectHistory one) -> one.log().equals(clientLog))
                .thenComparingLong(ObjectHistory::instance)).orElse(null);
    }

    /** Returns the positions of the entries that operators have had skipped, as some learners know them. */
    Set<String> skips(List<? extends SnapshotCalls> asked) throws IOException, InterruptedException {
        Snapshot listed = ask(asked, skips).requireAny().load(Spool::inHeap, false);
        return listed == null ? Set.of() : Set.copyOf(
                new String(listed.bytes.read(0, listed.bytes.size()), StandardCharsets.UTF_8).lines().toList());
    }

    /** Asks learners for the newest snapshot; null if they keep none. */
    public @Nullable Newest askNewest() throws InterruptedException {
        Answers answers = askAll();
        return areDiskless ? null : answers.newest;
    }

    /** As {@link #askNewest}, but also for the snapshots of a library without versions. */
    public @Nullable Newest askNewestOfAnyFormat() throws InterruptedException {
        Answers answers = askAll();
        return areDiskless ? null : answers.holder == null ? ask(answers.answering, name).newest : answers.newest;
    }

    private Answers askAll() throws InterruptedException {
        List<? extends SnapshotCalls> all = learners.get();
        Answers answers = ask(all, snapshots);
        areDiskless = answers.diskless == all.size();
        return answers;
    }

    private static Answers ask(List<? extends SnapshotCalls> asked, String checkpoint) throws InterruptedException {
        Answers answers = new Answers(checkpoint);
        for (SnapshotCalls learner : asked) {
            try {
                SnapshotCalls.Newest answer = learner.newestSnapshot(checkpoint);
                if (answer instanceof SnapshotCalls.Newest.Has has && has.instance() > answers.newest.instance()) {
                    answers.newest = new Newest(has.instance(), has.age());
                    answers.holder = learner;
                }
                answers.diskless += answer instanceof SnapshotCalls.Newest.KeepsNothing ? 1 : 0;
                answers.answering.add(learner);
            } catch (IOException e) {
                answers.silent = learner + ": " + e;
            }
        }
        return answers;
    }

    /** Returns the first instance that any answering learner still has; the greatest number if none answers. */
    private long firstRetained() throws InterruptedException {
        long first = Long.MAX_VALUE;
        for (SnapshotCalls learner : learners.get()) {
            try {
                first = first <= 1 ? first : Math.min(first, learner.firstInstance());
            } catch (IOException ignored) {
                // Another learner may have the whole log.
            }
        }
        return first;
    }

    /**
     * Gives all learners a snapshot; an empty one says that the object was deleted.
     *
     * @throws IOException if none takes it
     */
    public void store(LogId log, long instance, Spool state) throws IOException, InterruptedException {
        byte[] header = ObjectLayout.header(state.size());
        storeAtAll(snapshots, log, instance, new SnapshotCalls.Upload(header.length + (long) state.size(),
                () -> new SequenceInputStream(new ByteArrayInputStream(header), state.reading(0, state.size()))));
    }

    /**
     * Gives all learners the positions of the entries that copies pass over.
     *
     * @throws IOException if none takes them
     */
    void storeSkips(LogId log, long instance, Set<String> positions) throws IOException, InterruptedException {
        storeAtAll(skips, log, instance,
                SnapshotCalls.Upload.of(String.join("\n", new TreeSet<>(positions)).getBytes(StandardCharsets.UTF_8)));
    }

    /** Learners are called side by side, so that one which is silent delays no other. */
    private void storeAtAll(String checkpoint, LogId log, long instance, SnapshotCalls.Upload bytes)
            throws IOException, InterruptedException {
        List<Callable<String>> calls = learners.get().stream()
                .<Callable<String>>map(learner -> () -> storeAt(learner, checkpoint, log, instance, bytes)).toList();
        List<String> refusals = waiting.sideBySide(calls);
        if (!refusals.contains("")) {
            throw new IOException(refusals.getFirst());
        }
    }

    /** Returns why a learner has not taken a checkpoint; empty if it has. */
    private String storeAt(SnapshotCalls learner, String checkpoint, LogId log, long instance,
            SnapshotCalls.Upload bytes)
            throws InterruptedException {
        String refusal = "";
        // A copy may be ahead of a learner for a moment, and a learner stores only a few checkpoints at a time.
        for (long pauseMillis : new long[] {0, 20, 100, 400}) {
            waiting.sleep(pauseMillis);
            try {
                learner.storeSnapshot(checkpoint, log, instance, bytes);
                return "";
            } catch (IOException e) {
                refusal = learner + ": " + Objects.requireNonNullElse(e.getMessage(), "it cannot be reached");
            }
        }
        return refusal;
    }
}
