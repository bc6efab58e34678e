package io.synod.internal.read;

import io.synod.internal.Failure;
import io.synod.internal.read.learner.Learners;
import io.synod.internal.read.local.LocalLog;
import io.synod.learner.output.ReadIndex;
import io.synod.protocol.LogId;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Tells a process how far the log is, and feeds its copies of objects. Thread-safe. */
public interface LogAccess {

    /**
     * Returns an instance that is not before any instance that was delivered anywhere before the call. All threads that
     * ask at a time share one question. Code that follows on the future must not wait. It fails with a {@link Failure}.
     */
    CompletableFuture<ReadIndex> askShared();

    /** Asks the same, and has the feeds of an object told as soon as the log is that far. */
    CompletableFuture<ReadIndex> askPointFor(String object);

    /** Returns the last answer to anybody's question; null before the first. */
    @Nullable
    ReadIndex newest();

    /** Returns a feed of an object's values from an instance on. */
    ObjectFeed feed(String object, LogId log, long instance);

    /** Must be called many times a second while there are copies. */
    default void tick() {}

    /** The access of a process whose own client node learns the log. */
    record OfNode(LocalLog local, Learners learners) implements LogAccess {

        @Override
        public CompletableFuture<ReadIndex> askShared() {
            return local.readIndexes().askShared();
        }

        @Override
        public CompletableFuture<ReadIndex> askPointFor(String object) {
            return local.askPointFor(object);
        }

        @Override
        public @Nullable ReadIndex newest() {
            return local.readIndexes().newest();
        }

        @Override
        public ObjectFeed feed(String object, LogId log, long instance) {
            return new LocalObjectFeed(learners, local, object, log, instance);
        }

        @Override
        public void tick() {
            local.tick();
        }
    }
}
