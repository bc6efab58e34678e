package io.synod.node.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.connection.CallHead;
import io.synod.connection.Channel;
import io.synod.connection.Multiplexer;
import io.synod.node.api.Api;
import io.synod.node.http.Binding;
import io.synod.node.http.Call;
import io.synod.node.http.CallServer;
import io.synod.node.http.Guard;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.learner.log.Logs;
import io.synod.node.reading.subscription.Subscribers;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ChannelSubscriptionTests {

    private static final Call SUBSCRIBE = Objects.requireNonNull(Api.TABLE.find("GET", "/peer/subscription"));

    private final DeliveredLog log = Logs.inMemory(8, 1_000);
    private final Subscribers subscribers = new Subscribers(log, new LogWatch(log), 10);
    private final CallServer server = new CallServer(Api.TABLE, Guard.ofService(null, null, List.of(), List.of()),
            List.of(new Binding(SUBSCRIBE, request -> ChannelSubscription.start(request, subscribers, log))));

    @Test
    void aConnectionWithManyFullWindowsGetsNoNewReaderUntilItClosesOne() throws Exception {
        Connection leaking = new Connection();
        byte[] frame = new byte[1 << 20];
        for (int i = 0; i < 512; i++) {
            leaking.open().post(ByteBuffer.wrap(frame));
        }
        leaking.drain();
        try (subscribers) {
            assertThat(leaking.subscribe()).isEqualTo(429);
            assertThat(new Connection().subscribe()).isEqualTo(200);
            leaking.opened.getFirst().close(Channel.NORMAL, "");
            assertThat(leaking.subscribe()).isEqualTo(200);
        } finally {
            leaking.channels.end("the test ends");
        }
    }

    /** The learner's end of a connection whose application never gives credit. */
    private final class Connection implements Multiplexer.End {

        private static final byte OPEN = 2;
        private static final byte LAST = 4;
        private static final byte CALL = 1;

        final Multiplexer channels = new Multiplexer(this);
        final List<Channel> opened = new ArrayList<>();

        Channel open() throws Exception {
            long id = opened.size() + 1L;
            ByteBuffer head = new CallHead("GET /peer/subscription", 0, Map.of()).toMessage();
            channels.receive(ByteBuffer.allocate(256).put(OPEN).putLong(id).putInt(1).put(CALL)
                    .put(LAST).putLong(id).putInt(head.remaining()).put(head).flip());
            return opened.getLast();
        }

        void drain() {
            Thread.ofVirtual().start(new FutureTask<>(() -> {
                channels.write(_ -> {});
                return true;
            }));
        }

        int subscribe() throws Exception {
            Connections.Handshake handshake = new Connections.Handshake(null, null, "127.0.0.1", "localhost");
            ChannelExchange exchange = ChannelExchange.read(channels, new CallQueue.ReadyCall(open(), null, null),
                    handshake, new ConnectionToken(handshake));
            server.serve(exchange);
            return exchange.status();
        }

        @Override
        public ByteBuffer heartbeat() {
            return ByteBuffer.allocate(0);
        }

        @Override
        public void onHeartbeat(ByteBuffer payload) {}

        @Override
        public void onOpened(Channel channel, Channel.Kind kind) {
            opened.add(channel);
        }
    }
}
