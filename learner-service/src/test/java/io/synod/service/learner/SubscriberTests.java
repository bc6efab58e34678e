package io.synod.service.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.reading.ReaderBudget;
import io.synod.node.reading.subscription.Frames;
import io.synod.node.reading.subscription.Subscriber;
import io.synod.node.reading.subscription.SubscriberSocket;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.node.reading.subscription.Subscription;
import io.synod.node.reading.subscription.SubscriptionEnd;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.stream.Labels;
import jakarta.websocket.RemoteEndpoint;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.mockito.ArgumentCaptor;
import org.mockito.InOrder;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketSession;

/** What a subscriber does whose client does not. */
@Timeout(30)
@Tag("slow")
class SubscriberTests {

    private final LogId former = new LogId(0xE);
    private final DeliveredLog log = Logs.continuing(new Continuation(former, 1));
    private final LogWatch watch = new LogWatch(log);
    private final WebSocketSession socket = mock(WebSocketSession.class);
    private final RemoteEndpoint.Basic remote = mock(RemoteEndpoint.Basic.class);
    private final SubscriberSocket connection = new SpringSubscriberSocket(socket, remote);

    @AfterEach
    void close() {
        watch.close();
    }

    private Subscriber subscriber(long silenceNanosMax) {
        when(socket.isOpen()).thenReturn(true);
        when(socket.getId()).thenReturn("one");
        return new Subscriber(connection, new Frames.Json(connection, log), log,
                Subscription.of(Map.of("from", new String[] {"1"}), log), watch.follow(Logs.EVERY_INSTANCE),
                silenceNanosMax);
    }

    private static SubscriptionEnd.@Nullable Kind end(Subscriber subscriber) throws InterruptedException {
        AtomicReference<SubscriptionEnd.@Nullable Kind> kind = new AtomicReference<>();
        subscriber.start(ReaderBudget.ofService(), end -> kind.set(end.kind()));
        assertThat(subscriber.awaitEnd(TimeUnit.SECONDS.toNanos(20))).isTrue();
        return kind.get();
    }

    @Test
    void valuesAreSentOnceTheClientHasAnsweredAPing() throws Exception {
        log.append(Deliveries.of(1, 1, "v"));
        Subscriber subscriber = subscriber(TimeUnit.SECONDS.toNanos(60));
        doAnswer(_ -> {
            subscriber.ponged();
            return null;
        }).when(remote).sendPing(any());
        subscriber.start(ReaderBudget.ofService(), _ -> {});
        verify(remote, timeout(20_000)).sendText(anyString());
        InOrder order = inOrder(remote);
        order.verify(remote).sendPing(any());
        order.verify(remote).flushBatch();
        order.verify(remote).sendText(anyString());
        subscriber.stop(SubscriptionEnd.Kind.DISCONNECTED);
    }

    @Test
    void whoWantsToKnowIsToldUpToWhereEverythingWasSent() throws Exception {
        log.append(Deliveries.of(1, 1, "v"));
        log.append(Deliveries.of(2));
        when(socket.isOpen()).thenReturn(true);
        when(socket.getId()).thenReturn("one");
        Subscriber subscriber = new Subscriber(connection,
                new Frames.Json(connection, log),
                log, Subscription.of(Map.of("from", new String[] {"1"}, "progress", new String[] {"true"}), log),
                watch.follow(Logs.EVERY_INSTANCE), TimeUnit.SECONDS.toNanos(60));
        subscriber.start(ReaderBudget.ofService(), _ -> {});
        verify(remote, timeout(20_000)).sendText("{\"next\":3,\"logId\":\"" + log.logId() + "\"}");
        subscriber.stop(SubscriptionEnd.Kind.DISCONNECTED);
    }

    @Test
    void whoWantsToKnowIsToldOfTheLogThatContinuesThoughNothingIsDelivered() throws Exception {
        LogId next = new LogId(0xF);
        log.nameLog(former);
        log.append(Deliveries.of(1));
        when(socket.isOpen()).thenReturn(true);
        when(socket.getId()).thenReturn("one");
        Subscriber subscriber = new Subscriber(connection,
                new Frames.Json(connection, log),
                log, Subscription.of(Map.of("from", new String[] {"1"}, "progress", new String[] {"true"}), log),
                watch.follow(Logs.EVERY_INSTANCE), TimeUnit.SECONDS.toNanos(60));
        subscriber.start(ReaderBudget.ofService(), _ -> {});
        verify(remote, timeout(20_000)).sendText("{\"next\":2,\"logId\":\"" + former + "\"}");
        log.nameLog(next);
        verify(remote, timeout(10_000)).sendText("{\"next\":2,\"logId\":\"" + next + "\"}");
        subscriber.stop(SubscriptionEnd.Kind.DISCONNECTED);
    }

