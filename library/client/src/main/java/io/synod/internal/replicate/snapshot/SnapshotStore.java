package io.synod.internal.replicate.snapshot;

import io.synod.cluster.http.Endpoint.Body;
import io.synod.internal.Failure;
import io.synod.internal.read.learner.Learners;
import io.synod.internal.read.learner.SnapshotCalls;
import io.synod.internal.read.learner.SnapshotWaiting;
import io.synod.internal.state.memory.Spool;
import io.synod.learner.state.ObjectHistory;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.submission.StreamCalls;
import io.synod.submission.concurrent.HedgedCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores and loads the snapshots of one replicated object, and the list of its skipped commands. Learners keep them as
 * checkpoints. All learners are called at once, and once one has answered, the others are waited for only briefly.
 */
public final class SnapshotStore {

    private static final String NEW_OBJECT = "synod-new-object";

    /** So many instances after a snapshot are quickly read, and their notices tell which other copies run. */
    private static final long READ_ANYWAY = 100;
    public static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** An upload waits longer, since a learner that misses it must fetch the whole snapshot from a peer. */
    private static final long UPLOAD_GRACE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /**
     * A state of the object.
     *
     * @param log the log that the state belongs to
     * @param instance the state holds every command up to this instance
     * @param isOfFormerFormat whether a library without versions has stored it, under the object's own name
     */
    public record Snapshot(LogId log, long instance, Spool bytes, boolean isOfFormerFormat) {

        /** Returns whether an operator stored this snapshot to say that the object had no commands before. */
        public boolean isOfNewObject() {
            return bytes.size() <= NEW_OBJECT.length() + "\r\n".length()
                    && new String(bytes.read(0, bytes.size()), StandardCharsets.UTF_8).strip().equals(NEW_OBJECT);
        }

