package io.synod.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ValueDigestsTests {

    private static final Bytes VALUE = Bytes.ofUtf8("v");
    private static final Labels FIRST = labels("t", "s", "b:2", "traceparent:1", "a:1");

    /** @param parts each is a stream, or a header as {@code NAME:TEXT} */
    private static Labels labels(String... parts) {
        Map<String, String> headers = new LinkedHashMap<>();
        Stream.of(parts).map(part -> part.split(":", 2)).filter(pair -> pair.length == 2)
                .forEach(pair -> headers.put(pair[0], pair[1]));
        return new Labels(Stream.of(parts).filter(part -> !part.contains(":")).toList(), headers);
    }

    private static ValueDigests alone(Labels labels) {
        return ValueDigests.of(labels.attachTo(VALUE));
    }

    private static ValueDigests appended(Labels labels) {
        AtomicAppend.Value value = new AtomicAppend.Value(labels, VALUE);
        return ValueDigests.of(AtomicAppend.of(true, List.of(value, value), List.of(), List.of()));
    }

    private static void assertRepeats(boolean expected, Labels first, int level, Labels retry) {
        assertThat(alone(retry).repeats(alone(first).rememberedAt(level))).as("%s", retry).isEqualTo(expected);
        assertThat(appended(retry).repeats(appended(first).rememberedAt(level))).as("%s", retry).isEqualTo(expected);
    }

    @Test
    void aRetryMayHaveAnotherOrderOfLabelsAndAnotherTraceOrNone() {
        assertRepeats(true, FIRST, Levels.BOUND, labels("s", "t", "a:1", "b:2"));
        assertRepeats(true, FIRST, Levels.BOUND, labels("t", "s", "Traceparent:2", "a:1", "b:2", "tracestate:x"));
        assertRepeats(true, labels("traceparent:1"), Levels.BOUND, Labels.NONE);
        assertRepeats(true, Labels.NONE, Levels.BOUND, labels("traceparent:1"));
    }

    @Test
    void anyOtherDifferenceMakesAnotherValue() {
        for (Labels other : List.of(labels("s", "a:1", "b:2"), labels("s", "t", "a:2", "b:1"), labels("s", "t", "a:1"),
                labels("s", "t", "A:1", "b:2"), labels("s", "t", "a:1", "b:2", "traceparents:1"), Labels.NONE)) {
            assertRepeats(false, FIRST, Levels.BOUND, other);
        }
        assertThat(ValueDigests.of(FIRST.attachTo(Bytes.ofUtf8("w"))).repeats(alone(FIRST).essence())).isFalse();
    }

    @Test
    void aTracedValueThatLooksLabeledIsNotThatLabeledValue() {
        Bytes labeled = labels("s").attachTo(VALUE);

        assertThat(ValueDigests.of(labels("traceparent:1").attachTo(labeled)).essence())
                .isEqualTo(ValueDigests.of(Labels.NONE.attachTo(labeled)).essence()).isNotEqualTo(Digest.of(labeled));
    }

    @Test
    void aKeyFromBelowLevel4StillMatchesTheSameBytes() {
        assertThat(alone(FIRST).rememberedAt(Levels.LINKS)).isEqualTo(Digest.of(FIRST.attachTo(VALUE)));
        assertRepeats(true, FIRST, Levels.LINKS, FIRST);
    }

    @Test
    void theEssenceIsTheOneThatSnapshotsHold() {
        byte[] essence = HexFormat.of().parseHex("c74ae1098df23501" + "0201730174" + "000a01610001310162000132" + "76");

        assertThat(alone(FIRST).essence()).isEqualTo(Digest.of(Bytes.wrap(essence)));
    }
}
