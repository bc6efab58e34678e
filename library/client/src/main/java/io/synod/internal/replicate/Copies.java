package io.synod.internal.replicate;

import io.synod.internal.append.Appender;
import io.synod.internal.read.LogAccess;
import io.synod.internal.read.ObjectFeed;
import io.synod.internal.read.learner.Learners;
import io.synod.internal.replicate.admin.ObjectAdmin;
import io.synod.internal.replicate.notice.Notice;
import io.synod.internal.replicate.notice.Notices;
import io.synod.internal.replicate.object.ObjectCopy;
import io.synod.internal.replicate.snapshot.SnapshotStore;
import io.synod.internal.state.memory.Spool;
import io.synod.learner.output.ReadIndex;
import io.synod.protocol.LogId;
import io.synod.runtime.thread.ThisProcess;
import io.synod.submission.outcome.ValueOutcome;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Starts the copies of one connection, and holds what they share. Thread-safe. */
public final class Copies {

    private final Appender appender;
    private final LogAccess access;
    private final Learners learners;
    private final Path scratch;
    private final CopyThreads threads;
    private final CopyHost host = new Host();

    /**
     * Starts no thread yet.
     *
     * @param scratch the directory for the temporary files of large snapshots
     */
    public Copies(Appender appender, LogAccess access, Learners learners, Path scratch) {
        this.appender = appender;
        this.access = access;
        this.learners = learners;
        this.scratch = scratch;
        this.threads = new CopyThreads(access::tick);
    }

    /**
     * Starts to bring a copy up to date.
     *
     * @throws IllegalArgumentException if the name is empty or too long
     */
    public <T> ReplicatedObject<T> start(String name, ObjectCopy<T> copy) {
        return new ReplicatedObject<>(name, copy, appender, host, new ObjectAdmin(name, appender, learners));
    }

    /** Closes the copies that are still open, all at the same time, and ends the threads. */
    public void close(List<? extends ReplicatedObject<?>> open) {
        try {
            ReplicatedObject.closeAll(open);
        } finally {
            threads.close();
        }
    }

    private final class Host implements CopyHost {
        private volatile @Nullable String process;

        @Override
        public CopyThreads threads() {
            return threads;
        }

        @Override
        public String process() {
            String known = process;
            if (known == null) {
                known = ThisProcess.name();
                process = known;
            }
            return known;
        }

        @Override
        public long deadlineNanos() {
            return appender.deadlineNanos();
        }

        @Override
        public LogId presentLog() {
            return appender.presentLog();
        }

        @Override
        public CompletableFuture<ValueOutcome.Decided> submit(String object, long caller, Notice notice, LogId log) {
            return new Notices(object, caller, appender).submit(notice, log);
        }

        @Override
        public CompletableFuture<ReadIndex> askPoint(String object) {
            return access.askPointFor(object);
        }

        @Override
        public @Nullable ReadIndex newestPoint() {
            return access.newest();
        }

        @Override
        public ObjectFeed feed(String object, LogId log, long instance) {
            return access.feed(object, log, instance);
        }

        @Override
        public SnapshotStore snapshots(String object) {
            return new SnapshotStore(learners, object, this::newSpool);
        }

        @Override
        public Spool newSpool() {
            return Spool.in(scratch);
        }
    }
}
