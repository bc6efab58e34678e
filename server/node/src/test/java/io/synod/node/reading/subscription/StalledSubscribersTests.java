package io.synod.node.reading.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.learner.log.Logs;
import io.synod.node.reading.ReaderBudget;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a learner keeps in memory for subscribers whose clients do not read. */
@Timeout(30)
class StalledSubscribersTests {

    private static final int VALUES = 40;
    private static final String SENDING = "sending";

    private final DeliveredLog log = Logs.inMemory(8, 4 << 20);
    private final ReaderBudget budget = new ReaderBudget(4 << 20, Duration.ZERO);
    private final Subscribers subscribers = new Subscribers(log, new LogWatch(log), 1_000, budget);
    private final Semaphore departures = new Semaphore(0);

    @BeforeEach
    void deliver() {
        log.append(Deliveries.of(1, 1,
                LongStream.range(0, VALUES).mapToObj(_ -> "x".repeat(40_000)).toArray(String[]::new)));
    }

    @AfterEach
    void close() {
        departures.release(1_000);
        subscribers.close();
    }

    private <C extends Client> C subscribe(C client, boolean isBinary) throws IOException {
        subscribers.subscribe(subscribers.admit(
                Map.of("from", new String[] {"1"}, "progress", new String[] {"true"}), (_, _) -> {}),
                client,
                isBinary ? new Frames.Binary(client, log, Frames.BINARY_PROTOCOL) : new Frames.Json(client, log),
                Long.MAX_VALUE, _ -> {});
        return client;
    }

    @Test
    void aStalledSubscriberKeepsNoInstanceInMemory() throws Exception {
        // Readers at the end of the log share this copy.
        WeakReference<?> instance = new WeakReference<>(log.get(1));
        assertThat(subscribe(new Client("games"), true).news.take()).isEqualTo(SENDING);
        assertThat(subscribe(new Client("games"), false).news.take()).isEqualTo(SENDING);
        System.gc();
        assertThat(instance.refersTo(null)).as("the instance is collected").isTrue();
    }

    @Test
    void leakedSubscribersAreRefusedAndOtherApplicationsAreServed() throws Exception {
        String last = SENDING;
        for (int leaked = 0; leaked < 100 && last.equals(SENDING); leaked++) {
            last = subscribe(new Client("games"), leaked % 2 == 0).news.take();
        }
        assertThat(last).isEqualTo("1013 " + ReaderBudget.REFUSAL);
        assertThat(subscribe(new Client("shop"), true).news.take()).isEqualTo(SENDING);
    }

    @Test
    void aSlowClientGetsEachValueOnceAndThenTheProgress() throws Exception {
        SlowClient client = subscribe(new SlowClient(), true);
        assertThat(client.news.take()).isEqualTo("next 2");
        assertThat(client.numbers).isEqualTo(LongStream.rangeClosed(1, VALUES).boxed().toList());
    }

    /** Has no room for a while after each frame, so the rest of each read is dropped. */
    private final class SlowClient extends Client {

        final List<Long> numbers = new ArrayList<>();
        private boolean isFull;

        SlowClient() {
            super("slow");
        }

        @Override
        public boolean awaitRoom(long nanos) {
            boolean hasRoom = !isFull;
            isFull = false;
            return hasRoom;
        }

        @Override
        public void sendBinary(ByteBuffer frame) {
            isFull = true;
            for (frame.position(1 + Long.BYTES); frame.hasRemaining();) {
                long instance = frame.getLong();
                long number = frame.position(frame.position() + 2 * Integer.BYTES + Long.BYTES).getLong();
                int count = frame.getInt();
                for (int i = 0; i < count; i++) {
                    int length = frame.getInt();
                    frame.position(frame.position() + length);
                    numbers.add(number + i);
                }
                if (count == 0) {
                    news.add("next " + instance);
                }
            }
        }
    }

    /** Takes no frame, and leaves when the test ends. */
    private class Client implements SubscriberSocket {

        final BlockingQueue<String> news = new LinkedBlockingQueue<>();
        private final String application;

        Client(String application) {
            this.application = application;
        }

        private void stall() throws IOException {
            news.add(SENDING);
            departures.acquireUninterruptibly();
            throw new IOException("the client has left");
        }

        @Override
        public String id() {
            return application;
        }

        @Override
        public Object application() {
            return application;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public boolean isRemote() {
            return false;
        }

        @Override
        public void sendText(String frame) throws IOException {
            stall();
        }

        @Override
        public void sendBinary(ByteBuffer frame) throws IOException {
            stall();
        }

        @Override
        public void flush() {}

        @Override
        public void ping() {}

        @Override
        public void close(int code, String reason) {
            news.add(code + " " + reason);
        }
    }
}
