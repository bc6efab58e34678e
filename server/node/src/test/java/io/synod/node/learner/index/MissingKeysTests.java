package io.synod.node.learner.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import io.synod.learner.output.Delivered;
import io.synod.learner.session.SessionTable;
import io.synod.learner.setup.LearnerRules;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

/** An index that may lack a key gives no answer, since a retry under that key would be delivered again (rule U6). */
class MissingKeysTests {

    private static final int LAST = 10;
    private static final SessionLimits TINY = new SessionLimits(1, 1, 2, 2);

    private final DeliveredLog whole = Logs.inMemory(64, Long.MAX_VALUE);
    private final DeliveredLog log = mock(DeliveredLog.class, delegatesTo(whole));
    private final SessionTable sessions = SessionTable.ofLog(SessionLimits.DEFAULT, new LearnerRules());
    private volatile long damaged;

    @TempDir
    private Path directory;

    /** Each instance after the first has one value, whose key is the instance's number. */
    MissingKeysTests() {
        RocksDB.loadLibrary();
        whole.nameLog(new LogId(7));
        deliver(new EntryWriter(64).open(new LogEntry.OpenSession(0, 1, 1_000)));
        IntStream.rangeClosed(2, LAST).forEach(this::deliverKey);
        doAnswer(call -> {
            long instance = call.getArgument(0, Long.class);
            if (instance == damaged) {
                throw new RecordDamagedException(instance, "a checksum differs", new IOException());
            }
            return whole.unmasked(instance);
        }).when(log).unmasked(anyLong());
    }

    private void deliverKey(int key) {
        EntryWriter writer = new EntryWriter(64);
        writer.keyedValue(new SessionId(1, 0), key - 1L, Bytes.ofUtf8("k" + key), Bytes.ofUtf8("v"));
        deliver(writer);
    }

    private void deliver(EntryWriter writer) {
        Bytes batch = writer.timestamp(System.currentTimeMillis()).take();
        whole.append(new Delivered(whole.last() + 1, batch, sessions.apply(whole.last() + 1, batch)));
    }

    private KeyIndex open() {
        return open(log);
    }

    private KeyIndex open(DeliveredLog of) {
        return new KeyIndex(of, IndexRig.index(whole, null), directory, IndexEngine.Opener.ROCKS, Duration.ofDays(1),
                Scheduler.SYSTEM);
    }

    private @Nullable List<Long> found(KeyIndex index, SessionLimits limits) throws InterruptedException {
        assertThat(index.await(whole.last(), Duration.ofSeconds(20))).isTrue();
        Map<Digest, KeyOriginal> found = index.find(
                IntStream.rangeClosed(2, LAST).mapToObj(at -> Digest.of(Bytes.ofUtf8("k" + at))).toList(), LAST,
                limits);
        return found == null ? null : found.values().stream().map(KeyOriginal::instance).sorted().toList();
    }

    @Test
    void aHoleKeepsTheIndexSilentUntilItIsHealed() throws InterruptedException {
        damaged = 4;
        try (KeyIndex index = open()) {
            assertThat(found(index, TINY)).isNull();

            damaged = 0;

            await().untilAsserted(() -> assertThat(found(index, TINY)).contains(3L, 4L, 5L));
        }
    }

    @Test
    void aHoleAtTheFirstInstanceCountsToo() throws InterruptedException {
        damaged = 1;
        try (KeyIndex index = open()) {
            assertThat(found(index, TINY)).isNull();
        }
    }

    @Test
    void anOriginalThatCannotBeReadIsNotTakenForAbsent() throws InterruptedException {
        try (KeyIndex index = open()) {
            assertThat(found(index, TINY)).contains(4L);

            damaged = 4;

            assertThat(found(index, TINY)).isNull();
        }
    }

    @Test
    void anOriginalThatTheLearnerMustDeliverAgainIsNotTakenForAbsent() throws InterruptedException {
        try (KeyIndex index = open()) {
            assertThat(found(index, TINY)).contains(4L);
        }
        // A crash has cost the store its last instances, and the index still has their keys.
        DeliveredLog shorter = Logs.inMemory(64, Long.MAX_VALUE);
        shorter.nameLog(whole.logId());
        for (long instance = 1; instance < 4; instance++) {
            shorter.append(Objects.requireNonNull(whole.get(instance)));
        }
        try (KeyIndex index = open(shorter)) {
            assertThat(found(index, TINY)).isNull();
        }
    }

    @Test
    void onlyAnUnbrokenBeginningWithoutKeysIsPassedOver() throws InterruptedException {
        damaged = 1;
        try (KeyIndex index = open()) {
            index.onKeyless(1);
            index.onKeyless(5);

            assertThat(found(index, TINY)).startsWith(2L, 3L);
        }
    }

    @Test
    void eitherLimitOfTheLogsTableEndangersAKeyFromHalfwayOn() throws InterruptedException {
        try (KeyIndex index = open()) {
            assertThat(found(index, new SessionLimits(1, 1, 12, 1_000))).containsExactly(2L, 3L);
            assertThat(found(index, new SessionLimits(1, 1, 1_000, 12))).containsExactly(2L, 3L, 4L);
        }
    }

    @Test
    void aRestartKeepsTheAgeOfEachKeyAndReadsNothingAgain() throws InterruptedException {
        for (int start = 0; start < 2; start++) {
            try (KeyIndex index = open()) {
                assertThat(index.exists()).isEqualTo(start > 0);
                assertThat(found(index, new SessionLimits(1, 1, 1_000, 12))).containsExactly(2L, 3L, 4L);
            }
            damaged = LAST;
        }
    }

    @Test
    void aBeginningThatTheLearnerTakesBackIsIndexed() throws InterruptedException {
        DeliveredLog cut = Logs.inMemory(4, Long.MAX_VALUE);
        cut.nameLog(whole.logId());
        IntStream.rangeClosed(1, LAST).forEach(at -> cut.append(Objects.requireNonNull(whole.unmasked(at))));
        try (KeyIndex index = open(cut)) {
            assertThat(found(index, TINY)).startsWith(7L);
        }

        try (KeyIndex index = open()) {
            await().until(() -> found(index, TINY) != null);
            assertThat(found(index, TINY)).startsWith(2L);
        }
    }

    @Test
    void aKeyThatHasWaitedForItsTurnAgesTheOthersAgainAtItsDelivery() throws InterruptedException {
        deliverKey(LAST + 2);
        deliverKey(LAST + 1);
        try (KeyIndex index = open()) {
            assertThat(found(index, new SessionLimits(1, 1, 1_000, 22))).containsExactly(2L);
        }
    }
}
