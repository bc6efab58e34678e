package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.Synod;
import io.synod.embedded.internal.InProcessReplicas;
import io.synod.spring.JacksonCodec;
import io.synod.spring.listener.ListenerStatus.State;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** Listeners without a database. */
@SuppressWarnings({"unused", "EffectivelyPrivate"}) // The container calls the methods.
class ListenerTests extends Applications {

    sealed interface Event {}

    record Booked(int seat) implements Event {}

    record Cancelled(int seat) implements Event {}

    record Plain(int seat) {}

    private final List<Object> got = new CopyOnWriteArrayList<>();

    class Texts {
        @SynodListener(consumer = "c", streams = "s", lease = "${lease:}", batchSize = "${size:}",
                autoStartup = "${auto:}")
        void on(String value) {
            got.add(value);
        }
    }

    private Position appendEvents() {
        return synod.log(JacksonCodec.events(new JsonMapper(), Event.class)).append(Append.<Event>of(new Booked(1))
                .header("by", "ann").and(new Cancelled(1)).and(new Booked(2)).allTo("s")).join();
    }

    @Test
    void aMethodForOneSubtypeGetsOnlyThatWithPositionHeadersAndEpoch() {
        Position first = appendEvents();
        SynodListeners listeners = start(new Object() {
            @SynodListener(consumer = "c")
            void on(Booked event, Position position, Map<String, String> headers, @Epoch long epoch) {
                got.add(List.of(event, position, headers, epoch));
            }
        });
        reach(listeners, first);

        long epoch = listeners.status("c").epoch();
        assertThat(epoch).isPositive();
        assertThat(got).containsExactly(List.of(new Booked(1), first, Map.of("by", "ann"), epoch),
                List.of(new Booked(2), first.next().next(), Map.of(), epoch));
    }

    @Test
    void severalMethodsGetTheEventsInOrderByTheMostSpecificType() {
        Position first = appendEvents();
        reach(start(new Object() {
            @SynodListener(consumer = "c")
            void any(List<Event> events) {
                got.add(events);
            }

            @SynodListener(consumer = "c")
            void cancelled(StreamEntry<Cancelled> entry) {
                got.add(entry.value());
            }
        }), first);

        assertThat(got).containsExactly(List.of(new Booked(1)), new Cancelled(1), List.of(new Booked(2)));
    }

    static class Codecs {
        @Bean
        Codec<Plain> named() {
            return JacksonCodec.of(JsonMapper.builder()
                    .propertyNamingStrategy(PropertyNamingStrategies.UPPER_CAMEL_CASE).build(), Plain.class);
        }
    }

    @Test
    void aCodecBeanServesItsOwnTypeAndNoOther() {
        append("{\"Seat\":7}");
        start(Codecs.class, new Texts(), new Object() {
            @SynodListener(consumer = "plain")
            void plain(Plain value) {
                got.add(value);
            }

            @SynodListener(consumer = "bytes")
            void bytes(byte[] value) {
                got.add(value.length);
            }

            @SynodListener(consumer = "generic")
            void generic(Map<String, Long> value) {
                got.add(value);
            }
        });
        until(() -> got.size() == 4);

        assertThat(got).containsExactlyInAnyOrder(new Plain(7), "{\"Seat\":7}", 10, Map.of("Seat", 7L));
    }

    @Test
    void anUndecodableValueOfABatchShowsInHealthAndMeters() {
        Position good = append("{\"seat\":1}");
        Position bad = append("?", "{\"seat\":2}");
        SynodListeners listeners = start(new Object() {
            @SynodListener(consumer = "c")
            void on(List<Plain> values) {
                got.addAll(values);
            }
        });
        awaitProblem(listeners, bad + " in 's'");
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        new ListenerMetrics(listeners).bindTo(meters);

        reach(listeners, good);
        assertThat(listeners.await("c", bad, Duration.ofMillis(200))).isFalse();
        assertThat(got).containsExactly(new Plain(1));
        assertThat(new ListenerHealthIndicator(listeners).health().getStatus()).isEqualTo(Status.DOWN);
        assertThat(meters.get("synod.listener.state").tag("state", "stuck").gauge().value()).isEqualTo(1);
        assertThat(meters.get("synod.listener.values").functionCounter().count()).isEqualTo(1);
    }

    @Test
    void aHungHandlerShowsUntilItReturns() {
        CountDownLatch release = new CountDownLatch(1);
        Position position = append("a");
        SynodListeners listeners = start(new Object() {
            @SynodListener(consumer = "c", hungAfter = "200ms")
            void on(String value) throws InterruptedException {
                release.await();
            }
        });
        awaitProblem(listeners, "has hung", position.toString());
        release.countDown();
        until(() -> listeners.status("c").state() == State.OWNER);
    }

