package io.synod.node.learner.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.policy.erasure.Erasures;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A value stays hidden for as long as the store may have it (rules E6, E11 and E12). */
class UnfinishedErasuresTests {

    private final UnfinishedErasures erasures =
            new UnfinishedErasures(Map.of(5L, batch("ann", 5)), Erasures::new, new Waiters());

    private static LogEntry.Erasure erasure(String stream, long before) {
        return new LogEntry.Erasure(Bytes.ofUtf8(stream), LogPosition.atStartOf(before));
    }

    private static Bytes batch(String stream, long before) {
        return new EntryWriter(0).erasure(erasure(stream, before)).take();
    }

    private List<String> hidden() {
        return erasures.mask().streams().stream().map(Bytes::utf8).sorted().toList();
    }

    @Test
    void storedAndNewErasuresHideTheirStreamsUntilEachIsFinished() {
        AtomicInteger begun = new AtomicInteger();
        erasures.whenBegun(begun::incrementAndGet);
        erasures.begin(7, batch("bob", 7));
        assertThat(begun).hasValue(1);
        assertThat(hidden()).containsExactly("ann", "bob");
        assertThat(erasures.first()).isEqualTo(5);
        assertThat(erasures.lastUpTo(6)).isEqualTo(5);

        erasures.finish(5);
        assertThat(hidden()).containsExactly("bob");

        erasures.finish(7);
        assertThat(hidden()).isEmpty();
        assertThat(erasures.first()).isEqualTo(Long.MAX_VALUE);
        assertThat(erasures.newest()).isEqualTo(7);
        assertThat(erasures.hasAnyFrom(7)).isTrue();
        assertThat(erasures.hasAnyFrom(8)).isFalse();
    }

    @Test
    void anInheritedErasureEndsOnlyWithOneThatReachesAsFar() {
        erasures.hide(List.of(erasure("bob", 2), erasure("bob", 4), erasure("bob", 3)));
        assertThat(hidden()).contains("bob");

        erasures.begin(6, batch("bob", 3));
        erasures.finish(6);
        assertThat(hidden()).containsExactly("bob");

        erasures.begin(7, batch("bob", 4));
        erasures.finish(7);
        assertThat(hidden()).isEmpty();
    }
}
