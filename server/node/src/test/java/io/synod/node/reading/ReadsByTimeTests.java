package io.synod.node.reading;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ReadIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.learner.log.Logs;
import io.synod.node.reading.subscription.Subscription;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.LogEntry;
import io.synod.response.DeliveredValue;
import io.synod.response.ValuePage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A read by time returns a value without a time unless the times of the value's neighbours rule it out. */
class ReadsByTimeTests {

    private static final long UNTIMED = 0;

    private static ReaderBudget.Hold hold() {
        return ReaderBudget.ofService().open("test");
    }

    private static DeliveredLog logOf(long... times) {
        DeliveredLog log = Logs.inMemory(times.length, Long.MAX_VALUE);
        for (long millis : times) {
            append(log, millis);
        }
        return log;
    }

    private static void append(DeliveredLog log, long millis) {
        Delivered delivered = Deliveries.of(log.last() + 1, log.last() + 1, "v");
        log.append(millis == UNTIMED ? delivered : Deliveries.timed(delivered, millis));
    }

    private static String[] time(long millis) {
        return new String[] {Instant.ofEpochMilli(millis).toString()};
    }

    private static ValuePages pages(DeliveredLog log) {
        return new ValuePages(log, new LogWatch(log), millis -> new ReadIndex(1, log.logId(), log.last()));
    }

    private static List<Long> page(DeliveredLog log, long millis, String order) throws InterruptedException {
        return pages(log)
                .page(Map.of("from", time(millis), "order", new String[] {order}), hold())
                .values().stream().map(DeliveredValue::instance).toList();
    }

    private static LogPosition subscribedAt(DeliveredLog log, long millis) {
        return Subscription.of(Map.of("from", time(millis)), log).cursor().position();
    }

    @Test
    void aValueWhoseLeaderDidNotKnowTheTimeIsAValueWithoutATime() throws InterruptedException {
        DeliveredLog log = logOf(10, LogEntry.Timestamp.UNKNOWN, 30);

        assertThat(pages(log).page(Map.of("from", time(20)), hold()).values())
                .extracting(DeliveredValue::time).containsExactly(null, time(30)[0]);
    }

    @Test
    void aReadFromATimeThatTheLogHasNotReachedGetsNothingEarlierAndThenEverything() {
        DeliveredLog log = Logs.inMemory(16, Long.MAX_VALUE);
        append(log, 10);
        ReadCursor start = Subscription.of(Map.of("from", time(50)), log).cursor();
        LongStream.of(20, UNTIMED, 49, 50, 48, 60).forEach(millis -> append(log, millis));

        List<Long> read = new ArrayList<>();
        start.read(100, Long.MAX_VALUE, (instance, _, _, _, _) -> read.add(instance));

        assertThat(read).as("the value without a time, and all from the time on").containsExactly(3L, 5L, 6L, 7L);
        assertThat(start.position()).isEqualTo(LogPosition.atStartOf(8));
    }

    /** Instance i has the time 10 i or no time, in every combination. */
    @Test
    void everyShortLogIsReadRightAtEveryTimeInBothDirections() throws InterruptedException {
        int length = 8;
        int cases = 0;
        for (int timed = 0; timed < 1 << length; timed++) {
            int bits = timed;
            long[] times =
                    LongStream.range(0, length).map(i -> (bits >> i & 1) == 0 ? UNTIMED : 10 * (i + 1)).toArray();
            DeliveredLog log = logOf(times);
            for (long millis = 5; millis <= 10 * length + 5; millis += 5, cases++) {
                List<Long> maybeLater = new ArrayList<>();
                List<Long> maybeEarlier = new ArrayList<>();
                for (int i = 0; i < length; i++) {
                    if (nearest(times, i, 1, Long.MAX_VALUE) >= millis) {
                        maybeLater.add(i + 1L);
                    }
                    if (nearest(times, i, -1, Long.MIN_VALUE) < millis) {
                        maybeEarlier.addFirst(i + 1L);
                    }
                }
                assertThat(page(log, millis, "oldest")).as("log %s from %s", bits, millis).isEqualTo(maybeLater);
                assertThat(page(log, millis, "newest")).as("log %s before %s", bits, millis).isEqualTo(maybeEarlier);
            }
        }
        assertThat(cases).isEqualTo(256 * 17);
    }

    @Test
    void pagesEndWithATimeOrAnInstanceAndSayWhereTheRestBegins() throws InterruptedException {
        DeliveredLog log = logOf(10, 20, 20, UNTIMED, 30, 40);

        for (String[] to : List.of(time(20), time(29), new String[] {"4"})) {
            ValuePage page = pages(log).page(Map.of("from", time(11), "to", to), hold());
            assertThat(page.values()).extracting(DeliveredValue::instance).containsExactly(2L, 3L, 4L);
            assertThat(page.next()).isEqualTo("5:0");
            assertThat(page.lastInstance()).isEqualTo(4);
        }
        assertThat(pages(log).page(Map.of("to", time(99)), hold()).values()).hasSize(6);
        assertThat(pages(log).page(Map.of("to", time(9), "wait", new String[] {"60000"}), hold()).values()).isEmpty();
    }

    @Test
    void aDateIsAWholeDayInUtc() throws InterruptedException {
        long day = 86_400_000;
        String[] second = {"1970-01-02"};

        assertThat(pages(logOf(day - 1, day, 2 * day - 1, 2 * day)).page(Map.of("from", second, "to", second), hold())
                .values()).extracting(DeliveredValue::instance).containsExactly(2L, 3L);
    }

    private static long nearest(long[] times, int from, int step, long otherwise) {
        for (int i = from; i >= 0 && i < times.length; i += step) {
            if (times[i] != UNTIMED) {
                return times[i];
            }
        }
        return otherwise;
    }

    @Test
    void oneTimeBetweenLongRangesWithoutATimeIsFoundAlsoWhileTheLogGrows() {
        long[] times = new long[30_000];
        times[10_000] = 100;
        DeliveredLog log = Logs.inMemory(50_000, Long.MAX_VALUE);
        LongStream.of(times).forEach(millis -> append(log, millis));

        assertThat(subscribedAt(log, 100).instance()).isEqualTo(1);
        assertThat(subscribedAt(log, 101).instance()).isEqualTo(10_002);

        append(log, UNTIMED);
        append(log, 200);
        append(log, UNTIMED);

        assertThat(subscribedAt(log, 100).instance()).isEqualTo(1);
        assertThat(subscribedAt(log, 200).instance()).isEqualTo(10_002);
        assertThat(subscribedAt(log, 201).instance()).isEqualTo(30_003);
    }

    @Test
    void aRangeWithoutATimeMayReachBackToWhatIsNoLongerRetained() {
        DeliveredLog log = Logs.inMemory(4, Long.MAX_VALUE);
        LongStream.of(10, 20, UNTIMED, UNTIMED, UNTIMED, UNTIMED, 70).forEach(millis -> append(log, millis));

        ReadCursor start = Subscription.of(Map.of("from", time(50)), log).cursor();

        assertThat(start.position().instance()).isEqualTo(log.first()).isEqualTo(4);
        assertThat(start.seeksEarliest()).as("so the reader is told that values may be missing").isTrue();
    }
}