    @Test
    void aStandbyWaitsForWritesAndTakesOverLongBeforeTheLeaseEnds() {
        properties.put("lease", "60s");
        SynodListeners owner = start(new Texts());
        reach(owner, append("a"));
        SynodListeners standby = start(new Texts());
        reach(standby, append("b", "c"));
        assertThat(got).containsExactly("a", "b", "c");
        reach(standby, log.append("elsewhere").join());
        assertThat(standby.status("c").state()).isEqualTo(State.STANDBY);

        owner.stop();
        reach(standby, append("d"));
        assertThat(got).containsExactly("a", "b", "c", "d");
    }

    @Test
    void aResetOfAStoppedListenerCallsTheHookAndARestartDoesNot() {
        properties.put("auto", "false");
        SynodListeners listeners = start(new Texts() {
            @SynodReset
            void clear() {
                got.add("clear");
            }
        });
        for (String value : List.of("a", "b")) {
            assertThat(listeners.status("c").state()).isEqualTo(State.STOPPED);
            listeners.start("c");
            reach(listeners, append(value));
            listeners.stop("c");
        }
        listeners.reset("c");
        listeners.start("c");
        reach(listeners, append("c"));

        assertThat(got).containsExactly("clear", "a", "b", "clear", "a", "b", "c");
    }

    @Test
    void aListenerWhoseConnectionIsClosedSaysSo() {
        SynodListeners listeners = start(new Texts());
        reach(listeners, append("a"));
        synod.close();
        awaitProblem(listeners, "RefusedException", "closed");
    }

    @Test
    void aCallIsObserved() {
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(context -> got.add(String.valueOf(context.getName())));
        reach(start(registry, new Texts()), append("a"));
        assertThat(got).containsExactly("synod.process", "a");
    }

    @Test
    @Tag("long")
    void aListenerStartsAndStopsWhileTheClusterIsDown(@TempDir Path directory) {
        try (InProcessReplicas cluster = new InProcessReplicas(1, directory, Map.of());
                Synod client = cluster.connect()) {
            SynodListeners listeners = startAt(client, new Texts());
            assertThat(listeners.await("c", append("elsewhere"), Duration.ofMillis(300))).isFalse();
            listeners.stop();
            listeners.start();
            cluster.start(0);
            reach(listeners, client.log(Codec.TEXT).append(Append.of("a").to("s")).join());
            listeners.stop();
            assertThat(got).containsExactly("a");
        }
    }

    static class Logs {
        @Bean
        Log<Record> records(Synod synod) {
            return synod.log(JacksonCodec.events(new JsonMapper(), Record.class, Plain.class, Booked.class));
        }
    }

    @Test
    void theCodecOfALogBeanTellsTheTypesOfAnUnsealedFamilyApart() {
        reach(start(Logs.class, new Object() {
            @SynodListener(consumer = "c")
            void on(Plain value) {
                got.add(value);
            }
        }), append("{\"type\":\"Booked\",\"seat\":1}", "{\"type\":\"Plain\",\"seat\":2}"));
        assertThat(got).containsExactly(new Plain(2));
    }

    private void refuses(String reason, Object... beans) {
        assertThatThrownBy(() -> start(beans)).hasMessageContaining(reason);
    }

    @Test
    void aWrongDeclarationFailsTheStart() {
        refuses("same events", new Texts(), new Texts());
        refuses("must take first an event", new Object() {
            @SynodListener(consumer = "c")
            void on() {}
        });
        refuses("cannot take a long", new Object() {
            @SynodListener(consumer = "c")
            void on(String value, long epoch) {}
        });
        refuses("takes a batch", new Object() {
            @SynodListener(consumer = "c")
            void on(List<String> values, Position position) {}
        });
        refuses("placeholder without a value", new Object() {
            @SynodListener(consumer = "${missing}")
            void on(String value) {}
        });
        refuses("one sealed family", new Texts() {
            @SynodListener(consumer = "c", streams = "s")
            void other(Plain value) {}
        });
        refuses("one of the consumers [c]", new Texts(), new Object() {
            @SynodReset
            void clear() {}
        });
        properties.put("size", "many");
        refuses("batchSize is 'many'", new Texts());
    }

    @Test
    void whatWouldWeakenTheGuaranteeFailsTheStart() {
        DataSource source = new DriverManagerDataSource("jdbc:h2:mem:");
        refuses("no transaction manager", new Texts(), source);
        refuses("name one", new Texts(), new DataSourceTransactionManager(source),
                new DataSourceTransactionManager(source));
        refuses("has no DataSource", new Texts(), new TransactionManager() {});
        refuses("leaves the listener's transaction", new DataSourceTransactionManager(source), new Object() {
            @SynodListener(consumer = "c")
            @Transactional(propagation = Propagation.REQUIRES_NEW)
            void on(String value) {}
        });
    }
}
