package io.synod.node.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.repair.Maintenance;
import io.synod.node.learner.repair.MissingErasures;
import io.synod.node.learner.repair.Repairer;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.policy.erasure.ErasureRecord;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import io.synod.runtime.thread.Scheduler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A learner's background work goes on after a moment in which the store could not open a file. */
class UnavailableStoreTests {

    private static final Duration WAIT = Duration.ofSeconds(5);

    private final LearnerStore store = mock(LearnerStore.class);

    private DeliveredLog logWhoseFirstReadFails() {
        ProblemException failure = ProblemException.unavailable(ProblemType.UNAVAILABLE, "Too many open files");
        when(store.first()).thenReturn(1L);
        when(store.stored()).thenReturn(1L);
        when(store.snapshots()).thenReturn(List.of(1L));
        when(store.snapshotAtOrBelow(1)).thenThrow(failure);
        when(store.read(1)).thenThrow(failure).thenReturn(Deliveries.of(1, 1, "value"));
        return Logs.onStore(64, 1 << 20, store);
    }

    @Test
    void retentionGoesOnAndLosesNoOrigins(@TempDir Path directory) {
        DeliveredLog log = logWhoseFirstReadFails();
        LearnerServiceSettings settings = mock(LearnerServiceSettings.class);
        when(settings.isDurable()).thenReturn(true);
        when(settings.directory()).thenReturn(directory);

        try (Maintenance maintenance = new Maintenance(Scheduler.SYSTEM)) {
            OriginKeeper keeper = new OriginKeeper(log, settings, maintenance, Scheduler.SYSTEM);
            await().atMost(WAIT).until(() -> keeper.allowCut(1) == 1);
        }

        assertThat(log.origins().gap()).isNull();
    }

    @Test
    void theRecordOfErasuresIsStillFilled() {
        KeptErasures record = mock(KeptErasures.class);
        when(record.gaps()).thenReturn(List.of(new ErasureRecord.Gap(0, 1)));
        Repairer repairer = new Repairer(() -> PeerAddresses.NONE, Scheduler.SYSTEM);
        repairer.add(new MissingErasures(record, logWhoseFirstReadFails(), store, mock(StoreCopies.class),
                mock(PeerCalls.class)));
        repairer.start();
        try {
            await().atMost(WAIT).untilAsserted(() -> verify(record, atLeastOnce()).add(any()));
        } finally {
            repairer.stop();
        }
    }
}
