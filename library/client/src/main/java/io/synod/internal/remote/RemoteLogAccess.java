package io.synod.internal.remote;

import io.synod.internal.Failure;
import io.synod.internal.read.LogAccess;
import io.synod.internal.read.ObjectFeed;
import io.synod.internal.read.PushedObjectFeed;
import io.synod.internal.read.learner.Learners;
import io.synod.learner.output.ReadIndex;
import io.synod.protocol.LogId;
import io.synod.submission.StreamCalls;
import io.synod.submission.concurrent.Workers;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Asks a connection's learner how far the log is, and subscribes to the values of objects there. Thread-safe. */
public final class RemoteLogAccess implements LogAccess, AutoCloseable {

    private final ConnectedLearner learner;
    private final Learners learners;
    private final Workers asking = new Workers("synod-question", 1);
    private final Map<String, Set<PushedObjectFeed>> feeds = new ConcurrentHashMap<>();

    /** The question that was not sent yet. All callers share it, since a question that is under way may be too old. */
    private final AtomicReference<@Nullable CompletableFuture<ReadIndex>> next = new AtomicReference<>();
    private volatile @Nullable ReadIndex newest;

    /** @param learners has only the given learner */
    public RemoteLogAccess(ConnectedLearner learner, Learners learners) {
        this.learner = learner;
        this.learners = learners;
    }

    @Override
    public CompletableFuture<ReadIndex> askShared() {
        CompletableFuture<ReadIndex> own = new CompletableFuture<>();
        CompletableFuture<ReadIndex> shared = next.compareAndExchange(null, own);
        if (shared == null) {
            asking.execute(this::ask);
        }
        return Objects.requireNonNullElse(shared, own).copy();
    }

    private void ask() {
        CompletableFuture<ReadIndex> question = Objects.requireNonNull(next.getAndSet(null));
        try {
            ReadIndex answer = learner.readIndex();
            newest = answer;
            question.complete(answer);
        } catch (IOException e) {
            question.completeExceptionally(new Failure("it is not known where the log ends: " + StreamCalls.why(e), e));
        } catch (RuntimeException | Error e) {
            question.completeExceptionally(e);
        }
    }

    @Override
    public CompletableFuture<ReadIndex> askPointFor(String object) {
        return askShared().thenApply(point -> {
            feeds.getOrDefault(object, Set.of()).forEach(feed -> feed.promptFor(point.instance()));
            return point;
        });
    }

    @Override
    public @Nullable ReadIndex newest() {
        return newest;
    }

    @Override
    public ObjectFeed feed(String object, LogId log, long instance) {
        PushedObjectFeed feed = new PushedObjectFeed(learners, object, log, instance, closed -> feeds
                .computeIfPresent(object, (name, open) -> open.remove(closed) && open.isEmpty() ? null : open));
        feeds.merge(object, new CopyOnWriteArraySet<>(List.of(feed)), (open, more) -> {
            open.addAll(more);
            return open;
        });
        return feed;
    }

    @Override
    public void close() {
        asking.endThreads();
    }
}
