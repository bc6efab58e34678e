package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.simulation.store.StoreLife;
import io.synod.simulation.store.StoreSweepTests;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each way of breaking a rule of the acceptor's store, from A1 on, is caught by a seed or by a sweep. */
@Tag("slow")
@Isolated("a mutant changes a class for the whole JVM")
class StoreMutantTests {

    private static final int SEEDS_MAX = 2_000;
    private static final String WAL = "io.synod.node.acceptor.wal.";
    private static final String START = "io.synod.node.acceptor.storage.AcceptorStart";
    private static final String LOST = "A1: ";
    private static final String REFUSED = "A4: an undamaged store is refused";

    @TempDir
    private Path scratch;

    static Stream<Arguments> mutants() {
        return Stream.of(
                Arguments.of("A1 writes without a sync", "io.synod.storage.BlockFile",
                        "StoreFiles.syncData(channel);", "", LOST + "|" + REFUSED),
                Arguments.of("A1 shares a block with the commit before", WAL + "CommitWriter",
                        "newest.end += bytes.limit();", "newest.end += bytes.limit() - BLOCK_BYTES;",
                        LOST + "|" + REFUSED),
                Arguments.of("A2 takes a value for a commit", WAL + "Commit",
                        "&& header.getInt(OFFSET_AT) == place.offset()", "", REFUSED),
                Arguments.of("A2 takes a former use of the file for a commit", WAL + "Commit",
                        "&& header.getLong(SEGMENT_AT) == place.segment()", "", REFUSED),
                Arguments.of("A2 takes a torn commit for a whole one", WAL + "Commit",
                        "if (in.getInt(CHECKSUM_AT) != checksum(place.segment(), in, LENGTH_AT, bytes.length))",
                        "if (false)", LOST + "|" + REFUSED + "|has lost the batch"),
                Arguments.of("A2 leaves a torn commit to be completed", WAL + "CommitWriter", "cutTornCommit();", "",
                        LOST),
                Arguments.of("A3 frees a segment with a live accept", WAL + "CommitWriter",
                        "segment.highest > point", "segment.highest > point + 1", LOST + "|is missing"),
                Arguments.of("A3 takes the first accept of an instance", WAL + "Recovery",
                        "scan.accepts().reversed()", "scan.accepts()", LOST),
                Arguments.of("A4 cuts a bad commit before a good one", WAL + "Recovery",
                        "|| reader.begunBehind(end.offset()) > 0", "", LOST),
                Arguments.of("A4 cuts below the mark", WAL + "Recovery", "marked > last.number() ||", "", LOST),
                Arguments.of("A4 overlooks a missing newest segment", WAL + "CommitWriter",
                        "write(state, trimPoint, List.of(), spare.bytes());", "write(state, trimPoint, List.of(), 0);",
                        LOST),
                Arguments.of("A4 overlooks the lost end of an older segment", WAL + "Recovery",
                        "before.last().number() + 1 != scan.firstNumber()", "false", LOST),
                Arguments.of("A5 trusts the cache after a failed sync", WAL + "CommitWriter",
                        "writeAnew(recovered.last);", "", LOST + "|" + REFUSED),
                Arguments.of("S2 commits after a failed commit", WAL + "CommitWriter", "if (hasFailed)", "if (false)",
                        "S2: "),
                Arguments.of("A6 pads with the bytes of earlier commits", WAL + "Commit",
                        "out.put(ZEROS, 0, BlockFile.padded(length) - length).flip();",
                        "out.position(BlockFile.padded(length)).flip();", "A6: "),
                Arguments.of("A6 uses a purged segment again", WAL + "SegmentPool", "number >= cleanFrom &&", "",
                        "A6: "),
                Arguments.of("A6 leaves a deletion unsynced", WAL + "SegmentPool",
                        "StoreFiles.syncDirectory(directory.path());", "", "A6: "),
                Arguments.of("A7 hides a full disk", WAL + "SegmentPool", "hasFailed = true;", "", "A7: "),
                Arguments.of("A7 does not count the padding", WAL + "Recovery",
                        "new AcceptedPages(BlockFile.BLOCK_BYTES)", "new AcceptedPages()", "A7: "));
    }

    private ChangedSource change(String type, String present, String replacement)
            throws IOException, ClassNotFoundException {
        Path module = Path.of("../../server", type.startsWith("io.synod.node") ? "node" : "storage");
        return new ChangedSource(Class.forName(type),
                module.resolve("src/main/java").resolve(type.replace('.', '/') + ".java"), present, replacement,
                scratch);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void aMutantIsCaughtByASeed(String name, String type, String present, String replacement, String failure)
            throws IOException, ClassNotFoundException {
        long seed;
        try (ChangedSource _ = change(type, present, replacement)) {
            seed = Mutants.requireCaught(name, SEEDS_MAX, StoreLife::run, failure);
        }
        assertThatCode(() -> StoreLife.run(seed)).as("the run without the mutant").doesNotThrowAnyException();
    }

    static Stream<Arguments> conversions() {
        StoreSweepTests sweeps = new StoreSweepTests();
        ThrowingCallable cuts = () -> sweeps.thePowerIsCutAtEveryWriteAndSync(false);
        ThrowingCallable kills = () -> sweeps.thePowerIsCutAtEveryWriteAndSync(true);
        ThrowingCallable badCopy = sweeps::aCopyThatDoesNotReadBackIsNotSwitchedTo;
        return Stream.of(
                Arguments.of("A8 copies while an earlier version may still run",
                        "directory.useFormat(); StoreFiles.syncParent(forming);", "", cuts),
                Arguments.of("A8 switches without a comparison", "compare(votes, forming);", "", badCopy),
                Arguments.of("A8 keeps the half of a copy", "long leftBytes = StoreFiles.bytesBelow(forming);"
                        + " StoreFiles.deleteTree(forming);",
                        "long leftBytes = 0; if (StoreFiles.exists(forming)) {"
                                + " StoreFiles.move(forming, directory.wal());"
                                + " return; }",
                        kills));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("conversions")
    void aMutantIsFoundByASweep(String name, String present, String replacement, ThrowingCallable sweep)
            throws IOException, ClassNotFoundException {
        try (ChangedSource _ = change(START, present, replacement)) {
            assertThatThrownBy(sweep).as(name).isInstanceOfAny(AssertionError.class, StoreUnusableException.class);
        }
    }
}
