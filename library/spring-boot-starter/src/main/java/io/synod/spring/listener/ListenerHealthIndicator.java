package io.synod.spring.listener;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Is down while a listener is stuck or hung. Parked values and doubts about the tables are only warnings. */
record ListenerHealthIndicator(SynodListeners listeners) implements HealthIndicator {

    @Override
    public Health health() {
        Health.Builder health = Health.up();
        for (Listener listener : listeners.all()) {
            ListenerStatus status = listener.status();
            Map<String, Object> details = new LinkedHashMap<>();
            details.put("state", status.state().name());
            details.put("delivery", status.isTransactional() ? "exactly-once" : "at-least-once");
            if (status.owner() != null) {
                details.put("owner", status.owner());
                details.put("epoch", status.epoch());
            }
            if (status.problem() != null) {
                health.down();
                details.put("problem", status.problem());
            }
            List<String> warnings = new ArrayList<>(listener.store().projection().warnings().all());
            if (status.parked() > 0) {
                warnings.addFirst("parked values: " + status.parked() + "; see 'synod consumers'");
            }
            if (!warnings.isEmpty()) {
                details.put("warning", String.join(". Also, ", warnings));
            }
            Map<String, Long> passed = listener.store().projection().warnings().passed();
            if (!passed.isEmpty()) {
                details.put("passed", passed);
            }
            if (status.lastError() != null) {
                details.put("lastError", detailsOf(status.lastError()));
            }
            health.withDetail(listener.name(), details);
        }
        return health.build();
    }

    private static Map<String, Object> detailsOf(ListenerStatus.LastError last) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("error", last.error());
        details.put("time", last.time().toString());
        if (last.position() != null) {
            details.put("position", last.position().toString());
            details.put("streams", last.streams());
        }
        return details;
    }
}
