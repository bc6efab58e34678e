package io.synod.internal.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RolloutTests {

    private static final long LATE = Rollout.OBJECTIONS_NANOS;

    private final Rollout rollout = new Rollout(false, 0);
    private final CompletableFuture<Void> request = rollout.request();
    private final CompletableFuture<Long> caughtUp = new CompletableFuture<>();

    @BeforeEach
    void waitForObjections() {
        assertThat(rollout.next(true, 0)).isEqualTo(Rollout.Step.PROPOSE);
        rollout.onProposed(0);
        assertThat(rollout.next(true, LATE)).isEqualTo(Rollout.Step.CATCH_UP);
        rollout.onCatchingUp(caughtUp);
    }

    @Test
    void aVersionIsActivatedOnlyAfterTheBacklog() {
        assertThat(rollout.next(true, 2 * LATE)).isEqualTo(Rollout.Step.NONE);

        caughtUp.complete(9L);

        assertThat(rollout.next(true, 2 * LATE)).isEqualTo(Rollout.Step.ACTIVATE);
        assertThat(rollout.onTried(2 * LATE)).isTrue();
    }

    @Test
    void anObjectionDuringTheTrialStillCounts() {
        caughtUp.complete(9L);
        assertThat(rollout.next(true, LATE)).isEqualTo(Rollout.Step.ACTIVATE);

        rollout.onObjection(LATE);

        assertThat(rollout.onTried(LATE)).isFalse();
        assertThat(request).isCompletedExceptionally();
    }

    @Test
    void additionsAreNotAnnouncedAsANewVersion() {
        assertThat(CopyEntries.describeActivation("hall", 1, 1, "7:0"))
                .isEqualTo("Additions to version 1 of 'hall' are active from 7:0 on");
        assertThat(CopyEntries.describeActivation("hall", 1, 2, "7:0")).startsWith("Version 2 of 'hall' is active");
    }
}
