package io.synod.node.policy.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.policy.erasure.ErasureRecord.Gap;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Continuation;
import java.util.List;
import org.junit.jupiter.api.Test;

class ErasureRecordTests {

    private final ErasureRecord record = new ErasureRecord();

    private static LogEntry.Erasure erasure(String stream, long before) {
        return new LogEntry.Erasure(Bytes.ofUtf8(stream), LogPosition.atStartOf(before));
    }

    private static ErasureSpan span(long after, long instance, LogEntry.Erasure... erasures) {
        return new ErasureSpan(after, instance, 0, List.of(erasures));
    }

    private List<ErasureSpan> spans(long after, long through, int limit) {
        SpanPage page = new SpanPage(after, through, limit);
        record.offerTo(page);
        return page.spans();
    }

    @Test
    void e10WhatNoSpanCoversIsAGapUntilASpanComes() {
        record.add(span(20, 30, erasure("b", 25)));
        record.add(span(5, 10, erasure("a", 8)));
        assertThat(record.gaps(0, 40)).containsExactly(new Gap(0, 5), new Gap(10, 20), new Gap(30, 40));
        assertThat(record.gaps(12, 25)).containsExactly(new Gap(12, 20));

        assertThat(record.note(span(25, 30, erasure("b", 25)))).isFalse();
        record.add(span(10, 30, erasure("b", 25)));
        record.add(span(0, 5));

        assertThat(record.gaps(0, 30)).isEmpty();
        assertThat(spans(0, 30, 1)).map(ErasureSpan::instance).containsExactly(5L, 10L);
        assertThat(spans(10, 11, 9)).map(ErasureSpan::instance).containsExactly(30L);
    }

    @Test
    void e11LaterErasuresReachOnlyTheSharedInstancesAndEndWhenTheyAreRepeated() {
        record.inherit(List.of(erasure("a", 7), erasure("b", 25), erasure("c", 4)), 15);
        record.add(span(0, 10, erasure("a", 8)));

        assertThat(record.inherited()).containsExactly(erasure("b", 16), erasure("c", 4));
        record.add(span(10, 17, erasure("b", 15), erasure("c", 4)));
        assertThat(record.inherited()).containsExactly(erasure("b", 16));
    }

    @Test
    void e11LogsShareWhatBothHaveTakenOver() {
        LogId first = new LogId(1);
        LogId second = new LogId(2);
        Continuation next = new Continuation(first, 50);

        assertThat(next.sharedWith(first, null)).isEqualTo(50);
        assertThat(next.sharedWith(second, new Continuation(first, 20))).isEqualTo(20);
        assertThat(next.sharedWith(second, new Continuation(first, 70))).isEqualTo(50);
        assertThat(next.sharedWith(second, null)).isZero();
    }
}
