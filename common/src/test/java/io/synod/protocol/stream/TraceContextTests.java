package io.synod.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceContextTests {

    private static final String IDS = "-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private static final Bytes VALUE = Bytes.ofUtf8("v");
    private static final int ROOMY = 10_000;

    private final TraceContext trace = Objects.requireNonNull(TraceContext.of("00" + IDS, null));

    private static Bytes with(Map<String, String> headers) {
        return new Labels(List.of("s"), headers).attachTo(VALUE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "ff" + IDS, "00" + IDS + "-more", "0A" + IDS, "00" + IDS + "\n",
            "00-00000000000000000000000000000000-b7ad6b7169203331-01",
            "00-0af7651916cd43dd8448eb211c80319c-0000000000000000-01"})
    void aMalformedParentIsNoTrace(String parent) {
        assertThat(TraceContext.of(parent, "k=v")).isNull();
    }

    @Test
    void unknownFieldsAndAnOverlongStateAreDropped() {
        assertThat(Objects.requireNonNull(TraceContext.of("01" + IDS + "-more", "k".repeat(513))).headers())
                .isEqualTo(Map.of("traceparent", "00" + IDS));
    }

    @Test
    void plainValuesAndThoseWithTheirOwnTraceKeepTheirBytes() {
        for (Bytes value : List.of(VALUE, Labels.NONE.attachTo(with(Map.of())), with(Map.of("TraceParent", "own")))) {
            assertThat(trace.addTo(value, ROOMY)).isEqualTo(value);
        }
    }

    @Test
    void aTraceIsAddedUpToTheLastByteOfEachLimit() {
        Bytes traced = with(trace.headers());
        assertThat(trace.addTo(with(Map.of()), traced.length())).isEqualTo(traced);
        assertThat(trace.addTo(with(Map.of()), traced.length() - 1)).isEqualTo(with(Map.of()));

        String text = "é".repeat(2_014);
        assertThat(trace.addTo(with(Map.of("ab", text)), ROOMY)).isNotEqualTo(with(Map.of("ab", text)));
        assertThat(trace.addTo(with(Map.of("abc", text)), ROOMY)).isEqualTo(with(Map.of("abc", text)));

        AtomicAppend append =
                AtomicAppend.of(false, List.of(new AtomicAppend.Value(Labels.NONE, VALUE)), List.of(), List.of());
        int bytes = trace.addTo(append, ROOMY).toBytes().length();
        assertThat(trace.addTo(append, bytes)).isNotEqualTo(append);
        assertThat(trace.addTo(append, bytes - 1)).isEqualTo(append);
    }
}
