package io.synod.node.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.connection.CallHead;
import io.synod.connection.Channel;
import io.synod.connection.Multiplexer;
import io.synod.learner.output.ReadIndex;
import io.synod.protocol.LogId;
import io.synod.read.PageRequest;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CallQueueTests implements Multiplexer.End {

    private final List<CompletableFuture<ReadIndex>> asked = new ArrayList<>();
    private final List<Boolean> served = new ArrayList<>();
    private final CallQueue calls = new CallQueue(Runnable::run, () -> {
        asked.add(new CompletableFuture<>());
        return asked.getLast();
    }, call -> served.add(call.readIndex() != null), _ -> {});
    private final Multiplexer connection = new Multiplexer(this);
    private long channels;

    @Override
    public ByteBuffer heartbeat() {
        return ByteBuffer.allocate(0);
    }

    @Override
    public void onHeartbeat(ByteBuffer payload) {}

    @Override
    public void onOpened(Channel channel, Channel.Kind kind) {
        assertThat(calls.add(channel)).isTrue();
    }

    private void get(String path) throws ProtocolException {
        ByteBuffer head = new CallHead("GET " + path + "?from=1", 0, Map.of()).toMessage();
        channels++;
        connection.receive(ByteBuffer.allocate(200).put((byte) 2).putLong(channels).putInt(1).put((byte) 1)
                .put((byte) 4).putLong(channels).putInt(head.remaining()).put(head).flip());
        calls.beginAdded(read -> read.path().equals(PageRequest.LINEARIZABLE_PATH), 0);
    }

    @Test
    void readsThatWaitForTheirIndexHoldUpNoOtherCall() throws ProtocolException {
        for (int i = 0; i < 100; i++) {
            get(PageRequest.LINEARIZABLE_PATH);
        }
        get(PageRequest.LOCAL_PATH);
        assertThat(asked).hasSize(100);
        assertThat(served).containsExactly(false);
        asked.getFirst().complete(new ReadIndex(1, new LogId(7), 3));
        assertThat(served).containsExactly(false, true);
    }

    @Test
    void m11AReadWhoseIndexFailsOrIsLateDoesNotPassForConfirmed() throws ProtocolException {
        get(PageRequest.LINEARIZABLE_PATH);
        get(PageRequest.LINEARIZABLE_PATH);
        asked.getFirst().completeExceptionally(new IllegalStateException("the learner is no member"));
        calls.expire(1);
        assertThat(served).containsExactly(false);
        calls.expire(TimeUnit.SECONDS.toNanos(1));
        assertThat(served).containsExactly(false, false);
    }
}