        /** @throws IllegalArgumentException if the bytes are no checkpoint of an object */
        public ObjectLayout.Reader contents() {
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
        public LogId log() {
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
        /** Is true if a learner was not waited for. */
        boolean isCutShort;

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

    private final Supplier<? extends List<? extends SnapshotCalls>> learners;
    private final SnapshotWaiting waiting;
    private final Supplier<Spool> spools;
    private final String name;
    private final String snapshots;
    private final String skips;
    private volatile boolean areDiskless;

    /** @param spools gives an empty spool for each snapshot that is loaded */
    public SnapshotStore(Learners learners, String name, Supplier<Spool> spools) {
        this(learners::all, name, learners.snapshots(), spools);
    }

    /** @param learners gives the present learners, of which there is at least one */
    public SnapshotStore(Supplier<? extends List<? extends SnapshotCalls>> learners, String name,
            SnapshotWaiting waiting, Supplier<Spool> spools) {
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
     * @param clientLog gives the log that the client's node is in, which may be unknown. It is asked after the
     *     learners, because a client may connect only during these calls
     * @param needsHistory whether the call fails while the object's history or the client's log is not known
     * @throws IOException if a learner that may have a snapshot does not answer
     * @throws Failure.LogGone if there is no snapshot, and a part of the log is gone that may have changed the object
     */
    public Found newest(Supplier<LogId> clientLog, boolean needsHistory) throws IOException, InterruptedException {
        return newest(clientLog, needsHistory, GRACE_NANOS);
    }

    private Found newest(Supplier<LogId> presentLog, boolean needsHistory, long graceNanos)
            throws IOException, InterruptedException {
        Answers first = askAll(graceNanos).requireAny();
        Answers answers = first.holder == null ? ask(first.answering, name, graceNanos).requireAny() : first;
        Set<String> skipped = skips(first.answering, graceNanos);
        List<Optional<ObjectHistory>> told = new ArrayList<>();
        gather(first.answering, learner -> Optional.ofNullable(learner.historyOf(name)), graceNanos, answers,
                (learner, one) -> told.add(one));
        LogId clientLog = presentLog.get();
        ObjectHistory known = furthest(told, clientLog);
        if (needsHistory && (told.isEmpty() || known != null && !clientLog.isKnown())) {
            throw new IOException("it is not known yet which part of the log has changed '" + name + "': "
                    + (told.isEmpty() ? answers.silent : "this client has not heard of the cluster's log"));
        }
        // A learner that a recovery has left out knows instances that the cluster's log lacks.
        ObjectHistory history = known != null && known.log().equals(clientLog) ? known : null;
        Snapshot snapshot = answers.load(spools, first.holder == null);
        if (snapshot != null) {
            return new Found(snapshot, skipped, areDiskless,
                    history != null && history.log().equals(snapshot.log()) ? history : null);
        }
        long retained = firstRetained(answers, graceNanos);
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
        if (first.isCutShort || answers.isCutShort) {
            // Only the learners that were not waited for can still help.
            return newest(presentLog, needsHistory, Long.MAX_VALUE);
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
    private static @Nullable ObjectHistory furthest(List<Optional<ObjectHistory>> told, LogId clientLog) {
        Comparator<ObjectHistory> byLog = Comparator.comparing(one -> one.log().equals(clientLog));
        return told.stream().flatMap(Optional::stream).max(byLog.thenComparingLong(ObjectHistory::instance))
                .orElse(null);
    }

    /** Returns the positions of the entries that operators have had skipped. */
    public Set<String> skips() throws IOException, InterruptedException {
        return skips(learners.get(), GRACE_NANOS);
    }

    private Set<String> skips(List<? extends SnapshotCalls> asked, long graceNanos)
            throws IOException, InterruptedException {
        Snapshot listed = ask(asked, skips, graceNanos).requireAny().load(Spool::inHeap, false);
        return listed == null ? Set.of() : Set.copyOf(
                new String(listed.bytes.read(0, listed.bytes.size()), StandardCharsets.UTF_8).lines().toList());
    }

    /** Asks learners for the newest snapshot; null if they keep none. */
    public @Nullable Newest askNewest() throws InterruptedException {
        Answers answers = askAll(GRACE_NANOS);
        return areDiskless ? null : answers.newest;
    }

    /** As {@link #askNewest}, but also for the snapshots of a library without versions. */
    public @Nullable Newest askNewestOfAnyFormat() throws InterruptedException {
        Answers answers = askAll(GRACE_NANOS);
        return areDiskless ? null
                : answers.holder == null ? ask(answers.answering, name, GRACE_NANOS).newest : answers.newest;
    }

    private Answers askAll(long graceNanos) throws InterruptedException {
        List<? extends SnapshotCalls> all = learners.get();
        Answers answers = ask(all, snapshots, graceNanos);
        areDiskless = answers.diskless == all.size();
        return answers;
    }

    private Answers ask(List<? extends SnapshotCalls> asked, String checkpoint, long graceNanos)
            throws InterruptedException {
        Answers answers = new Answers(checkpoint);
        gather(asked, learner -> learner.newestSnapshot(checkpoint), graceNanos, answers, (learner, answer) -> {
            if (answer instanceof SnapshotCalls.Newest.Has has && has.instance() > answers.newest.instance()) {
                answers.newest = new Newest(has.instance(), has.age());
                answers.holder = learner;
            }
            if (answer instanceof SnapshotCalls.Newest.InDoubt(String why)) {
                answers.silent = learner + ": " + why;
            }
            answers.diskless += answer instanceof SnapshotCalls.Newest.KeepsNothing ? 1 : 0;
            answers.answering.add(learner);
        });
        return answers;
    }

    /** Hands on the answers of learners, the quickest first, and notes which learners have given none. */
    private <R> void gather(List<? extends SnapshotCalls> asked, HedgedCalls.Call<SnapshotCalls, R> call,
            long graceNanos, Answers notes, BiConsumer<SnapshotCalls, R> answers) throws InterruptedException {
        for (HedgedCalls.Outcome<SnapshotCalls, R> outcome : waiting.all(asked, call, graceNanos)) {
            switch (outcome) {
                case HedgedCalls.Answered<SnapshotCalls, R> one -> answers.accept(one.node(), one.answer());
                case HedgedCalls.Failed<SnapshotCalls, R> one -> notes.silent = one.node() + ": " + one.why();
                case HedgedCalls.Late<SnapshotCalls, R> one -> {
                    notes.silent = one.node() + ": it does not answer in time";
                    notes.isCutShort = true;
                }
            }
        }
    }

    /** Returns the first instance that any answering learner still has; the greatest number if none answers. */
    private long firstRetained(Answers notes, long graceNanos) throws InterruptedException {
        long first = Long.MAX_VALUE;
        for (HedgedCalls.Outcome<SnapshotCalls, Long> outcome : waiting.all(learners.get(),
                SnapshotCalls::firstInstance, graceNanos)) {
            if (outcome instanceof HedgedCalls.Answered<SnapshotCalls, Long> one) {
                first = Math.min(first, one.answer());
            }
            notes.isCutShort |= outcome instanceof HedgedCalls.Late;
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
        storeAtAll(snapshots, log, instance, new Body(header.length + (long) state.size(),
                () -> new SequenceInputStream(new ByteArrayInputStream(header), state.reading(0, state.size()))));
    }

    /**
     * Gives all learners the positions of the entries that copies pass over.
     *
     * @throws IOException if none takes them
     */
    public void storeSkips(LogId log, long instance, Set<String> positions) throws IOException, InterruptedException {
        storeAtAll(skips, log, instance,
                Body.of(String.join("\n", new TreeSet<>(positions)).getBytes(StandardCharsets.UTF_8)));
    }

    private void storeAtAll(String checkpoint, LogId log, long instance, Body bytes)
            throws IOException, InterruptedException {
        List<HedgedCalls.Outcome<SnapshotCalls, Boolean>> outcomes = waiting.all(learners.get(),
                learner -> storeAt(learner, checkpoint, log, instance, bytes), UPLOAD_GRACE_NANOS);
        if (outcomes.stream().noneMatch(HedgedCalls.Answered.class::isInstance)) {
            throw ((HedgedCalls.Failed<SnapshotCalls, Boolean>) outcomes.getFirst()).why();
        }
    }

    /** Returns true when a learner has taken a checkpoint. */
    private boolean storeAt(SnapshotCalls learner, String checkpoint, LogId log, long instance,
            Body bytes) throws IOException, InterruptedException {
        String refusal = "";
        // A copy may be ahead of a learner for a moment, and a learner stores only a few checkpoints at a time.
        for (long pauseMillis : new long[] {0, 20, 100, 400}) {
            waiting.sleep(pauseMillis);
            try {
                learner.storeSnapshot(checkpoint, log, instance, bytes);
                return true;
            } catch (IOException | Spool.FileException | Failure e) {
                // The spool fails too, if its file is damaged or the caller has stopped waiting and closed it.
                refusal = learner + ": " + StreamCalls.why(e);
            }
        }
        throw new IOException(refusal);
    }
}
