package io.synod.spring;

import io.synod.Position;
import io.synod.Synod;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Reports the health of the connection to the cluster. The status is down if a channel adapter or a copy of a
 * replicated object has failed. It is also down if the indicator asks the acceptors where the log ends, and fewer than
 * a quorum answer. Warnings about copies appear as details, and do not change the status.
 */
final class SynodHealthIndicator extends AbstractHealthIndicator {

    private static final long ANSWER_SECONDS_MAX = 2;

    private final Synod synod;
    private final Supplier<Stream<HealthPart>> parts;

    SynodHealthIndicator(Synod synod, Supplier<Stream<HealthPart>> parts) {
        super("the cluster does not report where the log ends");
        this.synod = synod;
        this.parts = parts;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) throws Exception {
        List<String> problems = new ArrayList<>(synod.stoppedCopies());
        for (HealthPart part : parts.get().toList()) {
            String problem = part.problem();
            if (problem != null) {
                problems.add(problem);
            }
        }
        List<String> warnings = synod.copyWarnings();
        if (!warnings.isEmpty()) {
            builder.withDetail("warnings", warnings);
        }
        if (!problems.isEmpty()) {
            builder.down().withDetail("problems", problems);
            return;
        }
        Position position = synod.position().get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
        builder.up().withDetail("log", position.log()).withDetail("instance", position.instance());
    }
}
