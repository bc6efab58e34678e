package io.synod.node.policy.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.policy.retention.KeepingEffect.Append;
import io.synod.node.policy.retention.KeepingEffect.Refresh;
import io.synod.node.policy.retention.ObjectKeeping.Allowance;
import io.synod.node.policy.retention.ObjectKeeping.Holdings;
import io.synod.protocol.entry.ObjectLayout;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule O1. */
class ObjectKeepingTests {

    private static final String SEATS = ObjectLayout.SNAPSHOTS + "seats";
    private static final Refresh REFRESH = new Refresh(List.of(SEATS));

    private final ObjectKeeping keeping = new ObjectKeeping();

    private static List<ObjectBase> seatsAt(long instance) {
        return List.of(new ObjectBase(SEATS, instance));
    }

    /** The learner has delivered 300, has stored the instances from 11 to 200, and has a snapshot at 180. */
    private static Holdings with(List<ObjectBase> newest) {
        return new Holdings(11, 200, 300, 180, newest);
    }

    @Test
    void theLogAfterACheckpointStaysUntilItsValuesAreAppended() {
        assertThat(keeping.onCutWanted(100, with(seatsAt(40)))).isEqualTo(new Allowance(40, REFRESH));
        assertThat(keeping.onDone(with(seatsAt(40)))).isEqualTo(new Append(seatsAt(40), 180));
        assertThat(keeping.onCutWanted(100, with(seatsAt(40)))).isEqualTo(new Allowance(40, null));
        assertThat(keeping.onDone(with(seatsAt(90)))).isEqualTo(new Append(seatsAt(90), 180));
        assertThat(keeping.onDone(with(seatsAt(180)))).isNull();
        assertThat(keeping.onCutWanted(100, with(seatsAt(180)))).isEqualTo(new Allowance(100, null));
    }

    @Test
    void aCheckpointInTheOlderHalfOfTheRemainingLogIsMovedBeforeItIsInTheWay() {
        assertThat(keeping.onCutWanted(100, with(seatsAt(150)))).isEqualTo(new Allowance(100, null));
        assertThat(keeping.onCutWanted(100, with(seatsAt(149)))).isEqualTo(new Allowance(100, REFRESH));
    }

    @Test
    void onlyObjectsWhoseLogIsRetainedHoldTheLog() {
        Holdings own = with(List.of(new ObjectBase(SEATS, 9), new ObjectBase("books", 20),
                new ObjectBase(ObjectLayout.SKIPS + "seats", 30)));

        assertThat(keeping.onCutWanted(100, own)).isEqualTo(new Allowance(100, null));
    }

    @Test
    void aFailedTaskBeginsAgainAtTheNextWantedCut() {
        assertThat(keeping.onCutWanted(100, with(seatsAt(10)))).isEqualTo(new Allowance(10, REFRESH));
        keeping.onFailed();

        assertThat(keeping.onCutWanted(100, with(seatsAt(10)))).isEqualTo(new Allowance(10, REFRESH));
    }

    /** A learner that catches up copies checkpoints that are ahead of its store, and stores long stretches at once. */
    @Test
    void aCutThatIsNotDurableYetDoesNotPassACheckpoint() {
        assertThat(keeping.onCutWanted(300, with(seatsAt(290)))).isEqualTo(new Allowance(290, REFRESH));
        assertThat(keeping.onDone(with(seatsAt(290)))).isNull();
    }

    @Test
    void aCheckpointAheadOfTheLogDoesNotFreeTheLogAfterTheOneBefore() {
        assertThat(keeping.onCutWanted(100, with(List.of(new ObjectBase(SEATS, 40), new ObjectBase(SEATS, 301)))))
                .isEqualTo(new Allowance(40, null));
        assertThat(keeping.onCutWanted(100, with(List.of(new ObjectBase(SEATS, 40), new ObjectBase(SEATS, 300)))))
                .isEqualTo(new Allowance(100, null));
    }

    @Test
    void withoutASnapshotAfterTheCutTheValuesAreAppendedUpToTheLastDurableInstance() {
        assertThat(keeping.onCutWanted(190, with(seatsAt(40)))).isEqualTo(new Allowance(40, REFRESH));
        assertThat(keeping.onDone(with(seatsAt(40)))).isEqualTo(new Append(seatsAt(40), 200));
    }
}
