package io.synod.node.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.learner.output.ReadIndex;
import io.synod.node.learner.index.Backlogs;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.LogSearch;
import io.synod.node.learner.log.LogSources;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.policy.erasure.Erasures;
import io.synod.node.policy.retention.KeptBeginning;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogPosition;
import io.synod.response.ValuePage;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Reads at a learner whose store lacks the beginning, gets it back, or has a hole. Instance N has the time 10 N. */
class PartialLogTests {

    private static final long LAST = 20;

    private final DeliveredLog log;
    private long first = 1;
    private long kept = 1;
    private InstanceRanges holes = InstanceRanges.NONE;
    private InstanceRanges lost = InstanceRanges.NONE;
    private InstanceRanges givenUp = InstanceRanges.NONE;
    private boolean growsAtARead;

    PartialLogTests() {
        LearnerStore store = mock(LearnerStore.class);
        when(store.first()).thenAnswer(_ -> first);
        when(store.stored()).thenReturn(LAST);
        when(store.read(anyLong())).thenAnswer(call -> {
            long instance = call.getArgument(0);
            if (holes.contains(instance)) {
                throw new RecordDamagedException(instance, holes.around(instance), "a bit", new IOException());
            }
            boolean isHeld = instance >= first;
            first = growsAtARead ? 1 : first;
            return isHeld ? Deliveries.timed(Deliveries.of(instance, instance, "v"), 10 * instance) : null;
        });
        LogSources cluster = mock(LogSources.class, CALLS_REAL_METHODS);
        when(cluster.keptFrom()).thenAnswer(_ -> kept);
        when(cluster.lost()).thenAnswer(_ -> lost);
        when(cluster.givenUp()).thenAnswer(_ -> givenUp);
        log = new DeliveredLog(4, 1_000_000, store, null, cluster, Erasures::new);
    }

    private ValuePage page(String... pairs) throws InterruptedException {
        Map<String, String[]> query = new HashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            query.put(pairs[i], new String[] {pairs[i + 1]});
        }
        return new ValuePages(log, new LogWatch(log), _ -> new ReadIndex(1, log.logId(), LAST)).page(query,
                ReaderBudget.ofService().open("test"));
    }

    private static String timeOf(long instance) {
        return Instant.ofEpochMilli(10 * instance).toString();
    }

    private void assertSentElsewhere(String... pairs) {
        assertThat(catchThrowableOfType(ProblemException.class, () -> page(pairs)).members())
                .containsEntry("status", 503).containsEntry("elsewhere", true);
    }

    @Test
    void onlyAReadThatNeedsTheBeginningIsSentElsewhere() throws InterruptedException {
        first = 10;
        assertSentElsewhere("from", "earliest");
        assertSentElsewhere("from", timeOf(5));
        assertSentElsewhere("order", "newest");
        assertThat(page("from", timeOf(11)).values()).hasSize(10);
        assertThat(page("order", "newest", "limit", "3").values()).hasSize(3);
        assertSentElsewhere();
        assertThat(page("linearizable", "false").complete()).isFalse();

        kept = 10;
        assertThat(page("from", "earliest").complete()).isFalse();
        assertThat(page("order", "newest").complete()).isFalse();
    }

    @Test
    void aPositionIsGoneForGoodOnlyIfTheClusterHasDroppedIt() {
        first = 10;
        kept = 5;
        assertThat(catchThrowableOfType(PositionGoneException.class, () -> log.get(4)).isElsewhere()).isFalse();
        assertThat(catchThrowableOfType(PositionGoneException.class, () -> log.get(5)).isElsewhere()).isTrue();
        assertThat(log.cluster().keptPosition(LogPosition.NOWHERE)).hasToString("5:0");
        assertThatThrownBy(() -> log.cluster().keptPosition(LogPosition.atStartOf(4)))
                .hasMessageContaining("begins at 5:0");

        kept = KeptBeginning.UNKNOWN;
        assertThatThrownBy(() -> log.cluster().keptPosition(LogPosition.NOWHERE))
                .hasMessageContaining("has not answered");
    }

    @Test
    void aBeginningThatComesBackDuringAReadIsNotPassed() throws InterruptedException {
        growsAtARead = true;
        kept = 10;
        first = 10;
        assertThat(page("from", "earliest").complete()).isFalse();
        first = 10;
        assertSentElsewhere("from", timeOf(5));
        first = 10;
        assertThat(page("from", "5").values()).hasSize(16);
    }

    @Test
    void aHoleIsNamedAndIsLostOnlyIfNoLearnerHasIt() {
        holes = InstanceRanges.of(8, 12);
        lost = InstanceRanges.of(9, 10);
        assertThat(damageAt(8)).containsEntry("elsewhere", true).containsEntry("lost", false)
                .containsEntry("continuesAt", 13L);
        assertThat(damageAt(10)).doesNotContainKey("elsewhere").containsEntry("lost", true)
                .containsEntry("detail", "instances 9 to 10 are lost at every learner; the log continues at 11");
        assertThat(LogSearch.millisFrom(log, 8)).isZero();
        StreamIndex index = new StreamIndex(log, null, mock(), Scheduler.SYSTEM);
        assertThat(new Backlogs(log, index).of(List.of(LogPosition.atStartOf(1))).values())
                .containsExactly(new Backlogs.Backlog(null, 10));
    }

    @Test
    void aReadBackwardsGivesTheValuesAfterAHoleBeforeItNamesTheHole() throws InterruptedException {
        holes = InstanceRanges.of(8, 12);
        ValuePage newest = page("order", "newest");

        assertThat(newest.values()).hasSize(8);
        assertThatThrownBy(() -> page("order", "newest", "from", newest.next())).hasMessageContaining("12");
    }

    @Test
    void aRangeThatIsGivenUpIsPassedOnlyByAPageThatCanSaySo() throws InterruptedException {
        holes = InstanceRanges.of(8, 12);
        lost = holes;
        assertThatThrownBy(() -> page("from", "earliest", "stream", "s")).hasMessageContaining("8");

        givenUp = holes;
        ValuePage history = page("from", "earliest", "stream", "s");

        assertThat(history.complete()).isFalse();
        assertThat(history.next()).isEqualTo("21:0");
        assertThat(page("from", "earliest").next()).isEqualTo("8:0");
        assertThatThrownBy(() -> page("from", "2", "stream", "s")).hasMessageContaining("8");
    }

    private Map<String, Object> damageAt(long instance) {
        return Map.copyOf(ReadProblems
                .damaged(catchThrowableOfType(RecordDamagedException.class, () -> log.get(instance))).members());
    }

    @Test
    void aReadByTimeFailsOnlyIfItMayBeginInAHole() throws InterruptedException {
        holes = InstanceRanges.of(8, 12);
        for (long instance = 1; instance <= LAST; instance++) {
            String time = timeOf(instance);
            if (instance >= 8 && instance <= 13) {
                assertThatThrownBy(() -> page("from", time)).hasMessageContaining("8 to 12");
            } else {
                assertThat(page("from", time).values().getFirst().instance()).isEqualTo(instance);
            }
        }
    }
}
