package io.synod;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.ValueKey;
import io.synod.client.output.Admission;
import io.synod.client.output.ClientOutput;
import io.synod.internal.append.Appender;
import io.synod.internal.append.Callbacks;
import io.synod.internal.append.Submitter;
import io.synod.internal.read.OpenClaims;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.runtime.loop.SideTask;
import io.synod.submission.Producer;
import io.synod.submission.StreamCalls;
import io.synod.submission.SubmissionLoop;
import io.synod.submission.Submissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an application is told when no learner has reported the index of its value. */
@Timeout(10)
class UnknownIndexTests {

    private static final LogId LOG = LogId.parse("0a0b0c0d0e0f1011");

    /** A client that takes every value on the calling thread, and leaves the outcomes to the test. */
    private static final class ScriptedClient implements Submitter, SubmissionLoop, Producer {

        private final Submissions submissions =
                new Submissions(this, this, Long.MAX_VALUE, () -> LOG, List::of, unused -> Runnable::run);

        @Override
        public Submissions start(Supplier<List<StreamCalls>> learners, Function<StreamCalls, Executor> asking) {
            return submissions;
        }

        @Override
        public Admission submit(List<Bytes> values, long nowNanos) {
            return new Admission(null, 1);
        }

        @Override
        public Admission submit(ValueKey key, Bytes value, long nowNanos) {
            return submit(List.of(value), nowNanos);
        }

        @Override
        public boolean execute(LongConsumer task) {
            task.accept(0);
            return true;
        }

        @Override
        public boolean expectLog(LogId log) {
            return true;
        }

        @Override
        public long nextIn(LogId log) {
            return 0;
        }

        @Override
        public LogId presentLog() {
            return LOG;
        }

        @Override
        public long deadlineNanos() {
            return Long.MAX_VALUE;
        }

        @Override
        public boolean hasOpenedSession() {
            return true;
        }

        @Override
        public @Nullable String whyEnded() {
            return null;
        }

        @Override
        public void whenEnded(Runnable action) {}

        @Override
        public void beforeWaiting() {}

        @Override
        public void runOrWake(SideTask task) {}

        @Override
        public void close() {}
    }

    @Test
    @SuppressWarnings("NullAway") // An append needs neither read indexes nor learners.
    void anAppendDoesNotMakeUpAnIndex() {
        ScriptedClient client = new ScriptedClient();
        try (Callbacks callbacks = new Callbacks();
                Appender appender = new Appender(client, List::of, callbacks, false)) {
            Log<String> log = new Log<>(appender, null, null, new Update.Shared(), new OpenClaims(), new OpenReaders(),
                    new TracedCalls(), new FailedAppends(), Codec.TEXT, false);
            CompletableFuture<Position> position = log.append("a");

            client.submissions.accept(new ClientOutput.Decided(0, 1, 1, LOG, 42, ValueRun.INDEX_UNKNOWN, 0));

            assertThat(position.getNow(null)).hasToString(LOG + "/42:-");
        }
    }
}
