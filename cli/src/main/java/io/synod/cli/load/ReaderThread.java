package io.synod.cli.load;

import io.synod.cli.remote.JsonCalls;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.http.ServiceCalls;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.SessionId;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the library's {@link LogFeed} of one learner on a thread of its own. The feed makes a lost connection again
 * where it ended. This class decides which ends are final for a command, and gives them their exit statuses.
 */
public final class ReaderThread implements AutoCloseable {

    private static final long READ_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Lower codes of a {@link LearnerException} are HTTP statuses. */
    private static final int CLOSE_CODE_MIN = 1_000;
    private static final int BROKEN = 1_006;
    private static final int OTHER_LOG = 4_409;
    private static final int GONE = 4_410;
    private static final int LEARNER_STOPPED = 4_503;

    /** Takes what is read, on the reader's thread. */
    public interface Sink {

        /** Takes a value that was submitted in a session. The buffer is valid during the call only. */
        void onValue(SessionId session, long instance, ByteBuffer value);

        /** Says that the values which came together have been given. */
        void onBatch();

        /** Says why the reading cannot continue. It is not called when the reader is closed. */
        void onEnd(CommandFailure why);
    }

    private final PeerAddress learner;
    private final Sink sink;
    private final LogFeed feed;
    private final Thread thread;
    private volatile boolean closed;

    /**
     * Begins to read.
     *
     * @param learner where the learner answers over HTTP
     * @param calls how the learner is called
     * @param from {@code earliest}, {@code latest}, an instance, or an instance and an index as {@code 42:7}
     * @param only the one session whose values the learner is to send; null for all
     */
    public ReaderThread(PeerAddress learner, ServiceCalls calls, String from, @Nullable SessionId only, Sink sink) {
        this.learner = learner;
        this.sink = sink;
        this.feed = LogFeed.at(Learners.at(calls, List.of(learner)), from);
        if (only != null) {
            feed.filter(only);
        }
        this.thread = Thread.ofVirtual().name("reader of " + learner).start(this::run);
    }

    @Override
    public void close() {
        closed = true;
        feed.close();
        thread.interrupt();
    }

    private void run() {
        Forwarder forwarder = new Forwarder();
        try {
            while (!closed) {
                feed.read(READ_NANOS, forwarder);
                forwarder.endBatch();
            }
        } catch (InterruptedException _) {
            // The reader is closed.
        } catch (RuntimeException e) {
            if (!closed) {
                sink.onEnd(e instanceof CommandFailure known
                        ? known
                        : new CommandFailure(ExitStatus.FAILED,
                                "cannot read the learner at " + learner + ": " + e.getMessage(), e));
            }
        }
    }

    private final class Forwarder implements LogFeed.Consumer {

        private @Nullable SessionId session;
        private boolean wasAnswered;
        private boolean hasValues;

        @Override
        public void origin(SessionId of, long firstNumber) {
            session = of;
            wasAnswered = true;
            hasValues = true;
        }

        @Override
        public void value(long instance, int index, ByteBuffer value) {
            sink.onValue(Objects.requireNonNull(session), instance, value);
        }

        @Override
        public void complete(long next) {
            wasAnswered = true;
        }

        void endBatch() {
            if (hasValues) {
                hasValues = false;
                sink.onBatch();
            }
        }

        /** The token's file may be missing for a moment while it is replaced. */
        @Override
        public void tokenUnreadable(IOException why) {
            if (!wasAnswered) {
                LogFeed.Consumer.super.tokenUnreadable(why);
            }
        }

        /** A learner that was never reached, or that refuses, is not asked again. */
        @Override
        public void disconnected(LearnerException why) {
            int code = why.code();
            if (code < CLOSE_CODE_MIN) {
                throw new CommandFailure(code == 400 ? ExitStatus.USAGE : ExitStatus.FAILED, "the learner at " + learner
                        + " refuses a read from " + feed.from() + ": HTTP status " + code + JsonCalls.hint(code));
            }
            if (code == BROKEN && !wasAnswered) {
                throw new CommandFailure(ExitStatus.UNREACHABLE, "no learner answers at " + learner);
            }
            if (code == GONE) {
                throw new CommandFailure(ExitStatus.GONE,
                        "what was delivered at " + feed.from() + " is not retained any more: " + why.reason());
            }
            if (code == OTHER_LOG || code == LEARNER_STOPPED) {
                throw new CommandFailure(ExitStatus.FAILED, "the learner at " + learner + " ends: " + why.reason());
            }
            wasAnswered = true;
        }
    }
}
