package io.synod.internal.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.LogPosition;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WrittenKeysTests {

    private final WrittenKeys keys = new WrittenKeys();

    private void note(String header, int hour) {
        keys.note(Map.of("synod-command", header), new LogPosition(hour, 5), TimeUnit.HOURS.toMillis(hour));
    }

    @Test
    void aKeyIsKeptForADayOfTheLogsTime() {
        note("a 2 ff", 1);
        note("b 0 ff", 25);
        assertThat(keys.firstOf("a")).isEqualTo(new LogPosition(1, 3));

        note("c 0 ff", 26);
        assertThat(keys.firstOf("a")).isNull();
    }

    @Test
    void anotherTextInTheHeaderIsIgnored() {
        note("a 99999999999 ff", 1);
        note("a", 2);

        assertThat(keys.firstOf("a")).isNull();
    }
}
