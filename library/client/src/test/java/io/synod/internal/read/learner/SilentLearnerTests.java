package io.synod.internal.read.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A connection tells a learner that has vanished from one that is idle or busy. The tests move its clock ahead. */
class SilentLearnerTests {

    private static final long STEP_MILLIS = 100;
    private static final String SILENT = "the learner has fallen silent";

    private long skippedNanos;
    private int pings;
    private boolean answers;
    private boolean neighbourHears;
    private final AtomicLong learnerHeardNanos = new AtomicLong();
    private final Queue<ByteBuffer> arrived = new ArrayDeque<>();
    private boolean hasNews;
    private final LearnerConnection connection = new LearnerConnection(new FrameSource() {
        @Override
        public @Nullable ByteBuffer receive(long nanos) throws LearnerException, InterruptedException {
            if (arrived.isEmpty()) {
                TimeUnit.NANOSECONDS.sleep(nanos);
            }
            hasNews |= !arrived.isEmpty();
            return arrived.poll();
        }

        @Override
        public boolean pollBytesReceived() {
            boolean had = hasNews;
            hasNews = false;
            return had;
        }

        @Override
        public boolean pollPartReceived() {
            return false;
        }

        @Override
        public void ping() {
            pings++;
            hasNews |= answers;
        }

        @Override
        public void close() {}
    }, () -> System.nanoTime() + skippedNanos, learnerHeardNanos);

    private void skip(long millis) {
        skippedNanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Returns the first thing that the reader gets within this time, or null. */
    private @Nullable Object readFor(long millis) throws Exception {
        Object next = null;
        for (long passed = 0; next == null && passed < millis; passed += STEP_MILLIS) {
            skip(STEP_MILLIS);
            if (neighbourHears) {
                learnerHeardNanos.set(System.nanoTime() + skippedNanos);
            }
            next = connection.take(0);
        }
        return next;
    }

    @Test
    void aLearnerThatHasVanishedIsGivenUpWithinTenSeconds() throws Exception {
        answers = true;
        assertThat(readFor(5_000)).isNull();
        answers = false;
        assertThatThrownBy(() -> readFor(10_000)).hasMessage(SILENT);
    }

    @Test
    void aReaderNoticesTheSilenceInTheMiddleOfALongWait() throws Exception {
        for (int i = 0; i < 100 && pings < 3; i++) {
            assertThat(readFor(STEP_MILLIS)).isNull();
        }
        skip(1_900);
        long begun = System.nanoTime();
        assertThatThrownBy(() -> connection.take(TimeUnit.SECONDS.toNanos(10))).hasMessage(SILENT);
        assertThat(System.nanoTime() - begun).isLessThan(TimeUnit.SECONDS.toNanos(10));
    }

    @Test
    void aConnectionPingsRarelyWhileAnotherHearsTheLearner() throws Exception {
        answers = true;
        neighbourHears = true;
        assertThat(readFor(65_000)).isNull();
        assertThat(pings).isBetween(5, 6);

        answers = false;
        neighbourHears = false;
        assertThatThrownBy(() -> readFor(10_000)).as("after the host has vanished").hasMessage(SILENT);
    }

    @Test
    void aConnectionThatAloneIsBrokenIsGivenUpToo() throws Exception {
        neighbourHears = true;
        assertThatThrownBy(() -> readFor(18_000)).hasMessage(SILENT);
    }

    @Test
    void anIdleLearnerThatAnswersIsKept() throws Exception {
        answers = true;
        assertThat(readFor(120_000)).isNull();
    }

    @Test
    void aLearnerThatIsBusyForFiveSecondsAgainAndAgainIsKept() throws Exception {
        for (int i = 0; i < 20; i++) {
            assertThat(readFor(5_000)).isNull();
            hasNews = true;
        }
    }

    @Test
    void theTimeThatTheApplicationSpendsOnAFrameDoesNotCountAsSilence() throws Exception {
        arrived.add(ByteBuffer.allocate(1));
        arrived.add(ByteBuffer.allocate(1));
        for (int i = 0; i < 2; i++) {
            assertThat(connection.take(0)).isInstanceOf(ByteBuffer.class);
            skip(60_000);
        }
        assertThat(pings).isZero();
        assertThat(readFor(3_000)).isNull();
    }

    @Test
    void aPauseOfTheReadersProcessAfterAPingDoesNotEndTheConnection() throws Exception {
        assertThat(readFor(2_000)).isNull();
        skip(60_000);
        assertThat(connection.take(0)).isNull();
    }
}
