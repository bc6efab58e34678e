package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.internal.read.LearnerCalls;
import io.synod.internal.read.Learners;
import io.synod.protocol.LogId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Stores and loads the snapshots of one replicated object. Learners keep them as checkpoints under the object's name. */
final class SnapshotStore {

    private static final int COPIES = 2;
    private static final String NEW_OBJECT = "synod-new-object";

    /**
     * A state of the object.
     *
     * @param log the log that the state belongs to
     * @param instance the state holds every command up to this instance
     */
    record Snapshot(LogId log, long instance, byte[] state) {

        /** Returns whether an operator stored this snapshot to say that the object had no commands before. */
        boolean isOfNewObject() {
            return state.length <= NEW_OBJECT.length() + "\r\n".length()
                    && new String(state, StandardCharsets.UTF_8).strip().equals(NEW_OBJECT);
        }
    }

    /**
     * The newest snapshot that learners have.
     *
     * @param instance its instance; 0 if there is no snapshot
     * @param age how long the learner has had it
     */
    record Newest(long instance, Duration age) {}

    /** What all learners have answered to the question for their newest snapshot. */
    private static final class Answers {

        Newest newest = new Newest(0, Duration.ZERO);
        @Nullable
        LearnerCalls holder;
        /** Why a learner that may have a snapshot has not said so. */
        @Nullable
        String silent;
        int diskless;
    }

    private final Learners learners;
    private final String name;
    private volatile boolean areDiskless;
    private volatile @Nullable String lastRefusal;

    SnapshotStore(Learners learners, String name) {
        this.learners = learners;
        this.name = name;
    }

    /**
     * Returns the newest snapshot that any learner has; null if there is no snapshot, and the log alone makes the state.
     *
     * @throws IOException if a learner that may have a snapshot does not answer
     * @throws Failure.LogGone if there is no snapshot, and the beginning of the log is gone
     */
    @Nullable
    Snapshot newest() throws IOException, InterruptedException {
        Answers answers = askAll();
        if (answers.holder != null) {
            LearnerCalls.Loaded loaded = answers.holder.loadSnapshot(name, answers.newest.instance());
            return new Snapshot(loaded.log(), answers.newest.instance(), loaded.state());
        }
        if (isLogWhole()) {
            return null;
        }
        if (answers.silent != null) {
            throw new IOException("whether there is a snapshot of '" + name + "' is not known: " + answers.silent);
        }
        boolean kept = answers.diskless == 0;
        // Only a person can tell an object that is new from one whose snapshots were lost.
        throw new Failure.LogGone(
                "the beginning of the log is not retained any more, and there is no snapshot of '" + name
                        + (kept ? "'" : "', since learners keep none (paxos.learner.storage=memory)")
                        + ": its state cannot be made again"
                        + (kept ? ". If it is new, say so once: " + learners.get(0).howToStore(name, NEW_OBJECT) : ""));
    }

    /** Asks learners for the newest snapshot; null if they keep none. */
    @Nullable
    Newest askNewest() throws InterruptedException {
        Answers answers = askAll();
        return answers.diskless == learners.all().size() ? null : answers.newest;
    }

    private Answers askAll() throws InterruptedException {
        Answers answers = new Answers();
        for (LearnerCalls learner : learners.all()) {
            try {
                LearnerCalls.Newest answer = learner.newestSnapshot(name);
                if (answer instanceof LearnerCalls.Newest.Has has && has.instance() > answers.newest.instance()) {
                    answers.newest = new Newest(has.instance(), has.age());
                    answers.holder = learner;
                }
                answers.diskless += answer instanceof LearnerCalls.Newest.KeepsNothing ? 1 : 0;
            } catch (IOException e) {
                answers.silent = learner + ": " + e;
            }
        }
        areDiskless = answers.diskless == learners.all().size();
        return answers;
    }

    /** Returns whether a learner still has the log from its first instance on. */
    private boolean isLogWhole() throws InterruptedException {
        for (LearnerCalls learner : learners.all()) {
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

    /** Returns why a learner last did not take a snapshot; null if learners have no disk, and so keep none. */
    @Nullable
    String lastRefusal() {
        return areDiskless ? null : lastRefusal;
    }

    /** Gives a snapshot to two learners, or to the only one; returns how many keep it. */
    int store(Snapshot snapshot) throws InterruptedException {
        int kept = 0;
        for (int i = 0; i < learners.all().size() && kept < COPIES; i++) {
            try {
                learners.get(snapshot.instance() + i).storeSnapshot(name, snapshot.instance(), snapshot.state());
                kept++;
            } catch (IOException e) {
                // The next learner may take the snapshot. If none does, the schedule tries again later.
                lastRefusal = String.valueOf(e.getMessage());
            }
        }
        return kept;
    }
}