    /** Begins a replay of a log whose first retained instance is 3. */
    private Subscriber replay(Frames frames, String... streams) {
        for (long instance = log.last() + 1; instance <= 10; instance++) {
            log.append(Deliveries.of(instance, instance, "v"));
        }
        Map<String, String[]> query = new HashMap<>(Map.of("from", new String[] {"earliest"}));
        query.put("progress", new String[] {"true"});
        if (streams.length > 0) {
            query.put("stream", streams);
        }
        when(socket.isOpen()).thenReturn(true);
        Subscriber subscriber = new Subscriber(connection, frames, log, Subscription.of(query, log),
                watch.follow(Logs.EVERY_INSTANCE), TimeUnit.SECONDS.toNanos(60));
        subscriber.ponged();
        subscriber.start(ReaderBudget.ofService(), _ -> {});
        return subscriber;
    }

    @Test
    void t10TheFirstValueOfAReplayAloneSaysThatEarlierOnesAreDropped() throws Exception {
        Subscriber subscriber = replay(new Frames.Json(connection, log));

        ArgumentCaptor<String> sent = ArgumentCaptor.captor();
        verify(remote, timeout(20_000).times(9)).sendText(sent.capture());
        assertThat(sent.getAllValues().getFirst()).startsWith("{\"instance\":3,").endsWith(",\"complete\":false}");
        assertThat(sent.getAllValues().subList(1, 9)).noneMatch(frame -> frame.contains("complete"));
        subscriber.stop(SubscriptionEnd.Kind.DISCONNECTED);
    }

    @Test
    void t10AReplayWithoutValuesSaysWithItsProgressThatEarlierOnesAreDropped() throws Exception {
        log.append(Deliveries.of(log.last() + 1, Deliveries.run(Deliveries.SESSION, 1, 0,
                new Labels(List.of("lost"), Map.of()).attachTo(Bytes.EMPTY))));
        Subscriber subscriber = replay(new Frames.Json(connection, log), "lost");

        verify(remote, timeout(20_000)).sendText("{\"next\":11,\"logId\":\"" + log.logId() + "\",\"complete\":false}");
        subscriber.stop(SubscriptionEnd.Kind.DISCONNECTED);
    }

    @Test
    void t10ABinaryReplayBeginsWithAMessageThatSaysThatEarlierValuesAreDropped() throws Exception {
        log.nameLog(new LogId(0xE));
        Subscriber subscriber = replay(new Frames.Binary(connection, log, Frames.TIMED_PROTOCOL));

        ArgumentCaptor<ByteBuffer> sent = ArgumentCaptor.captor();
        verify(remote, timeout(20_000).times(2)).sendBinary(sent.capture());
        assertThat(sent.getAllValues().getFirst())
                .isEqualTo(ByteBuffer.allocate(9).put((byte) 3).putLong(0xE).flip());
        subscriber.stop(SubscriptionEnd.Kind.DISCONNECTED);
    }

    @Test
    void aClientThatAnswersNoPingIsSentValuesAllTheSame() throws Exception {
        log.append(Deliveries.of(1, 1, "v"));
        Subscriber subscriber = subscriber(TimeUnit.SECONDS.toNanos(60));
        subscriber.start(ReaderBudget.ofService(), _ -> {});
        verify(remote, timeout(20_000)).sendText(anyString());
        verify(remote, times(10)).sendPing(any());
        subscriber.stop(SubscriptionEnd.Kind.DISCONNECTED);
    }

    @Test
    void l2AClientThatGivesNoSignOfLifeIsLetGo() throws Exception {
        Subscriber silent = subscriber(-1);
        assertThat(end(silent)).isEqualTo(SubscriptionEnd.Kind.SILENT);
        verify(socket).close(new CloseStatus(4_408, "silent for longer than paxos.learner.subscriber-silence-max"));
    }

    @Test
    void l2AClientThatTakesNothingForTooLongIsLetGo() throws Exception {
        log.append(Deliveries.of(1, 1, "v"));
        doThrow(new SocketTimeoutException("write")).when(remote).sendText(anyString());
        Subscriber stuck = subscriber(TimeUnit.SECONDS.toNanos(60));
        assertThat(end(stuck)).isEqualTo(SubscriptionEnd.Kind.DISCONNECTED);
    }

