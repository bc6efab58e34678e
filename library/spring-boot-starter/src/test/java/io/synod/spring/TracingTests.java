package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import brave.baggage.BaggageField;
import brave.baggage.BaggagePropagation;
import brave.baggage.BaggagePropagationConfig.SingleBaggageField;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.TraceContext;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler.FirstMatchingCompositeObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.brave.bridge.BraveBaggageManager;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.brave.bridge.W3CPropagation;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingSenderTracingObservationHandler;
import io.synod.Append;
import io.synod.Codec;
import io.synod.ConflictException;
import io.synod.Log;
import io.synod.Position;
import io.synod.RefusedException;
import io.synod.StreamEntry;
import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import io.synod.spring.observation.HandlerObservations;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.messaging.support.GenericMessage;

/** Traces from appends to handlers, with Brave as the tracer. */
@Timeout(60)
class TracingTests {

    private static final BaggageField USER = BaggageField.create("user");
    private static final Append<String> EVENT = Append.of("event").to("s");

    private final List<MutableSpan> spans = new CopyOnWriteArrayList<>();
    private final ObservationRegistry registry = ObservationRegistry.create();
    private final brave.Tracing tracing = brave.Tracing.newBuilder().traceId128Bit(true).supportsJoin(false)
            .propagationFactory(BaggagePropagation
                    .newFactoryBuilder(new W3CPropagation(new BraveBaggageManager(), List.of()))
                    .add(SingleBaggageField.remote(USER)).build())
            .addSpanHandler(new SpanHandler() {
                @Override
                public boolean end(TraceContext context, MutableSpan span, Cause cause) {
                    return spans.add(span);
                }
            }).build();

    @BeforeEach
    void connectTheTracer() {
        var tracer = new BraveTracer(tracing.tracer(), new BraveCurrentTraceContext(tracing.currentTraceContext()));
        var propagator = new BravePropagator(tracing);
        registry.observationConfig().observationHandler(new FirstMatchingCompositeObservationHandler(
                new PropagatingSenderTracingObservationHandler<>(tracer, propagator),
                new PropagatingReceiverTracingObservationHandler<>(tracer, propagator),
                new DefaultTracingObservationHandler(tracer)));
    }

    @AfterEach
    void close() {
        tracing.close();
    }

