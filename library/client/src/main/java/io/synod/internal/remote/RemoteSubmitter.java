package io.synod.internal.remote;

import io.synod.connection.Channel;
import io.synod.connection.ChannelEndedException;
import io.synod.connection.Multiplexer;
import io.synod.connection.SessionMessages;
import io.synod.internal.append.Submitter;
import io.synod.learner.relay.SessionReport;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.runtime.loop.SideTask;
import io.synod.runtime.thread.Threads;
import io.synod.submission.StreamCalls;
import io.synod.submission.SubmissionLoop;
import io.synod.submission.Submissions;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a {@link RemoteProducer} on a thread of its own, and carries the producer's messages through a connection. */
public final class RemoteSubmitter implements Submitter, SubmissionLoop {

    /** While values wait, their deadlines are looked at so often. A claim that has failed pauses for as long. */
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** A learner drops what a closed connection has left, such as the release of a lock, so closing waits a little. */
    private static final long LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private record Claimed(LearnerSocket socket, Channel channel) {}

    private final RemoteConnection connection;
    private final Queue<LongConsumer> tasks = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private volatile @Nullable Thread thread;

    /** Code that the thread runs may use up a wake-up, so the thread waits only while this flag is false. */
    private volatile boolean hasNews;
    private volatile boolean hasOpenedSession;
    private volatile long lingerEndNanos;
    private volatile boolean isClosing;

    /** Only the thread uses the remaining fields. */
    private final RemoteProducer producer;
    private @Nullable Claimed claimed;
    private long claimNanos = System.nanoTime();

    public RemoteSubmitter(RemoteConnection connection) {
        this.connection = connection;
        this.producer = new RemoteProducer(connection.deadlineNanos(), connection.secrets());
    }

    @Override
    public Submissions start(Supplier<List<StreamCalls>> learners, Function<StreamCalls, Executor> asking) {
        Submissions submissions = new Submissions(producer, this, deadlineNanos(), this::presentLog, learners, asking);
        thread = Thread.ofPlatform().name("synod-session").daemon().inheritInheritableThreadLocals(false)
                .start(() -> run(submissions));
        connection.listen(this::wake);
        return submissions;
    }

    private void wake() {
        hasNews = true;
        LockSupport.unpark(thread);
    }

    private void run(Submissions submissions) {
        try {
            while (!isClosing || System.nanoTime() - lingerEndNanos < 0 && !(tasks.isEmpty() && producer.isIdle())) {
                if (!hasNews) {
                    LockSupport.parkNanos(this, producer.isIdle() ? Multiplexer.HEARTBEAT_NANOS : TICK_NANOS);
                }
                hasNews = false;
                round(submissions, System.nanoTime());
            }
            Bytes closing = producer.closing();
            if (claimed != null && closing != null) {
                claimed.channel.post(closing.buffer());
            }
            ended.complete(RemoteConnection.CLOSED);
        } catch (RuntimeException | Error e) {
            ended.complete(e.toString());
            throw e;
        } finally {
            endClaim();
        }
    }

    private void round(Submissions submissions, long nowNanos) {
        if (claimed != null) {
            takeReports(claimed, nowNanos);
        }
        tellOutcomes(submissions, nowNanos);
        // One task takes all waiting calls, so a steady stream of tasks must not put off the sending.
        for (int left = tasks.size(); left > 0; left--) {
            tasks.remove().accept(nowNanos);
        }
        producer.onRound(nowNanos, connection::obstacle);
        if (claimed != null) {
            send(claimed, nowNanos);
        } else if (producer.wantsChannel() && nowNanos - claimNanos >= 0) {
            claim(nowNanos);
        }
        tellOutcomes(submissions, nowNanos);
    }

    private void tellOutcomes(Submissions submissions, long nowNanos) {
        for (RemoteProducer.Outcome next = producer.nextOutcome(); next != null; next = producer.nextOutcome()) {
            submissions.onOutcome(next.firstSerial(), next.count(), next.outcome(), nowNanos);
        }
    }

    private void claim(long nowNanos) {
        LearnerSocket socket = connection.socket();
        if (socket != null) {
            Channel channel = socket.open(Channel.Kind.SESSION, SessionMessages.write(producer.claim(nowNanos)));
            claimed = new Claimed(socket, channel);
            channel.listen(this::wake);
            hasNews = true;
        } else if (connection.isDenied()) {
            producer.deny(connection.obstacle());
        }
    }

    private void takeReports(Claimed from, long nowNanos) {
        try {
            for (ByteBuffer next = from.channel.poll(); next != null; next = from.channel.poll()) {
                SessionReport report = SessionMessages.readReport(next);
                producer.onReport(report, nowNanos);
                if (report.isLast()) {
                    claimNanos =
                            nowNanos + (report.events().getLast() instanceof SessionReport.Dropped ? TICK_NANOS : 0);
                    endClaim();
                    return;
                }
                connection.onLog(report.log());
                hasOpenedSession = true;
            }
        } catch (ChannelEndedException | ProtocolException e) {
            from.socket.leave(StreamCalls.why(e));
            endClaim();
        }
    }

    private void endClaim() {
        if (claimed != null) {
            claimed.channel.close(Channel.NORMAL, "");
            claimed = null;
            producer.onChannelEnded();
        }
    }

    private void send(Claimed to, long nowNanos) {
        while (to.channel.hasRoom()) {
            Bytes entries = producer.nextEntries(nowNanos);
            if (entries == null) {
                break;
            }
            to.channel.post(entries.buffer());
        }
        if (producer.takeStall(nowNanos)) {
            connection.tryAnother(to.socket, "it reports no outcomes");
        }
    }

    @Override
    public boolean execute(LongConsumer task) {
        if (ended.isDone()) {
            return false;
        }
        tasks.add(task);
        wake();
        return true;
    }

    @Override
    public void whenEnded(Runnable action) {
        var unused = ended.thenRun(action);
    }

    @Override
    public @Nullable String whyEnded() {
        return ended.isDone() ? ended.join() : null;
    }

    @Override
    public LogId presentLog() {
        return connection.log();
    }

    @Override
    public long deadlineNanos() {
        return connection.deadlineNanos();
    }

    @Override
    public boolean hasOpenedSession() {
        return hasOpenedSession;
    }

    @Override
    public void beforeWaiting() {
        // The thread runs no code that waits.
    }

    @Override
    public void runOrWake(SideTask task) {
        task.wake();
    }

    @Override
    public void close() {
        lingerEndNanos = System.nanoTime() + LINGER_NANOS;
        isClosing = true;
        wake();
        Threads.awaitEnd(Objects.requireNonNull(thread));
    }
}