    @Test
    void l2ADefectGivesThePlaceBackAndClosesTheConnection() throws Exception {
        log.append(Deliveries.of(1, 1, "v"));
        doThrow(new UnsupportedOperationException("a defect")).when(remote).sendText(anyString());
        Subscriber failing = subscriber(TimeUnit.SECONDS.toNanos(60));
        Subscribers subscribers = new Subscribers(log, watch, 1);
        assertThat(subscribers.enter()).isTrue();
        subscribers.start(failing);
        assertThat(failing.awaitEnd(TimeUnit.SECONDS.toNanos(20))).isTrue();
        verify(socket).close(new CloseStatus(1_011, "the learner failed here; its log says why"));
        assertThat(subscribers.ended(SubscriptionEnd.Kind.FAILED)).isEqualTo(1);
        assertThat(subscribers.count()).isZero();
    }

    @Test
    void f04WhoComesToDamageIsToldAfterWhatStandsBeforeIt() throws Exception {
        LearnerStore store = mock(LearnerStore.class);
        when(store.first()).thenReturn(1L);
        when(store.stored()).thenReturn(2L);
        when(store.read(1)).thenReturn(Deliveries.of(1, 1, "v"));
        when(store.read(2)).thenThrow(new RecordDamagedException(2, "a bit flipped", new IOException()));
        DeliveredLog damaged = Logs.onStore(4, 1_000_000, store);
        when(socket.isOpen()).thenReturn(true);
        when(socket.getId()).thenReturn("one");
        Subscriber subscriber = new Subscriber(connection,
                new Frames.Json(connection, damaged), damaged,
                Subscription.of(Map.of("from", new String[] {"1"}), damaged), watch.follow(Logs.EVERY_INSTANCE),
                TimeUnit.SECONDS.toNanos(60));
        assertThat(end(subscriber)).isEqualTo(SubscriptionEnd.Kind.DAMAGED);
        InOrder order = inOrder(remote, socket);
        order.verify(remote).sendText(anyString());
        order.verify(socket).close(
                new CloseStatus(4_500, "instance 2 is damaged here, so ask another learner; the log continues at 3"));
    }

    /** Otherwise it would wait in silence, while another learner may have what it waits for. */
    @Test
    void f06WhoHasReadAllOfAPausedLearnerIsToldSo() throws Exception {
        log.append(Deliveries.of(1, 1, "v"));
        log.availability().pause("its disk is nearly full");
        assertThat(end(subscriber(TimeUnit.SECONDS.toNanos(60)))).isEqualTo(SubscriptionEnd.Kind.PAUSED);
        InOrder order = inOrder(remote, socket);
        order.verify(remote).sendText(anyString());
        order.verify(socket).close(new CloseStatus(1_013, "its disk is nearly full"));
    }

    @Test
    void whoWaitsAlreadyIsToldLongBeforeTheNextPingThatTheLearnerIsCutOff() throws Exception {
        Subscriber waiting = subscriber(TimeUnit.SECONDS.toNanos(60));
        waiting.ponged();
        waiting.start(ReaderBudget.ofService(), _ -> {});
        // The first flush belongs to the greeting, and the second precedes the wait.
        verify(remote, timeout(20_000).atLeast(2)).flushBatch();

        log.availability().cutOff("it is cut off");

        verify(socket, timeout(6_000)).close(new CloseStatus(1_013, "it is cut off"));
    }

    @Test
    void aServiceThatStopsSaysSo() throws Exception {
        Subscriber subscriber = subscriber(TimeUnit.SECONDS.toNanos(60));
        Subscribers subscribers = new Subscribers(log, watch, 1);
        assertThat(subscribers.enter()).isTrue();
        subscribers.start(subscriber);
        subscribers.close();
        assertThat(subscriber.awaitEnd(0)).isTrue();
        verify(socket).close(new CloseStatus(1_001, "this learner stops; connect again, or to another"));
        assertThat(subscribers.ended(SubscriptionEnd.Kind.SERVICE_STOPS)).isEqualTo(1);
        assertThat(subscribers.count()).isZero();
    }

    @Test
    void l2ThereAreOnlySoManyPlaces() {
        Subscribers subscribers = new Subscribers(log, watch, 2);
        assertThat(subscribers.enter()).isTrue();
        assertThat(subscribers.enter()).isTrue();
        assertThat(subscribers.enter()).isFalse();
        assertThat(subscribers.count()).isEqualTo(2);
        assertThat(subscribers.refused()).isEqualTo(1);
        subscribers.leave();
        assertThat(subscribers.enter()).isTrue();
    }
}
