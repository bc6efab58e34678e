package io.synod.internal.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A connection tells a learner that has vanished from one that is idle or busy. The tests move its clock ahead. */
class SilentLearnerTests {

    private static final long STEP_MILLIS = 100;
    private static final Disconnection SILENT =
            new Disconnection(Disconnection.BROKEN, "the learner has fallen silent");

    private long skippedNanos;
    private int pings;
    private boolean answers;
    private boolean neighbourHears;
    private final AtomicLong learnerHeardNanos = new AtomicLong();
    private final LearnerConnection connection =
            new LearnerConnection(() -> System.nanoTime() + skippedNanos, learnerHeardNanos);
    private final LearnerConnection neighbour =
            new LearnerConnection(() -> System.nanoTime() + skippedNanos, learnerHeardNanos);
    private final WebSocket socket = (WebSocket) Proxy.newProxyInstance(WebSocket.class.getClassLoader(),
            new Class<?>[] {WebSocket.class},
            (proxy, method, _) -> method.getName().equals("sendPing") ? pinged((WebSocket) proxy) : null);

    private CompletableFuture<WebSocket> pinged(WebSocket self) {
        pings++;
        if (answers) {
            connection.onPong(self, ByteBuffer.allocate(0));
        }
        return CompletableFuture.completedFuture(self);
    }

    @BeforeEach
    void open() {
        connection.onOpen(socket);
    }

    private void skip(long millis) {
        skippedNanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Returns the first thing that the reader gets within this time, or null. */
    private @Nullable Object readFor(long millis) throws InterruptedException {
        Object next = null;
        for (long passed = 0; next == null && passed < millis; passed += STEP_MILLIS) {
            skip(STEP_MILLIS);
            if (neighbourHears) {
                neighbour.onPong(socket, ByteBuffer.allocate(0));
            }
            next = connection.take(0);
        }
        return next;
    }

    @Test
    void aLearnerThatHasVanishedIsGivenUpWithinTenSeconds() throws InterruptedException {
        answers = true;
        assertThat(readFor(5_000)).isNull();
        answers = false;
        assertThat(readFor(10_000)).isEqualTo(SILENT);
    }

    @Test
    void aReaderNoticesTheSilenceInTheMiddleOfALongWait() throws InterruptedException {
        for (int i = 0; i < 100 && pings < 3; i++) {
            assertThat(readFor(STEP_MILLIS)).isNull();
        }
        skip(1_900);
        long begun = System.nanoTime();
        assertThat(connection.take(TimeUnit.SECONDS.toNanos(10))).isEqualTo(SILENT);
        assertThat(System.nanoTime() - begun).isLessThan(TimeUnit.SECONDS.toNanos(10));
    }

    @Test
    void aConnectionPingsRarelyWhileAnotherHearsTheLearner() throws InterruptedException {
        answers = true;
        neighbourHears = true;
        assertThat(readFor(65_000)).isNull();
        assertThat(pings).isBetween(5, 6);

        answers = false;
        neighbourHears = false;
        assertThat(readFor(10_000)).as("after the host has vanished").isEqualTo(SILENT);
    }

    @Test
    void aConnectionThatAloneIsBrokenIsGivenUpToo() throws InterruptedException {
        neighbourHears = true;
        assertThat(readFor(18_000)).isEqualTo(SILENT);
    }

    @Test
    void anIdleLearnerThatAnswersIsKept() throws InterruptedException {
        answers = true;
        assertThat(readFor(120_000)).isNull();
    }

    @Test
    void aLearnerThatIsBusyForFiveSecondsAgainAndAgainIsKept() throws InterruptedException {
        for (int i = 0; i < 20; i++) {
            assertThat(readFor(5_000)).isNull();
            connection.onPong(socket, ByteBuffer.allocate(0));
        }
    }

    @Test
    void theTimeThatTheApplicationSpendsOnAFrameDoesNotCountAsSilence() throws InterruptedException {
        connection.onBinary(socket, ByteBuffer.allocate(1), true);
        connection.onBinary(socket, ByteBuffer.allocate(1), true);
        for (int i = 0; i < 2; i++) {
            assertThat(connection.take(0)).isInstanceOf(ByteBuffer.class);
            skip(60_000);
        }
        assertThat(pings).isZero();
        assertThat(readFor(3_000)).isNull();
    }

    @Test
    void aPauseOfTheReadersProcessAfterAPingDoesNotEndTheConnection() throws InterruptedException {
        assertThat(readFor(2_000)).isNull();
        skip(60_000);
        assertThat(connection.take(0)).isNull();
    }
}
