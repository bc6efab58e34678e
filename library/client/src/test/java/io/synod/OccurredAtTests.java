package io.synod;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OccurredAtTests {

    @ParameterizedTest
    @CsvSource(textBlock = """
            synod-time, 2022-03-01T10:00:00.123456789Z, 2022-03-01T10:00:00.123456789Z
            synod-time, unknown,                        1970-01-01T00:00:00Z
            synod-time, 2022-02-30T10:00:00Z,           2026-01-01T00:00:00Z
            synod-time, 2022-03-01,                     2026-01-01T00:00:00Z
            other,      2022-03-01T10:00:00Z,           2026-01-01T00:00:00Z
            """)
    void onlyTheHeaderOfAnImportReplacesTheTimeOfTheLog(String header, String text, Instant expected) {
        StreamEntry<String> entry = new StreamEntry<>(Position.parse("0123456789abcdef/1:0"),
                Instant.parse("2026-01-01T00:00:00Z"), List.of(), Map.of(header, text), "value");
        assertThat(entry.occurredAt()).isEqualTo(expected);
    }
}
