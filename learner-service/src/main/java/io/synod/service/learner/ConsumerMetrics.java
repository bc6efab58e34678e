package io.synod.service.learner;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.health.ConsumerHealth;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.call.LogSummaries;
import io.synod.response.ConsumerStatus;
import io.synod.runtime.thread.PeriodicTask;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
* The meters of the log's consumers, by {@code consumer}, at most a few seconds old.
*
* <table>
* <caption>Meters</caption>
* <tr><td>{@code paxos.consumer.behind.values}</td><td>values of all streams after its position; absent where they
*     cannot be counted</td></tr>
* <tr><td>{@code paxos.consumer.retention.used}</td><td>the share of this learner's retention after its position; at 1
*     retention passes it</td></tr>
* <tr><td>{@code paxos.consumer.owned}</td><td>1 while an owner's lease lasts</td></tr>
* <tr><td>{@code paxos.consumer.stuck}</td><td>1 while it is {@linkplain ConsumerHealth#isStuck stuck}</td></tr>
* <tr><td>{@code paxos.consumer.parked.values}</td><td>values that it has passed without handling them</td></tr>
* </table>
*/
final class ConsumerMetrics implements MeterBinder, AutoCloseable {

    private static final Duration PERIOD = Duration.ofSeconds(5);

    private final LogSummaries summaries;
    private final List<PeriodicTask> timers = new CopyOnWriteArrayList<>();
    private volatile Map<String, ConsumerStatus> byName = Map.of();

    ConsumerMetrics(LearnerPart learner) {
        this.summaries = learner.calls().summaries();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        MultiGauge behind = MultiGauge.builder("paxos.consumer.behind.values").register(registry);
        MultiGauge used = MultiGauge.builder("paxos.consumer.retention.used").register(registry);
        MultiGauge owned = MultiGauge.builder("paxos.consumer.owned").register(registry);
        MultiGauge stuck = MultiGauge.builder("paxos.consumer.stuck").register(registry);
        MultiGauge parked = MultiGauge.builder("paxos.consumer.parked.values").register(registry);
        PeriodicTask timer = new PeriodicTask("paxos-consumer-meters");
        timers.add(timer);
        timer.start(() -> {
            LogSummaries.Recent recent = summaries.recent();
            List<ConsumerStatus> all = recent == null ? List.of() : recent.consumers();
            byName = all.stream().collect(Collectors.toMap(ConsumerStatus::name, one -> one));
            behind.register(rows(all.stream().filter(one -> one.valuesBehind() != null),
                    one -> Objects.requireNonNullElse(one.valuesBehind(), 0L)));
            used.register(rows(all.stream(), ConsumerStatus::retentionUsed));
            owned.register(rows(all.stream(), one -> one.owner() == null ? 0 : 1));
            stuck.register(rows(all.stream(), one -> ConsumerHealth.isStuck(one) ? 1 : 0));
            parked.register(rows(all.stream(), one -> Objects.requireNonNullElse(one.parked(), 0)));
        }, PERIOD, PERIOD);
    }

    /** A row looks its value up, so that it stays registered while its consumer exists and no scrape misses it. */
    private List<MultiGauge.Row<?>> rows(Stream<ConsumerStatus> consumers,
            ToDoubleFunction<ConsumerStatus> value) {
        return consumers.map(ConsumerStatus::name).<
                MultiGauge.Row<?>>map(name -> MultiGauge.Row.of(Tags.of("consumer", name), () -> {
                    ConsumerStatus now = byName.get(name);
                    return now == null ? Double.NaN : value.applyAsDouble(now);
                })).toList();
    }

    @Override
    public void close() {
        timers.forEach(PeriodicTask::close);
    }
}
