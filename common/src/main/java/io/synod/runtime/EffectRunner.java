package io.synod.runtime;

import io.synod.protocol.codec.MessageSize;
import io.synod.role.Effects;
import io.synod.role.Effects.Outgoing;
import io.synod.role.Output;
import io.synod.role.Write;
import io.synod.runtime.setup.NodeCounters;
import io.synod.runtime.setup.NodeCounters.Count;
import io.synod.runtime.setup.NodeSettings;
import io.synod.runtime.storage.Storage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the effects (writes, messages and outputs) that the roles have recorded in a round of the event loop. The
 * only safe order is the following (rule S2):
 *
 * <ol>
 *   <li>Writes are added to the next group commit. At most one commit is in flight.
 *   <li>Messages that must wait for durability are queued behind the commit that holds the latest write. That commit is
 *       either the next group or the commit in flight. If all writes are durable already, the messages are posted
 *       (passed on for sending) at once. Messages are queued before a commit is handed to storage, because storage may
 *       report the commit immediately.
 *   <li>If no commit is in flight, the next group is handed to storage, so that a store with its own thread starts to
 *       write before datagrams are sent.
 *   <li>Messages that need not wait are posted.
 *   <li>Outputs for the hosting service or application are delivered last, so that a slow or failing receiver of
 *       outputs delays neither disk nor network.
 * </ol>
 *
 * <p>After a commit has failed, nothing more is handed to storage, and no message that waits for durability is ever
 * sent. The commit is not retried, because the page cache may show data that the disk lacks.
 *
 * <p>The messages that wait behind a slow commit are limited in number and in bytes. A backlog begins when the messages
 * exceed half of either limit, and ends when they are down to a quarter of both limits. Roles are told of the backlog,
 * and refuse work that would add to it. But even during a backlog, roles resend messages and report their state, so a
 * limit can still be exceeded. The oldest messages are then dropped. A receiver repairs that loss by asking again, as
 * after a loss in the network. The oldest messages are the best to drop: their receivers have most likely asked again
 * already, so the queue holds a newer answer. Not thread-safe.
 */
final class EffectRunner {

    /** A listener that is told when each commit begins and when it becomes durable. The calls come in commit order. */
    interface CommitListener {
        void onCommitBegun();

        void onCommitted();
    }

    private final Storage storage;
    private final OutputSink outputs;
    private final Consumer<Outgoing> post;
    private final CommitListener commits;
    private final NodeSettings.Bounds bounds;
    private final NodeCounters counters;

    private List<Write> nextGroup = new ArrayList<>();
    private List<Write> spare = new ArrayList<>();

    /** The messages that wait for the commit in flight, and those that wait for the next commit. */
    private ArrayDeque<Outgoing> behindInFlight = new ArrayDeque<>();

    private ArrayDeque<Outgoing> behindNext = new ArrayDeque<>();
    private long handedOver;
    private long taken;
    private long durable;
    private long waitingBytes;
    private boolean backlogged;
    private @Nullable Throwable storageFailure;

    /** @param post takes the messages that may be sent now */
    EffectRunner(
            Storage storage, OutputSink outputs, Consumer<Outgoing> post, CommitListener commits,
            NodeSettings.Bounds bounds, NodeCounters counters) {
        this.storage = storage;
        this.outputs = outputs;
        this.post = post;
        this.commits = commits;
        this.bounds = bounds;
        this.counters = counters;
    }

    /** Carries out the effects that the roles recorded, and clears them. */
    void carryOut(Effects effects) {
        addToNextGroup(effects.writes());
        queue(effects.afterCommit());
        handOver();
        List<Outgoing> now = effects.now();
        for (int i = 0; i < now.size(); i++) {
            post.accept(now.get(i));
        }
        List<Output> handedOn = effects.outputs();
        for (int i = 0; i < handedOn.size(); i++) {
            outputs.accept(handedOn.get(i));
        }
        effects.clear();
    }

    /**
     * Returns whether the loop must now call {@link Storage#commitHere} to perform the commit in flight. The result is
     * true at most once for each commit, so that a later round does not start a commit that is still running.
     */
    boolean takeLeftCommit() {
        if (taken == handedOver || !isCommitInFlight() || !storage.leavesCommit()) {
            return false;
        }
        taken = handedOver;
        return true;
    }

