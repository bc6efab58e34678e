package io.synod.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.protocol.LogId;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MultiplexerTests {

    private static final long SOON = TimeUnit.SECONDS.toNanos(20);

    private final BlockingQueue<Channel> opened = new LinkedBlockingQueue<>();
    private final Multiplexer.End end = new Multiplexer.End() {
        @Override
        public ByteBuffer heartbeat() {
            return HeartbeatMessages.write(new LearnerHeartbeat(new LogId(1), 0, 1, "", 0));
        }

        @Override
        public void onHeartbeat(ByteBuffer payload) throws ProtocolException {
            var _ = HeartbeatMessages.read(payload);
        }

        @Override
        public void onOpened(Channel channel, Channel.Kind kind) {
            opened.add(channel);
        }
    };
    private final Multiplexer application = new Multiplexer(end);
    private final Multiplexer learner = new Multiplexer(end);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private void carry(Multiplexer from, Multiplexer to) {
        var _ = threads.submit(() -> {
            from.write(to::receive);
            return true;
        });
    }

    @AfterEach
    void stop() {
        application.end("over");
        learner.end("over");
        threads.close();
    }

    @Test
    void aChannelWithoutRoomHoldsUpOnlyItself() throws Exception {
        carry(application, learner);
        carry(learner, application);
        byte[] large = new byte[3 * Channel.WINDOW_BYTES];
        new SplittableRandom(1).nextBytes(large);
        Channel slow = application.open(Channel.Kind.SESSION, ByteBuffer.wrap(large));
        Channel slowThere = opened.take();
        Channel quick = application.open(Channel.Kind.CALL, ByteBuffer.allocate(1));
        opened.take().send(ByteBuffer.allocate(2));

        assertThat(quick.take(SOON)).isEqualTo(ByteBuffer.allocate(2));
        assertThat(slow.hasRoom()).isFalse();
        assertThat(slowThere.take(SOON)).isEqualTo(ByteBuffer.wrap(large));
        slow.send(ByteBuffer.allocate(3));
        slow.close(4_000, "done");
        assertThat(slowThere.take(SOON)).isEqualTo(ByteBuffer.allocate(3));
        assertThatThrownBy(() -> slowThere.take(SOON)).hasMessage("done");
    }

    @Test
    void aBodyThatEndsWithItsConnectionIsNotTakenForWhole() throws Exception {
        carry(application, learner);
        var _ = application.open(Channel.Kind.CALL, ByteBuffer.allocate(5));
        InputStream body = new ChannelInput(opened.take(), -1, SOON);
        assertThat(body.readNBytes(5)).hasSize(5);

        learner.end("gone");

        assertThatThrownBy(body::read).isInstanceOf(ChannelEndedException.class).hasMessage("gone");
    }

    @Test
    void aMessageBeyondTheLimitOfItsKindIsRefused() {
        var _ = application.open(Channel.Kind.CALL, ByteBuffer.allocate(Multiplexer.MESSAGE_BYTES_MAX + 1));
        application.end("over");

        assertThatThrownBy(() -> application.write(learner::receive)).isInstanceOf(ProtocolException.class);
    }

    @Test
    void damagedBytesGiveNoOtherExceptionThanOneOfInputOrOutput() throws Exception {
        application.open(Channel.Kind.CALL, new CallHead("GET /", 0, Map.of("a", "b")).toMessage()).close(1, "why");
        application.end("over");
        ByteBuffer sound = ByteBuffer.allocate(1_000);
        application.write(sound::put);
        SplittableRandom random = new SplittableRandom(2);
        int refused = 0;
        for (int i = 0; i < 10_000; i++) {
            byte[] bytes = Arrays.copyOf(sound.array(), sound.position());
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            try {
                opened.clear();
                new Multiplexer(end).receive(ByteBuffer.wrap(bytes));
                for (Channel channel : opened) {
                    var _ = CallHead.take(channel, 0);
                }
            } catch (IOException _) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1_000, 9_000);
    }
}
