package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.node.learner.call.Backups;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.protocol.Levels;
import io.synod.simulation.option.Mix;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Random seeds notice when a call is taken out of the product's learner service, which shows that they run it. */
@Tag("long")
@Isolated("a mutant changes a class for the whole JVM")
class ServiceMutantTests {

    private static final int SEEDS_MAX = 300;
    private static final String LOG = DeliveredLog.class.getName();
    private static final String RECENT = "io.synod.node.learner.index.RecentStreams";
    private static final String SEGMENTS = "io.synod.node.learner.segment.";
    private static final String ERASER = "io.synod.node.learner.Eraser";

    static Stream<Arguments> mutants() {
        return Stream.of(
                Arguments.of("notes no origins", "io.synod.node.learner.log.StreamOrigins", "OriginTable.add",
                        Mix.SNAPSHOTS, "passes for whole from"),
                Arguments.of("takes no origins from a peer", "io.synod.node.learner.log.StreamOrigins",
                        "OriginTable.addAll", Mix.SNAPSHOTS, "passes for whole from"),
                Arguments.of("omits erased values silently", "io.synod.node.learner.log.WithoutErased",
                        "WithoutErased.noteOmission", Mix.ERASURES, "passes for whole, .* erasure"),
                Arguments.of("takes an unchanged stream for final", "io.synod.node.reading.StreamChecks",
                        "StreamChecks.mayChange", Mix.STREAMS, "T13: "),
                Arguments.of("indexes no recent stream", RECENT, "RecentStreams.addEntry", Mix.STREAMS, "model: "),
                Arguments.of("trusts an overwritten ring", RECENT, "RecentStreams.forgetBefore", Mix.STREAMS,
                        "model: "),
                Arguments.of("skips cached values", "io.synod.node.learner.log.StreamCache", "RecordedValues.replay",
                        Mix.STREAMS, "model: "),
                Arguments.of("indexes no keys", "io.synod.node.learner.index.KeyIndex", "KeyTable.add", Mix.STREAMS,
                        "U6: "),
                Arguments.of("has no mask", LOG, "Erasures.mask", Mix.ERASURES, "E2: "),
                Arguments.of("loses its notes in a crash", LOG, "LearnerStore.beginErasure", Mix.ERASURES, "E[238]: "),
                Arguments.of("leaves its memory", LOG, "RecordWindow.replace", Mix.ERASURES, "E[238]: "),
                Arguments.of("purges nothing", SEGMENTS + "SegmentedLog", "Rewrites.trim", Mix.ERASURES,
                        "E[38]: .* a dead"),
                Arguments.of("syncs no record", SEGMENTS + "SegmentWriter", "StoreFiles.syncData", Mix.STORES, "G3: "),
                Arguments.of("syncs no name of a segment", SEGMENTS + "Commit", "StoreFiles.syncDirectory", Mix.STORES,
                        "G3: "),
                Arguments.of("leaves snapshots", ERASER, "Eraser.rewriteSnapshots", Mix.ERASURES, "E[38]: .* snapshot"),
                Arguments.of("leaves checkpoints", CheckpointStore.class.getName(), "BufferedValues.erase",
                        Mix.ERASURES, "E[38]: .* (a |[.])checkpoint"),
                Arguments.of("indexes only what it delivers", StreamIndex.class.getName(), "IndexTable.addUndelivered",
                        Mix.ERASURES, "E[38]: "),
                Arguments.of("gives a backup during an erasure", Backups.class.getName(), "Backups.awaitErasures",
                        Mix.ERASURES, "E[38]: .* of a backup"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void aMutantIsCaught(String name, String caller, String method, Mix mix, String failure)
            throws IOException, ClassNotFoundException {
        Mutants.requireCaughtWithout(name, caller, method, Mutants.runs(mix, SEEDS_MAX), failure);
    }

    /** From level 6 on, the checkpoints of objects have no state at which a learner could begin (rule O7). */
    @Test
    void aLearnerThatBeginsAtTheStateOfACheckpointIsCaught() throws IOException, ClassNotFoundException {
        Mutants.requireCaughtWithout("begins at the state of a checkpoint", "io.synod.node.learner.peer.PeerSource",
                "BufferedValues.areErasedIn",
                Mutants.runs(Mix.SNAPSHOTS, SEEDS_MAX).map(run -> run.atLevel(Levels.RETENTION)), "E3: .* begins");
    }

    @Test
    void aCallThatTheProductDoesNotMakeIsNoMutant() {
        assertThatThrownBy(() -> new RemovedCall(ERASER, "Eraser.misspelled")).hasMessageContaining("does not call");
    }
}