    /** Handles the store's report that the commit in flight is durable. */
    void committed(long number) {
        requireInFlight(number);
        durable = number;
        counters.add(Count.COMMITS, 1);
        commits.onCommitted();
        release();
        handOver();
    }

    /** Handles the store's report that the commit in flight has failed. */
    void commitFailed(long number, Throwable cause) {
        requireInFlight(number);
        storageFailure = cause;
        counters.add(Count.WAITING_DROPPED, waitingMessages());
        behindInFlight.clear();
        behindNext.clear();
        waitingBytes = 0;
        nextGroup.clear();
    }

    /** Why storage failed, or null while it works. */
    @Nullable
    Throwable storageFailure() {
        return storageFailure;
    }

    /**
     * Returns the number of the commit that contains the latest write, counting the writes that are still in
     * {@code effects}. Once that commit is durable, so are all writes recorded so far.
     */
    long commitOf(Effects effects) {
        return nextGroup.isEmpty() && effects.writes().isEmpty() ? handedOver : handedOver + 1;
    }

    boolean isDurable(long commit) {
        return durable >= commit;
    }

    boolean isCommitInFlight() {
        return handedOver > durable;
    }

    int waitingMessages() {
        return behindInFlight.size() + behindNext.size();
    }

    long waitingBytes() {
        return waitingBytes;
    }

    /** Returns whether so many messages wait for commits that roles should not add more. */
    boolean isBacklogged() {
        int share = backlogged ? 4 : 2;
        backlogged = waitingMessages() > bounds.waitingMessagesMax() / share
                || waitingBytes > bounds.waitingBytesMax() / share;
        return backlogged;
    }

    private void addToNextGroup(List<Write> writes) {
        if (storageFailure == null) {
            nextGroup.addAll(writes);
        }
    }

    private void queue(List<Outgoing> afterCommit) {
        if (storageFailure != null) {
            counters.add(Count.WAITING_DROPPED, afterCommit.size());
            return;
        }
        if (nextGroup.isEmpty() && !isCommitInFlight()) {
            for (int i = 0; i < afterCommit.size(); i++) {
                post.accept(afterCommit.get(i));
            }
            return;
        }
        ArrayDeque<Outgoing> waiting = nextGroup.isEmpty() ? behindInFlight : behindNext;
        for (int i = 0; i < afterCommit.size(); i++) {
            waiting.addLast(afterCommit.get(i));
            waitingBytes += MessageSize.of(afterCommit.get(i).message());
        }
        dropBeyondBounds();
    }

    private void dropBeyondBounds() {
        int left = waitingMessages();
        int dropped = 0;
        while (left > bounds.waitingMessagesMax() || (waitingBytes > bounds.waitingBytesMax() && left > 1)) {
            ArrayDeque<Outgoing> oldest = behindInFlight.isEmpty() ? behindNext : behindInFlight;
            waitingBytes -= MessageSize.of(oldest.removeFirst().message());
            left--;
            dropped++;
        }
        if (dropped > 0) {
            counters.add(Count.WAITING_DROPPED, dropped);
        }
    }

    private void handOver() {
        if (nextGroup.isEmpty() || isCommitInFlight()) {
            return;
        }
        List<Write> group = nextGroup;
        nextGroup = spare;
        nextGroup.clear();
        spare = group;
        // The previous commit is durable, so its queue is empty and can be reused for the next commit.
        ArrayDeque<Outgoing> released = behindInFlight;
        behindInFlight = behindNext;
        behindNext = released;
        handedOver++;
        commits.onCommitBegun();
        storage.commit(handedOver, group);
    }

    private void release() {
        for (Outgoing next = behindInFlight.pollFirst(); next != null; next = behindInFlight.pollFirst()) {
            waitingBytes -= MessageSize.of(next.message());
            post.accept(next);
        }
    }

    private void requireInFlight(long number) {
        if (storageFailure != null || number != handedOver || !isCommitInFlight()) {
            throw new IllegalStateException("storage reported commit " + number + ", but "
                    + (storageFailure != null
                            ? "it failed before"
                            : isCommitInFlight() ? handedOver + " is in flight" : "none is in flight"));
        }
    }
}
