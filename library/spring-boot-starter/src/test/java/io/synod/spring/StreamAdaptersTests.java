package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.integration.channel.DirectChannel;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.metadata.SimpleMetadataStore;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.MessagingException;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.util.MimeTypeUtils;
import tools.jackson.databind.json.JsonMapper;

/** The channel adapters with streams, headers and consumers. */
@Timeout(60)
class StreamAdaptersTests {

    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    private final Synod synod = EmbeddedSynod.inMemory();
    private final Log<String> log = synod.log(Codec.TEXT);
    private final LogMessageHandler<String> out = new LogMessageHandler<>(log, String.class);
    private final List<Message<?>> received = new CopyOnWriteArrayList<>();
    private final List<LogMessageProducer<String>> started = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        started.forEach(LogMessageProducer::stop);
        synod.close();
    }

    private void start(LogMessageProducer<String> adapter, MessageHandler handler) {
        DirectChannel channel = new DirectChannel();
        channel.subscribe(handler);
        adapter.setOutputChannel(channel);
        GenericApplicationContext context = new GenericApplicationContext();
        context.refresh();
        adapter.setBeanFactory(context);
        adapter.afterPropertiesSet();
        adapter.start();
        started.add(adapter);
    }

    private List<String> payloads() {
        return received.stream().map(message -> message.getPayload().toString()).toList();
    }

    private void send(String payload, Map<String, Object> headers) {
        out.handleMessage(new GenericMessage<>(payload, headers));
    }

    private Position append(String value, String stream) {
        return log.append(Append.of(value).to(stream)).join();
    }

    private List<StreamEntry<String>> all() {
        return log.stream().read().entries();
    }

    @Test
    void aValueBelongsToTheStreamsOfTheAdapterAndOfItsMessage() {
        out.setStreams("orders");
        send("a", Map.of());
        send("b", Map.of(LogMessageHandler.STREAMS, "order,1"));
        send("c", Map.of(LogMessageHandler.STREAMS, List.of("order-2", "orders")));
        send("d", Map.of(LogMessageHandler.STREAMS, new String[] {"order-3", "ann"}));

        assertThat(all()).map(StreamEntry::streams).containsExactly(List.of("orders"), List.of("orders", "order,1"),
                List.of("orders", "order-2"), List.of("orders", "order-3", "ann"));
    }

    @Test
    void anErasedValueGivesNoMessageAndHoldsNothingUp() {
        append("secret", "user-17");
        Position last = append("public", "user-18");
        var _ = log.erase("user-17");

        start(new LogMessageProducer<>(log, "skipping"), received::add);
        start(new LogMessageProducer<>(log.withErased(), "seeing"), received::add);

        for (String name : List.of("skipping", "seeing")) {
            await().until(() -> log.consumer(name).position(), at -> at != null && last.isBefore(at));
        }
        assertThat(payloads()).containsExactly("public", "public");
    }

    @Test
    void aMessageWithWrongStreamsOrTooLongHeadersFailsAndIsNotAppended() {
        out.setHeaderPatterns("note");
        assertThatThrownBy(() -> send("a", Map.of(LogMessageHandler.STREAMS, 7))).isInstanceOf(MessagingException.class)
                .hasMessageContaining("synod_streams has 7");
        assertThatThrownBy(() -> send("b", Map.of(LogMessageHandler.STREAMS, "order-*")))
                .isInstanceOf(MessagingException.class).rootCause().hasMessageContaining("ends in *");
        assertThatThrownBy(() -> send("c", Map.of("note", "x".repeat(5_000)))).isInstanceOf(MessagingException.class)
                .rootCause().hasMessageContaining("at most 4096");
        send("d", Map.of());

        assertThat(all()).map(StreamEntry::value).containsExactly("d");
    }

    @Test
    void aKeyOrANamedHeaderThatHasNoTextFailsTheMessage() {
        out.setHeaderPatterns("signature");
        assertThatThrownBy(() -> send("a", Map.of("signature", new byte[1]))).hasMessageContaining("'signature'");
        assertThatThrownBy(() -> send("b", Map.of(LogMessageHandler.KEY, new byte[1]))).rootCause()
                .hasMessageContainingAll("synod_key", "toString");
        send("c", Map.of("signature", "00", LogMessageHandler.KEY, 7));

        assertThat(all()).map(StreamEntry::value).containsExactly("c");
    }

    @Test
    void onlyHeadersWithTextPassToTheLogAndNoneThatSteersAFlow() {
        out.setHeaderPatterns("*");
        send("a", Map.of("type", "Paid", "cents", 5, MessageHeaders.CONTENT_TYPE, MimeTypeUtils.TEXT_PLAIN, "session",
                new Object(), MessageHeaders.REPLY_CHANNEL, "replies", "sequenceNumber", 1, LogMessageHandler.KEY,
                "k"));
        out.setHeaderPatterns("x-*");
        send("b", Map.of("type", "Paid", "x-tenant", "ann"));

        assertThat(all()).map(StreamEntry::headers).containsExactly(
                Map.of("type", "Paid", "cents", "5", "contentType", "text/plain"), Map.of("x-tenant", "ann"));
        assertThatIllegalArgumentException().isThrownBy(() -> out.setHeaderPatterns("errorChannel"))
                .withMessageContaining("never mapped");
    }

    @Test
    void aMessageHasThePositionTimeStreamsHeadersAndTraceOfItsValue() {
        // A new leader has no time for the log until it has heard the acceptor's clock.
        await().until(
                () -> log.stream().read(log.append("early").join()).entries().getFirst().time().isAfter(Instant.EPOCH));
        out.setStreams("orders");
        out.setHeaderPatterns("type", "tenant");
        send("a", Map.of("traceparent", TRACE, "tracestate", "k=v", "type", "Paid", "tenant", "ann"));
        LogMessageProducer<String> in = new LogMessageProducer<>(log, "reader");
        in.setHeaderPatterns("type");
        in.setStreams("orders");
        start(in, received::add);
        await().until(() -> !received.isEmpty());

        StreamEntry<String> entry = all().getLast();
        assertThat(received.getFirst().getHeaders()).containsEntry(LogMessageProducer.POSITION, entry.position())
                .containsEntry(LogMessageProducer.RECEIVED_STREAMS, List.of("orders"))
                .containsEntry(LogMessageProducer.RECEIVED_HEADERS,
                        Map.of("traceparent", TRACE, "tracestate", "k=v", "type", "Paid", "tenant", "ann"))
                .containsEntry("traceparent", TRACE).containsEntry("tracestate", "k=v").containsEntry("type", "Paid")
                .doesNotContainKey("tenant");
        assertThat(received.getFirst().getHeaders().get(LogMessageProducer.TIME, Instant.class))
                .isEqualTo(entry.time());
    }

    @Test
    void aRepeatUnderAKeyInAnotherSpanIsTheSameValue() {
        out.setStreams("orders");
        out.setHeaderPatterns("*");
        send("a", Map.of(LogMessageHandler.KEY, "k", "traceparent", TRACE));
        send("a", Map.of(LogMessageHandler.KEY, "k", "traceparent", TRACE.replace("b7ad", "0000")));

        assertThat(all().getFirst().headers()).containsEntry("traceparent", TRACE);
        assertThat(log.stream("orders").read().values()).containsExactly("a");
    }

    @Test
    void noHeaderOfAValueBecomesOneThatSteersTheFlow() {
        List<String> steering = List.of("id", "timestamp", "replyChannel", "errorChannel", "routingSlip", "priority",
                "sequenceNumber", "correlationId", "history", LogMessageHandler.KEY, LogMessageHandler.STREAMS,
                LogMessageProducer.POSITION);
        Append<String> append = Append.of("a").header("type", "Paid");
        for (String name : steering) {
            append = append.header(name, "from the log");
        }
        Position position = log.append(append).join();
        LogMessageProducer<String> in = new LogMessageProducer<>(log, "reader");
        in.setHeaderPatterns("*");
        start(in, received::add);
        await().until(() -> !received.isEmpty());

        assertThat(received.getFirst().getHeaders()).containsEntry("type", "Paid")
                .containsEntry(LogMessageProducer.POSITION, position).doesNotContainValue("from the log");
    }

    @Test
    void aFlowDoesNotAppendToTheStreamThatItReads() {
        append("a", "orders");
        out.setStreams("invoices");
        LogMessageProducer<String> in = new LogMessageProducer<>(log, "billing");
        in.setStreams("orders");
        start(in, out);
        await().until(() -> !log.stream("invoices").read().entries().isEmpty());

        assertThat(log.stream("invoices").read().entries()).map(StreamEntry::streams)
                .containsExactly(List.of("invoices"));
    }

    @Test
    void anotherAdapterGoesOnAtTheConsumerWithTheValuesOfItsStreams() {
        for (String value : List.of("first", "second")) {
            append("not for it", "users");
            Position position = append(value, "order-" + value);
            LogMessageProducer<String> in = new LogMessageProducer<>(log, "billing");
            in.setStreams("order-*");
            start(in, received::add);
            await().until(() -> payloads().contains(value));
            in.stop();
            assertThat(log.consumer("billing").position()).isEqualTo(position.next());
        }
        assertThat(payloads()).containsExactly("first", "second");
    }

    @Test
    void aConsumerStaysBeforeTheValueWhoseHandlerThrows() {
        Position before = append("a", "orders");
        append("b", "orders");
        AtomicBoolean broken = new AtomicBoolean(true);
        LogMessageProducer<String> in = new LogMessageProducer<>(log, "billing");
        start(in, message -> {
            if (message.getPayload().equals("b") && broken.get()) {
                throw new IllegalStateException("the database is away");
            }
            received.add(message);
        });
        await().until(() -> in.problem() != null && before.next().equals(log.consumer("billing").position()));

        broken.set(false);
        await().until(() -> payloads().contains("b") && in.problem() == null);
        assertThat(payloads()).containsExactly("a", "b");
    }

    @Test
    void anAdapterFollowsAConsumerThatAnotherHasSetBack() {
        Position first = append("a", "orders");
        start(new LogMessageProducer<>(log, "billing"), received::add);
        await().until(() -> first.next().equals(log.consumer("billing").position()));

        log.append(Append.<String>empty().moving("billing", first.next(), first)).join();
        Position second = append("b", "orders");

        await().until(() -> second.next().equals(log.consumer("billing").position()));
        assertThat(payloads()).containsExactly("a", "a", "b");
        assertThat(received.getLast().getHeaders().get(LogMessageProducer.EPOCH, Long.class))
                .isGreaterThan(received.getFirst().getHeaders().get(LogMessageProducer.EPOCH, Long.class));
    }

    @Test
    void anAdapterNamesTheValueThatItCannotDecodeOrHangsAt() {
        String place = append("no number", "orders") + " in 'orders'";
        LogMessageProducer<String> json = new LogMessageProducer<>(
                synod.log(JacksonCodec.of(new JsonMapper(), String.class)), new SimpleMetadataStore(), "json");
        start(json, received::add);
        LogMessageProducer<String> slow = new LogMessageProducer<>(log, new SimpleMetadataStore(), "slow");
        slow.setHungAfter(Duration.ofMillis(50));
        Semaphore resume = new Semaphore(0);
        start(slow, _ -> resume.acquireUninterruptibly());

        await().untilAsserted(() -> assertThat(json.problem()).contains("no progress", place));
        await().untilAsserted(() -> assertThat(slow.problem()).contains("hung", place));
        resume.release();
    }

    @Test
    void theReaderOfAQuietStreamKeepsUpWithTheLog() {
        MetadataStore positions = new SimpleMetadataStore();
        Position first = append("a", "quiet");
        LogMessageProducer<String> in = new LogMessageProducer<>(log, positions, "reader");
        in.setStreams("quiet");
        start(in, received::add);
        await().until(() -> positions.get("reader") != null);
        for (int i = 0; i < 100; i++) {
            append("noise", "busy");
        }

        await().until(() -> Position.parse(Objects.requireNonNull(positions.get("reader")))
                .instance() > first.instance() + 60);
        assertThat(payloads()).containsExactly("a");
    }
}
