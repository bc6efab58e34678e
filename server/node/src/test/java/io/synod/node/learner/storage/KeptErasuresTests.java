package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.policy.erasure.ErasureRecord;
import io.synod.node.policy.erasure.ErasureRecord.Gap;
import io.synod.node.policy.erasure.ErasureSpan;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Continuation;
import io.synod.storage.CheckedLines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptErasuresTests {

    private static final LogId LOG = new LogId(1);
    private static final LogId NEXT = new LogId(2);

    @TempDir
    private Path directory;

    @BeforeEach
    void makeStore() throws IOException {
        Files.createDirectory(directory.resolve("store"));
    }

    private Path file() {
        return directory.resolve("store/erasures");
    }

    private static LogEntry.Erasure erasure(long user, long before) {
        return new LogEntry.Erasure(Bytes.ofUtf8("user-" + user), LogPosition.atStartOf(before));
    }

    private static ErasureSpan span(long instance) {
        return new ErasureSpan(instance - 1, instance, 7, List.of(erasure(instance, instance)));
    }

    private static KeptErasures open(Path directory, long last) throws IOException {
        return new KeptErasures(directory, LOG, null, last, last);
    }

    private static KeptErasures filled(KeptErasures record) throws IOException {
        for (Gap gap : record.gaps()) {
            for (long instance = gap.after() + 1; instance <= gap.through(); instance++) {
                record.add(span(instance));
            }
        }
        record.save();
        return record;
    }

    private static void assertWhole(KeptErasures record, long last, int limit) throws IOException {
        for (long after = 0; after < last; after += limit) {
            long through = Math.min(last, after + limit);
            List<ErasureSpan> spans =
                    LongStream.rangeClosed(after + 1, through).mapToObj(KeptErasuresTests::span).toList();
            assertThat(record.page(after, limit)).isEqualTo(new KeptErasures.Page(spans, List.of(), through, last, 0));
        }
    }

    @Test
    void e10SpansThatComeInAnyOrderAndTwiceAreListedInOrderAndStoredOnce() throws IOException {
        List<ErasureSpan> spans = new ArrayList<>();
        LongStream.range(0, 2_000).forEach(i -> spans.add(span(1 + i / 2)));
        Collections.shuffle(spans, new Random(1));
        KeptErasures record = open(directory, 1_000);
        for (int i = 0; i < spans.size(); i++) {
            record.add(spans.get(i));
            if (i % 700 == 0) {
                record.save();
            }
        }
        assertWhole(record, 1_000, 170);
        assertThat(record.spans(500, 502, 9)).containsExactly(span(501), span(502));

        record.save();
        assertWhole(open(directory, 1_000), 1_000, 170);
        assertThat(Files.readAllLines(file())).hasSize(1_001);
    }

    @Test
    void e10AReadThatMeetsDamageThrowsAndLeavesAGap() throws IOException {
        KeptErasures record = filled(open(directory, 500));
        AtomicInteger told = new AtomicInteger();
        record.whenGap(told::incrementAndGet);
        Files.writeString(file(), Files.readString(file()).replace("user-300", "user-301"));

        assertThatIOException().isThrownBy(() -> record.spans(0, 500, 500));

        assertThat(record.gaps()).containsExactly(new Gap(299, 300));
        assertThat(told).hasValue(1);
        assertWhole(filled(record), 500, 99);
        assertThat(CheckedLines.read(file()).isDamaged()).isFalse();
    }

    @Test
    @Tag("slow")
    void e10WhereverTheFileIsFlippedOrCutEachErasureIsListedOrInAGap() throws IOException {
        filled(open(directory, 3));
        byte[] sound = Files.readAllBytes(file());
        for (int at = 0; at < sound.length; at++) {
            byte[] flipped = sound.clone();
            flipped[at] ^= 1;
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(sound, at))) {
                Files.write(file(), sound);
                KeptErasures record = open(directory, 3);
                Files.write(file(), damaged);

                KeptErasures.Page page = record.page(0, 9);

                assertThat(LongStream.concat(page.spans().stream().mapToLong(ErasureSpan::instance),
                        page.gaps().stream()
                                .flatMapToLong(gap -> LongStream.range(gap.after() + 1, gap.through() + 1))))
                        .containsExactlyInAnyOrder(1L, 2L, 3L);
                filled(record);
                assertWhole(open(directory, 3), 3, 9);
            }
        }
    }

    @Test
    void e10ASaveNoticesThatTheFileIsGone() throws IOException {
        filled(open(directory, 2));
        KeptErasures record = open(directory, 3);
        Files.delete(file());

        assertThat(filled(record).gaps()).containsExactly(new Gap(0, 2));
        assertWhole(filled(record), 3, 9);
    }

    @Test
    void e10ACheckFindsDamageThatNobodyHasRead() throws IOException {
        KeptErasures record = filled(open(directory, 3));
        assertThat(record.check()).isEqualTo(Files.size(file()));
        Files.writeString(file(), Files.readString(file()).replace("user-2", "user-9"));

        record.check();

        assertThat(record.gaps()).containsExactly(new Gap(1, 2));
        assertThat(CheckedLines.read(file()).isDamaged()).isFalse();
    }

    @Test
    void e10ASpanBeyondTheStoreGivesWayToWhatIsDeliveredThere() throws IOException {
        filled(open(directory, 3));
        KeptErasures record = open(directory, 2);

        record.delivered(LOG, 3, batch(erasure(9, 3)));
        record.save();

        assertThat(open(directory, 3).spans(2, 3, 9)).flatMap(ErasureSpan::erasures).containsExactly(erasure(9, 3));
        assertThat(file()).content().doesNotContain("user-3");
    }

    @Test
    void e10ASoundFileIsAppendedToAndADamagedOneIsWrittenAnew() throws IOException {
        filled(open(directory, 1));
        Path sameFile = Files.createLink(directory.resolve("link"), file());
        KeptErasures record = filled(open(directory, 2));
        assertThat(record.check()).isEqualTo(Files.size(file())).isEqualTo(Files.size(sameFile));

        Files.writeString(file(), Files.readString(file()).strip());
        filled(open(directory, 3));

        assertWhole(open(directory, 3), 3, 9);
    }

    @Test
    void e10ASkipAsksForTheErasuresThatItHasPassed() throws IOException {
        KeptErasures record = filled(open(directory, 1));
        AtomicInteger told = new AtomicInteger();
        record.whenGap(told::incrementAndGet);

        record.skipped(LOG, 9, 5);

        assertThat(record.gaps()).containsExactly(new Gap(1, 5));
        assertThat(told).hasValue(1);
    }

    @Test
    void e10ASpanWithoutErasuresClosesItsGapForGood() throws IOException {
        KeptErasures record = open(directory, 5);
        record.add(new ErasureSpan(0, 4, 0, List.of()));
        filled(record);

        assertThat(open(directory, 5).gaps()).isEmpty();
    }

    @Test
    void e11AFileOfAnEarlierLogCountsOnlyAsFarAsThatLogWasTakenOver() throws IOException {
        filled(open(directory, 3));
        Continuation twice = new Continuation(NEXT, 9, new Continuation(LOG, 2));

        assertThat(new KeptErasures(directory, new LogId(3), twice, 9, 2).inherited(9)).containsExactly(erasure(3, 3));
        assertThat(new KeptErasures(directory, NEXT, null, 9, 2).inherited(9)).as("an unrelated log").isEmpty();
    }

    @Test
    void e11ARestoreInheritsTheLaterErasuresOfBothTheBackupAndTheStoreThatItReplaces(@TempDir Path backup)
            throws IOException {
        Files.createDirectory(backup.resolve("store"));
        save(backup, span(1), span(3));
        save(directory, span(2), span(4));
        Continuation next = new Continuation(LOG, 2);

        ErasureFile.carryOver(directory, null, backup, next);

        KeptErasures restored = new KeptErasures(backup, LOG, next, 2, 2);
        assertThat(restored.spans(0, 2, 9)).containsExactly(span(1), span(2));
        assertThat(restored.inherited(9)).containsExactlyInAnyOrder(erasure(3, 3), erasure(4, 3));
    }

    @Test
    void e11ANewLogInheritsTheErasuresThatOnlyTheStoredLogOrOnlyTheFileHas() throws Exception {
        try (TableRig rig = new TableRig(directory.resolve("store"))) {
            rig.append(5);
            rig.table.rewrite(List.of(new Delivered(4, batch(erasure(4, 4)), List.of())));
            // This snapshot cannot be understood, so it must not make the search skip anything.
            rig.commit(new LogChange.SnapshotTaken(TableRig.snapshot(5), TableRig.MARK));
            rig.restart();
            KeptErasures record = new KeptErasures(directory, StoreRig.LOG, null, 9, 9);
            record.add(span(1));
            record.add(span(9));
            record.save();

            ErasureRecord continued =
                    ErasureFile.continued(directory, rig.table, rig.loaded, new Continuation(StoreRig.LOG, 2));

            assertThat(continued.inherited()).containsExactlyInAnyOrder(erasure(4, 3), erasure(9, 3));
            assertThat(continued.gaps(0, 1)).isEmpty();
        }
    }

    private static Bytes batch(LogEntry.Erasure erasure) {
        return new EntryWriter(0).erasure(erasure).take();
    }

    private static void save(Path directory, ErasureSpan... spans) throws IOException {
        KeptErasures record = open(directory, 9);
        for (ErasureSpan span : spans) {
            record.add(span);
        }
        record.save();
    }

    @Test
    void e10AFailedSaveLosesNothing() throws IOException {
        KeptErasures record = open(directory, 3);
        Path obstacle = Files.createDirectory(directory.resolve("store/erasures.new"));
        assertThatIOException().isThrownBy(() -> filled(record));
        assertWhole(record, 3, 9);

        Files.delete(obstacle);
        record.save();
        assertWhole(open(directory, 3), 3, 9);
    }

    @Test
    void e10ALearnerInMemoryNamesWhatItHasDroppedAndDoesNotFetchItAgain() throws IOException {
        KeptErasures record = filled(new KeptErasures(LOG, KeptErasures.IN_MEMORY_MAX + 5L));
        record.add(span(2));

        assertThat(record.page(0, 1).spans()).containsExactly(span(6));
        assertThat(record.page(0, 1).gaps()).containsExactly(new Gap(0, 5));
        assertThat(record.page(5, 1).gaps()).isEmpty();
        assertThat(record.gaps()).isEmpty();
    }

    @Test
    void e11ANewLogInheritsTheLaterSpansAndWritesTheLinesOfVersion050() throws IOException {
        filled(open(directory, 3));
        KeptErasures record = new KeptErasures(directory, LOG, new Continuation(LOG, 1), 1, 1);
        record.skipped(NEXT, 9, 9);
        record.add(new ErasureSpan(1, 9, 8, List.of(erasure(2, 2))));
        assertThat(record.spans(0, 9, 9)).map(ErasureSpan::instance).containsExactly(1L, 9L);

        record.save();

        assertThat(CheckedLines.read(file()).sound()).containsExactly("log " + NEXT, "inherited user-3@2:0",
                "span 0 1 7 user-1@1:0", "span 1 9 8 user-2@2:0");
        assertThat(new KeptErasures(directory, NEXT, null, 9, 9).inherited(9)).containsExactly(erasure(3, 2));
        assertThat(open(directory, 9).gaps()).containsExactly(new Gap(0, 9));
    }

    @Test
    @Tag("slow")
    @Tag("long")
    void e10MillionsOfErasuresNeedOnlyASmallHeap() throws Exception {
        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), Millions.class.getName(),
                directory.toString()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    /** Fills a record, carries it into a restore, starts on it and lists it. */
    static final class Millions {

        private static final long COUNT = 2_000_000;

        private Millions() {}

        public static void main(String[] args) throws IOException {
            Path directory = Path.of(args[0]);
            Path backup = directory.resolve("backup");
            Files.createDirectories(backup.resolve("store"));
            filled(open(directory, COUNT));
            ErasureFile.carryOver(directory, null, backup, new Continuation(LOG, COUNT));
            assertWhole(open(backup, COUNT), COUNT, 10_000);
        }
    }
}
