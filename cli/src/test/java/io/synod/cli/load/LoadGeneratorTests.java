package io.synod.cli.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cli.shared.CommandFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class LoadGeneratorTests {

    private static final Duration HOUR = Duration.ofHours(1);

    private final List<String> lines = new ArrayList<>();
    private final LoadGenerator generator = new LoadGenerator(10, 64, lines::add);

    @Test
    void whatIsDoneBeforeAndAfterTheMeasurementIsNotCounted() throws InterruptedException {
        long minuteAgo = System.nanoTime() - TimeUnit.MINUTES.toNanos(1);
        LoadReport report = generator.run(load -> {
            load.done(1_000_000, minuteAgo);
            load.begin();
            while (!load.awaitOver(Duration.ofMillis(1))) {
                load.done(load.outstanding(), System.nanoTime());
                load.doneUntimed(load.outstanding());
            }
            load.done(1_000_000, minuteAgo);
        }, Duration.ofMillis(50), Duration.ofMillis(500));
        assertThat(report.seconds()).isGreaterThanOrEqualTo(0.5);
        assertThat(report.delivered()).isBetween(20L, 999_999L).isGreaterThan(report.latencyNanos().getTotalCount());
        assertThat(report.latencyNanos().getMaxValue()).isLessThan(TimeUnit.SECONDS.toNanos(30));
        assertThat(lines).singleElement().asString().startsWith("   1 s");
    }

    @Test
    void aTargetThatFailsEndsTheLoadAtOnceWithItsCause() {
        assertThatThrownBy(() -> generator.run(load -> {
            load.begin();
            throw new IOException("the connection ended");
        }, HOUR, HOUR)).isInstanceOf(CommandFailure.class).hasMessage("the connection ended");
    }

    @Test
    void aFailureWhileTheLastOperationsEndLeavesNoReport() {
        assertThatThrownBy(() -> generator.run(load -> {
            load.begin();
            var _ = load.awaitOver(HOUR);
            throw new IllegalStateException("lost");
        }, Duration.ZERO, Duration.ofMillis(1))).hasMessage("lost");
    }

    @Test
    void aTargetThatStopsEarlyIsAFailure() {
        assertThatThrownBy(() -> generator.run(LoadGenerator::begin, HOUR, HOUR))
                .hasMessage("the target ended before the load was over");
    }

    @Test
    void aLoadThatIsEndedWhileItsTargetConnectsReportsNothingDone() throws InterruptedException {
        LoadReport report = generator.run(load -> {
            load.end();
            var _ = load.awaitOver(HOUR);
        }, HOUR, null);
        assertThat(report.delivered()).isZero();
        assertThat(lines).isEmpty();
    }
}
