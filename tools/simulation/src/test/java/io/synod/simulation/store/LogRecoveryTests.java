package io.synod.simulation.store;

import static io.synod.simulation.store.LogBench.BALLOT;
import static io.synod.simulation.store.LogBench.IDENTITY;
import static io.synod.simulation.store.LogBench.SIZES;
import static io.synod.simulation.store.LogBench.accept;
import static io.synod.simulation.store.LogBench.instances;
import static io.synod.storage.BlockFile.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.node.acceptor.wal.DamagedLogException;
import io.synod.node.acceptor.wal.WriteAheadLog;
import io.synod.protocol.RoleType;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.simulation.disk.SimulatedFileSystem.Operation;
import io.synod.simulation.node.CheckedAcceptorStore;
import io.synod.simulation.random.SeededRandom;
import io.synod.storage.CommitTag;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a start of the write-ahead log cuts, and what it refuses (rules A2 to A5). */
class LogRecoveryTests {

    enum Marking {
        MAINTENANCE, CLOSE, SCRUB_OF_A_LOST_MARK
    }

    /** A byte of a commit's state. */
    private static final int STATE_AT = 70;
    /** The byte of a commit's length in which bit 6 is worth a whole first segment. */
    private static final int LENGTH_AT = 34;

    private final LogBench bench;

    LogRecoveryTests() throws IOException {
        bench = new LogBench();
    }

    @AfterEach
    void noFileIsLeftOpen() {
        assertThat(bench.disk.openChannels()).isZero();
    }

    private void acceptAndKill(int last) throws IOException {
        WriteAheadLog log = bench.open();
        accept(log, 1, last);
        bench.kill(log);
    }

    private AbstractThrowableAssert<?, ?> refusal(StoreIdentity identity) {
        return assertThatThrownBy(() -> WriteAheadLog.open(bench.wal, identity, SIZES))
                .isInstanceOf(DamagedLogException.class);
    }

    private void requireLost(int commit, int block) {
        refusal(IDENTITY).hasMessage("commit %d was durable and cannot be read; the damage is in %s, behind offset %d",
                commit, bench.segment(1), block * BLOCK_BYTES);
    }

    @Test
    void aTornLastCommitIsCutAndItsFirstBlockCleared() throws IOException {
        acceptAndKill(2);
        bench.disk.flip(bench.segment(1), 2 * BLOCK_BYTES + STATE_AT, 0);

        try (WriteAheadLog log = bench.open()) {
            assertThat(instances(log)).containsExactly(1L);
        }
        assertThat(Arrays.copyOfRange(CheckedAcceptorStore.read(bench.segment(1)), 2 * BLOCK_BYTES, 3 * BLOCK_BYTES))
                .containsOnly(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {STATE_AT, LENGTH_AT})
    void aBadCommitBeforeAGoodOneIsDamage(int at) throws IOException {
        acceptAndKill(2);
        bench.disk.flip(bench.segment(1), BLOCK_BYTES + at, 6);

        requireLost(2, 1);
    }

    @ParameterizedTest
    @EnumSource
    void aBadLastCommitIsDamageOnceItIsMarked(Marking marking) throws IOException, InterruptedException {
        WriteAheadLog log = bench.open();
        accept(log, 1, 2);
        switch (marking) {
            case MAINTENANCE -> log.maintain();
            case CLOSE -> {
                log.close();
                log = bench.open();
            }
            case SCRUB_OF_A_LOST_MARK -> {
                log.maintain();
                Files.delete(bench.mark);
                assertThat(log.scrub(() -> {})).isEmpty();
            }
        }
        bench.kill(log);
        bench.disk.flip(bench.segment(1), 2 * BLOCK_BYTES + STATE_AT, 0);

        requireLost(3, 2);
    }

    @Test
    void aLostSealOfAnOlderSegmentIsDamage() throws IOException {
        acceptAndKill(3);
        bench.disk.flip(bench.segment(1), 3 * BLOCK_BYTES + STATE_AT, 0);

        requireLost(4, 3);
    }

    @Test
    void aNewestSegmentThatHasShrunkToZerosIsDamage() throws IOException {
        acceptAndKill(3);
        Files.write(bench.segment(2), new byte[2 * BLOCK_BYTES]);

        refusal(IDENTITY).hasMessage("%s does not have its %d bytes", bench.segment(2), SIZES.first());
    }

    @Test
    void aSegmentOfAnotherSizeIsDamage() throws IOException {
        Files.write(bench.segment(1), new byte[BLOCK_BYTES], StandardOpenOption.APPEND);

        refusal(IDENTITY).hasMessage("%s does not have its %d bytes", bench.segment(1), SIZES.first());
    }

    @Test
    void aLoneSpareNamesTheSegmentBeforeIt() throws IOException {
        try (WriteAheadLog log = bench.open()) {
            log.maintain();
        }
        Files.delete(bench.segment(1));

        refusal(IDENTITY).hasMessageEndingWith("%s may be missing", bench.segment(1));
    }

    @Test
    void theSegmentsOfAnotherStoreAreRefused() {
        refusal(new StoreIdentity("test", RoleType.ACCEPTOR, 0, IDENTITY.storageId(), new CommitTag(11, 13)))
                .hasMessageEndingWith("a commit of the store that identity.properties names");
        for (StoreIdentity other : List.of(
                new StoreIdentity("other", RoleType.ACCEPTOR, 0, IDENTITY.storageId(), IDENTITY.tag()),
                new StoreIdentity("test", RoleType.ACCEPTOR, 1, IDENTITY.storageId(), IDENTITY.tag()))) {
            refusal(other).hasMessageContaining("cannot be used: it belongs to another store");
        }
    }

    @Test
    void anAcceptAboveThePromiseIsRefused() throws IOException {
        try (WriteAheadLog log = bench.open()) {
            log.copy(List.of(new AcceptedEntry(1, BALLOT, MarkedBatches.of(1, 100))));
        }

        refusal(IDENTITY).hasMessageContaining("%s cannot be used", bench.segment(1));
    }

    @Test
    void aFailedReadIsNeverTakenForATornCommit() throws IOException {
        bench.disk.fail(Operation.READ, 1, new SeededRandom(1));
        refusal(IDENTITY).hasMessageStartingWith("%s cannot be read behind offset 0: ", bench.segment(1))
                .hasMessageNotContaining("Exception");

        bench.open().close();
    }

    @Test
    void aStartOfAMarkedLogWritesOnlyBehindItsLastCommit() throws IOException {
        bench.disk.fail(Operation.WRITE, 0, new SeededRandom(1));
        assertThatThrownBy(bench::open).isInstanceOf(IOException.class).isNotInstanceOf(DamagedLogException.class);

        bench.disk.fail(Operation.WRITE, 1, new SeededRandom(1));
        bench.open().close();
    }

    @Test
    void aStartDeletesTheSparesForGood() throws IOException {
        for (int seed = 0; seed < 8; seed++) {
            try (WriteAheadLog log = bench.open()) {
                log.maintain();
            }
            assertThat(bench.segments()).hasSize(2);

            bench.open().close();
            bench.disk.cutPower(bench.wal, new SeededRandom(seed));

            assertThat(bench.segments()).containsExactly(bench.segment(1));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void writesAreDirectWhereTheFileSystemTakesThem(boolean takesDirect) throws IOException {
        bench.disk.setTakesDirect(takesDirect);

        try (WriteAheadLog log = bench.open()) {
            assertThat(log.isDirect()).isEqualTo(takesDirect);
        }
    }
}
