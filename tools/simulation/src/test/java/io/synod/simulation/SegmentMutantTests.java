package io.synod.simulation;

import static io.synod.simulation.segment.Fault.FAILED_SYNC;
import static io.synod.simulation.segment.Fault.KILL;
import static io.synod.simulation.segment.Fault.POWER_CUT;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.simulation.segment.Fault;
import io.synod.simulation.segment.LogDamageTests;
import io.synod.simulation.segment.LogStartTests;
import io.synod.simulation.segment.LogUpkeepTests;
import io.synod.simulation.segment.RealFilesTests;
import io.synod.simulation.segment.Scene;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each way of breaking a rule of the learner's segments, from G1 on, is caught by a sweep or by a test. */
@Tag("slow")
@Isolated("a mutant changes a class for the whole JVM")
@SuppressWarnings("JUnitMethodInvoked") // each mutant names the test that must fail with it
class SegmentMutantTests {

    private static final String PACKAGE = "io.synod.node.learner.segment.";
    private static final int SEEDS_MAX = 30;

    /** A test that may use an empty directory. */
    @FunctionalInterface
    interface Catcher {
        void run(Path directory) throws IOException, InterruptedException;
    }

    private static Catcher sweep(Fault fault, Scene scene) {
        return _ -> {
            for (int seed = 0; seed < SEEDS_MAX; seed++) {
                var _ = fault.sweep(scene, 1, seed);
            }
        };
    }

    private static Arguments mutant(String name, String type, String present, String replacement, Catcher catcher) {
        return Arguments.of(name, type, present, replacement, catcher);
    }

    static Stream<Arguments> ofReading() {
        return Stream.of(
                mutant("G1 ends a scan at the first damage", "SegmentScan", "offset + 1 :", "bytes :",
                        _ -> new LogDamageTests().aBitFlipsInSomePlaces()),
                mutant("G1 needs the table", "Segment", "return scanned().of(instance);", "return null;",
                        _ -> new LogDamageTests().eachFileIsCutShort()),
                mutant("G2 takes the records of a former file", "SegmentFormat", "name.first(), name.serial(),",
                        "name.first(),", _ -> new LogUpkeepTests().formerBytesUnderTheNewNameAreNoRecords()),
                mutant("G2 takes a chunk in another place", "SegmentFormat", "^ BitMixer.mix(seed + offset));", ");",
                        _ -> new LogDamageTests().aChunkLandsInAnotherRecord()),
                mutant("G7 loses an interrupt", "Segment", "Thread.currentThread().interrupt();", "",
                        new RealFilesTests()::anInterruptedThreadReadsAndKeepsItsInterrupt),
                mutant("G7 calls an error of the host damage", "Segment", "throw new ResourceExhaustedException(path",
                        "throw new IOException(path", new RealFilesTests()::aFileThatTheHostDoesNotOpenIsNoDamage));
    }

    static Stream<Arguments> ofCommits() {
        return Stream.of(
                mutant("G3 writes a note after its instance", "Commit", "put(instance, batch); isDraftDue = true;",
                        "put(instance, batch);", sweep(KILL, Scene.NOTE)),
                mutant("G3 writes a skip after the next instance", "Commit", "add(snapshot, mark); isDraftDue = true;",
                        "add(snapshot, mark);", sweep(KILL, Scene.SKIP_IN_LOG)),
                mutant("G3 does not sync records", "SegmentWriter", "StoreFiles.syncData(channel);", "",
                        sweep(POWER_CUT, Scene.APPENDS)),
                mutant("G3 does not sync names", "Commit", "StoreFiles.syncDirectory(files.segments.directory());", "",
                        sweep(POWER_CUT, Scene.APPENDS)),
                mutant("G3 begins a segment before the last is durable", "Commit", "tail.writer().sync();", "",
                        sweep(POWER_CUT, Scene.APPENDS)),
                mutant("G3 does not sync a snapshot", "Snapshots", "writer.sync();", "",
                        sweep(POWER_CUT, Scene.SNAPSHOT)),
                mutant("G3 writes the state before the records", "Commit", "syncRecords(); syncNames();",
                        "if (draft != null) { files.publish(draft.copy(), last, Set.of()); }"
                                + " syncRecords(); syncNames();",
                        sweep(KILL, Scene.SNAPSHOT)),
                mutant("G3 deletes before the state", "LogFiles", "next.number = state.number + 1;",
                        "next.number = state.number + 1; for (Segment one : dropped) { delete(one.name()); }",
                        sweep(KILL, Scene.CUT)),
                mutant("G4 writes one copy", "StateFiles", "overwrite(second, blocks);", "",
                        _ -> new LogDamageTests().eachFileIsMissing()),
                mutant("G4 overwrites the only sound copy first", "StateFiles",
                        "if (file.equals(copies.getLast()))", "if (false)",
                        _ -> new LogStartTests().theOnlySoundStateIsOverwrittenLast("state-b")),
                mutant("S2 commits after a failed commit", "LogFiles", "if (failure != null)", "if (false)",
                        sweep(FAILED_SYNC, Scene.APPENDS)));
    }

