package io.synod.node.learner.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.log.StreamOrigins.Gap;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamFilter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In these logs, the instance N has the only value of the stream s-N. */
class StreamOriginsTests {

    private static Delivered instance(long number) {
        return Deliveries.of(number, Deliveries.run(Deliveries.SESSION, number, 0,
                new Labels(List.of("s-" + number), Map.of()).attachTo(Bytes.EMPTY)));
    }

    private static StreamOrigins noted(StreamOrigins origins, int first, int last) {
        IntStream.rangeClosed(first, last).forEach(number -> assertThat(origins.note(instance(number), true)).isTrue());
        return origins;
    }

    private static StreamOrigins small() {
        return new StreamOrigins(16, 64);
    }

    private static boolean isLost(StreamOrigins origins, String stream, long firstRetained) {
        return origins.mayBeginBefore(StreamFilter.of(List.of(stream)), firstRetained);
    }

    @Test
    void t10AStreamHasLostValuesOnlyIfItBeganInTheDroppedPart() {
        StreamOrigins origins = noted(small(), 1, 5);
        assertThat(List.of("s-1", "s-2", "s-3", "new", "s-*")).map(name -> isLost(origins, name, 3))
                .containsExactly(true, true, false, false, true);
        assertThat(origins.mayBeginBefore(null, 2)).isTrue();
        assertThat(origins.mayBeginBefore(null, 1)).isFalse();
    }

    @Test
    void t10InstancesThatWereNotNotedMayHaveAnyStream() {
        StreamOrigins origins = noted(small(), 1, 2);
        assertThat(isLost(origins, "new", 4)).isTrue();
        origins.skip(5);
        assertThat(isLost(noted(origins, 6, 7), "new", 3)).isFalse();
        assertThat(isLost(origins, "new", 6)).isTrue();
    }

    @Test
    void t10AFullTableForgetsNoStreamAndStillTellsNewOnes() {
        int streams = 300_000;
        StreamOrigins written = new StreamOrigins();
        IntStream.rangeClosed(1, streams).forEach(number -> written.add(Bytes.ofUtf8("s-" + number), 1));
        var _ = written.note(instance(1), true);
        StreamOrigins origins = new StreamOrigins();
        origins.load(ByteBuffer.wrap(written.toBytes()), 1);

        assertThat(IntStream.rangeClosed(1, streams).filter(n -> isLost(origins, "s-" + n, 2)).count())
                .isEqualTo(streams);
        assertThat(IntStream.range(0, 10_000).filter(n -> isLost(origins, "new-" + n, 2)).count()).isZero();
    }

    @Test
    void aFullTableTakesOnlyAnInstanceThatIsAboutToGo() {
        StreamOrigins origins = noted(small(), 1, 12);
        assertThat(origins.note(instance(13), false)).isFalse();
        assertThat(isLost(origins, "s-3", 2)).isFalse();
        assertThat(isLost(noted(origins, 13, 13), "s-3", 4)).isTrue();
        assertThat(isLost(origins, "s-13", 13)).isFalse();
    }

    @Test
    void t10AnotherLearnerFillsAGapThatItCovers() {
        StreamOrigins late = small();
        late.skip(30);
        Gap gap = new Gap(1, 30);
        StreamOrigins peer = noted(small(), 1, 29);
        assertThat(peer.offer(gap)).isEmpty();
        assertThatIllegalArgumentException().isThrownBy(() -> late.fill(gap, peer.toBytes()));

        late.fill(gap, noted(peer, 30, 31).offer(gap));

        assertThat(IntStream.rangeClosed(1, 31).filter(n -> !isLost(late, "s-" + n, 31))).containsExactly(31);
    }

    @Test
    void t10ANewLogTakesOverOnlyTheOriginsOfItsInheritedPart() {
        StreamOrigins origins = small();
        origins.load(ByteBuffer.wrap(noted(small(), 1, 9).toBytes()), 4);
        assertThat(isLost(origins, "s-4", 5)).isTrue();
        assertThat(isLost(origins, "new", 5)).isFalse();
        assertThat(isLost(origins, "new", 6)).isTrue();
    }

    @Test
    void t10AGapCountsFromItsFirstInstanceThroughItsLast() {
        StreamOrigins origins = noted(small(), 1, 2);
        origins.skip(5);
        noted(origins, 6, 7);

        assertThat(isLost(origins, "new", 4)).isTrue();
        assertThat(origins.offer(new Gap(5, 7))).isEmpty();
        assertThat(origins.offer(new Gap(6, 7))).isNotEmpty();
    }

    @Test
    void t10AGapOutlastsARestartIfTheLogStillReachesIt() {
        StreamOrigins written = noted(small(), 1, 2);
        written.skip(5);
        StreamOrigins reaching = small();
        StreamOrigins shorter = small();

        reaching.load(ByteBuffer.wrap(written.toBytes()), 3);
        shorter.load(ByteBuffer.wrap(written.toBytes()), 2);

        assertThat(isLost(reaching, "new", 4)).isTrue();
        assertThat(shorter.gap()).isNull();
    }

    @Test
    void t10AStreamThatOnlyTheFilterKnowsOutlastsARestart() {
        for (long last : List.of(1L, 30L)) {
            StreamOrigins origins = small();
            origins.load(ByteBuffer.wrap(noted(small(), 1, 30).toBytes()), last);

            assertThat(isLost(origins, "s-1", 2)).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2"})
    void aFullTableTakesADeliveryOnlyIfTheStoreKeepsNothing(long firstStored, long noted) {
        LearnerStore store = mock();
        DeliveredLog log = Logs.onStore(2, 1_000, store);
        log.append(instance(1));
        for (int stream = 0; log.origins().hasRoom(); stream++) {
            log.origins().add(Bytes.ofUtf8("other-" + stream), 1);
        }
        when(store.stored()).thenReturn(1L);
        when(store.first()).thenReturn(firstStored);

        log.append(instance(2));

        assertThat(log.origins().through()).isEqualTo(noted);
    }

    @Test
    void t10ALogThatSkipsToASnapshotHasAGapOfJustTheSkippedInstances() {
        DeliveredLog log = Logs.inMemory(2, 1_000);
        log.append(instance(1));
        log.restore(new LearnerSnapshot(5, LogId.UNKNOWN, Bytes.EMPTY), 0);
        assertThat(log.origins().gap()).isEqualTo(new Gap(2, 5));
    }
}
