package io.synod.internal.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LearnerConnectionTests {

    private final LearnerConnection connection = new LearnerConnection(System::nanoTime, new AtomicLong());
    private final WebSocket socket = (WebSocket) Proxy.newProxyInstance(WebSocket.class.getClassLoader(),
            new Class<?>[] {WebSocket.class}, (_, _, _) -> null);

    /** Buffers go round, so one that somebody reads or that waits must not be written to. */
    @Test
    void framesComeWholeWhileOthersAreReadAndWait() throws InterruptedException {
        Random random = new Random(1);
        Deque<byte[]> sent = new ArrayDeque<>();
        ByteBuffer reading = ByteBuffer.allocate(0);
        byte[] read = new byte[0];
        for (int i = 0; i < 2_000; i++) {
            if (random.nextBoolean()) {
                byte[] frame = new byte[random.nextInt(1, 500)];
                Arrays.fill(frame, (byte) i);
                sent.add(frame);
                send(frame, random);
            }
            assertThat(reading).isEqualTo(ByteBuffer.wrap(read));
            if (!sent.isEmpty() && random.nextBoolean()) {
                read = sent.remove();
                reading = (ByteBuffer) connection.take(0);
                assertThat(reading).isEqualTo(ByteBuffer.wrap(read));
            }
        }
        assertThat(read).isNotEmpty();
    }

    private void send(byte[] frame, Random random) {
        int from = 0;
        while (from < frame.length) {
            int length = Math.min(frame.length - from, random.nextInt(1, 200));
            connection.onBinary(socket, ByteBuffer.wrap(frame, from, length), from + length == frame.length);
            from += length;
        }
    }
}