    static Stream<Arguments> ofRewrites() {
        return Stream.of(
                mutant("G5 does not sync the new segment", "Rewrites", "writer.sync();",
                        "if (grows) { writer.sync(); }", sweep(POWER_CUT, Scene.REWRITE)),
                mutant("G5 deletes the old segment first", "Rewrites", "RecordInput input = new",
                        "StoreFiles.delete(old.path()); RecordInput input = new", sweep(KILL, Scene.REWRITE)),
                mutant("G5 uses a file that comes back", "FoundLog", "used.test(name) ||", "true ||",
                        _ -> new LogUpkeepTests().anErasedFileDoesNotStandInForTheFileThatReplacedIt()),
                mutant("K13 deletes the last copy of a record", "Rewrites", "!lost.isEmpty() || scan", "scan",
                        _ -> new LogUpkeepTests().aDamagedFileIsKeptWhenItsRecordIsLeftOut()));
    }

    static Stream<Arguments> ofStarts() {
        return Stream.of(
                mutant("G6 cuts below the mark", "StateFiles", "isOfState ? last : state.last", "state.last",
                        _ -> new LogDamageTests().eachFileIsMissing()),
                mutant("G6 cuts before a later commit", "FoundLog", "Math.max(durable, newest.durableThrough())",
                        "durable", _ -> new LogStartTests().aLaterCommitShowsThatABadRecordWasDurable()),
                mutant("G6 cuts before a later segment", "FoundLog", "Math.max(marked, newest.first() - 1)", "marked",
                        _ -> new LogStartTests().aLaterSegmentShowsThatABadRecordWasDurable()),
                mutant("G6 calls a torn commit damage", "Commit", "!hasUnsyncedRecords,", "true,",
                        _ -> new LogStartTests().aTornCommitIsCutAlthoughItsEndIsSound()),
                mutant("G6 trusts the cache for a segment", "LogStart", "isTorn || mayBeUnsynced ||", "isTorn ||",
                        sweep(FAILED_SYNC, Scene.APPENDS)),
                mutant("G6 trusts the cache for the state", "LogStart", "stateFiles.writeNewestAnew();", "",
                        _ -> new LogStartTests().aPowerCutAfterAFailedSyncOfAStateLeavesAState()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"ofReading", "ofCommits", "ofRewrites", "ofStarts"})
    void aMutantIsCaught(String name, String type, String present, String replacement, Catcher catcher,
            @TempDir Path scratch) throws IOException, ClassNotFoundException {
        Path source = Path.of("../../server/node/src/main/java", (PACKAGE + type).replace('.', '/') + ".java");
        try (ChangedSource _ = new ChangedSource(Class.forName(PACKAGE + type), source, present, replacement,
                scratch)) {
            assertThatThrownBy(() -> catcher.run(scratch.resolve("volume")), "%s", name)
                    .isInstanceOf(AssertionError.class);
        }
    }
}
