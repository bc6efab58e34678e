package io.synod.boot.observability;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.node.access.TokenVerifier;
import org.jspecify.annotations.Nullable;

/**
 * The gauges {@code paxos.security.jwt.keys.missing} and {@code paxos.security.jwt.fetch.failing}.
 *
 * @param verifier null if the node takes no JWTs
 */
public record ProviderMetrics(@Nullable TokenVerifier verifier) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Meters meters = new Meters(registry);
        meters.gauge("paxos.security.jwt.keys.missing", () -> verifier != null && verifier.outage() != null ? 1 : 0);
        meters.gauge("paxos.security.jwt.fetch.failing", () -> verifier != null && verifier.isCutOff() ? 1 : 0);
    }
}
