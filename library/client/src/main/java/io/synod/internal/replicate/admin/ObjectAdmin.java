package io.synod.internal.replicate.admin;

import io.synod.client.output.RefusalReason;
import io.synod.internal.Failure;
import io.synod.internal.append.Appender;
import io.synod.internal.attach.Attachment;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.learner.Learners;
import io.synod.internal.read.learner.SnapshotCalls;
import io.synod.internal.replicate.notice.Notice;
import io.synod.internal.replicate.notice.Notices;
import io.synod.internal.replicate.snapshot.SnapshotStore;
import io.synod.internal.state.memory.Spool;
import io.synod.learner.state.ObjectHistory;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.submission.StreamCalls;
import io.synod.submission.concurrent.HedgedCalls;
import io.synod.submission.outcome.ValueOutcome.Decided;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What an operator does to a replicated object, without its code. Each method throws a {@link Failure} if it is not
 * done.
 */
public final class ObjectAdmin {

    private static final long LOOK_MILLIS = 50;

    private final String name;
    private final Learners learners;
    private final SnapshotStore store;
    private final long operator = new SecureRandom().nextLong();
    private final Notices notices;

    /**
     * The version that is active after a request.
     *
     * @param isNew false if no running copy had newer code
     */
    public record Activated(int version, boolean isNew) {}

    /** @throws IllegalArgumentException if the name is empty or too long */
    public ObjectAdmin(String name, Appender appender, Learners learners) {
        this.name = name;
        this.learners = learners;
        this.store = new SnapshotStore(learners, name, () -> Spool.in(Attachment.temporaryDirectory()));
        this.notices = new Notices(name, operator, appender);
    }

    /** Asks the running copies for a snapshot, and returns its instance. */
    public long snapshot(Duration wait) throws InterruptedException {
        long asked = submit(new Notice.SnapshotRequest()).instance();
        for (long end = System.nanoTime() + wait.toNanos(); System.nanoTime() - end < 0; TimeUnit.MILLISECONDS
                .sleep(LOOK_MILLIS)) {
            SnapshotStore.Newest newest = requireDisks();
            if (newest.instance() >= asked) {
                return newest.instance();
            }
        }
        throw new Failure.OutcomeUnknown("no snapshot of '" + name + "' has come within " + wait.toSeconds()
                + " s. Only a running copy can take one; the application's log says why its copy took none");
    }

    /** Drops the object's state, and stops its copies; returns the instance. */
    public long delete() throws IOException, InterruptedException {
        SnapshotStore.Newest newest = store.askNewestOfAnyFormat();
        if (newest != null) {
            // This changes nothing, and is refused where the token is not an operator's or no learner answers.
            Decided now = submit(new Notice.Farewell());
            store.storeSkips(now.log(), now.instance(), store.skips());
        }
        Decided deletion = submit(new Notice.Deletion());
        if (newest != null) {
            store.store(deletion.log(), deletion.instance(), Spool.inHeap());
        }
        return deletion.instance();
    }

    /** Has the copies that start from now on pass over the entry at a position. */
    public void skip(long instance, int index) throws IOException, InterruptedException {
        if (requireDisks().instance() >= instance && !hasLaterValue(instance, index)) {
            throw new Failure.Refused(RefusalReason.MALFORMED,
                    "a snapshot of '" + name + "' includes " + instance + ":" + index
                            + ": a copy has got past that command, and copies that start now begin after it");
        }
        Decided now = submit(new Notice.Farewell());
        if (instance >= now.instance()) {
            throw new Failure.Refused(RefusalReason.MALFORMED, "the log has no instance " + instance + " yet");
        }
        Set<String> positions = new HashSet<>(store.skips());
        positions.add(instance + ":" + index);
        store.storeSkips(now.log(), now.instance(), positions);
    }

    /** Returns whether the newest checkpoint has an entry after its snapshot, where a learner has appended it. */
    private boolean hasLaterValue(long instance, int index) throws IOException, InterruptedException {
        try (SnapshotStore.Found found = store.newest(() -> LogId.UNKNOWN, false)) {
            SnapshotStore.Snapshot newest = found.snapshot();
            return newest != null && Stream.generate(newest.contents()::next).takeWhile(Objects::nonNull)
                    .anyMatch(value -> value.instance() == instance && value.index() == index);
        }
    }

    /** Has a running copy with newer code activate its version. */
    public Activated activate() throws InterruptedException {
        Decided request = submit(new Notice.ActivationRequest());
        try (LogFeed feed = LogFeed.ofObject(learners, name, request.log(), request.instance())) {
            return new ActivationWatch(name, operator).await(feed);
        }
    }

    /**
     * Confirms that every object from before protocol level 4 has a snapshot, and returns the instance.
     *
     * @param listed the names of the objects that have snapshots
     */
    public static long confirm(List<String> listed, Appender appender, Learners learners) throws InterruptedException {
        String why = "the log is below protocol level 4; run 'synod upgrade' first";
        // Any name does for this question.
        for (HedgedCalls.Outcome<SnapshotCalls, Optional<ObjectHistory>> outcome : learners.snapshots()
                .all(learners.all(), learner -> Optional.ofNullable(learner.historyOf("-")),
                        SnapshotStore.GRACE_NANOS)) {
            if (outcome instanceof HedgedCalls.Answered(var unusedLearner, var history) && history.isPresent()) {
                for (String name : listed) {
                    // A change tells learners that the object exists, even if its snapshots are lost one day.
                    ObjectAdmin object = new ObjectAdmin(name, appender, learners);
                    var unused = object.submit(new Notice.Tick());
                    var unusedToo = object.submit(new Notice.Farewell());
                }
                return await(Notices.submit(appender, ObjectLayout.confirmation().toByteArray(), LogId.UNKNOWN))
                        .instance();
            }
            if (outcome instanceof HedgedCalls.Failed(SnapshotCalls learner, IOException e)) {
                why = learner + " does not say whether the log is at protocol level 4: " + StreamCalls.why(e);
            }
        }
        throw new Failure.Refused(RefusalReason.MALFORMED, why);
    }

    private SnapshotStore.Newest requireDisks() throws InterruptedException {
        SnapshotStore.Newest newest = store.askNewest();
        if (newest == null) {
            throw new Failure.Refused(RefusalReason.MALFORMED,
                    "the learners keep nothing on disk (paxos.learner.storage=memory)");
        }
        return newest;
    }

    private Decided submit(Notice notice) throws InterruptedException {
        return await(notices.submit(notice, LogId.UNKNOWN));
    }

    private static Decided await(CompletableFuture<Decided> place) throws InterruptedException {
        try {
            return place.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Failure failure ? failure : new Failure(String.valueOf(e.getCause()), e);
        }
    }
}
