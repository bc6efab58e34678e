package io.synod.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.synod.protocol.Bytes;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LabelsTests {

    private static final Bytes VALUE = Bytes.ofUtf8("v");

    private static Labels to(String... streams) {
        return new Labels(List.of(streams), Map.of());
    }

    private static LabeledValue attached(Labels labels) {
        return Objects.requireNonNull(LabeledValue.of(labels.attachTo(VALUE)));
    }

    private static void isRefused(Labels labels, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> labels.attachTo(VALUE)).withMessageContaining(message);
    }

    private static String[] names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "s" + i).toArray(String[]::new);
    }

    @Test
    void theBytesAreThoseThatLogsHold() {
        Bytes bytes = new Labels(List.of("ab"), Map.of("k", "t")).attachTo(VALUE);
        assertThat(HexFormat.of().formatHex(bytes.toByteArray()))
                .isEqualTo("c74ae1098df23501" + "01" + "026162" + "0005" + "016b" + "000174" + "76");
    }

    @Test
    void streamsAndHeadersComeBackInTheirOrder() {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("z", "line\nbreak");
        headers.put("a", "");
        LabeledValue read = attached(new Labels(List.of("b", "größe-😀", "b"), headers));
        assertThat(read.labels().streams()).containsExactly("b", "größe-😀");
        assertThat(read.labels().headers()).containsExactlyEntriesOf(headers);
        assertThat(read.value()).isEqualTo(VALUE);
        assertThat(read.hasMore()).isFalse();
    }

    @Test
    void aValueWithoutLabelsStaysAsItIs() {
        assertThat(Labels.NONE.attachTo(VALUE)).isSameAs(VALUE);
        assertThat(LabeledValue.of(VALUE)).isNull();
        assertThat(LabeledValue.of(Bytes.EMPTY)).isNull();
    }

    @Test
    void aValueThatBeginsWithTheMarkIsWrappedSoThatItJoinsNoStream() {
        Bytes marked = to("s").attachTo(VALUE);
        LabeledValue read = Objects.requireNonNull(LabeledValue.of(Labels.NONE.attachTo(marked)));
        assertThat(read.streams()).isEmpty();
        assertThat(read.value()).isEqualTo(marked);
    }

    @Test
    void aValueHasAtMostEightStreams() {
        assertThat(attached(to(names(8))).streams()).hasSize(8);
        isRefused(to(names(9)), "has 9 streams; must have at most 8");
    }

    @Test
    void aNameHasOneTo255Bytes() {
        String longest = "ä".repeat(127) + "a";
        assertThat(attached(new Labels(List.of(longest), Map.of(longest, ""))).labels())
                .isEqualTo(new Labels(List.of(longest), Map.of(longest, "")));
        isRefused(to(longest + "a"), "has 256 bytes; must have 1 to 255");
        isRefused(to(""), "has 0 bytes");
        isRefused(new Labels(List.of(), Map.of(longest + "a", "")), "has 256 bytes");
        isRefused(new Labels(List.of(), Map.of("", "")), "has 0 bytes");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, '\n', 0x1B, 0x7F, 0x9B, 0xD800, 0xDC00})
    void aNameIsTextWithoutControlCharactersAndTheMessageShowsNone(int character) {
        isRefused(to("a" + (char) character), "'a?' must be Unicode text without control characters");
    }

    @Test
    void aStreamDoesNotEndInAnAsterisk() {
        isRefused(to("a*"), "stands for a prefix");
        assertThat(attached(to("a*b")).labels().streams()).containsExactly("a*b");
    }

    @Test
    void headersAreTextOf4096BytesAtMost() {
        Labels most = new Labels(List.of(), Map.of("k", "t".repeat(4_095)));
        assertThat(attached(most).labels()).isEqualTo(most);
        isRefused(new Labels(List.of(), Map.of("k", "t".repeat(4_096))),
                "4097 bytes of headers; must have at most 4096");
        isRefused(new Labels(List.of(), Map.of("k", String.valueOf(Character.MIN_SURROGATE))), "no Unicode text");
    }

    @Test
    void aFilterMatchesNamesAndPrefixes() {
        StreamFilter filter = StreamFilter.of(List.of("show", "booking-*"));
        assertThat(List.of("show", "booking-", "booking-17")).allMatch(name -> filter.matches(attached(to("x", name))));
        assertThat(List.of("sho", "shows", "booking")).noneMatch(name -> filter.matches(attached(to(name))));
        StreamFilter any = StreamFilter.of(List.of("*"));
        assertThat(any.matches(attached(to("x")))).isTrue();
        assertThat(any.matches(attached(new Labels(List.of(), Map.of("k", "t"))))).isFalse();
        assertThat(any.matches(null)).isFalse();
    }

    @Test
    void aFilterHasAtMostSixteenPatterns() {
        assertThat(StreamFilter.of(List.of(names(16))).patterns()).hasSize(16);
        assertThatIllegalArgumentException().isThrownBy(() -> StreamFilter.of(List.of(names(17))))
                .withMessageContaining("at most 16");
    }

    @Test
    void garbledBytesAreAPlainValueOrCanBeReadWhole() {
        Bytes whole = new Labels(List.of("one", "two"), Map.of("key", "text")).attachTo(Bytes.ofUtf8("value"));
        SplittableRandom random = new SplittableRandom(1);
        int labeled = 0;
        for (int i = 0; i < 20_000; i++) {
            LabeledValue read = LabeledValue.of(Garbling.of(whole, random));
            if (read != null) {
                labeled++;
                assertThat(read.labels().streams()).hasSizeLessThanOrEqualTo(StreamLimits.STREAMS_A_VALUE_MAX);
                assertThat(read.value().length()).isLessThan(read.whole().length());
            }
        }
        assertThat(labeled).isBetween(1_000, 19_000);
    }
}
