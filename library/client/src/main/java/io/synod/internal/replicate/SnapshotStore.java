package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.internal.read.Learners;
import io.synod.internal.read.SnapshotCalls;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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

    /**
     * A state of the object.
     *
     * @param log the log that the state belongs to
     * @param instance the state holds every command up to this instance
     * @param isOfFormerFormat whether a library without versions has stored it, under the object's own name
     */
    public record Snapshot(LogId log, long instance, byte[] bytes, boolean isOfFormerFormat) {

        /** Returns whether an operator stored this snapshot to say that the object had no commands before. */
        boolean isOfNewObject() {
            return bytes.length <= NEW_OBJECT.length() + "\r\n".length()
                    && new String(bytes, StandardCharsets.UTF_8).strip().equals(NEW_OBJECT);
        }
    }

    /**
     * What a copy begins with.
     *
     * @param snapshot null if there is none, and the log alone makes the state
     * @param skips the positions of the entries that it passes over
     * @param areDiskless whether the learners have no disks, and so keep no snapshots
     */
    public record Found(@Nullable Snapshot snapshot, Set<String> skips, boolean areDiskless) {}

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

        SnapshotCalls.@Nullable Loaded load() throws IOException, InterruptedException {
            return holder == null ? null : holder.loadSnapshot(checkpoint, newest.instance());
        }
    }

    /** Says how an upload waits. The simulation has no threads, and waits in its own time. */
    public interface Waiting {

        /** Waits on virtual threads. */
        Waiting THREADS = new Waiting() {
            @Override
            public void sleep(long millis) throws InterruptedException {
                TimeUnit.MILLISECONDS.sleep(millis);
            }

            @Override
            public List<String> sideBySide(List<Callable<String>> tasks) throws InterruptedException {
                try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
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
    private final String name;
    private final String snapshots;
    private final String skips;
    private volatile boolean areDiskless;

    public SnapshotStore(Learners learners, String name) {
        this(learners::all, name, Waiting.THREADS);
    }

    /** @param learners gives the present learners, of which there is at least one */
    public SnapshotStore(Supplier<? extends List<? extends SnapshotCalls>> learners, String name, Waiting waiting) {
        this.learners = learners;
        this.waiting = waiting;
        this.name = name;
        this.snapshots = ObjectLayout.checkpointName(ObjectLayout.SNAPSHOTS, name);
        this.skips = ObjectLayout.checkpointName(ObjectLayout.SKIPS, name);
    }

    /**
     * Returns the newest snapshot that any learner has.
     *
     * @throws IOException if a learner that may have a snapshot does not answer
     * @throws Failure.LogGone if there is no snapshot, and the beginning of the log is gone
     */
    public Found newest() throws IOException, InterruptedException {
        Answers first = askAll().requireAny();
        Answers answers = first.holder == null ? ask(first.answering, name).requireAny() : first;
        SnapshotCalls.Loaded loaded = answers.load();
        Set<String> skipped = skips(first.answering);
        if (loaded != null) {
            return new Found(
                    new Snapshot(loaded.log(), answers.newest.instance(), loaded.state(), first.holder == null),
                    skipped, areDiskless);
        }
        if (isLogWhole()) {
            return new Found(null, skipped, areDiskless);
        }
        String silent = first.silent == null ? answers.silent : first.silent;
        if (silent != null) {
            throw new IOException("it is not known whether there is a snapshot of '" + name + "': " + silent);
        }
        boolean kept = first.diskless == 0;
        // Only a person can tell an object that is new from one whose snapshots were lost.
        throw new Failure.LogGone(
                "the beginning of the log is not retained any more, and there is no snapshot of '" + name
                        + (kept ? "'" : "', since learners keep none (paxos.learner.storage=memory)")
                        + ": the object's state cannot be rebuilt"
                        + (kept ? ". If the object is new, declare that once with this call: "
                                + learners.get().getFirst().howToStore(name, NEW_OBJECT) : ""));
    }

    /** Returns the positions of the entries that operators have had skipped, as some learners know them. */
    Set<String> skips(List<? extends SnapshotCalls> asked) throws IOException, InterruptedException {
        SnapshotCalls.Loaded listed = ask(asked, skips).requireAny().load();
        return listed == null ? Set.of()
                : Set.copyOf(new String(listed.state(), StandardCharsets.UTF_8).lines().toList());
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

    /** Returns whether a learner still has the log from its first instance on. */
    private boolean isLogWhole() throws InterruptedException {
        for (SnapshotCalls learner : learners.get()) {
            try {
                if (learner.firstInstance() <= 1) {
                    return true;
                }
            } catch (IOException ignored) {
                // Another learner may have the whole log.
            }
        }
        return false;
    }

    /**
     * Gives all learners a snapshot; an empty one says that the object was deleted.
     *
     * @throws IOException if none takes it
     */
    public void store(LogId log, long instance, byte[] state) throws IOException, InterruptedException {
        storeAtAll(snapshots, log, instance, ObjectLayout.checkpointOf(state));
    }

    /**
     * Gives all learners the positions of the entries that copies pass over.
     *
     * @throws IOException if none takes them
     */
    void storeSkips(LogId log, long instance, Set<String> positions) throws IOException, InterruptedException {
        storeAtAll(skips, log, instance, String.join("\n", new TreeSet<>(positions)).getBytes(StandardCharsets.UTF_8));
    }

    /** Learners are called side by side, so that one which is silent delays no other. */
    private void storeAtAll(String checkpoint, LogId log, long instance, byte[] bytes)
            throws IOException, InterruptedException {
        List<Callable<String>> calls = learners.get().stream()
                .<Callable<String>>map(learner -> () -> storeAt(learner, checkpoint, log, instance, bytes)).toList();
        List<String> refusals = waiting.sideBySide(calls);
        if (!refusals.contains("")) {
            throw new IOException(refusals.getFirst());
        }
    }

    /** Returns why a learner has not taken a checkpoint; empty if it has. */
    private String storeAt(SnapshotCalls learner, String checkpoint, LogId log, long instance, byte[] bytes)
            throws InterruptedException {
        String refusal = "";
        // A copy may be ahead of a learner for a moment, and a learner stores one checkpoint at a time.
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
