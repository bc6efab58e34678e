package io.synod.simulation.store;

import static io.synod.simulation.store.LogBench.ACCEPT_HEADER_BYTES;
import static io.synod.simulation.store.LogBench.SIZES;
import static io.synod.simulation.store.LogBench.accept;
import static io.synod.simulation.store.LogBench.accepted;
import static io.synod.simulation.store.LogBench.instances;
import static io.synod.simulation.store.LogBench.trim;
import static io.synod.storage.BlockFile.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.acceptor.state.AcceptorWrite;
import io.synod.node.acceptor.wal.DamagedLogException;
import io.synod.node.acceptor.wal.WriteAheadLog;
import io.synod.protocol.Ballot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How a running write-ahead log takes room and gives it back: commits, spares, purges and scrubs (rules A6, A7). */
class LogSpaceTests {

    private final LogBench bench;
    private WriteAheadLog log;

    LogSpaceTests() throws IOException {
        bench = new LogBench();
        log = bench.open();
    }

    @AfterEach
    void noLockIsLeftHeldAndNoFileOpen() {
        FutureTask<Boolean> commit = new FutureTask<>(() -> {
            log.copy(List.of());
            return true;
        });
        Thread.ofPlatform().daemon().start(commit);
        assertThat(commit).succeedsWithin(Duration.ofSeconds(10));
        log.close();
        assertThat(bench.disk.openChannels()).isZero();
    }

    private void restart() throws IOException {
        log.close();
        log = bench.open();
    }

    private void acceptAndMaintain(int first, int last) throws IOException {
        for (int instance = first; instance <= last; instance++) {
            accept(log, instance, instance);
            log.maintain();
        }
    }

    private void promise() throws IOException {
        log.commit(List.of(new AcceptorWrite.Promised(new Ballot(bench.lastCommit(), 0, 1))));
    }

