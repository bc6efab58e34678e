package io.synod.spring;

import io.synod.Position;
import io.synod.Synod;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/** Up while a learner can tell how far the log is, which takes a quorum of acceptors. */
final class SynodHealthIndicator extends AbstractHealthIndicator {

    private static final long ANSWER_SECONDS_MAX = 2;

    private final Synod synod;

    SynodHealthIndicator(Synod synod) {
        super("the cluster does not tell how far the log is");
        this.synod = synod;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) throws Exception {
        Position position = synod.position().get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
        builder.up().withDetail("log", position.log()).withDetail("instance", position.instance());
    }
}
