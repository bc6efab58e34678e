package io.synod.internal.read.learner;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.LogPosition;
import org.junit.jupiter.api.Test;

class ConsumerMessagesTests {

    @Test
    void numbersAreWrittenAsNumbersAndTextsAreEscaped() {
        assertThat(ConsumerMessages.requestOf("a\"b", new ConsumerAction.Claim("me", 500)).json())
                .isEqualTo("{\"leaseMillis\":500,\"name\":\"a\\\"b\",\"owner\":\"me\"}");
        assertThat(ConsumerMessages.requestOf("a", new ConsumerAction.Unpark(1L << 40, new LogPosition(3, 0))).json())
                .isEqualTo("{\"epoch\":1099511627776,\"name\":\"a\",\"position\":\"3:0\"}");
    }
}