    @Test
    void aGroupIsSplitIntoCommitsOfTheLargestSize() throws IOException {
        log.commit(IntStream.rangeClosed(1, 4).mapToObj(id -> accepted(id, BLOCK_BYTES - ACCEPT_HEADER_BYTES))
                .toList());

        // Each of the two commits needs a segment of its own, and so a seal before it.
        assertThat(bench.lastCommit()).isEqualTo(5);
        assertThat(instances(log)).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void aBatchAboveTheLargestSegmentGetsOneOfItsOwnSize() throws IOException {
        int bytes = 3 << 19;
        log.commit(List.of(accepted(1, bytes)));
        restart();

        assertThat(Files.size(bench.segment(2))).isEqualTo(bytes + 2L * BLOCK_BYTES);
        assertThat(instances(log)).containsExactly(1L);
    }

    @Test
    void aCopyLeavesTheLogToOtherThreads() throws IOException {
        log.copy(List.of());

        assertThat(bench.lastCommit()).isEqualTo(2);
    }

    @Test
    void anIdleLogWritesNothing() throws IOException {
        acceptAndMaintain(1, 20);
        assertThat(log.isMaintenanceDue()).isFalse();

        bench.disk.failAfter(0);
        log.maintain();
        bench.disk.heal();
    }

    @Test
    void aTrimKeepsThreeLargeSegmentsAsSparesAndDeletesTheOthers() throws IOException {
        acceptAndMaintain(1, 60);
        trim(log, 60);
        log.maintain();

        assertThat(bench.segments()).hasSize(4)
                .allSatisfy(segment -> assertThat(Files.size(segment)).isEqualTo(SIZES.largest()));
        bench.disk.setFreeBytes(0);
        accept(log, 61, 80);
        restart();
        assertThat(instances(log)).hasSize(20);
    }

    @Test
    void aLongLogGetsALargeSpareAfterARestartToo() throws IOException {
        accept(log, 1, 10);
        restart();
        log.maintain();

        assertThat(Files.size(bench.segments().getLast())).isEqualTo(SIZES.largest());
    }

    @Test
    void aReadKeepsOneSegmentOpenUntilThatIsTrimmed() throws IOException {
        accept(log, 1, 4);
        assertThat(instances(log)).hasSize(4);
        assertThat(log.read(1, 1)).hasSize(1);
        accept(log, 5, 5);
        assertThat(bench.disk.openChannels()).isEqualTo(2);

        trim(log, 2);

        assertThat(bench.disk.openChannels()).isEqualTo(1);
    }

    @Test
    void frequentPurgesMakeSmallSegments() throws IOException, InterruptedException {
        accept(log, 1, 4);
        trim(log, 4);
        int newest = bench.segments().size();

        log.purge(() -> {});
        assertThat(bench.segments()).containsExactly(bench.segment(newest + 1));
        assertThat(Files.size(bench.segment(newest + 1))).isEqualTo(SIZES.largest());

        log.purge(() -> {});
        assertThat(Files.size(bench.segment(newest + 2))).isEqualTo(SIZES.first());
    }

    @Test
    void aPurgePausesAfterEachStepAndFreesSegmentsAsItGoes() throws IOException, InterruptedException {
        acceptAndMaintain(1, 70);
        trim(log, 40);
        log.maintain();
        int before = bench.segments().size();
        List<Long> commits = new ArrayList<>(List.of(bench.lastCommit()));

        log.purge(() -> {
            assertThat(bench.lastCommit() - commits.getLast()).as("a seal and a copy").isLessThanOrEqualTo(2);
            assertThat(bench.segments()).hasSizeLessThanOrEqualTo(before + 2);
            commits.add(bench.lastCommit());
        });

        assertThat(bench.lastCommit() - commits.getLast()).isLessThanOrEqualTo(2);
        assertThat(instances(log)).hasSize(30);
    }

    @Test
    void purgesThatMeetADamagedBatchAddNoSegmentsAndSucceedAfterItsTrim() throws IOException, InterruptedException {
        accept(log, 1, 3);
        // The length of the batch then reaches beyond the segment.
        bench.disk.flip(bench.segment(1), bench.firstBatchOffset() - ACCEPT_HEADER_BYTES + 6, 6);
        assertThatThrownBy(() -> log.purge(() -> {})).isInstanceOf(DamagedLogException.class);
        List<Path> segments = bench.segments();

        assertThatThrownBy(() -> log.purge(() -> {})).hasMessageContaining("has lost the batch of instance 1");
        assertThat(bench.segments()).isEqualTo(segments);

        trim(log, 1);
        log.purge(() -> {});
        assertThat(MarkedBatches.below(bench.wal)).containsExactly(2, 3);
    }

    @Test
    void aScrubCopiesAnOldAcceptForwardOnceTwoLargeSegmentsAreDead() throws IOException, InterruptedException {
        accept(log, 1, 1);
        // The accept counts for two of these blocks, since a copy of it would take as much room again.
        while (bench.lastCommit() < 2 + 2 * SIZES.largest() / BLOCK_BYTES) {
            promise();
        }
        assertThat(log.scrub(() -> {})).isEmpty();
        assertThat(bench.segments()).contains(bench.segment(1));

        promise();
        assertThat(log.scrub(() -> {})).isEmpty();

        assertThat(bench.segments()).hasSize(1);
        assertThat(instances(log)).containsExactly(1L);
    }

    @Test
    void aScrubNamesWhatItHasRepairedAndEndsAtAPauseThatThrows() throws IOException, InterruptedException {
        accept(log, 1, 3);
        assertThatThrownBy(() -> log.scrub(() -> {
            throw new InterruptedException();
        })).isInstanceOf(InterruptedException.class);
        bench.disk.flip(bench.segment(1), 0, 0);

        assertThat(log.scrub(() -> {})).isEqualTo(bench.segment(1) + " has lost the commit at offset 0");

        restart();
        assertThat(instances(log)).containsExactly(1L, 2L, 3L);
    }
}
