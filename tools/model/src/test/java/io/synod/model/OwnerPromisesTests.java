package io.synod.model;

import static io.synod.model.Scene.at;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Each history keeps the promises about owners of consumers until its last step. */
class OwnerPromisesTests {

    private final Scene scene = new Scene();
    private final Owners owners = scene.history.ownersOf(new Write.Consumer("c", Selection.of("s")));

    OwnerPromisesTests() {
        List.of("a", "b", "c").forEach(id -> scene.submit(id, "s"));
        scene.readAll("L1", "a", "b", "c");
    }

    private ClaimCall granted(long epoch, long generation) {
        ClaimCall claim = owners.claim("owner");
        claim.granted(epoch);
        claim.inGeneration(generation, at(1));
        return claim;
    }

    private static void handle(ClaimCall claim, long... instances) {
        for (long instance : instances) {
            claim.handling("L1", at(instance));
            claim.passed(at(instance));
        }
    }

    private void assertBreaks(Promise promise, Runnable lastStep) {
        assertThat(scene.broken()).isEmpty();
        lastStep.run();
        assertThat(scene.broken()).containsExactly(promise);
    }

    @Test
    void epochsRise() {
        granted(5, 1);
        assertBreaks(Promise.ONE_OWNER, () -> granted(4, 1));
    }

    @Test
    void noEpochIsGivenTwice() {
        ClaimCall slow = owners.claim("slow");
        granted(5, 1);
        assertBreaks(Promise.ONE_OWNER, () -> slow.granted(5));
    }

    @Test
    void leasesDoNotOverlap() {
        ClaimCall first = granted(2, 1);
        first.confirm(() -> true);
        granted(3, 1).confirm(() -> true);
        assertBreaks(Promise.ONE_OWNER, () -> first.confirm(() -> true));
    }

    @Test
    void onlyAMoveFromBeforeATakeoverMaySucceed() {
        ClaimCall first = granted(2, 1);
        Runnable early = first.move();
        granted(3, 1).move().run();
        early.run();
        assertBreaks(Promise.FENCED_MOVE, first.move());
    }

    @Test
    void onlyAMoveFromBeforeTheEndOfAResetMaySucceed() {
        ClaimCall first = granted(2, 1);
        Runnable reset = owners.reset();
        first.move().run();
        reset.run();
        assertBreaks(Promise.FENCED_MOVE, first.move());
    }

    @Test
    void aRestoreMayUndoATakeover() {
        ClaimCall first = granted(2, 1);
        granted(3, 1);
        scene.recover("L2", "L1", 3);
        first.move().run();
        assertThat(scene.broken()).isEmpty();
    }

    @Test
    void theNextOwnerIsToldOfAReset() {
        granted(2, 1);
        owners.reset().run();
        assertBreaks(Promise.GENERATION, () -> granted(4, 1));
    }

    @Test
    void afterAResetTheOldestValueComesFirst() {
        handle(granted(2, 1), 1, 2);
        handle(granted(3, 1), 2, 3);
        owners.reset().run();
        assertBreaks(Promise.GENERATION, () -> handle(granted(5, 4), 3));
    }

    @Test
    void anOwnerDoesNotGoBack() {
        ClaimCall claim = granted(2, 1);
        handle(claim, 1, 2, 2);
        assertBreaks(Promise.GENERATION, () -> handle(claim, 1));
    }

    @Test
    void aFailedValueIsPassedOnlyByASkip() {
        granted(2, 1).handling("L1", at(1));
        owners.skip(at(1));
        granted(4, 1).handling("L1", at(2));
        assertBreaks(Promise.GENERATION, () -> handle(granted(5, 1), 3));
    }
}