    private ApplicationContextRunner application(Supplier<Synod> synod) {
        return new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class))
                .withBean(Synod.class, synod).withBean(ObservationRegistry.class, () -> registry);
    }

    private void withLog(Supplier<Synod> synod, Consumer<Log<String>> test) {
        application(synod).run(context -> test.accept(context.getBean(Synod.class).log(Codec.TEXT)));
    }

    private static Supplier<Synod> with(String property, String value) {
        return () -> EmbeddedSynod.single().inMemory().property(property, value).start();
    }

    private void in(String name, Runnable work) {
        Observation.createNotStarted(name, registry).observe(work);
    }

    private String ancestry(MutableSpan span) {
        return spans.stream().filter(one -> one.id().equals(span.parentId())).findFirst()
                .map(parent -> ancestry(parent) + " > ").orElse("") + span.name();
    }

    private List<String> ancestries(String name) {
        return spans.stream().filter(span -> name.equals(span.name())).map(this::ancestry).toList();
    }

    @Test
    void aTraceRunsFromEveryKindOfAppendThroughAHandlerToItsResultWithoutBaggage() {
        withLog(EmbeddedSynod::inMemory, log -> {
            LogMessageHandler<String> adapter = new LogMessageHandler<>(log, String.class);
            adapter.setStreams("s");
            in("single", () -> {
                assertThat(USER.updateValue(tracing.currentTraceContext().get(), "ann")).isTrue();
                log.append(EVENT).join();
            });
            in("guarded", () -> log.append(EVENT.and("more").to("s").ifUnchanged(log.stream("s").read())).join());
            in("update", () -> log.stream("s").update(_ -> Append.of("event")));
            in("keyed", () -> log.append(EVENT.withKey("k")).join());
            in("retry", () -> log.append(EVENT.withKey("k")).join());
            in("adapter", () -> adapter.handleMessage(new GenericMessage<>("e", Map.of(LogMessageHandler.KEY, "m"))));

            try (var threads = Executors.newCachedThreadPool(); var consumer = log.consumer("c").streams("s")) {
                var _ = threads.submit(() -> {
                    consumer.process(_ -> Append.of("result").to("results"));
                    return null;
                });
                await().until(() -> log.stream("results").read().values().size() == 6);
            }
            log.stream("results").read().entries()
                    .forEach(entry -> new HandlerObservations(registry).observe("d", List.of(entry), () -> {}));

            assertThat(ancestries("process d")).isEqualTo(
                    Stream.of("single", "guarded", "guarded", "update", "keyed", "adapter")
                            .map(root -> root + " > append > process c > append > process d").toList());
            assertThat(log.stream().read().entries())
                    .allSatisfy(entry -> assertThat(entry.headers()).containsOnlyKeys("traceparent"));
        });
    }

    @Test
    void aBatchShowsInTheTraceOfEachAppendWithItsFailure() {
        withLog(EmbeddedSynod::inMemory, log -> {
            in("one", () -> log.append(EVENT.and("more").to("s")).join());
            in("two", () -> log.append(EVENT).join());
            List<StreamEntry<String>> entries = log.stream().read().entries();
            HandlerObservations handlers = new HandlerObservations(registry);
            RuntimeException failure = new IllegalStateException();

            assertThatThrownBy(() -> handlers.observe("c", entries, () -> {
                throw failure;
            })).isSameAs(failure);
            handlers.observe("c", entries.subList(0, 2), () -> {});

            assertThat(ancestries("receive c")).containsExactly("one > append > receive c", "two > append > receive c");
            assertThat(ancestries("process c")).containsExactly("process c", "one > append > process c");
            assertThat(spans).filteredOn(span -> failure.equals(span.error())).hasSize(3);
        });
    }

    @Test
    void plainValuesOwnTracesAndFailuresStayAsTheyWere() {
        withLog(EmbeddedSynod::inMemory, log -> in("request", () -> {
            Position first = log.append("plain").join();
            log.append(Append.of("plain")).join();
            log.append(EVENT.header("traceparent", "own")).join();

            assertThat(log.append(EVENT.ifUnchanged("s", first)).handle((_, failure) -> failure).join())
                    .isInstanceOf(ConflictException.class).isSameAs(spans.getLast().error());
            assertThat(log.stream().read().entries()).map(StreamEntry::headers)
                    .containsExactly(Map.of(), Map.of(), Map.of("traceparent", "own"));
        }));
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 1 << 20})
    void anAppendThatFitsWithoutATraceIsStoredWithoutIt(int limit) {
        withLog(with("paxos.limits.value-bytes-max", limit + "B"), log -> {
            log.append(Append.of("v".repeat(limit - 40)).to("s")).join();
            log.append(Append.of("v".repeat(limit - 120)).and("w").allTo("s").withKey("k")).join();

            assertThat(log.stream().read().entries()).hasSize(3).allMatch(entry -> entry.headers().isEmpty());
            assertThatThrownBy(() -> log.append(Append.of("v".repeat(limit)).to("s")).join())
                    .hasCauseInstanceOf(RefusedException.class);
        });
    }

    @Test
    void anAppendWithoutRoomForItsTraceIsNotOvertaken() {
        withLog(with("paxos.limits.value-bytes-max", "1000B"), TracingTests::assertOrderAtTheLimit);
    }

    @Test
    @Tag("slow")
    void aClientByUrlLearnsTheLimitToo(@TempDir Path directory) {
        int port = MemberPorts.next();
        try (Synod member = EmbeddedSynod.member(0, "127.0.0.1:" + port).directory(directory)
                .property("paxos.limits.value-bytes-max", "1000B").start()) {
            member.log(Codec.TEXT).append("ready").join();
            withLog(() -> Synod.connect("synod://127.0.0.1:" + (port + 1_000)), TracingTests::assertOrderAtTheLimit);
        }
    }

    private static void assertOrderAtTheLimit(Log<String> log) {
        for (int round = 0; round < 10; round++) {
            var _ = log.append(Append.of("a".repeat(960)).to("s"));
            var _ = log.append(Append.of("b".repeat(880)).and("c").allTo("s"));
            log.append(EVENT).join();
        }
        assertThat(log.stream("s").read().entries().stream()
                .map(entry -> entry.value().substring(0, 1) + entry.headers().size()).collect(Collectors.joining()))
                .isEqualTo("a0b0c0e1".repeat(10));
    }
}
