package io.synod.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionLimitsTests {

    private static String note(RetentionLimits limits) {
        return String.join("\n", limits.toNote()) + "\n";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Unlimited                          | age=unlimited,bytes=unlimited,instances=unlimited
            instances=1e6, age=48h             | age=2d,instances=1000000
            age=90m,bytes=1536mb               | age=90m,bytes=1536MB
            age=1001,bytes=1048577,instances=1 | age=1001ms,bytes=1048577B,instances=1
            bytes=1024TB                       | bytes=1024TB
            """)
    void limitsAreWrittenExactlyAndReadAgain(String given, String written) {
        RetentionLimits limits = RetentionLimits.parse("--retention", given);
        assertThat(limits).hasToString(written).isEqualTo(RetentionLimits.ofNote(note(limits)))
                .isEqualTo(RetentionLimits.of(PropertyValues.of(limits.toProperties())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                 | --retention
            30d                | --retention
            size=2GB           | --retention
            age=               | --retention
            age=1d,            | --retention
            age=1d,age=2d      | at most once
            age=soon           | paxos.learner.retention.age
            age=500us          | must be a time from 1ms
            age=200000000000d  | must be a time from 1ms
            bytes=1KB          | paxos.learner.retention.bytes
            instances=0        | paxos.learner.retention.instances
            """)
    void wrongLimitsAreRefusedWithTheirCause(String given, String message) {
        assertThatThrownBy(() -> RetentionLimits.parse("--retention", given))
                .isInstanceOf(ConfigurationException.class).hasMessageContaining(message);
    }

    @Test
    void everyFlippedBitAndEveryLostEndOfANoteIsNoticed() {
        byte[] whole = note(RetentionLimits.FORMER_DEFAULTS).getBytes(StandardCharsets.UTF_8);
        for (int bit = 0; bit < whole.length * Byte.SIZE; bit++) {
            byte[] flipped = whole.clone();
            flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            int length = bit / Byte.SIZE;
            assertThatThrownBy(() -> RetentionLimits.ofNote(new String(flipped, StandardCharsets.UTF_8)))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> RetentionLimits.ofNote(new String(whole, 0, length, StandardCharsets.UTF_8)))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void theEnvironmentSetsOnlyTheLimitsThatItNames() {
        assertThat(RetentionLimits.ofEnvironment(Map.of("PAXOS_LEARNER_RETENTION_AGE", "1d", "PAXOS_ID", "1")))
                .hasToString("age=1d");
    }
}
